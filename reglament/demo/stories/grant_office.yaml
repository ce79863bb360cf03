# The grant office: Shymkent's grants for innovation, with a case at every stage.
ends_at: 2020-11-12T11:10:00+06:00
sitting_place: {kk: 305-кабинет, ru: кабинет 305, en: Room 305}

# What an expert writes, by verdict. The experts take turns.
opinions:
  recommended:
    - kk: Технология тәжірибелік үлгіде сыналған, сұраныс ниет хаттарымен расталған. Смета нарық бағасына сай.
      ru: Технология испытана на опытном образце, спрос подтверждён письмами о намерениях. Смета отвечает рыночным ценам.
      en: The technology was tested on a prototype, and letters of intent confirm the demand. The budget is at market prices.
    - kk: Шешім өңір үшін жаңа, тәжірибелік үлгі сыналған. Өзін-өзі ақтау мерзімі қормен есептелген.
      ru: Решение новое для региона, опытный образец испытан. Срок окупаемости рассчитан с запасом.
      en: The solution is new to the region, and a prototype was tested. The payback period leaves a margin.
    - kk: Ұжымның өндірістік тәжірибесі бар. Негізгі тәуекел – жабдықты жеткізу мерзімі.
      ru: У команды есть производственный опыт. Главный риск – срок поставки оборудования.
      en: The team has experience in production. The main risk is the equipment's delivery time.
  not-recommended:
    - kk: Баламалары Қазақстанда шығарылып жатыр, айырмашылығы көрсетілмеген. Сұраныс расталмаған.
      ru: Аналоги уже выпускаются в Казахстане, отличия не показаны. Спрос не подтверждён.
      en: Similar products are already made in Kazakhstan, and no difference is shown. The demand is not confirmed.
    - kk: Тәжірибелік үлгі жоқ, өзіндік құн есебі толық емес.
      ru: Опытного образца нет, расчёт себестоимости неполон.
      en: There is no prototype, and the calculation of costs is incomplete.
# An expert's comment on a criterion, by the lowest points to which it applies.
comments:
  8:
    kk: Өтініш материалдарымен толық расталған.
    ru: Полностью подтверждено материалами заявления.
    en: The application's documents fully confirm this.
  6:
    kk: Жалпы расталған, бірақ есептерді нақтылау қажет.
    ru: В целом подтверждено, но расчёты нужно уточнить.
    en: Largely confirmed, but the calculations need more detail.
  0:
    kk: Өтініш материалдары мұны растамайды.
    ru: Материалы заявления этого не подтверждают.
    en: The application's documents do not confirm this.
refusals:
  check:
    kk: Топтамада жобаның инновациялығын растайтын құжаттар жоқ.
    ru: В пакете нет документов, подтверждающих инновационность проекта.
    en: The package has no documents which show that the project is innovative.
  vote:
    kk: Жобаның инновациялығы сараптамада расталмады.
    ru: Экспертиза не подтвердила инновационность проекта.
    en: The expertise did not confirm that the project is innovative.
activities:
  building: {kk: Құрылыс материалдары, ru: Строительные материалы, en: Building materials}
  instruments: {kk: Аспап жасау, ru: Приборостроение, en: Instrument making}
  food: {kk: Тамақ өнеркәсібі, ru: Пищевая промышленность, en: Food industry}
  software: {kk: Ақпараттық технологиялар, ru: Информационные технологии, en: Information technology}
  vehicles: {kk: Көлікке қызмет көрсету, ru: Обслуживание транспорта, en: Vehicle services}
  packaging: {kk: Қаптама өндірісі, ru: Производство упаковки, en: Packaging}
  recycling: {kk: Қалдықтарды өңдеу, ru: Переработка отходов, en: Waste recycling}
  electrical: {kk: Электр жабдығын шығару, ru: Электрооборудование, en: Electrical equipment}
  biotechnology: {kk: Биотехнология, ru: Биотехнологии, en: Biotechnology}
  machines: {kk: Машина жасау, ru: Машиностроение, en: Mechanical engineering}
  chemicals: {kk: Химия өнеркәсібі, ru: Химическая промышленность, en: Chemical industry}
  trade: {kk: Сауда, ru: Торговля, en: Trade}
  medicines: {kk: Фармацевтика, ru: Фармацевтика, en: Pharmaceuticals}
  medical-devices: {kk: Медициналық бұйымдар, ru: Медицинские изделия, en: Medical devices}
  energy: {kk: Энергетика, ru: Энергетика, en: Energy}
  textiles: {kk: Жеңіл өнеркәсіп, ru: Лёгкая промышленность, en: Light industry}
  water: {kk: Су тазарту, ru: Очистка воды, en: Water treatment}
  farming: {kk: Ауыл шаруашылығы, ru: Сельское хозяйство, en: Agriculture}

# The projects of a round take each step on the same day, and stop after the last that has a day.
# `points` are the lead expert's, in the order of the criteria. Fewer than 18 in all are not recommended and lose the vote.
# `stops_after` leaves one project behind.
rounds:
  - days: {register: 2020-08-03, check: 2020-08-04, send: 2020-08-04, name-experts: 2020-08-05, first-opinion: 2020-09-07,
           second-opinion: 2020-09-14, conclude: 2020-09-14, convene: 2020-09-15, sit: 2020-09-21, decide: 2020-09-21,
           approve: 2020-09-22, notify: 2020-09-22, offer-contract: 2020-09-24, accept-contract: 2020-09-24, pay: 2020-10-05}
    projects:
      - {applicant: Әсел Жұмағұлова, activity: building, amount: 14500000, points: [9, 8, 9],
         title: {kk: Мақта қалдығынан жылу оқшаулағыш, ru: Утеплитель из отходов хлопка, en: Insulation from cotton waste}}
      - {applicant: Игорь Тен, activity: instruments, amount: 8200000, points: [8, 9, 8],
         title: {kk: Тамшылатып суаруға арналған ылғал датчиктері, ru: Датчики влажности для капельного полива, en: Moisture sensors for drip irrigation}}
      - {applicant: Мақсат Серіков, activity: food, amount: 6400000, points: [7, 8, 8], stops_after: accept-contract,
         title: {kk: Жеміс кептіретін күн қондырғысы, ru: Солнечная сушилка для фруктов, en: A solar fruit dryer}}
      - {applicant: Дилноза Каримова, activity: software, amount: 5000000, points: [3, 7, 4],
         title: {kk: Су жеткізуге арналған қосымша, ru: Приложение для доставки воды, en: An app for water delivery}}
  - days: {register: 2020-08-03, refuse: 2020-08-04}
    projects:
      - {applicant: Талғат Бөлебаев, activity: vehicles, amount: 9000000,
         title: {kk: Автожуу кешені, ru: Автомоечный комплекс, en: A car wash complex}}
  - days: {register: 2020-08-03, check: 2020-08-04, withdraw: 2020-08-05}
    projects:
      - {applicant: Светлана Ли, activity: packaging, amount: 11000000,
         title: {kk: Биологиялық ыдырайтын қаптама, ru: Биоразлагаемая упаковка, en: Biodegradable packaging}}
  # The institute has missed its 60 working days.
  - days: {register: 2020-08-03, check: 2020-08-04, send: 2020-08-04, name-experts: 2020-08-05}
    projects:
      - {applicant: Ержан Құдайбергенов, activity: recycling, amount: 19800000,
         title: {kk: Қорғасын шлагын қайта өңдеу, ru: Переработка свинцового шлака, en: Recycling lead slag}}
  # The contracts wait for the entrepreneurs.
  - days: {register: 2020-09-07, check: 2020-09-07, send: 2020-09-07, name-experts: 2020-09-07, first-opinion: 2020-10-19,
           second-opinion: 2020-10-26, conclude: 2020-10-26, convene: 2020-10-27, sit: 2020-11-03, decide: 2020-11-03,
           approve: 2020-11-05, notify: 2020-11-05, offer-contract: 2020-11-09}
    projects:
      - {applicant: sitting-applicant, activity: electrical, amount: 12000000, points: [8, 9, 9],
         title: {kk: Жылыжайға арналған жарықдиодты шамдар, ru: Светодиодные лампы для теплиц, en: LED lamps for greenhouses}}
      - {applicant: Наталья Ким, activity: biotechnology, amount: 7600000, points: [9, 7, 8], stops_after: notify,
         title: {kk: Сүт сапасының жедел тестілері, ru: Экспресс-тесты качества молока, en: Rapid tests of milk quality}}
  # Today's sitting has begun.
  - days: {register: 2020-09-21, check: 2020-09-22, send: 2020-09-22, name-experts: 2020-09-24, first-opinion: 2020-10-26,
           second-opinion: 2020-11-03, conclude: 2020-11-03, convene: 2020-11-05, sit: 2020-11-12}
    projects:
      - {applicant: Гүлмира Асанова, activity: food, amount: 18000000, points: [9, 8, 9],
         title: {kk: Түйе сүтін кептіру желісі, ru: Линия сушки верблюжьего молока, en: A drying line for camel milk}}
      - {applicant: Андрей Шевченко, activity: machines, amount: 9500000, points: [8, 7, 7],
         title: {kk: Бақтарды өңдейтін дрон, ru: Дрон для обработки садов, en: A drone that sprays orchards}}
      - {applicant: Бауыржан Оспанов, activity: building, amount: 16700000, points: [7, 9, 8],
         title: {kk: Базальт талшығынан арматура, ru: Арматура из базальтового волокна, en: Rebar from basalt fibre}}
      - {applicant: Шахноза Умарова, activity: chemicals, amount: 6900000, points: [8, 7, 6],
         title: {kk: Тоқымаға арналған табиғи бояғыштар, ru: Натуральные красители для текстиля, en: Natural dyes for textiles}}
      - {applicant: Әлібек Тоқтаров, activity: trade, amount: 4500000, points: [2, 8, 5],
         title: {kk: Онлайн жиһаз дүкені, ru: Интернет-магазин мебели, en: An online furniture shop}}
  - days: {register: 2020-10-05, check: 2020-10-05, send: 2020-10-05, name-experts: 2020-10-05, first-opinion: 2020-11-03,
           second-opinion: 2020-11-09, conclude: 2020-11-09}
    projects:
      - {applicant: Ержігіт Саттаров, activity: biotechnology, amount: 9300000, points: [7, 8, 7],
         title: {kk: Ерте өнім беретін пістенің көшеттері, ru: Саженцы скороплодной фисташки, en: Early-bearing pistachio seedlings}}
      - {applicant: Жанар Елеусізова, activity: medicines, amount: 13400000, points: [8, 8, 8],
         title: {kk: Дәрілік өсімдік сығындылары, ru: Экстракты лекарственных растений, en: Extracts of medicinal plants}}
      - {applicant: Павел Миллер, activity: medical-devices, amount: 7100000, points: [9, 8, 6], stops_after: second-opinion,
         title: {kk: 3D-принтерде жасалған қол протездері, ru: Протезы кисти на 3D-принтере, en: 3D-printed prosthetic hands}}
      - {applicant: Нұрбол Қалиев, activity: instruments, amount: 10200000, points: [7, 8, 9], stops_after: second-opinion,
         title: {kk: Ақылды су есептегіштері, ru: Умные счётчики воды, en: Smart water meters}}
      - {applicant: Зарина Исмаилова, activity: food, amount: 8800000, points: [7, 7, 8], stops_after: first-opinion,
         title: {kk: Жүзім сүйегін қайта өңдеу, ru: Переработка виноградной косточки, en: Processing grape seeds}}
      - {applicant: Самат Әбдіраманов, activity: recycling, amount: 5600000, points: [6, 9, 7], stops_after: first-opinion,
         title: {kk: Пластик қалдықтарынан тротуар тақтасы, ru: Тротуарная плитка из отходов пластика, en: Paving slabs from plastic waste}}
      - {applicant: Виктория Хан, activity: software, amount: 15000000, points: [8, 6, 7], stops_after: first-opinion,
         title: {kk: Мұнай зауыты операторларына арналған тренажер, ru: Тренажёр для операторов НПЗ, en: A simulator for refinery operators}}
  - days: {register: 2020-11-05, check: 2020-11-05, send: 2020-11-09, name-experts: 2020-11-09}
    projects:
      - {applicant: Айбек Мырзахметов, activity: energy, amount: 17500000,
         title: {kk: Шағын жел генераторы, ru: Малый ветрогенератор, en: A small wind turbine}}
      - {applicant: Лаззат Нұрланова, activity: textiles, amount: 4900000,
         title: {kk: Жүннен жасалған сүзгілер, ru: Фильтры из шерсти, en: Filters made of wool}}
      - {applicant: Тимур Хасанов, activity: water, amount: 14200000, stops_after: send,
         title: {kk: Мақта алқаптарына арналған су тазарту, ru: Очистка воды для хлопковых полей, en: Water treatment for cotton fields}}
      - {applicant: Денис Югай, activity: machines, amount: 12600000, stops_after: send,
         title: {kk: Жемісті машиналық көру арқылы сұрыптау, ru: Сортировка фруктов машинным зрением, en: Sorting fruit by machine vision}}
      - {applicant: Мөлдір Сағындықова, activity: biotechnology, amount: 6300000, stops_after: send,
         title: {kk: Тұзды топыраққа арналған биотыңайтқыш, ru: Биоудобрение для засолённых почв, en: Biofertiliser for saline soils}}
      - {applicant: Фархад Рахимов, activity: electrical, amount: 9900000, stops_after: check,
         title: {kk: Күн панельдерімен істейтін тоңазытқыш, ru: Холодильник на солнечных панелях, en: A solar-powered refrigerator}}
      - {applicant: Қуаныш Бекетов, activity: instruments, amount: 5200000, stops_after: check,
         title: {kk: Малға арналған GPS қарғыбау, ru: GPS-ошейник для скота, en: A GPS collar for livestock}}
  - days: {register: 2020-11-12}
    projects:
      - {applicant: Алина Гафурова, activity: instruments, amount: 7800000,
         title: {kk: Ауа сапасының сенсорлары, ru: Сенсоры качества воздуха, en: Air quality sensors}}
      - {applicant: Ринат Жақсылықов, activity: recycling, amount: 8400000,
         title: {kk: Күріш қауызынан отын брикеті, ru: Топливные брикеты из рисовой шелухи, en: Fuel briquettes from rice husks}}
