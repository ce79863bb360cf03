# The states of an obligation's review, the entries of its history, and its tasks.
waiting: {kk: "Мерзімі әлі белгісіз", ru: "Срок ещё не определён", en: "The date is not known yet"}
due: {kk: "Есеп күтілуде", ru: "Ожидается отчёт", en: "The report is awaited"}
overdue: {kk: "Есеп мерзімі өтті", ru: "Отчёт просрочен", en: "The report is overdue"}
returned: {kk: "Пысықтауға қайтарылды", ru: "Возвращён на доработку", en: "Returned for corrections"}
handed-in: {kk: "Есеп тексерілуде", ru: "Отчёт на проверке", en: "The report is being checked"}
breached: {kk: "Бұзушылық тіркелді", ru: "Зафиксировано нарушение", en: "A breach is recorded"}
met: {kk: "Орындалды", ru: "Исполнено", en: "Met"}
excused: {kk: "Талапсыз жабылды", ru: "Закрыто без требования", en: "Closed without a demand"}
settled: {kk: "Тексеру аяқталды", ru: "Проверка завершена", en: "The review is over"}
lapsed: {kk: "Бұл істе енді қаралмайды", ru: "В этом деле больше не рассматривается", en: "No longer reviewed in this case"}
reported: {kk: "Алушының есебі", ru: "Отчёт получателя", en: "The recipient's report"}
entered: {kk: "Есепті қызметкер енгізді", ru: "Отчёт внёс сотрудник", en: "Entered by an official"}
accepted: {kk: "Есеп қабылданды", ru: "Отчёт принят", en: "The report was accepted"}
reopened: {kk: "Тексеру қайта ашылды", ru: "Проверка возобновлена", en: "The review was reopened"}
extended: {kk: "Мерзім ұзартылды", ru: "Срок продлён", en: "The time was extended"}
files: {kk: "Растайтын құжаттар", ru: "Подтверждающие документы", en: "Supporting documents"}
more-files: {kk: "Қосымша құжаттар (бұрынғылары сақталады)", ru: "Дополнительные документы (прежние сохранятся)", en: "Further documents (the earlier ones are kept)"}
task-due: {kk: "Алушылардан күтілетін есептер", ru: "Ожидаемые отчёты получателей", en: "Reports that recipients are to hand in"}
task-handed-in: {kk: "Алушының есебін тексеру", ru: "Проверка отчёта получателя", en: "Checking a recipient's report"}
task-breached: {kk: "Бұзылған міндеттеме бойынша шешім", ru: "Решение по нарушенному обязательству", en: "Deciding on a breached obligation"}
task-overdue: {kk: "Мерзімі өткен есеп бойынша шешім", ru: "Решение по просроченному отчёту", en: "Deciding on an overdue report"}
task-undated: {kk: "Есептелмеген есеп мерзімін белгілеу", ru: "Назначение срока отчёта, который не удалось рассчитать", en: "Setting a report's date, which could not be calculated"}
