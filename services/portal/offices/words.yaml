# The register of applications.
register-title: {kk: "Өтініштер журналы", ru: "Журнал заявлений", en: "Register of applications"}
register-number: {kk: "Өтініш нөмірі", ru: "Номер заявления", en: "Application number"}
register-none: {kk: "Мұндай өтініш табылмады", ru: "Таких заявлений нет", en: "No matching applications"}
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
several-cases-match: {kk: "Бірнеше өтініш сәйкес келеді", ru: "Подходит несколько заявлений", en: "Several applications match"}
search-ended: {kk: "Бұл іздеу аяқталды", ru: "Этот поиск больше не действует", en: "This search has ended"}
search-ended-how:
  kk: "Іздеу тек оны бастаған сеанста сақталады. Журналды ашып, қайта іздеңіз."
  ru: "Поиск сохраняется только в том сеансе, в котором его начали. Откройте журнал и повторите поиск."
  en: "A search lasts only for the session in which it began. Open the register and search again."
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
register-revoked-true: {kk: "Жалған құжаттарға байланысты күші жойылды", ru: "Отменено из-за ложных документов", en: "Cancelled for false documents"}
register-revoked-on: {kk: "Жалған құжаттарға байланысты күші жойылды: {0}", ru: "Отменено из-за ложных документов {0}", en: "Cancelled for false documents on {0}"}
register-channel-paper: {kk: "Қағаз түрінде", ru: "На бумаге", en: "On paper"}
register-channel-portal: {kk: "Портал арқылы", ru: "Через портал", en: "Through the portal"}
register-open-complaint: {kk: "Шағым бар", ru: "Есть жалоба", en: "Has a complaint"}
register-refuse-from: {kk: "Тыңдау: бас тартудың ең ерте күні – {0}", ru: "Заслушивание: отказ не раньше {0}", en: "Hearing: no refusal before {0}"}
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
register-due-on: {kk: "Мерзімі: {0}", ru: "До {0}", en: "By {0}"}
register-due-today: {kk: "Бүгін, {0} дейін", ru: "Сегодня до {0}", en: "Today by {0}"}
register-overdue-since: {kk: "Мерзімі {0} өтті", ru: "Срок истёк {0}", en: "Overdue since {0}"}
register-on-time: {kk: "мерзімінде", ru: "в срок", en: "on time"}
register-missed: {kk: "{0} мерзім бұзылды", ru: "Нарушен {0} срок|Нарушено {0} срока|Нарушено {0} сроков", en: "{0} deadline missed|{0} deadlines missed"}
register-erased: {kk: "Деректері жойылған", ru: "Данные удалены", en: "Data erased"}
register-range: {kk: "{0}–{1}, барлығы {2}", ru: "{0}–{1} из {2}", en: "{0}–{1} of {2}"}
register-count: {kk: "Барлығы {0} өтініш", ru: "Всего {0} заявление|Всего {0} заявления|Всего {0} заявлений", en: "{0} application in all|{0} applications in all"}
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
  kk: Бір жолы 5 000 өтінішке дейін басып шығаруға болады. Қысқарақ кезеңді таңдаңыз немесе журналды Excel-ге жүктеңіз.
  ru: За один раз можно напечатать до 5 000 заявлений. Выберите период короче или скачайте журнал в Excel.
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
complaints-about-reduction: {kk: "Көмектің азайтылуына", ru: "На уменьшение помощи", en: "A reduced benefit"}
complaints-about-revocation: {kk: "Берілгеннің күшін жоюға", ru: "На отмену назначенного", en: "A cancelled grant"}
complaints-about-demand: {kk: "Талапқа", ru: "На требование", en: "A demand"}
complaints-about-silence: {kk: "Шешімнің кешігуіне", ru: "На отсутствие решения", en: "No decision in time"}
complaints-filed-late: {kk: "Мерзімнен кейін берілген", ru: "Подана позже срока", en: "Filed late"}
complaints-passed-on: {kk: "Жоғары тұрған органда", ru: "В вышестоящем органе", en: "With the higher body"}
complaints-state: {kk: "Жағдайы", ru: "Состояние", en: "State"}

# Work queues, and missed deadlines on the page of a case.
queue-held-by: {kk: "Кімде: {0}", ru: "У кого: {0}", en: "With: {0}"}
queue-escalated: {kk: "Басқаларда кешігіп жатқан істер", ru: "Задерживаются у других", en: "Delayed by others"}
queue-own-cases: {kk: "Маған тапсырылған істер", ru: "Порученные мне дела", en: "Cases assigned to me"}
case-has-question: {kk: "Өтініш беруші жауап күтіп отыр", ru: "Заявитель ждёт ответа", en: "The applicant awaits an answer"}
queue-sitting: {kk: "Отырыс, {0}", ru: "Заседание, {0}", en: "Sitting, {0}"}
deadline-passed: {kk: "{0}: мерзімі {1} өтті.", ru: "{0}: срок истёк {1}.", en: "{0} was due on {1}."}
deadline-done-late: {kk: "Кешігіп орындалды. Мерзімі {0} еді.", ru: "Выполнено с опозданием. Срок истёк {0}.", en: "Done late. It was due on {0}."}
deadline-overdue: {kk: "Мерзімі {0} өтті.", ru: "Срок истёк {0}.", en: "Overdue since {0}."}
deadline-missed-before: {kk: "Бұрынғы мерзімі ({0}) бұзылды.", ru: "Прежний срок ({0}) был нарушен.", en: "An earlier deadline, {0}, was missed."}
deadlines-overdue: {kk: "Істің мерзімі өтті", ru: "Дело просрочено", en: "This case is overdue"}
deadlines-missed: {kk: "Іс мерзімі бұзылып аяқталды", ru: "Дело завершено с нарушением срока", en: "This case missed a deadline"}
decision-expected: {kk: "Шешім қабылдаудың соңғы мерзімі: {0}", ru: "Решение должны принять не позднее {0}", en: "The decision is due by {0}"}
answer-expected: {kk: "Мекеме жауабының соңғы мерзімі: {0}", ru: "Вам должны ответить не позднее {0}", en: "The office must answer by {0}"}

# Words of the pages that do one action for several cases.
selection-tick: {kk: "Таңдау: {0}", ru: "Выбрать: {0}", en: "Select: {0}"}
selection-ticked: {kk: "Таңдалды:", ru: "Выбрано:", en: "Selected:"}
selection-go: {kk: "Таңдалғандармен әрекет ету", ru: "Действие с выбранными", en: "Act on the selected"}
selection-all: {kk: "Беттегі барлық істі таңдау ({0})", ru: "Выбрать все на странице ({0})", en: "Select all on this page ({0})"}
selection-count: {kk: "{0} іс таңдалды", ru: "Выбрано {0} дело|Выбрано {0} дела|Выбрано {0} дел", en: "{0} case selected|{0} cases selected"}
selection-cases: {kk: "{0} іс", ru: "{0} дело|{0} дела|{0} дел", en: "{0} case|{0} cases"}
selection-back: {kk: "Тізімге оралу", ru: "Вернуться к списку", en: "Back to the list"}
selection-same-input: {kk: "Енгізгеніңіз әр іске бірдей жазылады.", ru: "То, что вы укажете, запишется в каждое дело.", en: "What you enter is recorded in every case."}
selection-choose: {kk: "Бұл істермен не істеу керек?", ru: "Что сделать с этими делами?", en: "What should be done with these cases?"}
selection-other-actions: {kk: "Басқа әрекеттер", ru: "Другие действия", en: "Other actions"}
selection-partial: {kk: "Істердің бір бөлігіне ғана", ru: "Только для части дел", en: "For some of the cases only"}
selection-nothing-shared: {kk: "Бұл істерге ортақ әрекет жоқ", ru: "Для этих дел нет общего действия", en: "These cases have no action in common"}
selection-nothing-shared-how:
  kk: Бір қадамда тұрған істерді таңдаңыз; ол қадамды сіздің рөліңіз орындауы тиіс. Қорытындылар мен сканерленген материалдар әр істің өз бетінде ресімделеді.
  ru: Выберите дела, которые стоят на одном шаге, и этот шаг должен быть вашим. Заключения и сканы материалов вносят на странице каждого дела.
  en: Select cases that are at the same step, and one that is yours to take. Findings and scans of the materials are entered on each case's own page.
selection-decide: {kk: "Шешімдер қабылдау", ru: "Принять решения", en: "Decide the cases"}
selection-decide-how:
  kk: Белгіленген әр іс бойынша сіздің қолыңызбен жеке құжат жасалады. Кейінге қалдыратын істің белгісін алып тастаңыз. Бас тартуды және ескертуі бар істі өзіңіз белгілейсіз.
  ru: По каждому отмеченному делу выйдет отдельный документ с вашей подписью. Чтобы отложить дело, снимите отметку. Отказы и дела с предупреждением отметьте сами.
  en: Each ticked case gets its own document with your signature. Untick a case to leave it for later. Tick refusals and cases with a warning yourself.
selection-decision: {kk: "Шешім", ru: "Решение", en: "Decision"}
selection-commission-against: {kk: "Комиссия қолдамады", ru: "Комиссия не поддержала", en: "The commission voted against"}
selection-total: {kk: "Кесте бойынша барлығы: {0}", ru: "Всего в таблице: {0}", en: "Total of the table: {0}"}
selection-budget: {kk: "Жылдық бюджетте қазір қалғаны: {0}", ru: "Сейчас в бюджете года осталось {0}", en: "The year's budget now has {0} left"}
selection-sign: {kk: "Белгіленгендерге қол қою", ru: "Подписать отмеченные", en: "Sign the ticked cases"}
selection-record: {kk: "Белгіленгендерді жазу", ru: "Записать отмеченные", en: "Record the ticked ones"}
selection-confirm: {kk: "Белгіленгендерді растау", ru: "Подтвердить отмеченные", en: "Confirm the ticked ones"}
selection-recorded: {kk: "Барлық жол орындалды: {0}", ru: "Выполнены все строки: {0}", en: "All rows are done: {0}"}
selection-passed-on: {kk: "Екінші қызметкердің растауын күтетін жазбалар: {0}", ru: "Записи ждут подтверждения второго сотрудника: {0}", en: "Entries that now wait for a second official: {0}"}
selection-blank: {kk: "Белгіленген жолдар толтырылмаған", ru: "Отмеченные строки не заполнены", en: "The ticked rows are empty"}
selection-blank-how: {kk: "Кемінде біреуін толтырыңыз. Бос жолдар өткізіліп жіберіледі.", ru: "Заполните хотя бы одну. Пустые строки будут пропущены.", en: "Fill in at least one. Empty rows are skipped."}
selection-shared-input: {kk: "Басқа жолда да осы шот немесе файл тұр", ru: "В другой строке тот же счёт или файл", en: "Another row has the same account or file"}
selection-shared-input-how:
  kk: Әр алушының өз шоты және өз шартының сканы болуы керек. Қате болмаса, істің бетінде енгізіңіз.
  ru: У каждого получателя свой счёт и скан своего договора. Если это не ошибка, внесите на странице дела.
  en: Each recipient has their own account and the scan of their own contract. If it is no mistake, use the case's page.
selection-details: {kk: "Мәліметтер", ru: "Сведения", en: "Details"}
selection-contract: {kk: "Шартты оқу", ru: "Прочитать договор", en: "Read the contract"}
selection-contracts: {kk: "Барлық шарт бір PDF файлда ({0})", ru: "Все договоры одним PDF ({0})", en: "All contracts as one PDF ({0})"}
selection-left-out: {kk: "Кестеге кірмеген істер", ru: "Не вошли в таблицу", en: "Not in the table"}
selection-own-page: {kk: "Бұл іс өз бетінде ресімделеді.", ru: "Это дело оформляют на его странице.", en: "This case is handled on its own page."}
selection-other-step: {kk: "Іс қазір бұл әрекетті сізден күтпейді ({0}).", ru: "Дело сейчас не ждёт от вас этого действия ({0}).", en: "The case is not waiting for you to do this ({0})."}
selection-changed: {kk: "Кестені ашқаныңыздан бері іс өзгерді", ru: "Дело изменилось после того, как вы открыли таблицу", en: "The case has changed since you opened the table"}
selection-changed-how: {kk: "Оған қол қойылған жоқ. Қайта қарап шығыңыз.", ru: "По нему ничего не подписано. Посмотрите его ещё раз.", en: "Nothing was signed for it. Look at it again."}
selection-some-done: {kk: "Орындалды: {0}, барлығы: {1}", ru: "Выполнено: {0} из {1}", en: "{0} of {1} done"}
selection-unticked: {kk: "Белгіленбеген немесе толтырылмаған, әлі күтіп тұр", ru: "Не были отмечены или заполнены и ещё ждут", en: "Not ticked or left empty, and still waiting"}
selection-reopen: {kk: "Қалғандарын кестемен ашу", ru: "Открыть таблицу с оставшимися", en: "Open the rest as a table"}
selection-as-table: {kk: "Бір кестемен ашу ({0})", ru: "Открыть одной таблицей ({0})", en: "Open as one table ({0})"}
selection-print: {kk: "Хабарламаларды басып шығару ({0})", ru: "Распечатать уведомления ({0})", en: "Print the notices ({0})"}
selection-print-how: {kk: "Бір PDF файл. Парақтың бір жағына ғана басыңыз.", ru: "Один файл PDF. Печатайте на одной стороне листа.", en: "One PDF. Print on one side of each sheet."}
selection-ended: {kk: "Аяқталған, сондықтан кірмейді", ru: "Уже завершены и не войдут", en: "Already ended and left out"}
selection-case-ended: {kk: "Іс аяқталған", ru: "Дело уже завершено", en: "The case has ended"}
selection-result: {kk: "Орындалды: {0}, орындалмады: {1}", ru: "Выполнено: {0}, не выполнено: {1}", en: "{0} done, {1} failed"}
selection-all-done: {kk: "{0} іс бойынша орындалды", ru: "Выполнено по {0} делу|Выполнено по {0} делам|Выполнено по {0} делам", en: "Done for {0} case|Done for all {0} cases"}
selection-failed: {kk: "Орындалмаған істер", ru: "Где не получилось", en: "Where it failed"}
selection-done: {kk: "Орындалған істер", ru: "Где выполнено", en: "Where it is done"}
selection-retry: {kk: "Қалғандарын қайталау", ru: "Повторить для оставшихся", en: "Try the rest again"}
selection-empty: {kk: "Бірде-бір іс таңдалмаған", ru: "Не выбрано ни одного дела", en: "No case is selected"}
selection-empty-how: {kk: "Тізімде керек істерді белгілеңіз.", ru: "Отметьте нужные дела в списке.", en: "Tick the cases in the list."}
selection-too-many: {kk: "Тым көп іс таңдалған", ru: "Выбрано слишком много дел", en: "Too many cases are selected"}
selection-too-many-how: {kk: "Бір ретте ең көбі {0} іс таңдауға болады.", ru: "За один раз можно выбрать не больше {0} дел.", en: "You can select at most {0} cases at a time."}
selection-grounds-hold:
  kk: "Бас тартуға негізі бар істер: {0}. Олар тізімде белгіленген."
  ru: "Дел с основанием для отказа: {0}. Они отмечены в списке."
  en: "Cases in which a ground of refusal holds: {0}. They are marked in the list."
selection-unreadable:
  kk: "Белгіленген {0} іс сізге енді қолжетімсіз, сондықтан тізімге кірмеді."
  ru: "{0} отмеченное дело вам больше недоступно и в список не вошло.|{0} отмеченных дела вам больше недоступны и в список не вошли.|{0} отмеченных дел вам больше недоступны и в список не вошли."
  en: "One ticked case is left out, because you can no longer open it.|{0} ticked cases are left out, because you can no longer open them."

# The head's overview and the public statistics.
overview: {kk: "Шолу", ru: "Обзор", en: "Overview"}
overview-all-offices: {kk: "Барлық мекеме", ru: "Все учреждения", en: "All offices"}
overview-download: {kk: "Excel-дегі есеп", ru: "Скачать отчёт в Excel", en: "Download the report for Excel"}

overview-urgent: {kk: "Шұғыл істер", ru: "Срочное", en: "Urgent"}
overview-none-running: {kk: "Қаралып жатқан іс жоқ", ru: "Дел в работе нет", en: "No case is in progress"}
overview-none-overdue: {kk: "Мерзімі өткен іс жоқ", ru: "Просроченных дел нет", en: "No case is overdue"}
overview-most-overdue: {kk: "басым бөлігі – {0}", ru: "больше всего – {0}", en: "most of them in {0}"}
overview-call-closes: {kk: "өтініш қабылдаудың соңғы күні: {0}", ru: "приём заявлений по {0}", en: "applications until {0}"}
overview-own-work: {kk: "тапсырма кезегіңізде", ru: "задача в вашей очереди|задачи в вашей очереди|задач в вашей очереди", en: "task in your queue|tasks in your queue"}
overview-due-today: {kk: "{0} тапсырманың мерзімі бүгін бітеді", ru: "срок истекает сегодня: {0}", en: "{0} is due today|{0} are due today"}
overview-unanswered:
  kk: "өтініш беруші жауап күтіп отыр"
  ru: "заявитель ждёт ответа|заявителя ждут ответа|заявителей ждут ответа"
  en: "applicant awaits an answer|applicants await an answer"
overview-overdue: {kk: "істің мерзімі өтті", ru: "дело просрочено|дела просрочены|дел просрочено", en: "case is overdue|cases are overdue"}

overview-period: {kk: "Кезең", ru: "Период", en: "Period"}
overview-this-month: {kk: "Осы ай", ru: "Этот месяц", en: "This month"}
overview-last-month: {kk: "Өткен ай", ru: "Прошлый месяц", en: "Last month"}
overview-quarter: {kk: "Тоқсан", ru: "Квартал", en: "Quarter"}
overview-year: {kk: "Жыл", ru: "Год", en: "Year"}
overview-other-period: {kk: "Басқа кезең", ru: "Другой период", en: "Another period"}
overview-first-day: {kk: "Бірінші күні", ru: "Первый день", en: "First day"}
overview-last-day: {kk: "Соңғы күні", ru: "Последний день", en: "Last day"}
overview-count-by: {kk: "Қай істер саналады", ru: "Какие дела считать", en: "Cases to count"}
overview-by-receipt: {kk: "Осы күндері қабылданған", ru: "Принятые в эти дни", en: "Received on these days"}
overview-by-end: {kk: "Осы күндері аяқталған", ru: "Завершённые в эти дни", en: "Ended on these days"}
overview-invalid-period:
  kk: "Екі күнді көрсетіңіз: соңғысы біріншісінен ерте болмауы керек. Әзірге осы ай көрсетіліп тұр."
  ru: "Укажите две даты так, чтобы последний день был не раньше первого. Пока показан этот месяц."
  en: "Enter two dates, with the last day no earlier than the first. This month is shown meanwhile."

overview-results: {kk: "Кезең қорытындысы", ru: "Итоги периода", en: "Results of the period"}
overview-received-in: {kk: "{0}: қабылданған өтініштер", ru: "{0}: принятые заявления", en: "{0}: applications received"}
overview-ended-in: {kk: "{0}: аяқталған істер", ru: "{0}: завершённые дела", en: "{0}: cases ended"}
overview-none-received: {kk: "Бұл кезеңде өтініш түскен жоқ.", ru: "В этот период заявлений не поступало.", en: "No applications were received in this period."}
overview-none-ended: {kk: "Бұл кезеңде аяқталған іс жоқ.", ru: "В этот период ни одно дело не завершено.", en: "No case ended in this period."}
overview-all-received: {kk: "Қабылданды", ru: "Принято", en: "Received"}
overview-all-ended: {kk: "Аяқталды", ru: "Завершено", en: "Ended"}
overview-granted: {kk: "Мақұлданды", ru: "Одобрено", en: "Granted"}
overview-refused: {kk: "Бас тартылды", ru: "Отказано", en: "Refused"}
overview-withdrawn: {kk: "Кері қайтарылды", ru: "Отозвано", en: "Withdrawn"}
overview-running: {kk: "Жұмыста", ru: "В работе", en: "In progress"}
overview-late: {kk: "Мерзімі бұзылды", ru: "Срок нарушен", en: "Missed a deadline"}
overview-sum: {kk: "Сомасы", ru: "Сумма", en: "Sum"}
overview-total: {kk: "Барлығы", ru: "Всего", en: "Total"}
overview-for-sum: {kk: "сомасы {0}", ru: "на {0}", en: "worth {0}"}
overview-erased-sum:
  kk: "Оның ішінде {0} деректері жойылған өтініш берушілерге тағайындалған. Бұл сома елді мекендер бойынша бөлінбейді."
  ru: "В том числе {0} назначено заявителям, чьи данные удалены. По населённым пунктам эта сумма не делится."
  en: "This includes {0} granted to erased applicants, which is not divided by settlement."
overview-of-decisions: {kk: "шешімдердің {0}\u00a0%", ru: "{0}\u00a0% решений", en: "{0}% of decisions"}
overview-of-cases: {kk: "істердің {0}\u00a0%", ru: "{0}\u00a0% дел", en: "{0}% of cases"}
overview-ended-meanwhile:
  kk: "Бұрын қабылданғандарын қоса алғанда, осы кезеңде аяқталған істер:"
  ru: "Завершено за этот период, считая принятые раньше:"
  en: "Ended in this period, including those received earlier:"

overview-by-week: {kk: "Апталар бойынша", ru: "По неделям", en: "Week by week"}
overview-by-month: {kk: "Айлар бойынша", ru: "По месяцам", en: "Month by month"}
overview-by-year: {kk: "Жылдар бойынша", ru: "По годам", en: "Year by year"}
overview-by-provider: {kk: "Мекемелер бойынша", ru: "По учреждениям", en: "By office"}
overview-by-unit: {kk: "Елді мекендер бойынша", ru: "По населённым пунктам", en: "By settlement"}
overview-by-procedure: {kk: "Қызметтер бойынша", ru: "По услугам", en: "By service"}
overview-who-has-cases: {kk: "Істер қазір кімде", ru: "У кого дела сейчас", en: "Who has the cases now"}
overview-where-cases-are: {kk: "Істер қазір қай сатыда", ru: "На каком этапе дела сейчас", en: "Where the cases stand now"}
overview-where-overdue: {kk: "Мерзімі өткен істер қайда", ru: "Где есть просроченные дела", en: "Where cases are overdue"}
overview-provider: {kk: "Мекеме", ru: "Учреждение", en: "Office"}
overview-unit: {kk: "Елді мекен", ru: "Населённый пункт", en: "Settlement"}
overview-procedure: {kk: "Қызмет", ru: "Услуга", en: "Service"}
overview-holder: {kk: "Кімнің кезегі", ru: "За кем шаг", en: "Whose turn it is"}
register-held-by: {kk: "Қазір кімде: {0}", ru: "У кого сейчас: {0}", en: "Now with: {0}"}
overview-overdue-complaints: {kk: "шағымның мерзімі өтті", ru: "жалоба просрочена|жалобы просрочены|жалоб просрочено", en: "complaint is overdue|complaints are overdue"}
complaints-overdue: {kk: "Мерзімі өткен", ru: "Просрочены", en: "Overdue"}
overview-own-late: {kk: "{0} тапсырманың мерзімі өтті", ru: "из них просрочено: {0}", en: "{0} is overdue|{0} are overdue"}
overview-escalated:
  kk: "бұдан басқа, өзге қызметкерлердің {0} тапсырмасының мерзімі өтті"
  ru: "кроме того, просрочено у других сотрудников: {0}"
  en: "another official's task is also overdue|{0} tasks of other officials are also overdue"
overview-escalated-many: {kk: "бұдан басқа, өзге қызметкерлердің мерзімі өткен тапсырмалары бар", ru: "кроме того, есть просроченные задачи у других сотрудников", en: "tasks of other officials are also overdue"}
overview-by-benefit: {kk: "Көмек түрлері бойынша", ru: "По видам помощи", en: "By benefit"}
overview-benefit: {kk: "Көмек түрі", ru: "Вид помощи", en: "Benefit"}
overview-benefit-committed: {kk: "Тағайындалды", ru: "Назначено", en: "Committed"}
overview-benefit-paid_out: {kk: "Төленді", ru: "Выплачено", en: "Paid out"}
overview-benefit-paid: {kk: "Төленгені расталды", ru: "Выплата подтверждена", en: "Confirmed as paid"}
overview-benefit-repaid: {kk: "Алушылар қайтарды", ru: "Вернули получатели", en: "Repaid"}
overview-benefits-how:
  kk: Сомалар теңгемен, толық айлар үшін, операция күні бойынша алынған, аяқталмаған істер де кіреді. «Төленді» – банкке жіберілген немесе өзге жолмен берілген, банк қайтарғаны шегерілген сома.
  ru: Суммы в тенге взяты за целые месяцы, по дню операции, включая незавершённые дела. «Выплачено» – отправлено в банк или выдано иначе, за вычетом того, что банк вернул.
  en: The sums are in tenge and cover whole months, by the day of each entry, including cases that have not ended. “Paid out” was sent to a bank or paid otherwise, less what the bank returned.
overview-step: {kk: "Саты", ru: "Этап", en: "Step"}

overview-left-of: {kk: "қалды, барлығы {0}", ru: "осталось из {0}", en: "left of {0}"}
overview-reserved: {kk: "Жыл ішінде тағайындалды", ru: "Назначено за год", en: "Committed this year"}
overview-proposed: {kk: "Шешім күтіп тұр", ru: "Ждёт решения", en: "Awaiting the decision"}
overview-will-remain: {kk: "Содан кейін қалады", ru: "После этого останется", en: "Left after that"}
overview-will-lack: {kk: "Жетпейтін сома", ru: "На это не хватает", en: "Short by"}
overview-budget-how:
  kk: "Бюджет бүкіл жылға есептеледі, ал тоқтатылған төлемдер оған қайтады. Сондықтан ол кезең сомасынан өзгеше."
  ru: "Бюджет считается за весь год, а прекращённые выплаты в него возвращаются. Поэтому он отличается от суммы за период."
  en: "The budget covers the whole year, and stopped payments return to it. It therefore differs from a period's sum."
overview-change-budget: {kk: "Бюджетті өзгерту", ru: "Изменить бюджет", en: "Change the budget"}
overview-set-budget: {kk: "Бюджетті енгізу", ru: "Указать бюджет", en: "Enter the budget"}
overview-no-budget:
  kk: "Бюджет әлі енгізілмеген. Онсыз бюджеттен төленетін көмекті тағайындау мүмкін емес."
  ru: "Бюджет ещё не указан. Без него нельзя назначить помощь, которая из него выплачивается."
  en: "The budget has not been entered. Until it is, no help that is paid from it can be granted."

statistics: {kk: "Қызметтер статистикасы", ru: "Статистика услуг", en: "Service statistics"}
statistics-of-year: {kk: "Қызметтер {0} жылы қалай көрсетілді", ru: "Как оказывались услуги в {0} году", en: "How services were provided in {0}"}
statistics-about:
  kk: "Қанша өтініш қаралды, қаншасы мақұлданды және адамдар нәтижені қанша күтті."
  ru: "Сколько заявлений рассмотрено, сколько из них одобрено и как долго люди ждали результата."
  en: "How many applications were decided, how many were granted, and how long people waited for the result."
statistics-decisions: {kk: "Қаралған өтініш", ru: "Рассмотрено заявлений", en: "Applications decided"}
statistics-grants: {kk: "Оның ішінде мақұлданғаны", ru: "Из них одобрено", en: "Of them granted"}
statistics-median: {kk: "Әдетте күту, жұмыс күні", ru: "Обычно ждут, рабочих дней", en: "Usual wait, working days"}
statistics-on-time: {kk: "Мерзімі бұзылмай қаралды", ru: "Без нарушения сроков", en: "Within every deadline"}
statistics-none:
  kk: "Бұл жылы әзірге бірде-бір қызмет бойынша он шешім жиналған жоқ."
  ru: "За этот год пока ни по одной услуге не набралось десяти решений."
  en: "No service has reached ten decisions in this year."
statistics-method: {kk: "Қалай есептеледі", ru: "Как это посчитано", en: "How this is counted"}
statistics-method-cases:
  kk: "Осы жылы мақұлдаумен немесе бас тартумен аяқталған істер саналады. Кері қайтарылған өтініштер есепке кірмейді."
  ru: "Учтены дела, которые в этом году завершились одобрением или отказом. Отозванные заявления не учитываются."
  en: "The figures cover cases that ended in a grant or a refusal in that year. Withdrawn applications are left out."
statistics-method-days:
  kk: "Күту өтініш қабылданғаннан іс аяқталғанға дейін саналады. Медиана көрсетілген: адамдардың кемінде жартысы одан ұзақ күткен жоқ."
  ru: "Ожидание считается от приёма заявления до завершения дела. Показана медиана: не меньше половины людей ждали не дольше."
  en: "The wait runs from the receipt of the application to the end of the case. It is the median: at least half waited no longer."
statistics-method-privacy:
  kk: "Шешімі оннан аз қызмет көрсетілмейді, өйткені шағын сандардан адамдарды тануға болады."
  ru: "Услуга, по которой меньше десяти решений, не показывается: по малым числам можно узнать людей."
  en: "A service with fewer than ten decisions is not shown, because small numbers can identify people."
statistics-as-of: {kk: "Деректер сағат сайын жаңарады. Соңғы есептеу: {0}.", ru: "Данные обновляются раз в час. Последний подсчёт: {0}.", en: "The figures are updated hourly. Last counted: {0}."}

# Texts of the pages for operators and auditors.
staff: {kk: "Адамдар", ru: "Люди", en: "People"}
bodies: {kk: "Комиссиялар", ru: "Комиссии", en: "Commissions"}
name-or-number: {kk: "Аты-жөні немесе ЖСН", ru: "Имя или ИИН", en: "Name or IIN"}
citizen-account: {kk: "Азаматтың есептік жазбасы", ru: "Учётная запись гражданина", en: "A citizen's account"}
citizen-withheld: {kk: "Операторға азаматтың аты-жөні, мекенжайы және өтініштері көрсетілмейді. Жеке басын куәліктегі ЖСН бойынша тексеріңіз.", ru: "Оператору не показываются имя, адрес и заявления гражданина. Проверяйте личность по ИИН в удостоверении.", en: "An operator is not shown a citizen's name, address or applications. Check who they are by the IIN on their identity card."}
address-withheld: {kk: "Мекенжай көрсетілмейді", ru: "Адрес не показывается", en: "The address is not shown"}
case-withheld: {kk: "Оператор істің нөмірін, күйін және мерзімдерін көреді. Адамдар туралы мәліметтер, сомалар мен құжаттар көрсетілмейді.", ru: "Оператор видит номер, состояние и сроки дела. Сведения о людях, суммы и документы не показываются.", en: "An operator sees a case's number, state and deadlines. People, sums and documents are not shown."}
server-token: {kk: "Сервер токені (пәрмен жолы)", ru: "Токен сервера (командная строка)", en: "The server's token (command line)"}
nameless: {kk: "Аты жоқ", ru: "Без имени", en: "No name"}
no-roles: {kk: "Рөлі жоқ", ru: "Ролей нет", en: "No roles"}
nobody-found: {kk: "Мұндай адам табылмады. Өтініш берушіні толық ЖСН бойынша іздеңіз.", ru: "Никто не найден. Заявителя ищите по полному ИИН.", en: "Nobody was found. To find an applicant, enter the full IIN."}
nobody-yet: {kk: "Әзірге ешкім жоқ.", ru: "Пока никого нет.", en: "There is nobody yet."}
everybody: {kk: "Барлық адам", ru: "Все люди", en: "Everybody"}
who-is-missing: {kk: "Кім жетіспейді", ru: "Кого не хватает", en: "Unfilled roles"}
who-is-missing-how:
  kk: Регламенттер бойынша бұл адамдар қажет, бірақ олардың рөлі ешкімде жоқ.
  ru: По регламентам эти люди нужны, но такой роли пока ни у кого нет.
  en: The regulations need these roles, and nobody holds them yet.
cant-log-in-yet:
  kk: Әлі кіре алмайды, құпиясөзі жоқ. Бір реттік код беріңіз.
  ru: Войти ещё не может, пароля нет. Выдайте одноразовый код.
  en: This person has no password and can't log in yet. Give them a one-time code.
roles: {kk: "Рөлдері", ru: "Роли", en: "Roles"}
organisation: {kk: "ұйым", ru: "организация", en: "organisation"}
no-address: {kk: "Мекенжай көрсетілмеген, хат бармайды", ru: "Адрес не указан, письма не приходят", en: "No e-mail address is known, so no e-mails are sent"}
bodies-how:
  kk: Алқалы орган шешетін өтініштер солардың отырысына түседі.
  ru: На их заседания попадают заявления, которые решаются коллегиально.
  en: A body decides applications at its sittings.
to-be-formed: {kk: "Әлі құрылмаған", ru: "Ещё не создано", en: "Not formed yet"}
members: {kk: "Дауыс беретін {0} мүше", ru: "{0} член с правом голоса|{0} члена с правом голоса|{0} членов с правом голоса", en: "{0} voting member|{0} voting members"}
seats-effect:
  kk: Орындарға тиісті рөлі бар қызметкерлер ұсынылды. Құрамды бұйрықпен салыстырыңыз. Есептік жазбасы жоқ адамдарды келесі бетте тағайындауға болады.
  ru: На места предложены сотрудники с нужными ролями. Сверьте состав с приказом. Людей без учётной записи можно назначить на следующей странице.
  en: The officials who hold the roles are proposed for the seats. Compare them with your order. People without an account can be appointed on the next page.
seats-nobody:
  kk: Әзірге ешкімде төраға, хатшы немесе мүше рөлі жоқ. Алдымен рөлдерді «Адамдар» бетінде берсеңіз, бүкіл құрамды осында бірден тағайындайсыз.
  ru: Пока ни у кого нет роли председателя, секретаря или члена. Если сначала дать роли на странице «Люди», здесь можно будет назначить весь состав сразу.
  en: Nobody holds the role of chair, secretary or member yet. If you first give these roles on the page “People”, you can fill all seats here at once.
seats-members: {kk: "Мүшелер", ru: "Члены", en: "Members"}
seats-members-hint:
  kk: Төраға, орынбасар немесе хатшы болып таңдалған адам, белгіленсе де, мұнда мүше болып тағайындалмайды.
  ru: Тот, кто выбран председателем, заместителем или секретарём, не назначается здесь ещё и членом, даже если отмечен.
  en: Whoever is chosen as chair, deputy or secretary is not also appointed here as a member, even if ticked.
seats-not-formed: {kk: "Орган құрылмады", ru: "Орган не создан", en: "The body is not formed"}
seats-not-offered: {kk: "Тізімдегі адамды таңдаңыз", ru: "Выберите человека из списка", en: "Choose a person from the list"}
seats-own-deputy: {kk: "Төраға өзінің орынбасары бола алмайды", ru: "Председатель не может быть своим заместителем", en: "The chair cannot be their own deputy"}
seats-no-day: {kk: "Тағайындау күнін көрсетіңіз", ru: "Укажите день назначения", en: "Enter the day of the appointment"}
seats-no-chair: {kk: "Органның әзірге төрағасы жоқ. Оны тағайындаңыз.", ru: "У органа пока нет председателя. Назначьте его.", en: "The body has no chair yet. Appoint one."}
seats-since: {kk: "Қай күннен бастап тағайындалады", ru: "С какого дня назначены", en: "Appointed from"}
seats-not-filled: {kk: "Орган құрылды, бірақ бәрі тағайындалмады", ru: "Орган создан, но назначены не все", en: "The body is formed, but not everybody is appointed"}
seats-not-filled-how:
  kk: "{0} Құрамды «Комиссиялар» бөлімінде тексеріп, толықтырыңыз."
  ru: "{0} Проверьте и дополните состав в разделе «Комиссии»."
  en: "{0} Check and complete the seats on the body's page."
seats-free: {kk: "бос орын бар", ru: "есть свободные места", en: "some seats are vacant"}
no-bodies: {kk: "Қолданыстағы регламенттерге алқалы орган қажет емес.", ru: "Действующим регламентам коллегиальный орган не нужен.", en: "No regulation in force needs a body."}
since-day: {kk: "{0} күнінен бастап", ru: "с {0}", en: "since {0}"}
leaves-seat-on: {kk: "{0} күнінен бастап босатылады", ru: "освобождается с {0}", en: "leaves on {0}"}
successor: {kk: "Орнына келетін адам", ru: "Преемник", en: "Successor"}
one-more: {kk: "Тағы біреу", ru: "Ещё один", en: "One more"}
nobody: {kk: "Ешкім жоқ", ru: "Никого нет", en: "Nobody"}
sat-before: {kk: "Бұрынғы құрамы", ru: "Кто был раньше", en: "Former members"}
find-trace: {kk: "Істің ізін табу", ru: "Найти след дела", en: "Trace a case"}
find-trace-how:
  kk: Өтініштің нөмірін немесе журналдағы, қате туралы хабардағы із не сұрау нөмірін жазыңыз.
  ru: Введите номер заявления, следа или запроса из журнала либо сообщения об ошибке.
  en: Enter an application number, or a trace's or a request's id from a log or an error message.
number-or-trace: {kk: "Өтініш не із нөмірі", ru: "Номер заявления или следа", en: "Application or trace"}
several-found: {kk: "Бұл із бірнеше жерде бар", ru: "Этот след есть в нескольких местах", en: "This trace leads to several places"}
nothing-recorded: {kk: "Ештеңе жазылмаған", ru: "Ничего не записано", en: "Nothing was recorded"}
nothing-recorded-how:
  kk: Нөмірін тексеріңіз. Егер бұл қатенің ізі болса, сұрау ештеңені өзгертпеген, себебі журналда.
  ru: Проверьте номер. Если это след ошибки, запрос ничего не изменил, а причина – в журнале.
  en: Check the number. If it comes from an error message, the request changed nothing, and the log gives the reason.
open-viewer: {kk: "Із көру құралында ашу", ru: "Открыть в просмотре следов", en: "Open in the trace viewer"}
trace: {kk: "Не неден туындады", ru: "Что из чего следовало", en: "Events by cause"}
trace-events: {kk: "Барлық оқиғалар", ru: "Все события", en: "All events"}
trace-spans: {kk: "Уақыт қайда кетті", ru: "На что ушло время", en: "Where the time went"}
traces-recent: {kk: "Соңғы баяу және сәтсіз іздер", ru: "Недавние медленные и неудачные следы", en: "Recent slow and failed traces"}
traces-same-request: {kk: "Осы нөмірмен бұрынғы сұраулар", ru: "Прежние запросы с тем же номером", en: "Earlier requests with the same id"}
traces-eventless:
  kk: Осы іс бойынша қабылданбаған, сәтсіз және баяу сұраулар
  ru: Отклонённые, неудачные и медленные запросы по этому делу
  en: Refused, failed and slow requests about this case
traces-recent-none:
  kk: Сақталған іздерде қате де, бір секундтан ұзақ жұмыс та жоқ.
  ru: В сохранённых следах нет ни ошибок, ни работы дольше секунды.
  en: The kept traces have no error, and no work that took a second or longer.
span-service: {kk: "Сервис", ru: "Сервис", en: "Service"}
span-work: {kk: "Жұмыс", ru: "Работа", en: "Work"}
span-start: {kk: "Басталуы", ru: "Начало", en: "Start"}
span-duration: {kk: "Ұзақтығы", ru: "Длилась", en: "Took"}
span-slow: {kk: "баяу", ru: "медленно", en: "slow"}
span-failed: {kk: "қате", ru: "ошибка", en: "failed"}
span-deferred: {kk: "кейінге қалдырылды", ru: "отложено", en: "deferred"}
span-replayed: {kk: "қайталанған сұрау", ru: "повторный запрос", en: "repeated request"}
span-waited: {kk: "{0} күтті", ru: "ожидание {0}", en: "waited {0}"}
spans-meanwhile:
  kk: Осы із күтіп тұрғанда сол сервис орындаған жұмыс
  ru: Что тот же сервис делал, пока этот след ждал
  en: What the same service did while this trace waited
spans-gone:
  kk: Бұл іздің өлшемдері сақталмаған. Олар ең көбі {0} сағат сақталады.
  ru: "Замеры этого следа не сохранились. Они хранятся не дольше {0} ч."
  en: No spans of this trace are kept. Spans stay for at most {0} hours.
spans-may-lack:
  kk: Әр сервис өз өлшемдерін өзі сақтайды. Жол болмаса, бұл жұмыс орындалмады дегенді білдірмейді.
  ru: Каждый сервис хранит свои замеры сам. Если строки нет, это ещё не значит, что работа не выполнена.
  en: Each service keeps its own spans. A missing line does not prove that the work was not done.
spans-off:
  kk: Бұл жүйеде іздердің өлшемдері сақталмайды (TRACE_STORE_HOURS, TRACE_STORE_MB).
  ru: В этой установке замеры следов не хранятся (TRACE_STORE_HOURS, TRACE_STORE_MB).
  en: This installation keeps no spans (TRACE_STORE_HOURS, TRACE_STORE_MB).
spans-too-many:
  kk: Өлшемдер тым көп, сондықтан ең ескілері көрсетілмеген.
  ru: Замеров слишком много, поэтому самые старые не показаны.
  en: There are too many spans, so the oldest are left out.
in-milliseconds: {kk: "{0} мс", ru: "{0} мс", en: "{0} ms"}
in-seconds: {kk: "{0} с", ru: "{0} с", en: "{0} s"}
in-minutes: {kk: "{0} мин", ru: "{0} мин", en: "{0} min"}
trace-well: {kk: "Бәрі жетті және өңделді", ru: "Всё дошло и обработано", en: "All events were delivered and processed"}
trace-wrong: {kk: "Тоқтап тұр: {0}", ru: "Остановилось: {0}", en: "Stuck: {0}"}
seconds: {kk: "{0} с кейін", ru: "через {0} с", en: "after {0} s"}
failed-on-it: {kk: "өңдей алмады ({0})", ru: "не смогла обработать ({0})", en: "failed to process it ({0})"}
waits-for-others: {kk: "басқа оқиғаларды күтіп тұр", ru: "ждёт других событий", en: "waits for other events"}
hasnt-come: {kk: "Әлі жетпеген: {0}", ru: "Ещё не дошло: {0}", en: "Not delivered to: {0}"}
backups: {kk: "Сақтық көшірмелер", ru: "Резервные копии", en: "Backups"}
backup-just-now:
  kk: Соңғы көшірме жасалғалы бір сағат өткен жоқ
  ru: Последняя копия сделана меньше часа назад
  en: The last backup was taken less than an hour ago
backup-hours-ago:
  kk: "Соңғы көшірме {0} сағат бұрын жасалды"
  ru: "Последняя копия сделана {0} час назад|Последняя копия сделана {0} часа назад|Последняя копия сделана {0} часов назад"
  en: "The last backup was taken {0} hour ago|The last backup was taken {0} hours ago"
backup-days-ago:
  kk: "Соңғы көшірме {0} күн бұрын жасалды"
  ru: "Последняя копия сделана {0} день назад|Последняя копия сделана {0} дня назад|Последняя копия сделана {0} дней назад"
  en: "The last backup was taken {0} day ago|The last backup was taken {0} days ago"
backup-overdue:
  kk: Көшірме күн сайын жасалуы керек. Түнгі көшірмелеудің жұмысын тексеріңіз.
  ru: Копия нужна каждые сутки. Проверьте, работает ли ночное копирование.
  en: A backup is needed every day. Check that the nightly backup runs.
backup-encrypted: {kk: "шифрланған", ru: "зашифрована", en: "encrypted"}
backup-unencrypted: {kk: "шифрланбаған", ru: "не зашифрована", en: "not encrypted"}
backup-none: {kk: "Бірде-бір көшірме тіркелмеген", ru: "Нет сведений ни об одной копии", en: "No backup is recorded"}
restored: {kk: "Қалпына келтіру", ru: "Восстановление", en: "Restore"}
restored-unconfirmed:
  kk: Хаттар, SMS және сыртқы ұйымдарға арналған оқиғалар жіберілмей тұр
  ru: Письма, SMS и события для внешних организаций не отправляются
  en: E-mail, SMS and agencies' events are held back
restored-unconfirmed-how:
  kk: Жүйе сақтық көшірмеден қалпына келтірілді. Бұрынғы жүйені біржола тоқтатып, серверде reglament confirm-restore пәрменін орындаңыз.
  ru: Система восстановлена из резервной копии. Окончательно остановите прежнюю и выполните на сервере команду reglament confirm-restore.
  en: This installation was restored from a backup. Stop the original for good, and run reglament confirm-restore on the server.
backup-none-how:
  kk: Серверде reglament backup пәрменін орындаңыз. Басқа құралдармен жасалған көшірмелер мұнда көрінбейді.
  ru: Выполните на сервере команду reglament backup. Копии, сделанные другими средствами, здесь не видны.
  en: Run reglament backup on the server. Backups taken with other tools do not show here.
services-run: {kk: "Сервистердің жұмысы", ru: "Как работают сервисы", en: "Service status"}
doesnt-work: {kk: "Жұмыс істемейді", ru: "Не работает", en: "Not working"}
none-in-force: {kk: "Әзірге жоқ", ru: "Пока нет", en: "None yet"}
before-work: {kk: "Жұмысты бастау үшін не керек", ru: "Чего не хватает для работы", en: "What to set up before work can begin"}
people-missing: {kk: "Рөлдерге адам қажет: {0}", ru: "Нужны люди на роли: {0}", en: "Roles that nobody holds: {0}"}
still-record: {kk: "Жазба қабылданбады", ru: "Запись не принята", en: "A record was rejected"}
still-source: {kk: "Хабар жоқ", ru: "Нет вестей", en: "A source is silent"}
still-reader: {kk: "Өңдеу кешігіп жатыр", ru: "Обработка отстаёт", en: "A subscriber is lagging"}
still-gap: {kk: "Оқиға жетпеді", ru: "Событие не дошло", en: "An event is missing"}
still-log: {kk: "Пәрмендер қабылданбайды", ru: "Команды не принимаются", en: "Commands are refused"}
still-waiting: {kk: "Күтіп тұр", ru: "Ждёт", en: "Waits"}
still-parked: {kk: "Тоқтап тұр", ru: "Остановилось", en: "Processing failed"}
cant-enter: {kk: "журналға енгізілмеді ({0})", ru: "не записать в журнал ({0})", en: "it can't be saved to the event store ({0})"}
silent-source: {kk: "мына сервистен хабар келмей тұр: {0}", ru: "нет вестей от сервиса «{0}»", en: "nothing was received from “{0}”"}
behind-reader: {kk: "өз журналынан қалып қойды ({0})", ru: "не успевает за своим журналом ({0})", en: "behind its own event store ({0})"}
missing-fact: {kk: "келмеген оқиға: {0}", ru: "не хватает события {0}", en: "{0} has not arrived"}
missing-own:
  kk: "көшірмеден қалпына келтірілген журналда {0} оқиға жоқ. Жаңарақ көшірмеден қалпына келтіріңіз"
  ru: "в журнале, восстановленном из копии, не хватает событий: {0}. Восстановите его из более новой"
  en: "its event store was restored from an older backup and is missing events: {0}. Restore it from a newer backup"
audit: {kk: "Тексеру", ru: "Проверка", en: "Audit"}
audit-how:
  kk: Шешімнің себебін де, деректерді кім ашқанын да істің немесе адамның бетінен көресіз.
  ru: Почему решено так и кто открывал данные, видно на странице дела или человека.
  en: The page of a case or a person shows how the decision was reached and who opened the data.
find-person: {kk: "Адамды табу", ru: "Найти человека", en: "Find a person"}
find-person-how: {kk: "ЖСН; лауазымды адамды аты-жөні бойынша да", ru: "ИИН; должностное лицо можно и по имени", en: "By IIN. Officials can also be found by name"}
applications: {kk: "Өтініштері", ru: "Заявления", en: "Applications"}
looked-into: {kk: "Тексеруге", ru: "Для проверки", en: "For auditing"}
why-so: {kk: "Неге осылай шешілді", ru: "Почему решено так", en: "How the decision was reached"}
how-voted: {kk: "Комиссия қалай дауыс берді", ru: "Как голосовала комиссия", en: "How the commission voted"}
what-was-done: {kk: "Не істелді", ru: "Что было сделано", en: "What was done"}
done-in-time: {kk: "мерзімінде орындалды", ru: "сделано вовремя", en: "done in time"}
done-late: {kk: "кешігіп орындалды", ru: "сделано с опозданием", en: "done late"}
counts-no-more: {kk: "Енді есепке алынбайды", ru: "Больше не учитывается", en: "No longer counts"}
who-opened: {kk: "Деректерді кім ашты", ru: "Кто открывал данные", en: "Who opened the data"}
who-opened-how:
  kk: Мұнда лауазымды адамдар мен сыртқы ұйымдардың әр ашқаны жазылады. Адамның өз деректерін қарағаны жазылмайды. Сараптамасы бар өз ісіңізді кім ашқаны сізге көрсетілмейді.
  ru: Записано каждое открытие должностными лицами и внешними организациями. Когда человек смотрит своё, это не записывается. Кто открывал ваше собственное дело с экспертизой, вам не показывается.
  en: Every access by an official or another agency is recorded. Access to one's own data is not. You are not shown who opened a case of your own that has an examination.
opened-last: {kk: "Соңғы рет: {0}", ru: "В последний раз: {0}", en: "Last: {0}"}
opened-times: {kk: "Барлығы {0} рет", ru: "Всего {0} раз|Всего {0} раза|Всего {0} раз", en: "Once|{0} times"}
nobody-opened: {kk: "Ешкім ашқан жоқ.", ru: "Никто не открывал.", en: "Nobody has opened this data."}
no-openings-to-show: {kk: "Көрсетілетін жазба жоқ.", ru: "Нет записей для показа.", en: "There are no entries to show."}
regulations: {kk: "Регламенттер", ru: "Регламенты", en: "Regulations"}
begin-here:
  kk: "Қазір бірде-бір регламент күшінде емес. Өзіңіздікін жариялаңыз немесе дайынының бірін ашып, өз өңіріңізге енгізіңіз."
  ru: "Сейчас не действует ни один регламент. Опубликуйте свой или откройте один из готовых и введите его в своём регионе."
  en: "No regulation is in force now. Publish your own, or open an included one and introduce it in your region."
of-day: {kk: "№ {0}, {1}", ru: "№ {0}, {1}", en: "No. {0}, {1}"}
in-force: {kk: "Күшінде", ru: "Действует", en: "In force"}
comes-into-force: {kk: "Қолданысқа енеді", ru: "Вступит в силу", en: "Comes into force"}
no-more-from: {kk: "{0} күніне дейін", ru: "до {0}", en: "until {0}"}
act-published: {kk: "Регламент жарияланды", ru: "Регламент опубликован", en: "The regulation is published"}
publish-act: {kk: "Регламентті жариялау", ru: "Опубликовать регламент", en: "Publish a regulation"}
publish-act-how:
  kk: "Файлдары жатқан қалтаны ZIP етіп салыңыз. Қате болса, ештеңе жарияланбайды."
  ru: "Упакуйте папку с его файлами в ZIP. Если в них есть ошибка, ничего опубликовано не будет."
  en: "Pack the regulation's folder as a ZIP archive. If a file has a mistake, nothing is published."
act-archive: {kk: "Регламенттің мұрағаты", ru: "Архив регламента", en: "Archive of the regulation"}
act-files: {kk: "Файлдарын жүктеп алу (ZIP)", ru: "Скачать его файлы (ZIP)", en: "Download its files (ZIP)"}
publish: {kk: "Жариялау", ru: "Опубликовать", en: "Publish"}
check-and-preview: {kk: "Тексеріп, сызбаларын қарау", ru: "Проверить и посмотреть схемы", en: "Check and see the diagrams"}
can-run: {kk: "Қате жоқ, жариялауға болады: {0}", ru: "Ошибок нет, можно публиковать: {0}", en: "No mistakes, it can be published: {0}"}
undecided: {kk: "Шешілмегені: {0}", ru: "Осталось решить: {0}", en: "Still to be decided: {0}"}
where: {kk: "Қай жерлерде", ru: "В каких местах", en: "Where"}
undecided-how:
  kk: "Регламент онсыз да жұмыс істейді. Файлдарындағы мына жерлерді актінің мәтінімен салыстырып, белгілерін алып тастаңыз да, қайта жариялаңыз."
  ru: "Регламент работает и так. Сверьте эти места в его файлах с текстом акта, уберите пометки и опубликуйте снова."
  en: "The regulation works as it is. Compare these places in its files with the text of the act, delete the notes, and publish it again."
to-set-up: {kk: "Баптау аяқталған жоқ", ru: "Настройка не закончена", en: "There is more to set up"}
choose-act: {kk: "Регламентті таңдау", ru: "Выбрать регламент", en: "Choose a regulation"}
figure-missing: {kk: "{0} жылға көрсеткіш енгізілмеген", ru: "Не внесён показатель на {0} год", en: "A figure for {0} is missing"}
figure-missing-from: {kk: "{0} басталатын тоқсанға көрсеткіш енгізілмеген", ru: "Не внесён показатель на квартал с {0}", en: "A figure for the quarter from {0} is missing"}
figure-missing-how: {kk: "Онсыз сол жылы есеп жүргізілмейді.", ru: "Без него расчёты за этот год невозможны.", en: "Without it, no amounts can be calculated for that year."}
address-missing: {kk: "Мекенжай көрсетілмеген", ru: "Не указан адрес", en: "No address is entered"}
address-missing-how: {kk: "Өтініш берушілер қайда бару керегін көрмейді.", ru: "Заявители не видят, куда обращаться.", en: "Applicants cannot see where to go."}
too-few-members:
  kk: "Отырыс шақыру үшін кемінде {0} мүше керек, қазір бары: {1}."
  ru: "Чтобы созвать заседание, членов должно быть не меньше {0}, а сейчас их {1}."
  en: "To convene a sitting, the number of members must be at least {0}. It is now {1}."
call-missing: {kk: "Өтініш қабылдау жарияланбаған", ru: "Приём заявлений не объявлен", en: "No call is announced"}
people-missing-elsewhere: {kk: "Адам қажет басқа орындар: {0}", ru: "Других мест, где нужны люди: {0}", en: "Other offices with unfilled roles: {0}"}
and-so-many: {kk: "Тағы: {0}", ru: "И ещё: {0}", en: "And {0} more"}
silent-services: {kk: "Жауап бермейді: {0}", ru: "Не отвечает: {0}", en: "No answer from: {0}"}
without-account: {kk: "есептік жазбасы жоқ", ru: "без учётной записи", en: "no account"}
without-account-how:
  kk: Хаттамаға қағазда қол қойылса, есептік жазба тек хатшыға керек. Қалғандарын аты-жөнімен тағайындауға болады.
  ru: Если протокол подписывают на бумаге, учётная запись нужна только секретарю. Остальных можно назначить по имени.
  en: If the protocol is signed on paper, only the secretary needs an account. The others can be appointed by name.
signed-on-paper-entered-by: {kk: "қағазда қол қойылды, енгізген: {0}", ru: "подписано на бумаге, внёс(ла): {0}", en: "signed on paper, entered by {0}"}
role-first:
  kk: Алдымен адамға төраға, хатшы немесе мүше рөлін беріңіз, содан кейін осында тағайындаңыз. Орынбасарға төраға рөлі керек.
  ru: Сначала дайте человеку роль председателя, секретаря или члена органа, затем назначьте его здесь. Заместителю нужна роль председателя.
  en: First give somebody the role of chair, secretary or member, then appoint them here. A deputy needs the chair's role.
not-over: {kk: "Іс әлі аяқталған жоқ.", ru: "Дело ещё не закончено.", en: "The case has not ended yet."}

# Moving in from an office's own tables.
imports: {kk: "Кестелерден көшіру", ru: "Перенос из таблиц", en: "Import from tables"}
imports-lead: {kk: "Қаралып жатқан істерді, тағайындалған және көрсетілген көмекті, шарттар мен шығыстарды өз кестелеріңізден көшіріңіз. Сіз растамайынша ештеңе сақталмайды.", ru: "Перенесите из своих таблиц дела в работе, назначенную и оказанную помощь, договоры и расходы. Пока вы не подтвердите, ничего не сохраняется.", en: "Bring in running cases, benefits, help already given, contracts and spending from your own tables. Nothing is stored until you confirm."}
import-file: {kk: "XLSX немесе CSV кестесі", ru: "Таблица XLSX или CSV", en: "XLSX or CSV table"}
import-file-how: {kk: "Өз кестеңіз немесе толтырылған үлгі: 10 000 жолға және 5 МБ-қа дейін.", ru: "Ваша таблица или заполненный шаблон: до 10 000 строк и 5 МБ.", en: "Your own table or the filled template: up to 10,000 rows and 5 MB."}
import-too-large: {kk: "Файл тым үлкен", ru: "Файл слишком большой", en: "The file is too large"}
import-too-large-how: {kk: "Кестені әрқайсысы 5 МБ-тан аспайтын файлдарға бөліңіз.", ru: "Разделите таблицу на файлы не больше 5 МБ.", en: "Split the table into files of at most 5 MB."}
import-check: {kk: "Кестені тексеру", ru: "Проверить таблицу", en: "Check the table"}
import-check-again: {kk: "Қайта тексеру", ru: "Проверить снова", en: "Check again"}
import-preview: {kk: "Көшіру алдындағы тексеру", ru: "Проверка перед переносом", en: "Preview of the import"}
import-has-problems: {kk: "Қателер: {0}. Кестені немесе төмендегі сәйкестендіруді түзетіңіз.", ru: "Ошибок: {0}. Исправьте таблицу или сопоставление ниже.", en: "Problems: {0}. Correct the table, or the matching below."}
import-ready: {kk: "Қате жоқ. Жаңа жолдар: {0}. Әзірге ештеңе сақталған жоқ.", ru: "Ошибок нет. Новых строк: {0}. Пока ничего не сохранено.", en: "There are no problems. New rows: {0}. Nothing is stored yet."}
import-nothing-new: {kk: "Жаңа жол жоқ.", ru: "Новых строк нет.", en: "There are no new rows."}
import-problems: {kk: "Қателер", ru: "Ошибки", en: "Problems"}
import-warnings: {kk: "Ескертулер", ru: "Предупреждения", en: "Warnings"}
import-unread: {kk: "Не оқылмады", ru: "Что не прочитано", en: "What was not read"}
import-totals: {kk: "Қорытындылар", ru: "Итоги", en: "Totals"}
import-totals-how: {kk: "Оларды бұрынғы есеппен салыстырыңыз.", ru: "Сверьте их с прежним учётом.", en: "Compare them with your old books."}
import-repeated: {kk: "Оның ішінде бұрын көшірілгені: {0}", ru: "Из них перенесено ранее: {0}", en: "Of these, imported earlier: {0}"}
import-kind-case: {kk: "Қаралып жатқан істер", ru: "Дела в работе", en: "Running cases"}
import-kind-benefit: {kk: "Тағайындалған көмек", ru: "Назначенная помощь", en: "Running benefits"}
import-kind-help: {kk: "Көрсетілген көмек", ru: "Оказанная помощь", en: "Help already given"}
import-kind-contract: {kk: "Шарттар", ru: "Договоры", en: "Contracts"}
import-kind-spending: {kk: "Өзге шығыстар", ru: "Прочие расходы", en: "Other spending"}
import-matching: {kk: "Бағандар мен мәндерді сәйкестендіру", ru: "Сопоставление столбцов и значений", en: "Matching of columns and values"}
import-sheet: {kk: "«{0}» парағы", ru: "Лист «{0}»", en: "Sheet “{0}”"}
import-rows: {kk: "жол {0}", ru: "стр. {0}", en: "row {0}"}
import-column: {kk: "{0} бағаны", ru: "столбец {0}", en: "column {0}"}
import-row-count: {kk: "Жолдар: {0}.", ru: "Строк: {0}.", en: "Rows: {0}."}
import-column-sum: {kk: "Сомалар бағаны бойынша: {0}", ru: "По столбцу сумм: {0}", en: "Column of sums: {0}"}
import-totals-partial: {kk: "Қорытындылар алдын ала: олар жауаптар мен түзетулерден кейін өзгереді.", ru: "Итоги предварительные: они изменятся после ответов и исправлений.", en: "The totals are provisional until every question is answered and every problem is mended."}
import-guess: {kk: "Бұл «{0}» ма?", ru: "Это «{0}»?", en: "Is it “{0}”?"}
import-guess-confirmed: {kk: "Иә: {0}", ru: "Да: {0}", en: "Yes: {0}"}
import-has-questions: {kk: "Жауапсыз сұрақтар: {0}.", ru: "Вопросов без ответа: {0}.", en: "Unanswered questions: {0}."}
import-questions: {kk: "Сұрақтар", ru: "Вопросы", en: "Questions"}
import-questions-how: {kk: "Бұл жазулар нені білдіретінін көрсетіңіз: бүкіл бағанға немесе әр мәтінге бөлек. Төлем аяқталса, төленгені есепте қалады, бірақ енді ештеңе төленбейді. Көшірілмеген жолдың төленген сомасы да есепке кірмейді.", ru: "Укажите, что значат эти записи: сразу для столбца или для каждого текста. Если выплаты закончились, выплаченное остаётся в учёте, но больше ничего не платится. Если строку не переносить, в учёт не попадёт и выплаченное по ней.", en: "Say what these entries mean, for a whole column or text by text. If payments have ended, what was paid stays in the books and nothing more is due. A row that is left out loses its paid money too."}
import-topic-titles: {kk: "Кестенің үстіндегі және астындағы мәтін", ru: "Текст над таблицей и под ней", en: "Text above and below the table"}
import-topic-subtitle: {kk: "Ішкі тақырып", ru: "Подзаголовок", en: "Subtitle"}
import-topic-column: {kk: "Тақырыпсыз баған", ru: "Столбец без заголовка", en: "Column without a heading"}
import-topic-comment: {kk: "Ұяшыққа түсініктеме", ru: "Комментарий к ячейке", en: "Cell comment"}
import-topic-set-aside: {kk: "Жол жасырылған немесе сызылған", ru: "Строка скрыта или зачёркнута", en: "Hidden or struck through"}
import-topic-payment: {kk: "Төленген күні жоқ", ru: "Нет даты выплаты", en: "No day of payment"}
import-topic-conflict: {kk: "Көмек төленді ме? Жауаптар бір-біріне не кестеге қайшы", ru: "Выплачена ли помощь? Ответы расходятся между собой или с таблицей", en: "Was the help paid? The answers contradict each other or the table"}
import-other-texts: {kk: "Ортақ жауап мыналарға да қатысты:", ru: "Общий ответ относится и к этим записям:", en: "An answer for all also covers:"}
import-topic-ended-elsewhere: {kk: "Осы адамның басқа жолында төлемдер аяқталған. Ал мұнда ше?", ru: "В другой строке этого человека выплаты прекращены. А в этой?", en: "Payments have ended in another row of this person. And in this one?"}
import-topic-changed: {kk: "Осы адамның жолы жауабыңыздан кейін өзгерді", ru: "Строка этого человека изменилась после вашего ответа", en: "This person's row has changed since your answer"}
import-topic-rest: {kk: "Бір бөлігі ғана төленген. Қалғаны ше?", ru: "Выплачена только часть. Что с остатком?", en: "Only a part was paid. What about the rest?"}
import-topic-cut: {kk: "Жол алдыңғысынан қысқа. Файл үзіліп қалмаған ба?", ru: "Строка короче предыдущей. Не оборван ли файл?", en: "The row is shorter than the one above. Was the file cut off?"}
import-topic-row: {kk: "Бүкіл жол", ru: "Вся строка", en: "The whole row"}
import-not-answered: {kk: "Жауап берілмеген", ru: "Без ответа", en: "Not answered"}
import-topic-spending: {kk: "Алушысыз сомалар: бұл басқа жолдарда жоқ шығыстар ма?", ru: "Суммы без получателей: это расходы, которых нет в других строках?", en: "Sums without people: is this spending that no other row holds?"}
import-answer-no-bearing: {kk: "Төлемге әсер етпейді", ru: "На выплаты не влияет", en: "No bearing on payments"}
import-answer-paid: {kk: "Төленген", ru: "Уже выплачено", en: "Already paid"}
import-answer-unpaid: {kk: "Біржолғы көмек әлі төленбеген", ru: "Разовая помощь ещё не выплачена", en: "The one-time help is still due"}
import-answer-ended: {kk: "Төлем аяқталды", ru: "Выплаты закончились", en: "Payments have ended"}
import-answer-paid-only: {kk: "Тек төленгені, шығыс ретінде", ru: "Только выплаченное, как расход", en: "Only what was paid, as a spending"}
import-answer-leave-out: {kk: "Төленгенімен қоса көшірмеу", ru: "Не переносить, даже выплаченное", en: "Leave out, with what was paid"}
import-by-text: {kk: "Бәріне бір жауап…", ru: "Один ответ для всех…", en: "One answer for all…"}
import-texts: {kk: "Жеке жауап беру: {0} / {1}", ru: "Ответить по отдельности: {0} из {1}", en: "Answer one by one: {0} of {1}"}
import-read-as: {kk: "Бағанды былай оқу", ru: "Читать столбец как", en: "Read the column as"}
import-stake: {kk: "төленгені {0}, төленетіні {1}", ru: "выплачено {0}, к выплате {1}", en: "paid {0}, due {1}"}
import-who: {kk: "Жол және алушы", ru: "Строка и получатель", en: "Row and recipient"}
import-unread-text: {kk: "Оқылмаған мәтін", ru: "Непрочитанный текст", en: "Text that was not read"}
import-paid-before: {kk: "Бұрын төленгені", ru: "Выплачено ранее", en: "Paid earlier"}
import-due: {kk: "Төленетіні", ru: "К выплате", en: "Still to pay"}
import-total: {kk: "Барлығы", ru: "Всего", en: "Total"}
import-row-answer: {kk: "Осы жолға жауап", ru: "Ответ для строки", en: "Answer for this row"}
import-open-page: {kk: "Бетті ашу", ru: "Открыть страницу", en: "Open the page"}
import-show-all: {kk: "Барлығы", ru: "Все", en: "All"}
import-show-due: {kk: "Төленетіндер", ru: "Кому заплатят", en: "To be paid"}
import-show-question: {kk: "Жауап күтуде", ru: "Ждут ответа", en: "Awaiting an answer"}
import-show-problem: {kk: "Қатесі барлар", ru: "С ошибками", en: "With problems"}
import-show-left-out: {kk: "Көшірілмейтіндер", ru: "Не переносятся", en: "Left out"}
import-state-question: {kk: "Жауап күтуде", ru: "Ждёт ответа", en: "Awaits an answer"}
import-state-problem: {kk: "Қате", ru: "Ошибка", en: "Problem"}
import-state-repeated: {kk: "Бұрын көшірілген", ru: "Перенесена ранее", en: "Imported earlier"}
import-state-left-out: {kk: "Көшірілмейді", ru: "Не переносится", en: "Left out"}
import-as-empty: {kk: "Бос деп санау", ru: "Считать пустым", en: "Read as empty"}
import-leave-rows: {kk: "Бұл жолдарды көшірмеу", ru: "Не переносить эти строки", en: "Leave these rows out"}
import-read: {kk: "Оқу", ru: "Читать", en: "Read"}
import-not-read: {kk: "Оқымау", ru: "Не читать", en: "Do not read"}
import-whole-sheet: {kk: "Бүкіл парақ үшін, жолда көрсетілмесе", ru: "Для всего листа, если в строке не указано", en: "For the whole sheet, where a row does not say"}
import-by-row: {kk: "Жол бойынша анықтау", ru: "Определить по строке", en: "Tell from the row"}
import-corrected-file: {kk: "Түзетілген файл, егер кестені өзгертсеңіз", ru: "Исправленный файл, если вы изменили таблицу", en: "The corrected file, if you have changed the table"}
import-confirm: {kk: "Жолдарды көшіру: {0}", ru: "Перенести строки: {0}", en: "Import the rows: {0}"}
import-finished: {kk: "Көшіру аяқталды", ru: "Перенос завершён", en: "The import has finished"}
import-skipped: {kk: "Көшірілмеген жолдар: {0}. Себебін білу үшін файлды қайта тексеріңіз.", ru: "Не перенесено строк: {0}. Чтобы узнать причину, проверьте файл снова.", en: "Rows not imported: {0}. Check the file again to see why."}
import-approval-how: {kk: "Басқа басшы немесе орындаушы жолдарды шешімдермен салыстырып, растайды. Оған дейін ештеңе көшірілмейді.", ru: "Другой руководитель или исполнитель сверяет строки с решениями и подтверждает. До этого ничего не переносится.", en: "Another head or an executor compares the rows with the decisions and approves. Nothing is imported until then."}
import-approve: {kk: "Көшіруді растау", ru: "Подтвердить перенос", en: "Approve the import"}
import-reject: {kk: "Қабылдамау", ru: "Отклонить", en: "Reject"}
import-recorded: {kk: "Жазылды", ru: "Записано", en: "Recorded"}
import-left-out: {kk: "Басшы көшірмеуді таңдағаны", ru: "Что руководитель решил не переносить", en: "What the head left out"}
import-left-out-sheets: {kk: "Оқылмаған парақтар: {0}.", ru: "Не прочитаны листы: {0}.", en: "Sheets that were not read: {0}."}
import-left-out-sums: {kk: "Жолдар: {0}. Сомасы анықталған жолдар бойынша төленген {1} есепке кірмейді, ал {2} төленбейді.", ru: "Строк: {0}. По строкам с известными суммами выплаченные {1} не войдут в учёт, а {2} не будут выплачены.", en: "Rows: {0}. Of those with known sums, {1} that was paid will not be counted, and {2} will not be paid."}
import-left-out-row: {kk: "Төленгені {0}, төленбегені {1}.", ru: "Выплачено {0}, не выплачено {1}.", en: "Paid {0}, unpaid {1}."}
import-left-out-unknown: {kk: "Бұл жолдың сомалары анықталмады.", ru: "Суммы этой строки не определены.", en: "This row's sums were not worked out."}
import-row-imported: {kk: "Көшірілді", ru: "Перенесена", en: "Imported"}
import-row-reversed: {kk: "Көшіру болдырылмады", ru: "Перенос отменён", en: "Reversed"}
import-row-skipped: {kk: "Көшірілмеді", ru: "Не перенесена", en: "Not imported"}
import-reverse: {kk: "Көшіруді болдырмау", ru: "Отменить перенос", en: "Reverse"}
import-reason: {kk: "Жолда не қате", ru: "Что в строке неверно", en: "What is wrong in the row"}
import-all-rows: {kk: "Жолдар", ru: "Строки", en: "Rows"}
import-waiting-reversals: {kk: "Екінші қызметкерді күтіп тұрған болдырмаулар: {0}", ru: "Отмены, которые ждут второго сотрудника: {0}", en: "Reversals that await a second official: {0}"}
import-reversal-how: {kk: "Болдырмау жолдың төлемдерін тоқтатады және оның сомаларын бюджеттен шығарады. Растауға дейін жол күшінде қалады.", ru: "Отмена прекращает выплаты по строке и убирает её суммы из бюджета. До подтверждения строка действует.", en: "A reversal ends the row's payments and takes its sums out of the budget. Until it is approved, the row stays in force."}
import-approve-reversal: {kk: "Болдырмауды растау", ru: "Подтвердить отмену", en: "Approve the reversal"}
import-budgets: {kk: "Бюджет", ru: "Бюджет", en: "Budget"}
import-budget-takes: {kk: "{0} жылғы бюджеттен жаңа жолдар алатын сома: {1}.", ru: "Новые строки займут в бюджете {0} года {1}.", en: "The new rows take {1} from the budget for {0}."}
import-budget-left: {kk: "Қалатыны: {0}.", ru: "Останется {0}.", en: "{0} will remain."}
import-budget-overdrawn: {kk: "Бюджеттен асатын сома: {0}. Сомаларды тексеріңіз немесе бюджетті ұлғайтыңыз.", ru: "Бюджет будет превышен на {0}. Проверьте суммы или увеличьте бюджет.", en: "It will be overdrawn by {0}. Check the sums, or raise the budget."}
import-budget-missing: {kk: "Бұл бюджет енгізілмеген және нөлдік сомамен ашылады. Одан тағайындау үшін бүкіл жылдық соманы енгізіңіз.", ru: "Этот бюджет не внесён и будет открыт с нулевой суммой. Чтобы назначать из него, внесите сумму на весь год.", en: "That budget is not entered, and will be opened with zero tenge. To grant from it, enter the whole year's amount."}
import-paid: {kk: "төленгені {0}", ru: "выплачено {0}", en: "paid {0}"}
import-paid-through: {kk: "төленген соңғы ай: {0}", ru: "последний выплаченный месяц: {0}", en: "paid through {0}"}
figures-missing: {kk: "Көрсеткіштер енгізілмеген", ru: "Не введены показатели", en: "Figures are missing"}
budgets-required: {kk: "Бюджетсіз тағайындау мүмкін емес", ru: "Без бюджета нельзя назначать", en: "No grants without a budget"}
bodies-formed: {kk: "Құрылған", ru: "Созданы", en: "Formed"}
