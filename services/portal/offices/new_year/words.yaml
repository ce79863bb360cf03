# The turn of the year: the checklist, the working calendar and the benefits that end.
new-year:
  kk: "{0} жылға өту"
  ru: "Переход на {0} год"
  en: "Crossing into {0}"
new-year-link:
  kk: "Жаңа жыл және күнтізбе"
  ru: "Новый год и календарь"
  en: "New Year and the calendar"
new-year-to-do:
  kk: "Жаңа жылға дайындық аяқталмаған"
  ru: "Подготовка к новому году не закончена"
  en: "The turn of the year needs work"
new-year-how:
  kk: "Басшы мен оператор бір тізімді көреді. Желтоқсанда ол бастапқы бетте шығады және ашық жол қалғанша қаңтарда да тұрады."
  ru: "Руководитель и оператор видят один список. В декабре он появляется на начальной странице и остаётся там в январе, пока есть открытая строка."
  en: "The head and the operator see the same list. It appears on the start page in December, and stays there in January while a line is open."
new-year-incomplete:
  kk: "Жүйенің бір бөлігі жауап бермейді, сондықтан тізім толық емес."
  ru: "Часть системы не отвечает, поэтому список неполный."
  en: "A part of the system does not answer, so the list is incomplete."
new-year-not-entered:
  kk: "енгізілмеген"
  ru: "не внесён"
  en: "not entered"
new-year-nothing:
  kk: "Әрекет қажет емес"
  ru: "Действий не нужно"
  en: "Nothing to do"
new-year-by-operator:
  kk: "Оператор енгізеді"
  ru: "Вносит оператор"
  en: "For the operator"
new-year-by-head:
  kk: "Басшы енгізеді"
  ru: "Вносит руководитель"
  en: "For the head"
new-year-by-executor:
  kk: "Орындаушы төлейді"
  ru: "Выплачивает исполнитель"
  en: "For the executor"
new-year-by-chancellery:
  kk: "Кеңсе қабылдайды"
  ru: "Принимает канцелярия"
  en: "For the chancellery"
new-year-budget-set:
  kk: "{0} жылғы бюджет енгізілді"
  ru: "Бюджет на {0} год внесён"
  en: "The budget for {0} is set"
new-year-budget-optional:
  kk: "{0} жылғы бюджет енгізілмеген, ол міндетті емес"
  ru: "Бюджет на {0} год не внесён, он необязателен"
  en: "The budget for {0} is not set, and is optional"
new-year-expiring:
  kk: "Желтоқсан мен қаңтарда аяқталатын көмек: {0}, жаңа өтінішсіз: {1}"
  ru: "Помощь заканчивается в декабре или январе: {0}, без нового заявления: {1}"
  en: "Benefits that end in December or January: {0}, without a new application: {1}"
new-year-open-benefits:
  kk: "{1} жыл және одан бұрынғы кезең үшін төленбеген көмек: {0}"
  ru: "не выплачена помощь за {1} год и раньше: {0}"
  en: "benefits unpaid for {1} or earlier: {0}"
new-year-open-held:
  kk: "оның ішінде шотты күтетіні: {0}"
  ru: "из них ждут счёта: {0}"
  en: "of them waiting for an account: {0}"
new-year-open-contracts:
  kk: "есебі аяқталмаған шарттар: {0}"
  ru: "договоров с незаконченными расчётами: {0}"
  en: "contracts with unsettled money: {0}"
new-year-all-paid:
  kk: "{0} жыл үшін жіберілмеген төлем жоқ"
  ru: "Неотправленных выплат за {0} год нет"
  en: "No payment for {0} is left to send"
calendar-of:
  kk: "{0} жылғы жұмыс күнтізбесі"
  ru: "Рабочий календарь на {0} год"
  en: "The working calendar for {0}"
calendar-confirmed:
  kk: "{0} жылғы күнтізбе расталды"
  ru: "Календарь на {0} год подтверждён"
  en: "The calendar for {0} is confirmed"
calendar-unconfirmed:
  kk: "{0} жылғы күнтізбе расталмаған"
  ru: "Календарь на {0} год не подтверждён"
  en: "The calendar for {0} is not confirmed"
calendar-unconfirmed-how:
  kk: "Ресми күнтізбемен салыстырылғанша, осы жылғы мерзімдер алдын ала есептелген болып саналады."
  ru: "Пока его не сверят с официальным, сроки в этом году считаются предварительными."
  en: "Until it is checked against the official one, deadlines in that year are provisional."
calendar-overridden:
  kk: "Мына күндер күнтізбе файлында басқаша көрсетілген: {0}. Осы бетте енгізілген өзгеріс қолданылады. Файл дұрыс болса, күнді кері ауыстырыңыз."
  ru: "В файле календаря иначе указаны дни: {0}. Действует изменение, внесённое на этой странице. Если прав файл, перенесите день обратно."
  en: "A calendar file says otherwise about {0}. The change entered on this page applies. If the file is right, move the day back."
calendar-weekdays:
  kk: "Дс Сс Ср Бс Жм Сб Жс"
  ru: "Пн Вт Ср Чт Пт Сб Вс"
  en: "Mo Tu We Th Fr Sa Su"
calendar-legend:
  kk: "Демалыс күндері боялған. Мерекелер мен ауыстырылған күндердің асты сызылған."
  ru: "Выходные закрашены. Праздники и перенесённые дни подчёркнуты."
  en: "Days off are shaded. Holidays and moved days are underlined."
calendar-special-days:
  kk: "Мерекелер мен ауыстырулар"
  ru: "Праздники и переносы"
  en: "Holidays and moved days"
calendar-amend:
  kk: "Күндерді ауыстыру немесе жылды растау"
  ru: "Перенести дни или подтвердить год"
  en: "Move days or confirm the year"
calendar-days-off:
  kk: "Демалыс күні болады"
  ru: "Становятся выходными"
  en: "Become days off"
calendar-working-days:
  kk: "Жұмыс күні болады"
  ru: "Становятся рабочими"
  en: "Become working days"
calendar-confirm:
  kk: "{0} жыл толығымен ресми күнтізбемен салыстырылды"
  ru: "Весь {0} год сверен с официальным календарём"
  en: "All of {0} was checked against the official calendar"
calendar-source:
  kk: "Негіздеме"
  ru: "Основание"
  en: "Source"
calendar-source-how:
  kk: "Қаулының нөмірі мен күні. Өтініш берушілер оны мерзімнің түсіндірмесінен көреді."
  ru: "Номер и дата постановления. Заявители увидят его в объяснении срока."
  en: "The resolution's number and date. Applicants see it in the explanation of a deadline."
calendar-preview:
  kk: "Қай мерзімдер өзгеретінін көрсету"
  ru: "Показать, какие сроки изменятся"
  en: "Show which deadlines change"
calendar-by-operator:
  kk: "Күндерді жүйе операторы ауыстырады және жылды сол растайды."
  ru: "Переносит дни и подтверждает год оператор системы."
  en: "The system's operator moves days and confirms the year."
calendar-amendments:
  kk: "Енгізілген өзгерістер"
  ru: "Внесённые изменения"
  en: "Entered changes"
calendar-check:
  kk: "Күнтізбедегі өзгерісті тексеріңіз"
  ru: "Проверьте изменение календаря"
  en: "Check the change to the calendar"
calendar-moved:
  kk: "Өзгеретін мерзімдер: {0}. Тексерілген істер: {1}."
  ru: "Изменится сроков: {0}. Проверено дел: {1}."
  en: "Deadlines that change: {0}. Cases checked: {1}."
calendar-checked-part:
  kk: "Бұлар ең жаңалары. Барлық ашық істер ({0}) қайта есептеледі."
  ru: "Это самые новые. Пересчитаны будут все открытые дела: {0}."
  en: "These are the newest. All {0} open cases will be recalculated."
calendar-save:
  kk: "Сақтау және мерзімдерді қайта есептеу"
  ru: "Сохранить и пересчитать сроки"
  en: "Save and recalculate deadlines"
calendar-edit:
  kk: "Нысанға оралу"
  ru: "Вернуться к форме"
  en: "Back to the form"
calendar-saved:
  kk: "Күнтізбе өзгертілді. Мерзімдер қайта есептеліп жатыр."
  ru: "Календарь изменён. Сроки пересчитываются."
  en: "The calendar is changed. Deadlines are being recalculated."
calendar-column-case:
  kk: "Іс"
  ru: "Дело"
  en: "Case"
calendar-column-deadline:
  kk: "Мерзім"
  ru: "Срок"
  en: "Deadline"
calendar-column-before:
  kk: "Қазір"
  ru: "Сейчас"
  en: "Now"
calendar-column-after:
  kk: "Өзгерістен кейін"
  ru: "После изменения"
  en: "After the change"
calendar-overdue:
  kk: "мерзімі өтіп кетеді"
  ru: "окажется просрочен"
  en: "becomes overdue"
expiring:
  kk: "Мерзімі аяқталатын көмек"
  ru: "Помощь, которая заканчивается"
  en: "Benefits that end"
expiring-how:
  kk: "Көмек өздігінен ұзартылмайды. Соңғы айда алушы кабинетінде бір еске салу алады. Кабинетті пайдаланбайтындарға қоңырау шалыңыз: телефоны істе көрсетілген."
  ru: "Сама помощь не продлевается. В последний месяц получателю приходит одно напоминание в кабинет. Тем, кто им не пользуется, позвоните: телефон указан в деле."
  en: "A benefit is not renewed automatically. In its last month, the recipient gets one reminder in their cabinet. Call those who do not use it: the case has the number."
expiring-since:
  kk: "Кезеңнің басы"
  ru: "Начало периода"
  en: "From"
expiring-until:
  kk: "Кезеңнің соңы"
  ru: "Конец периода"
  en: "To"
expiring-show:
  kk: "Көрсету"
  ru: "Показать"
  en: "Show"
expiring-recipient:
  kk: "Алушы"
  ru: "Получатель"
  en: "Recipient"
expiring-benefit:
  kk: "Көмек"
  ru: "Помощь"
  en: "Benefit"
expiring-last-day:
  kk: "Соңғы күні"
  ru: "Последний день"
  en: "Last day"
expiring-reminded:
  kk: "Кабинеттегі еске салу"
  ru: "Напоминание в кабинете"
  en: "Reminder in the cabinet"
expiring-no-cabinet:
  kk: "Кабинеті жоқ"
  ru: "Нет кабинета"
  en: "No cabinet"
expiring-renewal:
  kk: "Жаңа өтініш"
  ru: "Новое заявление"
  en: "New application"
expiring-renewed:
  kk: "Қайта тағайындалды"
  ru: "Назначена снова"
  en: "Granted again"
expiring-applied:
  kk: "Қаралуда"
  ru: "Рассматривается"
  en: "Being considered"
expiring-apply-from:
  kk: "{0} бастап беруге болады"
  ru: "Можно подать с {0}"
  en: "Possible from {0}"
expiring-register:
  kk: "Алдыңғысы бойынша тіркеу"
  ru: "Зарегистрировать по прежнему"
  en: "Register from this one"
expiring-not-applied:
  kk: "Берілмеген"
  ru: "Не подано"
  en: "None"
expiring-more:
  kk: "Келесі алушылар"
  ru: "Следующие получатели"
  en: "More recipients"
expiring-none:
  kk: "Бұл кезеңде ешкімнің көмегі аяқталмайды."
  ru: "В этот период помощь ни у кого не заканчивается."
  en: "No benefit ends in this period."
renewal:
  kk: "Алдыңғысы негізінде жаңа өтініш"
  ru: "Новое заявление на основе прежнего"
  en: "A new application from the previous one"
renewal-taken:
  kk: "Алдыңғы өтініштегі телефон, мекенжай, отбасы құрамы және өтініштің мәні нысандарға қойылады. Әр бөлімді ашып, тексеріп, сақтаңыз."
  ru: "Телефон, адрес, состав семьи и суть просьбы из прежнего заявления будут подставлены в формы. Откройте каждый раздел, проверьте и сохраните его."
  en: "The forms will suggest the phone, address, household and subject of your previous application. Open each section, check it and save it."
renewal-anew:
  kk: "Құжаттар, банк шоты және келісім көшірілмейді, оларды қайта беру керек."
  ru: "Документы, счёт в банке и согласие не переносятся, их нужно дать заново."
  en: "Documents, the bank account and your consent are not taken over. You give them anew."
renewal-start:
  kk: "Жаңа өтінішті бастау"
  ru: "Начать новое заявление"
  en: "Start the new application"
renewal-started:
  kk: "Бұрынғы деректер нысандарға қойылды. Әр бөлімді тексеріп, жаңа құжаттарды тіркеңіз."
  ru: "Прежние данные подставлены в формы. Проверьте каждый раздел и приложите свежие документы."
  en: "The forms suggest your earlier details. Check each section, and attach current documents."
renewal-at-counter:
  kk: "Жаңа өтінішті кеңсе қабылдайды. Бұрынғы деректер онда бар, ал құжаттардың жаңасын әкелу керек."
  ru: "Новое заявление принимает канцелярия. Прежние данные у неё есть, а документы нужно принести свежие."
  en: "The chancellery takes the new application. It has the earlier details, but the documents must be current."
renewal-no-service:
  kk: "Бұл қызмет қазір бұрынғы түрінде көрсетілмейді. Қолданыстағы қызметтердің бірін таңдаңыз."
  ru: "В прежнем виде эта услуга сейчас не оказывается. Выберите одну из действующих."
  en: "This service is no longer offered in the same form. Choose one that is in force."
renewal-services:
  kk: "Қызметтер"
  ru: "Услуги"
  en: "Services"
new-year-whole:
  kk: "Толық тізім. Дайын: {0}, барлығы: {1}"
  ru: "Весь список: готово {0} из {1}"
  en: "The whole list: {0} of {1} done"
calendar-day-off:
  kk: "демалыс"
  ru: "выходной"
  en: "day off"
calendar-working-day:
  kk: "жұмыс күні"
  ru: "рабочий день"
  en: "working day"
