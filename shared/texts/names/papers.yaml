application: {kk: өтініш, ru: заявление, en: application}
receipt: {kk: қолхат, ru: расписка, en: receipt}
missing-documents: {kk: жетіспейтін құжаттар тізімі, ru: перечень недостающих документов, en: list of missing documents}
refusal: {kk: бас тарту туралы дәлелді жауап, ru: мотивированный отказ, en: refusal with its reasons}
preliminary-decision: {kk: алдын ала шешім, ru: предварительное решение, en: preliminary decision}
grant-announcement: {kk: берілген туралы алдын ала шешім, ru: предварительное решение о назначенном, en: preliminary decision about the grant}
recalculation: {kk: қайта есептеу туралы шешім, ru: решение о перерасчёте, en: decision to recalculate the benefit}
demand: {kk: "талап қою туралы шешім", ru: "решение о требовании", en: "decision on a demand"}
revocation: {kk: күшін жою туралы шешім, ru: решение об отмене, en: decision to cancel the grant}
complaint-receipt: {kk: шағымның қолхаты, ru: расписка о приёме жалобы, en: receipt for the complaint}
complaint-answer: {kk: шағымның нәтижесі туралы хабарлама, ru: уведомление о результате жалобы, en: notice of the complaint's outcome}
protocol: {kk: хаттама, ru: протокол, en: protocol}
protocol-annex: {kk: хаттамаға қосымша, ru: приложение к протоколу, en: annex to the protocol}
protocol-list: {kk: шешімдер тізімі, ru: список решений, en: list of decisions}
contract: {kk: шарт, ru: договор, en: contract}
extract: {kk: хаттамадан үзінді, ru: выписка из протокола, en: extract from the protocol}
cover-letter: {kk: ілеспе хат, ru: сопроводительное письмо, en: cover letter}
notice: {kk: хабарлама, ru: уведомление, en: notice}
signatures: {kk: қолтаңбалар парағы, ru: лист подписей, en: sheet of signatures}
decision: {kk: шешім, ru: решение, en: decision}
inquiry: {kk: сұрау салу, ru: запрос, en: request}
report: {kk: қорытынды, ru: заключение, en: report}
conclusion: {kk: сараптама қорытындысы, ru: заключение экспертизы, en: experts' conclusion}
conclusion-copy: {kk: сараптама қорытындысының көшірмесі, ru: копия заключения экспертизы, en: copy of the experts' conclusion}
income: {kk: табыс есебі, ru: расчёт дохода, en: income calculation}
letters: {kk: хаттар, ru: письма, en: letters}
pay-list: {kk: төлем тізімі, ru: платёжный список, en: pay list}
evaluation-sheet: {kk: бағалау парағы, ru: оценочный лист, en: evaluation sheet}
wrong-scan: {kk: алынатын файлды қарау, ru: посмотреть убираемый файл, en: look at the file to be removed}
protocol-part: {kk: хаттаманың осы іс туралы бөлігі, ru: часть протокола об этом деле, en: part of the protocol about this case}
correspondence: {kk: хат алмасу мен қарсылықтар, ru: переписка и возражения, en: messages and objections}
contract-scan: {kk: қол қойылған шарттың сканы, ru: скан подписанного договора, en: scan of the signed contract}
objection-scan: {kk: қарсылыққа қоса берілген файл, ru: файл к возражению, en: file attached to the objection}
hearing-scan: {kk: тыңдауға ұсынылған файл, ru: "файл, представленный на заслушивание", en: file handed in for the hearing}
obligation-scan: {kk: "алушының есебіне қоса берілген файл", ru: "файл к отчёту получателя", en: "file attached to the recipient's report"}
complaint-scan: {kk: "шағымға қоса берілген файл,", ru: файл к жалобе, en: file attached to complaint}
complaint-decision-scan: {kk: "шағым бойынша шешімнің сканы,", ru: скан решения по жалобе, en: scan of the decision on complaint}
other-scan: {kk: бұрын тапсырылған файл, ru: ранее представленный файл, en: file handed in earlier}
