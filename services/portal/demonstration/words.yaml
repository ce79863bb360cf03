demo-heading: {kk: "Бөлімнің жұмысын ішінен көріңіз", ru: "Посмотрите на работу отдела изнутри", en: "See an office at work"}
demo-lead:
  kk: "Аудандық әлеуметтік көмек бөлімінің үш айы: өтініштер, отырыстар, төлемдер және өтіп кеткен мерзімдер. Адамдар ойдан шығарылған, қағида шын."
  ru: "Три месяца районного отдела социальной помощи: заявления, заседания, выплаты и пропущенные сроки. Люди вымышлены, правила настоящие."
  en: "Three months of a district's social assistance: applications, sittings, payments and missed deadlines. The people are invented, the rules are real."
demo-open: {kk: "Басшының шолуын ашу", ru: "Открыть обзор руководителя", en: "Open the head's overview"}
demo-not-filled:
  kk: "Алғаш кіргенде бөлім {0} іспен толтырылады. Бұған бірнеше минут кетеді."
  ru: "В первый раз придётся подождать несколько минут, пока в отдел поступят {0} дел."
  en: "On the first visit, the office is filled with {0} cases. That takes a few minutes."
demo-interrupted:
  kk: "Толтыру үзіліп қалды. Тіркелген істер: {0} / {1}. Төмендегі батырма оны сол жерден жалғастырады."
  ru: "Наполнение прервалось на {0} из {1}. Кнопка ниже продолжит его с того же места."
  en: "The filling stopped at {0} of {1}. The button below continues it from there."
demo-filling: {kk: "Бөлім істермен толып жатыр", ru: "Отдел наполняется делами", en: "The office is filling up"}
demo-filling-how:
  kk: "Қызметкерлер үш айлық жұмысты күн-күнімен істеп жатыр: өтініш қабылдайды, үйлерді аралайды, отырыс өткізеді. Олар бітірген соң бет өзі ашылады."
  ru: "Сотрудники день за днём проживают три месяца: принимают заявления, обходят дома, заседают. Когда они закончат, страница откроется сама."
  en: "The staff work through three months, day by day: they take applications, visit homes and hold sittings. Your page opens by itself when they finish."
demo-registered: {kk: "Тіркелген өтініштер: {0} / {1}", ru: "Принято заявлений: {0} из {1}", en: "Applications registered: {0} of {1}"}
demo-preparing: {kk: "Қызметкерлер мен үлгілер дайындалып жатыр", ru: "Готовим сотрудников и примеры", en: "Preparing the staff and the examples"}
demo-look-now: {kk: "Күтпей, қазір қарау", ru: "Заглянуть, не дожидаясь конца", en: "Look in without waiting"}
demo-other-people: {kk: "Немесе басқа рөлді таңдаңыз", ru: "Или выберите другую роль", en: "Or choose another role"}
demo-as-secretary: {kk: "Комиссия хатшысы", ru: "Секретарь комиссии", en: "Commission's secretary"}
demo-as-secretary-how:
  kk: "Отырыс басталды. Дауыс беру нәтижелерін енгізіңіз."
  ru: "Заседание началось. Запишите итоги голосования."
  en: "A sitting has begun. Record how it votes."
demo-as-site-commission: {kk: "Учаскелік комиссия", ru: "Участковая комиссия", en: "Site commission"}
demo-as-site-commission-how:
  kk: "Үйді тауып, тексеру актісін тапсырыңыз."
  ru: "Найдите дом и сдайте акт обследования."
  en: "Find the house and file your report."
demo-as-clerk: {kk: "Кеңсе", ru: "Канцелярия", en: "Clerk"}
demo-as-clerk-how:
  kk: "Өтініш қабылдап, шешімдерді хабарлаңыз."
  ru: "Примите заявление и сообщите о решениях."
  en: "Take an application and send out decisions."
demo-as-executor: {kk: "Орындаушы", ru: "Исполнитель", en: "Executor"}
demo-as-executor-how:
  kk: "Отбасының табысын есептеп, сұрақтарға жауап беріңіз."
  ru: "Рассчитайте доход семьи и ответьте на вопросы."
  en: "Work out a family's income and answer questions."
demo-as-applicant: {kk: "Өтініш беруші", ru: "Заявитель", en: "Applicant"}
demo-as-applicant-how:
  kk: "Өтінішіңіз қай кезеңде екенін біліп, сұрақ қойыңыз."
  ru: "Узнайте, что с вашим заявлением, и задайте вопрос."
  en: "See how your application stands, and ask a question."
demo-as-head: {kk: "Басшы", ru: "Руководитель", en: "Head"}
demo-as-member: {kk: "Комиссия мүшесі", ru: "Член комиссии", en: "Member of the commission"}
demo-today: {kk: "Тыңдаулар, шағымдар және конкурс", ru: "Заслушивания, жалобы и конкурс", en: "Hearings, complaints and a competition"}
demo-today-how:
  kk: "{0} бүгінгі заңмен жұмыс істейді. Бұл рөлдер сағатты 2026 жылғы қазанға ауыстырады."
  ru: "{0} работает по сегодняшнему закону. Эти роли переводят часы на октябрь 2026 года."
  en: "{0} works under today's law. These roles move the clock to October 2026."
demo-today-as-head-how:
  kk: "Қарсылықты оқып, шағым бойынша шешім қабылдаңыз."
  ru: "Прочитайте возражение и примите решение по жалобе."
  en: "Read an objection, and decide a complaint."
demo-today-as-applicant-how:
  kk: "Сізге бас тартпақшы. Қарсылығыңызды білдіріңіз."
  ru: "Вам собираются отказать. Подайте возражение."
  en: "You are about to be refused. Object to it."
demo-today-as-clerk-how:
  kk: "Шағымды жоғары тұрған органға жіберіңіз."
  ru: "Передайте жалобу в вышестоящий орган."
  en: "Pass a complaint on to the higher body."
demo-today-as-member-how:
  kk: "Төрт жобаға балл қойыңыз."
  ru: "Поставьте баллы четырём проектам."
  en: "Give points to four projects."
demo-today-as-secretary-how:
  kk: "Рейтингті және ақша қай жобаларға жететінін көріңіз."
  ru: "Посмотрите рейтинг и на какие проекты хватает денег."
  en: "See the ranking, and how far the money goes."
demo-examples: {kk: "Басқа қызметтер мен рөлдер", ru: "Другие услуги и роли", en: "Other services and roles"}
demo-examples-how:
  kk: "Кәсіпкерлерге грант, сарапшылар, оператор. Өзі жүретін істер және алға жылжытуға болатын сағат."
  ru: "Гранты предпринимателям, эксперты, оператор. Дела, которые идут сами, и часы, которые можно перевести."
  en: "Business grants, experts and the operator. Cases that play by themselves, and a clock that you can move."
demo-all-roles: {kk: "Барлық рөлдер", ru: "Все роли", en: "All roles"}
demo-all-roles-how:
  kk: "Бұл адамдар көрсетілімнің барлық өңірінде жұмыс істейді."
  ru: "Эти люди работают сразу во всех регионах демонстрации."
  en: "These people work in every region of the demonstration."
demo-take-over: {kk: "Істі өзіңіз жалғастырыңыз:", ru: "Продолжите дело сами:", en: "Take the case over as:"}
demo-look-as: {kk: "Істі кімнің көзімен көресіз:", ru: "Посмотрите на дело глазами участника:", en: "Look at the case as:"}
demo-law-today:
  kk: Бүгінгі заң бойынша бас тарту алдындағы тыңдау, шағым және балл бойынша конкурс. Акт ойдан шығарылған.
  ru: Заслушивание перед отказом, жалоба и конкурс по баллам, как требует сегодняшний закон. Акт вымышлен.
  en: A hearing before a refusal, a complaint and a competition by points, under today's law. The act is invented.
demo-steps-done: {kk: "Орындалған әрекеттер", ru: "Выполнено действий", en: "Actions done"}
