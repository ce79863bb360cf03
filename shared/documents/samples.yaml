# Sample data for each document, used to check a template and to show it to its author. All people are invented.
applicant: &applicant
  name: «Тұмар Қолөнер» жауапкершілігі шектеулі серіктестігі
  number: {kk: БСН 100140000003, ru: БИН 100140000003}
  contact: tumar@example.kz
service: &service
  kk: Жаңа бизнес-идеяларды іске асыру үшін мемлекеттік гранттар беру
  ru: Предоставление государственных грантов для реализации новых бизнес-идей
sum: &sum {kk: 3 000 000 (үш миллион) теңге 00 тиын, ru: 3 000 000 (три миллиона) тенге 00 тиын}
day: &day {kk: 2019 жылғы 19 желтоқсан, ru: 19 декабря 2019 года}
hour: &hour {kk: "2019 жылғы 19 желтоқсан, 15:00", ru: "19 декабря 2019 года, 15:00"}
dated: &dated {kk: 2019 жылғы 25 қарашадағы, ru: от 25 ноября 2019 года}
head: &head {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}}
reasons: &reasons Жоба іске асыруға болатынын көрсетті, шығыстар сметасы негізделген.
body: &body {kk: конкурстық комиссия, ru: конкурсная комиссия}

application:
  number: null
  application: 0f8fad5b-d9cb-469f-a165-70867728950e
  service: *service
  procedure: {kk: Жаңа бизнес-идеяға грант, ru: Грант на новую бизнес-идею}
  applicant: {name: Асқар Бейсенов, number: {kk: ЖСН 900101300017, ru: ИИН 900101300017}, contact: askar@example.kz, phone: "+77015550123"}
  representative: null
  answers:
    - {title: {kk: Жобаның атауы, ru: Название проекта}, text: {kk: Наубайхана, ru: Наубайхана}}
  documents:
    - {kk: бизнес-жоспар, ru: бизнес-план}
  signed:
    - {name: Асқар Бейсенов, role: {kk: өтініш беруші, ru: заявитель}, at: *hour, way: account}
receipt:
  number: KRG/2019/000001
  service: *service
  applicant: *applicant
  received: *hour
  registered: *hour
  documents:
    - {title: {kk: бизнес-жоспар, ru: бизнес-план}, sheets: 12, files: 0, compared: true}
    - {title: {kk: жеке басты куәландыратын құжат, ru: "документ, удостоверяющий личность"}, sheets: null, files: 2, compared: false}
  terms:
    - {what: {kk: өтінішті тіркеу, ru: регистрация заявления}, due: *hour, paragraph: "§5.1"}
    - {what: null, due: *hour, paragraph: "§3"}
  cabinet: 7K3QD-M0XRT-9AB
  cabinet_for: null
  clerk: {name: Асель Төлеген, role: {kk: кеңсе, ru: канцелярия}}
missing-documents:
  number: null
  application: 5f0c7c1e-2d4a-4b57-9a60-0000000000f1
  service: *service
  procedure: {kk: Жаңа бизнес-идеяға грант, ru: Грант на новую бизнес-идею}
  name: Алия Серікқызы
  id_number: "900101400013"
  brought: *hour
  missing:
    - title: {kk: Бизнес-жоспар, ru: Бизнес-план}
      hint: {kk: Шығындар сметасымен бірге, ru: Вместе со сметой расходов}
  note: Анықтаманың мерзімі өтіп кеткен.
  closes: *hour
  outside_call: false
  signers: [{name: Асель Төлеген, role: {kk: кеңсе, ru: канцелярия}}]
complaint-receipt:
  number: KRG/2019/000003-C1
  application: KRG/2019/000003
  service: *service
  applicant: *applicant
  about: &complained {kk: Өтініш бойынша шешім, ru: Решение по заявлению}
  received: *hour
  registered: *hour
  text: Барлық құжатты тапсырдым, бірақ олардың бірі ескерілмеген.
  files: 2
  late: true
  halts_debt: false
  pass_on_by: *hour
  answer_by: *hour
  signers: [{name: Асель Төлеген, role: {kk: кеңсе, ru: канцелярия}}]
complaint-answer:
  number: KRG/2019/000003-C1
  application: KRG/2019/000003
  day: *day
  service: *service
  applicant: *applicant
  about: *complained
  received: *hour
  title: {kk: Шағым қанағаттандырылды, ru: Жалоба удовлетворена}
  decider: {kk: Мекеме басшысы, ru: Руководитель учреждения}
  reasons: Құжат уақытында тапсырылған, бірақ тексеру кезінде ескерілмеген.
  next_step: {kk: "Шешімнің күші жойылды, өтініш жаңадан қаралады.", ru: "Решение отменено, заявление рассмотрят заново."}
  signers: [*head]
refusal:
  number: null
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  ground: {kk: құжаттар топтамасының толық болмауы, ru: неполный пакет документов}
  reasons: В бизнес-плане нет сметы расходов и календарного плана.
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
preliminary-decision:
  number: null
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  ground: {kk: құжаттар топтамасының толық болмауы, ru: неполный пакет документов}
  reasons: В бизнес-плане нет сметы расходов и календарного плана.
  basis: {kk: "Құқықтық негізі: регламент, §10.", ru: "Правовое основание: регламент, §10."}
  law: {kk: "Әкімшілік рәсімдік-процестік кодекс, 73-бап", ru: "Административный процедурно-процессуальный кодекс, статья 73"}
  object_until: {kk: "2019 жылғы 23 желтоқсан, 18:30", ru: "23 декабря 2019 года, 18:30"}
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
recalculation:
  number: KRG/2019/000003
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  since: {kk: 2019 ж. желтоқсан, ru: декабрь 2019}
  gives:
    what: {kk: Атаулы әлеуметтік көмек, ru: Адресная социальная помощь}
    sum: {kk: 17 668 теңге, ru: 17 668 тенге}
  household: [2. Марат Серікұлы, 3. Әлия Марат]
  reasons: В семье родился ребёнок.
  explanation:
    - kk: {title: Отбасы мүшелері, value: "4", working: "", source: 120-бап}
      ru: {title: Члены семьи, value: "4", working: "", source: статья 120}
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
revocation:
  number: KRG/2019/000003
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  announced: {kk: 2019 жылғы 12 желтоқсан, ru: 12 декабря 2019 года}
  law: {kk: "Әкімшілік рәсімдік-процестік кодекс, 84-бап", ru: "Административный процедурно-процессуальный кодекс, статья 84"}
  reasons: Орган, указанный в справке, её не выдавал.
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
demand:
  number: KRG/2019/000003
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  announced: {kk: 2019 жылғы 12 желтоқсан, ru: 12 декабря 2019 года}
  demand: {sum: 600 000}
  repay_by: {kk: 2020 жылғы 20 қаңтар, ru: 20 января 2020 года}
  reasons: Оборудование, указанное в смете, не куплено.
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
decision:
  gives:
    what: {kk: Өмірлік қиын жағдай, ru: Трудная жизненная ситуация}
    sum: {kk: 118 920 теңге, ru: 118 920 тенге}
    reckoning: {kk: "60 АЕК × 1 982 теңге, 9-тармақ 11)", ru: "60 МРП × 1 982 тенге, подпункт 11) пункта 9"}
  in_kind: null
  list: null
  answers: []
  number: KRG/2019/000003
  application: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  project: Қонақүй куәлігі
  reasons: null
  signers: [*head]
  signed:
    - {name: Гүлнар Омарова, role: {kk: көрсетілетін қызметті берушінің басшысы, ru: руководитель услугодателя}, at: *hour, way: account}
report: &report
  provider: {kk: Учаскелік комиссия, ru: Участковая комиссия}
  number: KRG/2019/000003
  application: KRG/2019/000003
  day: *day
  about: {kk: "Материалдық жағдайды тексеру, акті мен қорытынды", ru: "Обследование материального положения, акт и заключение"}
  applicant: *applicant
  unit: {kk: Таукент кенті, ru: посёлок Таукент}
  household: [Марат Серікұлы, Әлия Марат]
  received: *dated
  service: *service
  project: Үйдегі өрттің зардабы
  outcome: positive
  findings: Үйдің төбесі мен екі бөлмесі өртенген, отбасы туыстарында тұрып жатыр.
  members:
    title: {kk: Учаскелік комиссияның мүшелері, ru: Члены участковой комиссии}
    names: ["Серік Ахметов, төраға", "Гүлнар Әбенова, фельдшер"]
  income: null
  signers: [&inspector {name: Серік Ахметов, role: {kk: Учаскелік комиссия, ru: Участковая комиссия}}]
  signed: [{<<: *inspector, at: *hour, way: account}]
conclusion:
  provider: {kk: Ұлттық институт, ru: Национальный институт}
  number: KRG/2019/000003
  day: *day
  applicant: *applicant
  received: *dated
  service: *service
  project: Күн энергиясымен жұмыс істейтін кептіргіш
  version: 2
  reason: Экономикалық тиімділік қайта есептелді.
  criteria:
    - {title: {kk: Жобаның инновациялығы, ru: Инновационность проекта}, points: 8, most: 10, comment: Өңірде баламасы жоқ.}
    - {title: {kk: Экономикалық тиімділігі, ru: Экономическая эффективность}, points: 6, most: 10, comment: null}
  recommended: true
  findings: Жоба жаңа, орындалуға жарамды.
  experts:
    - {name: Серік Ахметов, lead: true, report: [9f86d081884c7d659a2feaa0c55ad0159f86d081884c7d659a2feaa0c55ad015]}
    - {name: Гүлнар Әбенова, lead: false, report: []}
  signers: [&expert {name: Серік Ахметов, role: {kk: ұлттық институттың сарапшысы, ru: эксперт национального института}}]
  signed: [{<<: *expert, at: *hour, way: account}]
inquiry:
  number: KRG/2019/000003-1
  application: KRG/2019/000003
  day: *day
  received: *dated
  applicant: *applicant
  service: *service
  to: Созақ ауданының төтенше жағдайлар бөлімі
  asked: 2019 жылғы 15 қарашадағы өрт туралы акті.
  act: {kk: Әлеуметтік көмек көрсету қағидасы, ru: Правила оказания социальной помощи, number: "241", adopted: "19.03.2015"}
  paragraph: {kk: §17, ru: §17}
  signers: [*inspector]
income:
  <<: *report
  provider: {kk: Созақ ауданының уәкілетті органы, ru: Уполномоченный орган Созакского района}
  about: {kk: Жан басына шаққандағы орташа табысты есептеу, ru: Расчёт среднедушевого дохода}
  findings: Табыстар туралы анықтамалар бойынша есептелді.
  signers: [&executor {name: Серік Ахметов, role: {kk: жауапты орындаушы, ru: ответственный исполнитель}}]
  signed: [{<<: *executor, at: *hour, way: account}]
  income:
    members: 3
    months: 3
    per_head: 11 400
    at_most: 12 818,40
    percent: 60
    figure: 21 364
    of: {kk: Ең төмен күнкөріс деңгейі, ru: Прожиточный минимум}
    source: {kk: «2015–2017 жылдарға арналған республикалық бюджет туралы» Заң, ru: Закон «О республиканском бюджете на 2015–2017 годы»}
letters:
  link: null
  number: SZK/2016/000001
  day: {kk: 2016 жылғы 15 сәуір, ru: 15 апреля 2016 года}
  from: Түркістан облысы, Шолаққорған а., Жібек жолы к-сі, 1
  service: {kk: Атаулы күндер мен мереке күндеріне әлеуметтік көмек көрсету, ru: Оказание социальной помощи к памятным датам и праздничным дням}
  for_day: {kk: 2016 жылғы 9 мамыр, ru: 9 мая 2016 года}
  gives:
    what: {kk: Тыл еңбеккерлері, ru: Труженики тыла}
    sum: {kk: 10 605 теңге, ru: 10 605 тенге}
    reckoning: {kk: "5 АЕК × 2 121 теңге, 7-тармақ 6)", ru: "5 МРП × 2 121 тенге, подпункт 6) пункта 7"}
  people:
    - {name: Айгүл Серікқызы Омарова, address: "Таукент кенті, Бейбітшілік к-сі, 12, 7-пәтер"}
    - {name: Бекзат Нұрланұлы Әлімов, address: null}
  signers: [*head]
protocol:
  number: 2/2019
  title: *body
  place: Қарағанды қ., Әлиханов к-сі, 13, 305-каб.
  begun: *hour
  members:
    - {name: Бауыржан Әлімов, seat: chair, present: true}
    - {name: Айгүл Сейтқали, seat: deputy, present: true}
    - {name: Марат Жүнісов, seat: member, present: true}
    - {name: Ольга Петрова, seat: member, present: false}
  presided: Бауыржан Әлімов
  secretary: Сәуле Нұр
  items:
    - {number: KRG/2019/000001, position: 1, decision: granted, count: [3, 0, 0]}
    - {number: KRG/2019/000002, position: 2, decision: refused, count: [1, 2, 0]}
  ranking: null
  taken_off: [KRG/2019/000004]
  signers: [{name: Айгүл Сейтқали, seat: deputy}, {name: Марат Жүнісов, seat: member}]
  approver: {name: Бауыржан Әлімов, seat: chair}
protocol-list:
  number: 2/2019
  title: *body
  begun: *hour
  items:
    - position: 1
      number: KRG/2019/000001
      row: {name: Айгүл Жұмабаева, project: Наубайхана, benefit: null, decision: granted, total: 3 000 000}
    - {position: 2, number: KRG/2019/000002, row: null}
  total: 3 000 000
protocol-part:
  number: KRG/2019/000002
  application: KRG/2019/000002
  applicant: *applicant
  protocol: 2/2019
  is_final: false
  is_advice: false
  title: *body
  place: Қарағанды қ., Әлиханов к-сі, 13, 305-каб.
  begun: *hour
  members: 4
  present: [{name: Бауыржан Әлімов, seat: chair}, {name: Айгүл Сейтқали, seat: deputy}, {name: Марат Жүнісов, seat: member}]
  decision: refused
  count: [1, 2, 0]
  ground: {kk: құжаттар топтамасының толық болмауы, ru: неполный пакет документов}
  reasons: В бизнес-плане нет сметы расходов и календарного плана.
correspondence:
  number: KRG/2019/000002
  entries:
    - {kind: office, at: *hour, text: Шығыстар сметасын жіберіңіз., files: 0}
    - {kind: objection, at: *hour, text: "Смета бизнес-жоспардың 12-бетінде, көшірмесін қоса беремін.", files: 1}
    - {kind: waiver, at: *hour, text: null, files: 0}
protocol-annex:
  number: 2/2019
  place_in_agenda: "1"
  position: 1
  total: 3 000 000
  application: KRG/2019/000001
  applicant: *applicant
  project: Киіз үй бұйымдарын шығаратын қолөнер шеберханасы
  sum: *sum
  proposed: null
  proposed_sum: null
  scoring: null
  merits: {recommended: true, is_later: false, grounds: []}
  note: Өтініш беруші жобаны таныстырды, сұрақтарға жауап берді.
  votes:
    - {name: Бауыржан Әлімов, choice: for}
    - {name: Айгүл Сейтқали, choice: against}
    - {name: Марат Жүнісов, choice: recused}
  decision: granted
  count: [1, 1, 0]
  reasons: *reasons
contract:
  number: KRG/2019/000001
  service: *service
  project: Киіз үй бұйымдарын шығаратын қолөнер шеберханасы
  sum: *sum
  protocol: 2/2019
  body: *body
  parties:
    - party: provider
      name: {kk: «Кәсіпкерлік басқармасы» мемлекеттік мекемесі, ru: Государственное учреждение «Управление предпринимательства»}
      number: {kk: БСН 190240999902, ru: БИН 190240999902}
      contact: null
      address: Қарағанды қ., Әлиханов к-сі, 13
      account: KZ00 0000 0000 0000 0001
      signs: *head
    - party: financial-agency
      name: null
      number: null
      contact: null
      address: null
      account: null
      signs: {name: null, role: {kk: қаржы агенттігінің өкілі, ru: представитель финансового агентства}}
    - party: applicant
      <<: *applicant
      address: null
      account: null
      signs: {name: Дәулет Бейсенов, role: {kk: өтініш беруші, ru: заявитель}}
extract:
  number: KRG-1/2019
  protocol: 2/2019
  applicant: *applicant
  project: Киіз үй бұйымдарын шығаратын қолөнер шеберханасы
  sum: *sum
  requested: null
  standing: null
  decision: granted
  reasons: *reasons
  signers: [*head]
cover-letter:
  number: KRG-2/2019
  application: KRG/2019/000001
  day: *day
  applicant: *applicant
  service: *service
  encloses: [extract]
  signers: [*head]
notice:
  given: [{kk: 118 920 теңге, ru: 118 920 тенге}]
  number: KRG/2019/000001
  day: *day
  applicant: *applicant
  title: {kk: Өтініш қарауға жіберілді, ru: Заявление допущено к рассмотрению}
  text: {kk: Құжаттар тексерілді. Жоба отырыста қаралады., ru: Документы проверены. Проект будет рассмотрен на заседании.}
signatures:
  number: 2/2019
  about: {kk: хаттама, ru: протокол}
  names_file: true
  text: '{"number":"2/2019"}'
  digest: 5d24f46f1ba5c9f5f10096676caca974716026cf7022d55283e13ef73deeb922
  signed:
    - {name: Айгүл Сейтқали, role: member, at: *hour, way: account}
    - {name: Марат Жүнісов, role: member, at: *hour, way: refused}
    - {name: Серік Ахметов, role: secretary, at: *hour, way: dissent, dissent: Сұралған сома негізделмеген.}
    - {name: Бауыржан Әлімов, role: {kk: төраға, ru: председатель}, at: *hour, way: scan}
    - name: Гүлнар Омарова
      role: member
      at: *hour
      way: eds
      proof:
        holder: ОМАРОВА ГҮЛНАР
        certificate: 6B2C9E0F41D87A5533E0C1927F4D8A06B1E2F3D4
        issuer: ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ (GOST) 2022
        files: {p7s: [48, 0], cer: [48, 0], ocsp: [48, 0]}
