overview: {kk: "Шолу", ru: "Обзор", en: "Overview"}
overview-all-offices: {kk: "Барлық мекеме", ru: "Все учреждения", en: "All offices"}
overview-download: {kk: "Excel-дегі есеп", ru: "Скачать отчёт в Excel", en: "Download the report for Excel"}

overview-urgent: {kk: "Шұғыл істер", ru: "Срочное", en: "Urgent"}
overview-none-overdue: {kk: "Мерзімі өткен іс жоқ", ru: "Просроченных дел нет", en: "No case is overdue"}
overview-most-overdue: {kk: "басым бөлігі – {0}", ru: "больше всего – {0}", en: "most of them in {0}"}
overview-own-work: {kk: "тапсырма кезегіңізде", ru: "задача в вашей очереди|задачи в вашей очереди|задач в вашей очереди", en: "task in your queue|tasks in your queue"}
overview-due-today: {kk: "{0} тапсырманың мерзімі бүгін бітеді", ru: "из них {0} нужно выполнить сегодня", en: "{0} is due today|{0} are due today"}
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
overview-received-in: {kk: "{0}: қабылданған өтінімдер", ru: "{0}: принятые заявки", en: "{0}: applications received"}
overview-ended-in: {kk: "{0}: аяқталған істер", ru: "{0}: завершённые дела", en: "{0}: cases ended"}
overview-none-received: {kk: "Бұл кезеңде өтінім түскен жоқ.", ru: "В этот период заявок не поступало.", en: "No applications were received in this period."}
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
overview-executor: {kk: "Орындаушы", ru: "Исполнитель", en: "Executor"}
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
  kk: "Қанша өтінім қаралды, қаншасы мақұлданды және адамдар нәтижені қанша күтті."
  ru: "Сколько заявок рассмотрено, сколько из них одобрено и как долго люди ждали результата."
  en: "How many applications were decided, how many were granted, and how long people waited for the result."
statistics-decisions: {kk: "Қаралған өтінім", ru: "Рассмотрено заявок", en: "Applications decided"}
statistics-grants: {kk: "Оның ішінде мақұлданғаны", ru: "Из них одобрено", en: "Of them granted"}
statistics-median: {kk: "Әдетте күту, жұмыс күні", ru: "Обычно ждут, рабочих дней", en: "Usual wait, working days"}
statistics-on-time: {kk: "Мерзімі бұзылмай қаралды", ru: "Без нарушения сроков", en: "Within every deadline"}
statistics-none:
  kk: "Бұл жылы әзірге бірде-бір қызмет бойынша он шешім жиналған жоқ."
  ru: "За этот год пока ни по одной услуге не набралось десяти решений."
  en: "No service has reached ten decisions in this year."
statistics-method: {kk: "Қалай есептеледі", ru: "Как это посчитано", en: "How this is counted"}
statistics-method-cases:
  kk: "Осы жылы мақұлдаумен немесе бас тартумен аяқталған істер саналады. Кері қайтарылған өтінімдер есепке кірмейді."
  ru: "Учтены дела, которые в этом году завершились одобрением или отказом. Отозванные заявки не учитываются."
  en: "The figures cover cases that ended in a grant or a refusal in that year. Withdrawn applications are left out."
statistics-method-days:
  kk: "Күту өтінім қабылданғаннан іс аяқталғанға дейін саналады. Медиана көрсетілген: адамдардың кемінде жартысы одан ұзақ күткен жоқ."
  ru: "Ожидание считается от приёма заявки до завершения дела. Показана медиана: не меньше половины людей ждали не дольше."
  en: "The wait runs from the receipt of the application to the end of the case. It is the median: at least half waited no longer."
statistics-method-privacy:
  kk: "Шешімі оннан аз қызмет көрсетілмейді, өйткені шағын сандардан адамдарды тануға болады."
  ru: "Услуга, по которой меньше десяти решений, не показывается: по малым числам можно узнать людей."
  en: "A service with fewer than ten decisions is not shown, because small numbers can identify people."
statistics-as-of: {kk: "Деректер сағат сайын жаңарады. Соңғы есептеу: {0}.", ru: "Данные обновляются раз в час. Последний подсчёт: {0}.", en: "The figures are updated hourly. Last counted: {0}."}
