# The texts of the report on the register's cases, and of its workbook.
sheet: {kk: "Есеп", ru: "Отчёт", en: "Report"}
title: {kk: "Өтініштердің қаралуы туралы есеп", ru: "Отчёт о рассмотрении заявлений", en: "Report on applications"}
received-on: {kk: "Қабылданған күні:", ru: "Дата приёма:", en: "Received:"}
ended-on: {kk: "Аяқталған күні:", ru: "Дата завершения:", en: "Ended:"}
all-time: {kk: "Барлық уақыт бойынша", ru: "За всё время", en: "All dates"}
only: {kk: "Іріктеу:", ru: "Отбор:", en: "Selection:"}
as-of: {kk: "Есептелген уақыты:", ru: "По состоянию на", en: "As of"}
total: {kk: "Барлығы", ru: "Всего", en: "Total"}
all: {kk: "Істер саны", ru: "Дел", en: "Cases"}
running: {kk: "Жұмыста", ru: "В работе", en: "In progress"}
granted: {kk: "Мақұлданды", ru: "Одобрено", en: "Granted"}
refused: {kk: "Бас тартылды", ru: "Отказано", en: "Refused"}
withdrawn: {kk: "Кері қайтарылды", ru: "Отозвано", en: "Withdrawn"}
late: {kk: "Мерзімі бұзылды", ru: "Срок нарушен", en: "Missed a deadline"}
overdue: {kk: "Қазір мерзімі өткен", ru: "Просрочено сейчас", en: "Overdue now"}
sum: {kk: "Тағайындалған сома, теңге", ru: "Назначено, тенге", en: "Granted, tenge"}
proposed: {kk: "Шешім күтіп тұрған сома, теңге", ru: "Ждёт решения, тенге", en: "Awaiting the decision, tenge"}
unanswered: {kk: "Өтініш берушіге жауап берілмеген", ru: "Без ответа заявителю", en: "The applicant awaits an answer"}
answered: {kk: "Жауапсыз сұрағы жоқ", ru: "Нет вопросов без ответа", en: "No unanswered question"}
by-provider: {kk: "Мекемелер бойынша", ru: "По учреждениям", en: "By office"}
by-procedure: {kk: "Қызметтер бойынша", ru: "По услугам", en: "By service"}
by-unit: {kk: "Елді мекендер бойынша", ru: "По населённым пунктам", en: "By settlement"}
by-executor: {kk: "Орындаушылар бойынша", ru: "По исполнителям", en: "By executor"}
by-step: {kk: "Жұмыстағы істер, сатылар бойынша", ru: "Дела в работе по этапам", en: "Cases in progress, by step"}
by-holder: {kk: "Жұмыстағы істер қазір кімде", ru: "У кого сейчас дела в работе", en: "Cases in progress, by who holds them"}
any-executor: {kk: "Орындаушы (тағайындалмаған)", ru: "Исполнитель (не назначен)", en: "Executor (not assigned)"}
by-month: {kk: "Айлар бойынша", ru: "По месяцам", en: "By month"}
by-week: {kk: "Апталар бойынша", ru: "По неделям", en: "By week"}
no-unit: {kk: "Елді мекен көрсетілмеген", ru: "Населённый пункт не указан", en: "No settlement"}
no-executor: {kk: "Орындаушы әлі жоқ", ru: "Без исполнителя", en: "No executor"}
no-step: {kk: "Жүйе өңдеп жатыр", ru: "Обрабатывается системой", en: "Being processed by the system"}
paper: {kk: "Қағаз түрінде", ru: "На бумаге", en: "On paper"}
portal: {kk: "Портал арқылы", ru: "Через портал", en: "Through the portal"}
heard: {kk: "Бас тарту алдын ала хабарланды", ru: "Объявлен отказ", en: "Refusal announced"}
in-hearing: {kk: "Тыңдау жүріп жатыр", ru: "Идёт заслушивание", en: "Hearing in progress"}
anew: {kk: "Шешімнің күші жойылды", ru: "Решение отменялось", en: "A decision was cancelled"}
not-anew: {kk: "Шешімнің күші жойылмаған", ru: "Решение не отменялось", en: "No decision was cancelled"}
revoked: {kk: "Жалған құжаттарға байланысты күші жойылды", ru: "Отменено из-за ложных документов", en: "Cancelled for false documents"}
not-revoked: {kk: "Жалған құжаттарға байланысты күші жойылмаған", ru: "Не отменено из-за ложных документов", en: "Not cancelled for false documents"}
revoked_sum: {kk: "Тағайындалғаннан күші жойылғаны, теңге", ru: "Отменено из назначенного, тенге", en: "Granted, then cancelled, tenge"}
erased: {kk: "Деректері жойылған өтініш берушілер", ru: "Заявители, чьи данные удалены", en: "Erased applicants"}
erased-sum:
  kk: "Жалпы сомаға кіреді, бірақ елді мекендер, орындаушылар және апталар бойынша бөлінбейді"
  ru: "Входит в общую сумму, но не делится по населённым пунктам, исполнителям и неделям"
  en: "In the total, but not divided by settlement, executor or week"
complaints-sheet: {kk: "Шағымдар", ru: "Жалобы", en: "Complaints"}
complaints-title: {kk: "Шағымдардың қаралуы туралы есеп", ru: "Отчёт о рассмотрении жалоб", en: "Report on complaints"}
complaints-all: {kk: "Шағымдар саны", ru: "Жалоб", en: "Complaints"}
complaints-open: {kk: "Қаралып жатыр", ru: "На рассмотрении", en: "Pending"}
complaints-satisfied: {kk: "Қанағаттандырылды", ru: "Удовлетворено", en: "Satisfied"}
complaints-dismissed: {kk: "Қанағаттандырылмады", ru: "Отклонено", en: "Dismissed"}
complaints-unconsidered: {kk: "Қараусыз қалдырылды", ru: "Без рассмотрения", en: "Not considered"}
complaints-late: {kk: "Мерзімі бұзылды", ru: "Срок нарушен", en: "Missed a deadline"}
