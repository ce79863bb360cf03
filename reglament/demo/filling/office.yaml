# The office that a demonstration fills with cases. Its people, addresses and telephones are invented.
procedure: sozak-2015/hardship
from: 2016-02-01
to: 2016-04-29
ends_at: "11:10"
budget_per_case: 170000
details:
  address:
    kk: Шолаққорған ауылы, Жібек жолы көшесі, 12, 4-кабинет
    ru: с. Шолаккорган, ул. Жибек жолы, 12, кабинет 4
    en: Room 4, 12 Zhibek Zholy Street, Sholakkorgan
  hours:
    kk: Дүйсенбі – жұма, 9:00–18:30, үзіліс 13:00–14:30
    ru: Понедельник – пятница, 9:00–18:30, перерыв 13:00–14:30
    en: Monday to Friday, 9:00–18:30, closed 13:00–14:30
  telephone: "+77254655501"
  head_post: {kk: Бөлім басшысы, ru: Руководитель отдела, en: Head of the department}
  eligibility:
    sozak-2015/hardship:
      kk: >-
        Созақ ауданында тұрақты тұратын және өмірлік қиын жағдайға тап болған азаматтар: аз қамтылған отбасылар, мүгедектігі бар
        адамдар, жалғызілікті зейнеткерлер, өрттен немесе табиғи апаттан зардап шеккендер.
      ru: >-
        Постоянные жители Созакского района в трудной жизненной ситуации: малообеспеченные семьи, люди с инвалидностью, одинокие
        пенсионеры, пострадавшие от пожара или стихийного бедствия.
      en: >-
        Permanent residents of Sozak district in hardship: low-income families, people with disabilities, pensioners who live
        alone, and victims of a fire or a natural disaster.

# A visitor can log in as any of these people. An official works at the provider, unless `office` names another.
# `number` is an IIN without its check digit.
people:
  office-head: {name: Бақытжан Сәрсенов, number: "69031730101", role: head}
  office-clerk: {name: Жанар Оспанова, number: "88092140102", role: chancellery}
  office-executor: {name: Айнұр Қалдыбаева, number: "84050640103", role: executor}
  office-executor-2: {name: Дәурен Мұсаев, number: "86111230104", role: executor}
  office-executor-3: {name: Елена Кравцова, number: "79022440105", role: executor}
  site-commission: {name: Ғалымжан Тұрсынов, number: "75081430106", role: executor, office: site-commission/sholakkorgan}
  site-commission-2: {name: Роза Әлімбекова, number: "72040340107", role: executor, office: site-commission/taukent}
  site-commission-3: {name: Мұхтар Жақыпов, number: "70122930108", role: executor, office: site-commission/sozak}
  site-commission-4: {name: Ольга Нестерова, number: "81061940109", role: executor, office: site-commission/kyzemshek}
  site-commission-5: {name: Талғат Байжанов, number: "78010830110", role: executor, office: site-commission/zhartytobe}
  site-commission-6: {name: Сәуле Ермекова, number: "83102740111", role: executor, office: site-commission/kumkent}
  site-commission-7: {name: Қанат Досымбеков, number: "76071130112", role: executor, office: site-commission/shu}
  akim-clerk: {name: Ақмарал Нұрланова, number: "90030240113", role: chancellery, office: akim/taukent}
  akim: {name: Ержан Құдайбергенов, number: "73091530114", role: head, office: akim/taukent}
  office-applicant: {name: Бекенова Гүлмира Серікқызы, number: "82041240115", role: applicant}
# The roles on the demonstration's first page. Each has a text there, named after its key.
main_roles:
  head: office-head
  secretary: secretary
  site-commission: site-commission
  clerk: office-clerk
  executor: office-executor
  applicant: office-applicant
# Who has each seat in the commission, the chair first.
commission: {chair: chair, deputy: deputy, member-1: member-1, member-2: member-2, member-3: member-3, secretary: secretary}

settlements:
  sholakkorgan: {weight: 28, executor: office-executor, name: {kk: Шолаққорған ауылы, ru: с. Шолаккорган}}
  taukent: {weight: 14, executor: office-executor-2, name: {kk: Таукент кенті, ru: пос. Таукент}}
  sozak: {weight: 18, executor: office-executor-3, name: {kk: Созақ ауылы, ru: с. Созак}}
  kyzemshek: {weight: 8, executor: office-executor-2, name: {kk: Қыземшек кенті, ru: пос. Кыземшек}}
  zhartytobe: {weight: 11, executor: office-executor, name: {kk: Жартытөбе ауылы, ru: с. Жартытобе}}
  kumkent: {weight: 9, executor: office-executor-3, name: {kk: Құмкент ауылы, ru: с. Кумкент}}
  shu: {weight: 6, executor: office-executor-2, name: {kk: Шу ауылы, ru: с. Шу}}

# The steps in their order. A step is done at `at`, one of `days` working days after the step before it. These days keep every
# step's own time limit. Where they allow 0, `at` is later than that of the step before.
steps:
  send: {at: "16:10", days: [0, 0, 1]}
  household: {at: "10:15", days: [1, 2, 2]}
  akim: {at: "12:30", days: [0, 1]}
  inquire: {at: "14:50", days: [0, 1]}
  answers: {at: "10:15", days: [3, 4, 5, 6]}
  income: {at: "16:10", days: [0]}
  convene: {at: "17:20", days: [0, 1]}
  sit: {at: "11:00", days: [1]}
  decide: {at: "12:30", days: [0]}
  draw-protocol: {at: "14:50", days: [0]}
  sign-protocol: {at: "16:10", days: [0]}
  determine: {at: "10:15", days: [1, 1, 2]}
  notify: {at: "12:30", days: [0, 1, 2]}
counter_hours: [["09:05", "12:50"], ["14:35", "16:00"]]
sittings_every_days: 5
sitting_place: Аудан әкімдігі, кіші зал
decision_days: 8

# How many of 300 cases follow each scenario. The cases that are left over are granted on time.
scenarios:
  # Every filling has these, as far as its number of cases allows.
  - {cases: 1, essential: true, registered: [0, 15]}
  - {cases: 1, essential: true, stops_at: decide, earlier_help: other, applicant: office-applicant, question: answered}
  - {cases: 3, essential: true, stops_at: household, settlements: [sholakkorgan], question: unanswered}
  - cases: 14
    essential: true
    outcomes: {income: negative, decide: refused}
    ground: income-above-threshold
    reasons:
      kk: Отбасының жан басына шаққандағы орташа табысы ең төмен күнкөріс деңгейінің 60 пайызынан асады.
      ru: Среднедушевой доход семьи выше 60 процентов прожиточного минимума.
  - {cases: 6, essential: true, stops_at: household, withdrawn: true}
  - {cases: 3, essential: true, stops_at: send, settlements: [sozak, zhartytobe]}
  - {cases: 3, essential: true, stops_at: inquire, settlements: [sholakkorgan, zhartytobe], days: {inquire: [1]}}
  - {cases: 5, essential: true, stops_at: determine, settlements: [taukent, kumkent, sholakkorgan], days: {determine: [5]}}
  - {cases: 4, essential: true, stops_at: notify, days: {determine: [3, 4], notify: [1, 2]}}
  # Late: a tenth of the cases. One site commission and one executor cause most of the delays.
  - cases: 3
    essential: true
    late: true
    stops_at: household
    settlements: [kumkent]
    days: {household: [4, 6, 9]}
    note:
      kk: Учаскелік комиссияға қоңырау шалдым. Жол бұзылып, үйге әлі жете алмаған.
      ru: "Разговор с участковой комиссией: дорогу размыло, до дома пока не доехали."
  - {cases: 8, late: true, settlements: [kumkent, kumkent, shu], days: {household: [3, 4, 5]}}
  - {cases: 6, late: true, settlements: [sozak], days: {inquire: [2, 3]}}
  - {cases: 3, late: true, days: {determine: [7, 8]}}
  - {cases: 3, late: true, days: {notify: [4, 5]}}
  - {cases: 1, late: true, stops_at: household, settlements: [sholakkorgan], days: {household: [3]}}
  - {cases: 2, late: true, stops_at: inquire, settlements: [sozak], days: {inquire: [3, 5]}, question: unanswered}
  - {cases: 2, late: true, stops_at: determine, days: {determine: [10]}}
  - {cases: 2, late: true, stops_at: decide, settlements: [kumkent], days: {household: [7, 8]}}
  # The other items of the sitting in progress.
  - {cases: 17, stops_at: decide}
  - {cases: 3, stops_at: decide, earlier_help: other}
  - {cases: 1, stops_at: decide, earlier_help: same}
  - {cases: 3, stops_at: decide, outcomes: {income: negative}}
  - {cases: 1, stops_at: decide, question: unanswered}
  - {cases: 2, stops_at: decide, outcomes: {register: akim}, settlements: [taukent]}
  # Other running cases.
  - {cases: 2, stops_at: household, settlements: [sholakkorgan]}
  - {cases: 2, stops_at: household, settlements: [shu, kyzemshek]}
  - {cases: 1, stops_at: akim, outcomes: {register: akim}, settlements: [taukent]}
  - {cases: 3, stops_at: answers, outcomes: {inquire: asked}, decision_days: 20, question: answered}
  - {cases: 2, stops_at: convene}
  # Other ended cases.
  - cases: 5
    outcomes: {household: negative, decide: refused}
    ground: examination-evaded
    reasons:
      kk: Өтініш беруші учаскелік комиссияны үйге кіргізбеді, материалдық жағдайы тексерілмеді.
      ru: Заявитель не впустил участковую комиссию в дом, материальное положение не обследовано.
  - cases: 8
    outcomes: {decide: refused}
    ground: no-need
    reasons:
      kk: Ұсынылған құжаттар өмірлік қиын жағдайдың туындағанын растамайды.
      ru: Представленные документы не подтверждают наступления трудной жизненной ситуации.
  - cases: 4
    registered: [35, 55]
    earlier_help: same
    outcomes: {decide: refused}
    ground: given-this-year
    reasons:
      kk: Осы негіз бойынша көмек биыл көрсетілген.
      ru: Помощь по этому основанию в нынешнем году уже оказана.
  - {cases: 4, stops_at: inquire, withdrawn: true}
  - {cases: 9, registered: [35, 55], earlier_help: other}
  - {cases: 2, question: answered}
  - {cases: 10, outcomes: {inquire: asked}, decision_days: 20}
  - {cases: 14, outcomes: {register: akim}, settlements: [taukent]}

documents: [identity, residence, household, incomes]
income_per_head: {positive: [6000, 13000], negative: [16000, 28000]}

# What people ask for. `what` is the benefit, and `counts` are the amounts, in monthly calculation indices, from which the commission chooses.
needs:
  - what: low-income
    weight: 30
    household: family
    subjects:
      - {kk: Көмір сатып алуға, ru: На покупку угля}
      - {kk: Балалардың киіміне, ru: На одежду для детей}
      - {kk: Жұмыссыз қалған отбасыға азық-түлікке, ru: На продукты после потери работы}
      - {kk: Электр қуаты үшін қарызды өтеуге, ru: На погашение долга за электричество}
      - {kk: Көпбалалы отбасыға көмек, ru: Помощь многодетной семье}
      - {kk: Баланың дәрі-дәрмегіне, ru: На лекарства для ребёнка}
  - what: hardship
    weight: 14
    household: family
    counts: [30, 40, 50, 60, 80, 100, 150]
    proof: proof
    subjects:
      - {kk: Өрттен кейін үйді жөндеуге, ru: На ремонт дома после пожара}
      - {kk: Қатты жел үйдің шатырын жұлып кетті, ru: Сильный ветер сорвал крышу}
      - {kk: Еріген қар суы үйді басты, ru: Дом затопило талой водой}
      - {kk: Отадан кейін емделуге, ru: На лечение после операции}
      - {kk: Асыраушысынан айырылуына байланысты, ru: В связи с потерей кормильца}
      - {kk: Жол апатынан кейін оңалуға, ru: На восстановление после аварии}
  - what: cattle
    weight: 8
    household: family
    subjects:
      - {kk: Сауын сиыр сатып алуға, ru: На покупку дойной коровы}
      - {kk: Қосалқы шаруашылыққа қашар алуға, ru: На тёлку для подсобного хозяйства}
  - what: taught-at-home
    weight: 4
    household: family
    proof: proof
    subjects:
      - {kk: Мүгедек баланы үйде оқытуға, ru: На обучение ребёнка-инвалида на дому}
  - what: currency-fall
    weight: 5
    household: family
    subjects:
      - {kk: "Теңге құнсызданып, азық-түлік қымбаттады", ru: Подорожали продукты после падения тенге}
  - what: sanatorium
    weight: 12
    household: elder
    proof: proof
    subjects:
      - {kk: Сарыағаш шипажайына жолдамаға, ru: На путёвку в санаторий в Сарыагаше}
      - {kk: Буын ауруын шипажайда емдеуге, ru: На лечение суставов в санатории}
      - {kk: Инсульттен кейін шипажайда емделуге, ru: На санаторное лечение после инсульта}
  - what: living-alone
    weight: 12
    household: elder
    counts: [10, 15, 20, 25, 30, 50]
    subjects:
      - {kk: Жалғыз тұратын зейнеткерге отынға, ru: На дрова одинокому пенсионеру}
      - {kk: Пешті жөндеуге, ru: На ремонт печи}
      - {kk: Есту аппаратына, ru: На слуховой аппарат}
      - {kk: Үйге су құбырын тартуға, ru: На подведение воды к дому}
  - what: wheelchair-outdoor
    weight: 3
    household: elder
    proof: proof
    subjects:
      - {kk: Серуендеуге арналған қоларбаға, ru: На прогулочную кресло-коляску}
  - what: wheelchair-indoor
    weight: 2
    household: elder
    proof: proof
    subjects:
      - {kk: Бөлмеге арналған қоларбаға, ru: На комнатную кресло-коляску}

# What officials write, by step and outcome.
findings:
  household.positive:
    - {kk: "Үйі ескі, пешпен жылытылады. Малы мен көлігі жоқ. Көмекке мұқтаж.", ru: "Дом старый, отопление печное. Скота и транспорта нет. В помощи нуждается."}
    - {kk: "Жалдамалы екі бөлмелі үйде тұрады. Өтініштегі мәліметтер расталды.", ru: "Живёт в съёмном доме из двух комнат. Сведения из заявления подтвердились."}
    - {kk: "Үйі жөндеуді қажет етеді, суды көшедегі құбырдан тасиды. Көмек көрсету ұсынылады.", ru: "Дом требует ремонта, воду носят из уличной колонки. Рекомендуется оказать помощь."}
    - {kk: "Үйде тек ең қажетті заттар бар. Көршілері тұрмысының ауыр екенін растады.", ru: "В доме только самое необходимое. Соседи подтверждают, что положение тяжёлое."}
  household.negative:
    - {kk: "Комиссия екі рет келді, өтініш беруші үйге кіргізбеді.", ru: "Комиссия приходила дважды, заявитель в дом не впустил."}
  inquire.asked:
    - {kk: Зейнетақы төлеу орталығынан төлемдер туралы анықтама сұратылды., ru: В центре по выплате пенсий запрошена справка о выплатах.}
    - {kk: Жұмыспен қамту орталығынан анықтама сұратылды., ru: В центре занятости запрошена справка.}
  answers.positive:
    - {kk: "Анықтама келді, мәліметтер расталды.", ru: "Справка получена, сведения подтвердились."}
  income.positive: &income
    - {kk: Соңғы үш айдағы табыс туралы анықтамалар бойынша есептелді., ru: Рассчитано по справкам о доходах за последние три месяца.}
  income.negative: *income
  decide.granted:
    - {kk: Мұқтаждығы учаскелік комиссияның актісімен расталды., ru: Нуждаемость подтверждена актом участковой комиссии.}
questions:
  - question: {kk: "Шешім қашан шығады? Өзім баруым керек пе?", ru: "Когда будет решение? Нужно ли мне приходить в отдел?"}
    answer:
      kk: Келудің қажеті жоқ. Шешім шыққан соң жазбаша хабарлаймыз, мерзімі іс бетінде көрсетілген.
      ru: Приходить не нужно. О решении сообщим письменно, срок указан на странице дела.
  - question: {kk: "Құжаттарымның бәрі жеткілікті ме, әлде тағы бірдеңе әкелейін бе?", ru: "Всех ли документов хватает, или нужно принести что-то ещё?"}
    answer:
      kk: Әзірге ештеңе керек емес. Бірдеңе жетпесе, өзіміз сұратамыз.
      ru: Пока ничего не нужно. Если чего-то не хватит, мы запросим сами.
  - question: {kk: "Көмек тағайындалса, ақшаны қалай аламын?", ru: "Если помощь назначат, как я получу деньги?"}
    answer:
      kk: Өтініште таңдаған тәсіліңізбен төлейміз. Оны өзгерткіңіз келсе, жеке куәлігіңізбен бөлімге келіңіз.
      ru: Выплатим тем способом, который вы выбрали в заявлении. Чтобы его изменить, приходите в отдел с удостоверением.
