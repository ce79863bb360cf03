# Texts of the pages for operators and auditors.
policies: {kk: "Бақылау ережелері", ru: "Правила контроля", en: "Policies"}
policies-how:
  kk: Ереже бірден, соның ішінде жүріп жатқан істерге де қолданылады. Ереже өшірілсе, бұл туралы басшы мен аудиторға хабарланады.
  ru: Правило действует сразу, в том числе в уже начатых делах. Если правило выключить, об этом узнают руководитель и аудитор.
  en: A policy applies at once, also to cases in progress. If you switch one off, the provider's head and the auditor are told.
policies-about:
  kk: Әр қызмет берушіде қай қатаң ережелер қосылған.
  ru: Какие строгие правила включены у каждого услугодателя.
  en: Which stricter rules are on at each service provider.
policies-off-here: {kk: "Өшірулі: {0}", ru: "Выключено: {0}", en: "Off: {0}"}
policies-read-only: {kk: "Ережелерді оператор қосады және өшіреді.", ru: "Правила включает и выключает оператор.", en: "The operator switches policies on and off."}
policies-of-ended-acts: {kk: "Актілерінің күші жойылған қызмет берушілер", ru: "Услугодатели, чьи акты утратили силу", en: "Providers whose acts have expired"}
policies-for-new-act: {kk: "Акт жаңа болса, мына бақылау ережелерін қосу", ru: "Если акт новый, включить правила контроля", en: "If the act is new, switch on these policies"}
policies-that-are-off: {kk: "Өшірілген бақылау ережелері", ru: "Выключенные правила контроля", en: "Policies that are off"}
policies-were-switched-off: {kk: "Бақылау ережесі өшірілген болатын", ru: "Правило контроля было выключено", en: "A policy was switched off"}
policy-on: {kk: "қосулы", ru: "включено", en: "on"}
policy-off: {kk: "өшірулі", ru: "выключено", en: "off"}
policy-on-again: {kk: "қайта қосылды", ru: "снова включено", en: "on again"}
policy-last-off: {kk: "Соңғы рет өшірілген: {}, {}.", ru: "Последнее выключение: {}, {}.", en: "Last switched off: {}, {}."}
policy-off-on-server: {kk: "сервердің пәрмен жолынан", ru: "из командной строки сервера", en: "from the server's command line"}
policy-switched-on: {kk: "ереже қосылды", ru: "правило включено", en: "the policy is on"}
policy-switched-off: {kk: "ереже өшірілді", ru: "правило выключено", en: "the policy is off"}
switch-on: {kk: "Қосу", ru: "Включить", en: "Switch on"}
switch-off: {kk: "Өшіру", ru: "Выключить", en: "Switch off"}
staff: {kk: "Адамдар", ru: "Люди", en: "People"}
bodies: {kk: "Комиссиялар", ru: "Комиссии", en: "Commissions"}
name-or-number: {kk: "Аты-жөні немесе ЖСН", ru: "Имя или ИИН", en: "Name or IIN"}
citizen-account: {kk: "Азаматтың есептік жазбасы", ru: "Учётная запись гражданина", en: "A citizen's account"}
citizen-withheld: {kk: "Операторға азаматтың аты-жөні, мекенжайы және өтінімдері көрсетілмейді. Жеке басын куәліктегі ЖСН бойынша тексеріңіз.", ru: "Оператору не показываются имя, адрес и заявки гражданина. Проверяйте личность по ИИН в удостоверении.", en: "An operator is not shown a citizen's name, address or applications. Check who they are by the IIN on their identity card."}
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
  kk: Алқалы орган шешетін өтінімдер солардың отырысына түседі.
  ru: На их заседания попадают заявки, которые решаются коллегиально.
  en: A body decides applications at its sittings.
to-be-formed: {kk: "Әлі құрылмаған", ru: "Ещё не создано", en: "Not formed yet"}
members: {kk: "Дауыс беретін {0} мүше", ru: "{0} член с правом голоса|{0} члена с правом голоса|{0} членов с правом голоса", en: "{0} voting member|{0} voting members"}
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
  kk: Өтінімнің нөмірін немесе журналдағы, қате туралы хабардағы із нөмірін жазыңыз.
  ru: Введите номер заявки или номер следа из журнала либо сообщения об ошибке.
  en: Enter an application number, or a trace id from a log or an error message.
number-or-trace: {kk: "Өтінім не із нөмірі", ru: "Номер заявки или следа", en: "Application or trace"}
several-found: {kk: "Бұл із бірнеше жерде бар", ru: "Этот след есть в нескольких местах", en: "This trace leads to several places"}
nothing-recorded: {kk: "Ештеңе жазылмаған", ru: "Ничего не записано", en: "Nothing was recorded"}
nothing-recorded-how:
  kk: Нөмірін тексеріңіз. Егер бұл қатенің ізі болса, сұрау ештеңені өзгертпеген, себебі журналда.
  ru: Проверьте номер. Если это след ошибки, запрос ничего не изменил, а причина – в журнале.
  en: Check the number. If it comes from an error message, the request changed nothing, and the log gives the reason.
open-viewer: {kk: "Із көру құралында ашу", ru: "Открыть в просмотре следов", en: "Open in the trace viewer"}
trace: {kk: "Не неден туындады", ru: "Что из чего следовало", en: "Events by cause"}
trace-well: {kk: "Бәрі жетті және өңделді", ru: "Всё дошло и обработано", en: "All events were delivered and processed"}
trace-wrong: {kk: "Тоқтап тұр: {0}", ru: "Остановилось: {0}", en: "Stuck: {0}"}
seconds: {kk: "{0} с кейін", ru: "через {0} с", en: "after {0} s"}
failed-on-it: {kk: "өңдей алмады ({0})", ru: "не смогла обработать ({0})", en: "failed to process it ({0})"}
waits-for-others: {kk: "басқа фактілерді күтіп тұр", ru: "ждёт других фактов", en: "waits for other events"}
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
backup-none-how:
  kk: Серверде reglament backup командасын орындаңыз. Басқа құралдармен жасалған көшірмелер мұнда көрінбейді.
  ru: Выполните на сервере команду reglament backup. Копии, сделанные другими средствами, здесь не видны.
  en: Run reglament backup on the server. Backups taken with other tools do not show here.
services-run: {kk: "Қызметтердің жұмысы", ru: "Как работают службы", en: "Service status"}
doesnt-work: {kk: "Жұмыс істемейді", ru: "Не работает", en: "Not working"}
none-in-force: {kk: "Әзірге жоқ", ru: "Пока нет", en: "None yet"}
before-work: {kk: "Жұмысты бастау үшін не керек", ru: "Чего не хватает для работы", en: "What to set up before work can begin"}
people-missing: {kk: "Рөлдерге адам қажет: {0}", ru: "Нужны люди на роли: {0}", en: "Roles that nobody holds: {0}"}
still-record: {kk: "Жазба қабылданбады", ru: "Запись не принята", en: "A record was rejected"}
still-source: {kk: "Хабар жоқ", ru: "Нет вестей", en: "A source is silent"}
still-reader: {kk: "Өңдеу кешігіп жатыр", ru: "Обработка отстаёт", en: "A subscriber is lagging"}
still-gap: {kk: "Факт жетпеді", ru: "Факт не дошёл", en: "An event is missing"}
still-log: {kk: "Командалар қабылданбайды", ru: "Команды не принимаются", en: "Commands are refused"}
still-waiting: {kk: "Күтіп тұр", ru: "Ждёт", en: "Waits"}
still-parked: {kk: "Тоқтап тұр", ru: "Остановилось", en: "Processing failed"}
cant-enter: {kk: "журналға енгізілмеді ({0})", ru: "не записать в журнал ({0})", en: "it can't be saved to the event store ({0})"}
silent-source: {kk: "мына қызметтен хабар келмей тұр: {0}", ru: "нет вестей от службы «{0}»", en: "nothing was received from “{0}”"}
behind-reader: {kk: "өз журналынан қалып қойды ({0})", ru: "не успевает за своим журналом ({0})", en: "behind its own event store ({0})"}
missing-fact: {kk: "келмеген факт: {0}", ru: "не хватает факта {0}", en: "{0} has not arrived"}
missing-own:
  kk: "көшірмеден қалпына келтірілген журналда {0} факт жоқ. Жаңарақ көшірмеден қалпына келтіріңіз"
  ru: "в журнале, восстановленном из копии, не хватает фактов: {0}. Восстановите его из более новой"
  en: "its event store was restored from an older backup and is missing events: {0}. Restore it from a newer backup"
audit: {kk: "Тексеру", ru: "Проверка", en: "Audit"}
audit-how:
  kk: Шешімнің себебін де, деректерді кім ашқанын да істің немесе адамның бетінен көресіз.
  ru: Почему решено так и кто открывал данные, видно на странице дела или человека.
  en: The page of a case or a person shows how the decision was reached and who opened the data.
find-person: {kk: "Адамды табу", ru: "Найти человека", en: "Find a person"}
find-person-how: {kk: "ЖСН; лауазымды адамды аты-жөні бойынша да", ru: "ИИН; должностное лицо можно и по имени", en: "By IIN. Officials can also be found by name"}
applications: {kk: "Өтінімдері", ru: "Заявки", en: "Applications"}
looked-into: {kk: "Тексеруге", ru: "Для проверки", en: "For auditing"}
why-so: {kk: "Неге осылай шешілді", ru: "Почему решено так", en: "How the decision was reached"}
how-voted: {kk: "Комиссия қалай дауыс берді", ru: "Как голосовала комиссия", en: "How the commission voted"}
what-was-done: {kk: "Не істелді", ru: "Что было сделано", en: "What was done"}
done-in-time: {kk: "мерзімінде орындалды", ru: "сделано вовремя", en: "done in time"}
done-late: {kk: "кешігіп орындалды", ru: "сделано с опозданием", en: "done late"}
counts-no-more: {kk: "Енді есепке алынбайды", ru: "Больше не учитывается", en: "No longer counts"}
who-opened: {kk: "Деректерді кім ашты", ru: "Кто открывал данные", en: "Who opened the data"}
who-opened-how:
  kk: Мұнда лауазымды адамдар мен сыртқы ұйымдардың әр ашқаны жазылады. Адамның өз деректерін қарағаны жазылмайды.
  ru: Записано каждое открытие должностными лицами и внешними организациями. Когда человек смотрит своё, это не записывается.
  en: Every access by an official or another agency is recorded. Access to one's own data is not.
opened-last: {kk: "Соңғы рет: {0}", ru: "В последний раз: {0}", en: "Last: {0}"}
opened-times: {kk: "Барлығы {0} рет", ru: "Всего {0} раз|Всего {0} раза|Всего {0} раз", en: "Once|{0} times"}
nobody-opened: {kk: "Ешкім ашқан жоқ.", ru: "Никто не открывал.", en: "Nobody has opened this data."}
regulations: {kk: "Регламенттер", ru: "Регламенты", en: "Regulations"}
begin-here:
  kk: "Қазір бірде-бір регламент күшінде емес. Өзіңіздікін жариялаңыз немесе дайынының бірін ашып, өз өңіріңізге енгізіңіз."
  ru: "Сейчас не действует ни один регламент. Опубликуйте свой или откройте один из готовых и введите его в своём регионе."
  en: "No regulation is in force now. Publish your own, or open an included one and introduce it in your region."
of-day: {kk: "№ {0}, {1}", ru: "№ {0}, {1}", en: "No. {0}, {1}"}
in-force: {kk: "Күшінде", ru: "Действует", en: "In force"}
comes-into-force: {kk: "Қолданысқа енеді", ru: "Вступит в силу", en: "Comes into force"}
no-more-from: {kk: "{0} дейін", ru: "до {0}", en: "until {0}"}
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
figure-missing-how: {kk: "Онсыз сол жылы есеп жүргізілмейді.", ru: "Без него расчёты за этот год невозможны.", en: "Without it, no amounts can be calculated for that year."}
call-missing: {kk: "Өтінім қабылдау жарияланбаған", ru: "Приём заявок не объявлен", en: "No call is announced"}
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
