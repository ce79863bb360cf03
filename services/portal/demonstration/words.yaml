story-grant: {kk: "Грант: өтініштен төлемге дейін", ru: "Грант: от заявления до выплаты", en: "A grant, from filing to payment"}
story-grant-how:
  kk: "Кәсіпкер өтініш береді, институт сараптама жасайды, комиссия дауыс береді. Әр қадамнан кейін кабинет қалай өзгеретінін және сервистер арасында қандай оқиғалар жүретінін көріңіз."
  ru: "Предприниматель подаёт заявление, институт проводит экспертизу, комиссия голосует. Посмотрите, как после каждого шага меняется кабинет и какие события идут между сервисами."
  en: "An entrepreneur applies, an institute examines the project, and a commission votes. Watch each step change the cabinet, and the events pass between the services."
story-grant-open: {kk: "Бір минутта көру", ru: "Посмотреть за минуту", en: "Watch it in a minute"}
story-grant-filing: {kk: "Өтініш", ru: "Заявление", en: "Application"}
story-grant-expertise: {kk: "Институт сараптамасы", ru: "Экспертиза института", en: "The institute's expertise"}
story-grant-sitting: {kk: "Комиссия отырысы", ru: "Заседание комиссии", en: "The commission's sitting"}
story-grant-contract: {kk: "Шарт және төлем", ru: "Договор и выплата", en: "Contract and payment"}
stories-others: {kk: "Өзіңіз жұмыс істеп көріңіз", ru: "Поработайте сами", en: "Do the work yourself"}
stories-others-how:
  kk: "Рөлді таңдаңыз. Адамдар ойдан шығарылған. Алғаш кіргенде істердің дайындалуын сәл күтесіз."
  ru: "Выберите роль. Люди вымышлены. В первый раз придётся немного подождать, пока поступят дела."
  en: "Choose a role. The people are invented. On the first visit, you wait a little while the cases come in."
stories-all: {kk: "Барлық сценарийлер", ru: "Все сценарии", en: "All stories"}
story-call: {kk: "Гранттар конкурсы", ru: "Конкурс грантов", en: "A grant competition"}
story-call-how:
  kk: "Сараптамадан өткен үш жобаға балл қойыңыз: біреуінің өз салымы жетпейді. Бұрынғы екі жеңімпаздан есеп күтілуде, жаңа қабылдау ашық."
  ru: "Поставьте баллы трём проектам после экспертизы: одному не хватает своего вклада. От двух прежних победителей ждут отчётов, открыт новый приём."
  en: "Score three examined projects, one of which lacks co-financing. Two earlier winners owe their reports, and a new call is open."
story-sitting: {kk: "Комиссия отырысы", ru: "Заседание комиссии", en: "A commission's sitting"}
story-sitting-how:
  kk: "Гранттар бөлімінде барлық кезеңдегі 30 жоба бар. Бесеуі бойынша отырыс басталды: дауыстарды енгізіңіз немесе жобаны сарапшы ретінде бағалаңыз."
  ru: "В отделе грантов 30 проектов на всех этапах. По пяти началось заседание: запишите голоса или оцените проект как эксперт."
  en: "The grant office has 30 projects at all stages. A sitting on five has begun: record the votes, or assess a project as an expert."
story-evaluation:
  kk: "Мемлекеттік мүлікті басқаруды бағалау"
  ru: "Оценка управления госимуществом"
  en: "A year's property evaluation"
story-evaluation-how:
  kk: "Он мемлекеттік орган, екі жыл. Бағалау парақтарын есептеңіз, жіберіңіз, бекітіңіз және жылдарды салыстырыңыз."
  ru: "Десять государственных органов за два года. Рассчитайте, направьте и утвердите оценочные листы, сравните годы."
  en: "Ten state bodies over two years. Compute, send and approve their sheets, and compare the years."
story-office: {kk: "Әлеуметтік көмек бөлімінің бір айы", ru: "Месяц отдела социальной помощи", en: "A social office's month"}
story-office-how:
  kk: "Аудандық бөлімдегі өтініштер, үй тексерулері, төлемдер және өтіп кеткен мерзімдер. Басшының шолуынан бастаңыз."
  ru: "Заявления, обследования, выплаты и пропущенные сроки в районном отделе. Начните с обзора руководителя."
  en: "A district's applications, home visits, payments and missed deadlines. Begin with the head's overview."
story-complaint: {kk: "Бас тарту және шағым", ru: "Отказ и жалоба", en: "A refusal and a complaint"}
story-complaint-how:
  kk: "Бүгінгі заң бойынша: бас тартуға қарсылық білдіріңіз, шағымды жіберіңіз немесе шешіңіз. Мұнда балл бойынша конкурс та бар. Акт ойдан шығарылған."
  ru: "По сегодняшнему закону: возразите против отказа, передайте жалобу или решите её. Здесь же идёт конкурс по баллам. Акт вымышлен."
  en: "Under today's law: object to a refusal, pass a complaint on, or decide it. A competition by points runs here too. The act is invented."
story-operators:
  kk: "Оператор мен сыртқы ұйымдар не көреді"
  ru: "Что видят оператор и внешние организации"
  en: "What operators and agencies see"
story-operators-how:
  kk: "Сол грант ішінен: оның оқиғалар тізбегі, жүйенің күйі және сыртқы ұйым алатын деректер."
  ru: "Тот же грант изнутри: цепочка его событий, состояние системы и данные, которые получает внешняя организация."
  en: "The same grant from inside: its chain of events, the system's health, and what another agency receives."
story-filling: {kk: "Істер дайындалып жатыр", ru: "Поступают дела", en: "The cases are coming in"}
story-filling-how:
  kk: "Қызметкерлер өткен апталардың жұмысын күн-күнімен істеп жатыр. Олар бітірген соң бет өзі ашылады."
  ru: "Сотрудники день за днём выполняют работу прошлых недель. Когда они закончат, страница откроется сама."
  en: "The staff are doing the work of the past weeks, day by day. Your page opens by itself when they finish."
story-interrupted:
  kk: "Дайындық үзіліп қалды. Жалғастыру үшін рөлді таңдаңыз."
  ru: "Подготовка прервалась. Выберите роль, чтобы продолжить её."
  en: "The filling has stopped. Choose a role to continue it."
demo-as-secretary: {kk: "Комиссия хатшысы", ru: "Секретарь комиссии", en: "Commission's secretary"}
demo-as-site-commission: {kk: "Учаскелік комиссия", ru: "Участковая комиссия", en: "Site commission"}
demo-as-clerk: {kk: "Кеңсе", ru: "Канцелярия", en: "Clerk"}
demo-as-executor: {kk: "Орындаушы", ru: "Исполнитель", en: "Executor"}
demo-as-applicant: {kk: "Өтініш беруші", ru: "Заявитель", en: "Applicant"}
demo-as-head: {kk: "Басшы", ru: "Руководитель", en: "Head"}
demo-as-member: {kk: "Комиссия мүшесі", ru: "Член комиссии", en: "Member of the commission"}
demo-as-chair: {kk: "Төраға", ru: "Председатель", en: "Chair"}
demo-as-deputy: {kk: "Төрағаның орынбасары", ru: "Заместитель председателя", en: "Deputy chair"}
demo-as-expert: {kk: "Сарапшы", ru: "Эксперт", en: "Expert"}
demo-as-institute-head: {kk: "Институт басшысы", ru: "Руководитель института", en: "Institute's head"}
demo-as-entrepreneur: {kk: "Кәсіпкер", ru: "Предприниматель", en: "Entrepreneur"}
demo-as-evaluator: {kk: "Бағалаушы", ru: "Оценщик", en: "Evaluator"}
demo-as-evaluated-body: {kk: "Мемлекеттік орган", ru: "Государственный орган", en: "State body"}
demo-as-operator: {kk: "Оператор", ru: "Оператор", en: "Operator"}
stage-step: {kk: "Кім не істеді", ru: "Кто что сделал", en: "Who did what"}
stage-step-number: {kk: "Қадам", ru: "Шаг", en: "Step"}
stage-next: {kk: "Келесі", ru: "Дальше", en: "Next"}
stage-step-on: {kk: "Бір қадам", ru: "Один шаг", en: "One step"}
stage-pause: {kk: "Кідірту", ru: "Пауза", en: "Pause"}
stage-resume: {kk: "Жалғастыру", ru: "Продолжить", en: "Play"}
stage-ended: {kk: "Барлық қадам орындалды.", ru: "Все шаги пройдены.", en: "All steps are done."}
stage-stopped:
  kk: "Іс енді өзі жүрмейді. Кабинет пен оқиғалар сіздің әрекеттеріңізді көрсетеді."
  ru: "Дело больше не идёт само. Кабинет и события покажут ваши действия."
  en: "The case no longer plays. The cabinet and the events follow what you do."
stage-cabinet: {kk: "Өтініш берушінің кабинеті", ru: "Кабинет заявителя", en: "The applicant's cabinet"}
stage-cabinet-how:
  kk: "Нақты бет, қадамдары жоғарыға шығарылған."
  ru: "Настоящая страница, шаги вынесены наверх."
  en: "The real, live page, with its steps on top."
stage-no-case-yet: {kk: "Өтініш әлі берілген жоқ.", ru: "Заявление ещё не подано.", en: "The application has not been filed yet."}
stage-events: {kk: "Сервистер арасындағы оқиғалар", ru: "События между сервисами", en: "Events between the services"}
stage-event: {kk: "Оқиға", ru: "Событие", en: "Event"}
stage-published: {kk: "жариялады", ru: "опубликовал", en: "published it"}
stage-received: {kk: "алып, сақтады", ru: "получил и сохранил", en: "received and stored it"}
onlookers-operator: {kk: "Оператор", ru: "Оператор", en: "The operator"}
onlookers-trace: {kk: "Гранттың оқиғалар тізбегі", ru: "Цепочка событий гранта", en: "The grant's trace"}
onlookers-trace-how:
  kk: "Қай оқиға қайсысын тудырды, қай сервисте және қанша уақытта."
  ru: "Какое событие вызвало какое, в каком сервисе и за сколько времени."
  en: "Which event caused which, in which service, and how long it took."
onlookers-system-how:
  kk: "Сервистердің күйі, кідірістер және сақтық көшірмелер."
  ru: "Состояние сервисов, задержки и резервные копии."
  en: "The services' health, delays and backups."
onlookers-agency-how:
  kk: "Ұйымға қандай деректер ашылған және қандай негізде."
  ru: "Какие данные открыты внешней организации и на каком основании."
  en: "Which data the agency may read, and on what ground."
onlookers-agency: {kk: "Сыртқы ұйым", ru: "Внешняя организация", en: "Another agency"}
onlookers-feed-how:
  kk: "Бұл оқиғалар жаңа ғана ұйымның өз кілтімен оның таспасынан оқылды. Оларда ешкімнің аты-жөні жоқ."
  ru: "Эти события только что прочитаны из ленты внешней организации с её собственным ключом. В них нет ничьих имён."
  en: "These events were just read from the agency's feed, with its own key. They name nobody."
demo-examples: {kk: "Басқа істер мен рөлдер", ru: "Другие дела и роли", en: "Other cases and roles"}
demo-examples-how:
  kk: "Әр қызметтің үлгі істері, барлық өңірде жұмыс істейтін адамдар және алға жылжытуға болатын сағат."
  ru: "Примеры дел по каждой услуге, сотрудники всех регионов и часы, которые можно перевести."
  en: "Every service's example cases, people who work in all regions, and a clock that you can move."
demo-example-case: {kk: "Іс", ru: "Дело", en: "Case"}
demo-play: {kk: "Бастау", ru: "Запустить", en: "Play it"}
demo-all-roles: {kk: "Барлық рөлдер", ru: "Все роли", en: "All roles"}
demo-all-roles-how:
  kk: "Бұл адамдар көрсетілімнің барлық өңірінде жұмыс істейді."
  ru: "Эти люди работают сразу во всех регионах демонстрации."
  en: "These people work in every region of the demonstration."
demo-take-over: {kk: "Істі өзіңіз жалғастырыңыз:", ru: "Продолжите дело сами:", en: "Take the case over as:"}
demo-look-as: {kk: "Істі кімнің көзімен көресіз:", ru: "Посмотрите на дело глазами участника:", en: "Look at the case as:"}
demo-what: {kk: "Reglament мемлекеттік қызметтер бойынша істерді жүргізеді", ru: "Reglament ведёт дела по государственным услугам", en: "Reglament runs the cases of public services"}
demo-what-how: {kk: "Гранттар, әлеуметтік көмек және мемлекеттік мүлікті бағалау. Регламент дерек ретінде жазылады, ал жүйе кім, қашан және қай тармақ бойынша әрекет ететінін біледі.", ru: "Гранты, социальная помощь и оценка государственного имущества. Регламент записан как данные, и система знает, кто действует, к какому сроку и по какому пункту.", en: "Grants, social assistance and the evaluation of state property. A regulation is written as data, so the system knows who acts, by when and under which paragraph."}
demo-other-roles: {kk: "Басқа рөлдер", ru: "Другие роли", en: "Other roles"}
demo-continue-as-secretary: {kk: "Хатшы ретінде жалғастыру", ru: "Продолжить как секретарь", en: "Continue as the secretary"}
