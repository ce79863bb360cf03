ahead: {kk: әлі қаралмады, ru: ещё не рассмотрено, en: not heard yet}
voting: {kk: дауыс беріліп жатыр, ru: идёт голосование, en: the vote is open}
granted: {kk: қолдау көрсетілді, ru: поддержано, en: granted}
refused: {kk: қолдаудан бас тартылды, ru: отказано, en: refused}
taken-off: {kk: күн тәртібінен алынды, ru: снято с повестки, en: taken off the agenda}
moved: {kk: басқа отырысқа ауыстырылды, ru: перенесено на другое заседание, en: moved to another sitting}
withdrawn: {kk: өтініш беруші қайтарып алды, ru: отозвано заявителем, en: withdrawn by the applicant}
cancelled: {kk: отырыс болмайды, ru: заседание отменено, en: the sitting was cancelled}
postponed: {kk: отырыс кейінге қалдырылды, ru: заседание отложено, en: the sitting was postponed}
no-quorum: {kk: кворум болмады, ru: не было кворума, en: there was no quorum}
