# The standard wording in a sitting's record, where the secretary has written none.
note: {kk: Өтініш пен іс материалдары қаралды., ru: Рассмотрены заявление и материалы дела., en: The application and the case file were considered.}
unanimous: {kk: Іс материалдарының негізінде бірауыздан қолдау көрсетілді., ru: Поддержано единогласно на основании материалов дела., en: Supported unanimously on the basis of the case file.}
recusal: {kk: отырыста мәлімделді, ru: заявлен на заседании, en: declared at the sitting}
nothing-proposed: {kk: ұсынылмады, ru: не предлагалась, en: none was proposed}
in-tenge: {kk: "{what} ({sum} теңге)", ru: "{what} ({sum} тенге)", en: "{what} ({sum} tenge)"}
dissent: {kk: Ерекше пікірі хаттаманың сканына қоса берілген., ru: Особое мнение приложено к скану протокола., en: "The dissenting opinion is attached to the protocol's scan."}
# The secretary's own words follow each of these.
excluded: {kk: Өтініш конкурстан шығарылды., ru: Заявление исключено из конкурса., en: The application is excluded from the competition.}
lowered: {kk: "Сома азайтылды. Себебі:", ru: "Сумма уменьшена. Причина:", en: "The sum is lowered. The reason:"}
