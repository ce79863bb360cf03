# The register of applications.
register-title: {kk: "Өтінімдер журналы", ru: "Журнал заявок", en: "Register of applications"}
register-find-how: {kk: "Тегі, ЖСН не нөмір", ru: "Фамилия, ИИН или номер", en: "Name, IIN or number"}
register-number: {kk: "Өтінім нөмірі", ru: "Номер заявки", en: "Application number"}
register-none: {kk: "Мұндай өтінім табылмады", ru: "Таких заявок нет", en: "No matching applications"}
register-refine: {kk: "Кезең, сүзгілер және реті", ru: "Период, фильтры и порядок", en: "Period, filters and order"}
register-by: {kk: "Қай күні", ru: "По дате", en: "By the date of"}
register-by-received: {kk: "қабылданған", ru: "приёма", en: "receipt"}
register-by-ended: {kk: "аяқталған", ru: "завершения", en: "the end"}
register-from: {kk: "Бастап", ru: "С", en: "From"}
register-to: {kk: "Дейін", ru: "По", en: "To"}
register-provider: {kk: "Мекеме", ru: "Учреждение", en: "Office"}
register-unit: {kk: "Елді мекен", ru: "Населённый пункт", en: "Settlement"}
register-step: {kk: "Сатысы", ru: "Этап", en: "Step"}
register-by-name: {kk: "Әліпби бойынша", ru: "По алфавиту", en: "By name"}
register-no-unit: {kk: "Елді мекені көрсетілмеген", ru: "Без населённого пункта", en: "No settlement"}
register-no-step: {kk: "Ашық сатысы жоқ", ru: "Без открытого этапа", en: "No open step"}
register-no-executor: {kk: "Орындаушысы жоқ", ru: "Без исполнителя", en: "No executor"}
register-received-from-to: {kk: "{0} – {1} аралығында қабылданған", ru: "Приняты с {0} по {1}", en: "Received from {0} to {1}"}
register-received-from: {kk: "{0} күнінен бастап қабылданған", ru: "Приняты с {0}", en: "Received since {0}"}
register-received-to: {kk: "{0} күніне дейін қабылданған", ru: "Приняты по {0}", en: "Received until {0}"}
register-ended-from-to: {kk: "{0} – {1} аралығында аяқталған", ru: "Завершены с {0} по {1}", en: "Ended from {0} to {1}"}
register-ended-from: {kk: "{0} күнінен бастап аяқталған", ru: "Завершены с {0}", en: "Ended since {0}"}
register-ended-to: {kk: "{0} күніне дейін аяқталған", ru: "Завершены по {0}", en: "Ended until {0}"}
register-remove-filter: {kk: "сүзгіні алып тастау", ru: "убрать фильтр", en: "remove this filter"}
register-sought: {kk: "Іздеу: «{0}»", ru: "Поиск: «{0}»", en: "Search for “{0}”"}
register-all: {kk: "Барлығы", ru: "Все", en: "All"}
register-running: {kk: "Жұмыста", ru: "В работе", en: "In progress"}
register-overdue: {kk: "Мерзімі өтті", ru: "Просрочено", en: "Overdue"}
register-unanswered: {kk: "Жауап күтуде", ru: "Ждут ответа", en: "Awaiting a reply"}
register-granted: {kk: "Мақұлданды", ru: "Одобрено", en: "Granted"}
register-refused: {kk: "Бас тартылды", ru: "Отказано", en: "Refused"}
register-withdrawn: {kk: "Кері қайтарылды", ru: "Отозвано", en: "Withdrawn"}
register-late: {kk: "Мерзімі бұзылды", ru: "Срок нарушен", en: "Missed a deadline"}
register-in_hearing: {kk: "Тыңдауда", ru: "На заслушивании", en: "In a hearing"}
register-hearing-ever: {kk: "Бас тарту алдын ала хабарланған", ru: "Отказ объявлялся заранее", en: "A refusal was announced"}
register-anew-true: {kk: "Шешімінің күші жойылған", ru: "Решение отменялось", en: "A decision was cancelled"}
register-channel-paper: {kk: "Қағаз түрінде", ru: "На бумаге", en: "On paper"}
register-channel-portal: {kk: "Портал арқылы", ru: "Через портал", en: "Through the portal"}
register-open-complaint: {kk: "Шағым бар", ru: "Есть жалоба", en: "Has a complaint"}
register-refuse-from: {kk: "Тыңдау: {0} күнінен бастап бас тартуға болады", ru: "Заслушивание: отказ возможен с {0}", en: "Hearing: a refusal is possible from {0}"}
register-anew-of: {kk: "{0} ісінің орнына", ru: "Взамен дела {0}", en: "In place of {0}"}
register-print: {kk: "Басып шығару", ru: "Печать", en: "Print"}
register-download: {kk: "Excel-ге жүктеу", ru: "Скачать в Excel", en: "Download for Excel"}
register-choose: {kk: "Таңдау", ru: "Выбор", en: "Selection"}
register-position: {kk: "№", ru: "№", en: "No."}
register-received: {kk: "Қабылданды", ru: "Принято", en: "Received"}
register-step-or-outcome: {kk: "Сатысы немесе нәтижесі", ru: "Этап или итог", en: "Step or outcome"}
register-due: {kk: "Мерзімі", ru: "Срок", en: "Deadline"}
register-sum: {kk: "Сомасы", ru: "Сумма", en: "Sum"}
register-question: {kk: "Сұрағы бар", ru: "Есть вопрос", en: "Has a question"}
register-due-on: {kk: "{0} дейін", ru: "До {0}", en: "By {0}"}
register-due-today: {kk: "Бүгін, {0} дейін", ru: "Сегодня до {0}", en: "Today by {0}"}
register-overdue-since: {kk: "Мерзімі {0} өтті", ru: "Срок истёк {0}", en: "Overdue since {0}"}
register-on-time: {kk: "мерзімінде", ru: "в срок", en: "on time"}
register-missed: {kk: "{0} мерзім бұзылды", ru: "Нарушен {0} срок|Нарушено {0} срока|Нарушено {0} сроков", en: "{0} deadline missed|{0} deadlines missed"}
register-erased: {kk: "Деректері жойылған", ru: "Данные удалены", en: "Data erased"}
register-range: {kk: "{0}–{1}, барлығы {2}", ru: "{0}–{1} из {2}", en: "{0}–{1} of {2}"}
register-count: {kk: "Барлығы {0} өтінім", ru: "Всего {0} заявка|Всего {0} заявки|Всего {0} заявок", en: "{0} application in all|{0} applications in all"}
register-granted-in-all: {kk: "Барлығы тағайындалды", ru: "Всего назначено", en: "Granted in all"}
register-as-of: {kk: "{0} жағдайы бойынша", ru: "По состоянию на {0}", en: "As of {0}"}
register-print-how: {kk: "Басып шығару үшін Ctrl+P басыңыз.", ru: "Чтобы напечатать, нажмите Ctrl+P.", en: "Press Ctrl+P to print."}
register-wrong-period: {kk: "Кезең дұрыс көрсетілмеген", ru: "Период указан неверно", en: "The period is not valid"}
register-wrong-period-how:
  kk: Екі күнді де тексеріңіз. Кезеңнің басы оның соңынан кеш болмауы керек.
  ru: Проверьте обе даты. Начало периода не может быть позже его конца.
  en: Check both dates. A period cannot begin after it ends.
register-too-long: {kk: "Басып шығару үшін тым ұзын", ru: "Слишком много строк для печати", en: "Too many rows to print"}
register-too-long-how:
  kk: Бір жолы 5 000 өтінімге дейін басып шығаруға болады. Қысқарақ кезеңді таңдаңыз немесе журналды Excel-ге жүктеңіз.
  ru: За один раз можно напечатать до 5 000 заявок. Выберите период короче или скачайте журнал в Excel.
  en: Up to 5,000 applications can be printed at once. Choose a shorter period, or download the register for Excel.

# The register of complaints.
complaints-register: {kk: "Шағымдар журналы", ru: "Журнал жалоб", en: "Register of complaints"}
complaints-none: {kk: "Мұндай шағым жоқ", ru: "Таких жалоб нет", en: "No matching complaints"}
complaints-heading: {kk: "Шағымдар", ru: "Жалобы", en: "Complaints"}
complaints-all: {kk: "Барлығы", ru: "Всего", en: "All"}
complaints-open: {kk: "Қаралып жатыр", ru: "На рассмотрении", en: "Pending"}
complaints-satisfied: {kk: "Қанағаттандырылды", ru: "Удовлетворено", en: "Satisfied"}
complaints-dismissed: {kk: "Қанағаттандырылмады", ru: "Отклонено", en: "Dismissed"}
complaints-unconsidered: {kk: "Қараусыз қалдырылды", ru: "Без рассмотрения", en: "Not considered"}
complaints-late: {kk: "Мерзімі бұзылды", ru: "Срок нарушен", en: "Missed a deadline"}
complaints-about: {kk: "Неге шағым", ru: "На что", en: "About"}
complaints-about-decision: {kk: "Шешімге", ru: "На решение", en: "A decision"}
complaints-about-stop: {kk: "Көмектің тоқтатылуына", ru: "На прекращение помощи", en: "A stopped benefit"}
complaints-about-silence: {kk: "Шешімнің кешігуіне", ru: "На отсутствие решения", en: "No decision in time"}
complaints-filed-late: {kk: "Мерзімнен кейін берілген", ru: "Подана позже срока", en: "Filed late"}
complaints-passed-on: {kk: "Жоғары тұрған органда", ru: "В вышестоящем органе", en: "With the higher body"}
complaints-state: {kk: "Жағдайы", ru: "Состояние", en: "State"}

# Work queues, and missed deadlines on the page of a case.
queue-held-by: {kk: "Кімде: {0}", ru: "У кого: {0}", en: "With: {0}"}
queue-escalated: {kk: "Басқаларда кешігіп жатқан істер", ru: "Задерживаются у других", en: "Delayed by others"}
queue-own-cases: {kk: "Маған тапсырылған істер", ru: "Порученные мне дела", en: "Cases assigned to me"}
queue-own-cases-how:
  kk: "Қазір басқа адамды күтіп тұрғандары да осында."
  ru: "В том числе те, где сейчас шаг за другими."
  en: "Including those that now wait for somebody else."
case-has-question: {kk: "Өтініш беруші жауап күтіп отыр", ru: "Заявитель ждёт ответа", en: "The applicant awaits an answer"}
queue-sitting: {kk: "Отырыс, {0}", ru: "Заседание, {0}", en: "Sitting, {0}"}
deadline-passed: {kk: "{0}: мерзімі {1} өтті.", ru: "{0}: срок истёк {1}.", en: "{0} was due on {1}."}
deadline-done-late: {kk: "Кешігіп орындалды. Мерзімі {0} еді.", ru: "Выполнено с опозданием. Срок истёк {0}.", en: "Done late. It was due on {0}."}
deadline-overdue: {kk: "Мерзімі {0} өтті.", ru: "Срок истёк {0}.", en: "Overdue since {0}."}
deadline-missed-before: {kk: "Бұрынғы мерзімі ({0}) бұзылды.", ru: "Прежний срок ({0}) был нарушен.", en: "An earlier deadline, {0}, was missed."}
deadlines-overdue: {kk: "Істің мерзімі өтті", ru: "Дело просрочено", en: "This case is overdue"}
deadlines-missed: {kk: "Іс мерзімі бұзылып аяқталды", ru: "Дело завершено с нарушением срока", en: "This case missed a deadline"}
decision-by: {kk: "Шешім мерзімі", ru: "Решение до", en: "Decision by"}
decision-expected: {kk: "Шешім {0} күнінен кешіктірілмей қабылдануы тиіс.", ru: "Решение должно быть принято не позднее {0}.", en: "The decision is due by {0}."}
