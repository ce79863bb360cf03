# The grant office: Shymkent's grants for innovation, with a case at every stage.
ends_at: 2020-11-12T11:10:00+06:00
sitting_place: 305-кабинет

# What an expert writes, by verdict. The experts take turns.
opinions:
  recommended:
    - Технология тәжірибелік үлгіде сыналған, сұраныс ниет хаттарымен расталған. Смета нарық бағасына сай.
    - Решение новое для региона, опытный образец испытан. Срок окупаемости рассчитан с запасом.
    - Пәрменнің өндірістік тәжірибесі бар. Негізгі тәуекел – жабдықты жеткізу мерзімі.
  not-recommended:
    - Аналоги уже выпускаются в Казахстане, отличия не показаны. Спрос не подтверждён.
    - Тәжірибелік үлгі жоқ, өзіндік құн есебі толық емес.
# An expert's comment on a criterion, by the lowest points to which it applies.
comments:
  8: Өтініш материалдарымен толық расталған.
  6: В целом подтверждено, но расчёты нужно уточнить.
  0: Материалы заявления этого не подтверждают.
refusals:
  check: В пакете нет документов, подтверждающих инновационность проекта.
  vote: Жобаның инновациялығы сараптамада расталмады.

# The projects of a round take each step on the same day, and stop after the last that has a day.
# `points` are the lead expert's, in the order of the criteria. Fewer than 18 in all are not recommended and lose the vote.
# `stops_after` leaves one project behind.
rounds:
  - days: {register: 2020-08-03, check: 2020-08-04, send: 2020-08-04, name-experts: 2020-08-05, first-opinion: 2020-09-07,
           second-opinion: 2020-09-14, conclude: 2020-09-14, convene: 2020-09-15, sit: 2020-09-21, decide: 2020-09-21,
           approve: 2020-09-22, notify: 2020-09-22, offer-contract: 2020-09-24, accept-contract: 2020-09-24, pay: 2020-10-05}
    projects:
      - {applicant: Әсел Жұмағұлова, title: Мақта қалдығынан жылу оқшаулағыш, activity: Құрылыс материалдары, amount: 14500000, points: [9, 8, 9]}
      - {applicant: Игорь Тен, title: Датчики влажности для капельного полива, activity: Приборостроение, amount: 8200000, points: [8, 9, 8]}
      - {applicant: Мақсат Серіков, title: Жеміс кептіретін күн қондырғысы, activity: Тамақ өнеркәсібі, amount: 6400000, points: [7, 8, 8], stops_after: accept-contract}
      - {applicant: Дилноза Каримова, title: Приложение для доставки воды, activity: Информационные технологии, amount: 5000000, points: [3, 7, 4]}
  - days: {register: 2020-08-03, refuse: 2020-08-04}
    projects:
      - {applicant: Талғат Бөлебаев, title: Автожуу кешені, activity: Көлікке қызмет көрсету, amount: 9000000}
  - days: {register: 2020-08-03, check: 2020-08-04, withdraw: 2020-08-05}
    projects:
      - {applicant: Светлана Ли, title: Биоразлагаемая упаковка, activity: Производство упаковки, amount: 11000000}
  # The institute has missed its 60 working days.
  - days: {register: 2020-08-03, check: 2020-08-04, send: 2020-08-04, name-experts: 2020-08-05}
    projects:
      - {applicant: Ержан Құдайбергенов, title: Қорғасын шлагын қайта өңдеу, activity: Қалдықтарды өңдеу, amount: 19800000}
  # The contracts wait for the entrepreneurs.
  - days: {register: 2020-09-07, check: 2020-09-07, send: 2020-09-07, name-experts: 2020-09-07, first-opinion: 2020-10-19,
           second-opinion: 2020-10-26, conclude: 2020-10-26, convene: 2020-10-27, sit: 2020-11-03, decide: 2020-11-03,
           approve: 2020-11-05, notify: 2020-11-05, offer-contract: 2020-11-09}
    projects:
      - {applicant: sitting-applicant, title: Жылыжайға арналған жарықдиодты шамдар, activity: Электр жабдығын шығару, amount: 12000000, points: [8, 9, 9]}
      - {applicant: Наталья Ким, title: Экспресс-тесты качества молока, activity: Биотехнологии, amount: 7600000, points: [9, 7, 8], stops_after: notify}
  # Today's sitting has begun.
  - days: {register: 2020-09-21, check: 2020-09-22, send: 2020-09-22, name-experts: 2020-09-24, first-opinion: 2020-10-26,
           second-opinion: 2020-11-03, conclude: 2020-11-03, convene: 2020-11-05, sit: 2020-11-12}
    projects:
      - {applicant: Гүлмира Асанова, title: Түйе сүтін кептіру желісі, activity: Тамақ өнеркәсібі, amount: 18000000, points: [9, 8, 9]}
      - {applicant: Андрей Шевченко, title: Дрон для обработки садов, activity: Машиностроение, amount: 9500000, points: [8, 7, 7]}
      - {applicant: Бауыржан Оспанов, title: Базальт талшығынан арматура, activity: Құрылыс материалдары, amount: 16700000, points: [7, 9, 8]}
      - {applicant: Шахноза Умарова, title: Натуральные красители для текстиля, activity: Химическая промышленность, amount: 6900000, points: [8, 7, 6]}
      - {applicant: Әлібек Тоқтаров, title: Онлайн жиһаз дүкені, activity: Сауда, amount: 4500000, points: [2, 8, 5]}
  - days: {register: 2020-10-05, check: 2020-10-05, send: 2020-10-05, name-experts: 2020-10-05, first-opinion: 2020-11-03,
           second-opinion: 2020-11-09, conclude: 2020-11-09}
    projects:
      - {applicant: Ержігіт Саттаров, title: Ерте өнім беретін пістенің көшеттері, activity: Биотехнология, amount: 9300000, points: [7, 8, 7]}
      - {applicant: Жанар Елеусізова, title: Дәрілік өсімдік сығындылары, activity: Фармацевтика, amount: 13400000, points: [8, 8, 8]}
      - {applicant: Павел Миллер, title: Протезы кисти на 3D-принтере, activity: Медицинские изделия, amount: 7100000, points: [9, 8, 6], stops_after: second-opinion}
      - {applicant: Нұрбол Қалиев, title: Ақылды су есептегіштері, activity: Аспап жасау, amount: 10200000, points: [7, 8, 9], stops_after: second-opinion}
      - {applicant: Зарина Исмаилова, title: Переработка виноградной косточки, activity: Пищевая промышленность, amount: 8800000, points: [7, 7, 8], stops_after: first-opinion}
      - {applicant: Самат Әбдіраманов, title: Пластик қалдықтарынан тротуар тақтасы, activity: Қалдықтарды өңдеу, amount: 5600000, points: [6, 9, 7], stops_after: first-opinion}
      - {applicant: Виктория Хан, title: Тренажёр для операторов НПЗ, activity: Информационные технологии, amount: 15000000, points: [8, 6, 7], stops_after: first-opinion}
  - days: {register: 2020-11-05, check: 2020-11-05, send: 2020-11-09, name-experts: 2020-11-09}
    projects:
      - {applicant: Айбек Мырзахметов, title: Шағын жел генераторы, activity: Энергетика, amount: 17500000}
      - {applicant: Лаззат Нұрланова, title: Жүннен жасалған сүзгілер, activity: Жеңіл өнеркәсіп, amount: 4900000}
      - {applicant: Тимур Хасанов, title: Очистка воды для хлопковых полей, activity: Водоподготовка, amount: 14200000, stops_after: send}
      - {applicant: Денис Югай, title: Сортировка фруктов машинным зрением, activity: Машиностроение, amount: 12600000, stops_after: send}
      - {applicant: Мөлдір Сағындықова, title: Тұзды топыраққа арналған биотыңайтқыш, activity: Биотехнология, amount: 6300000, stops_after: send}
      - {applicant: Фархад Рахимов, title: Холодильник на солнечных панелях, activity: Электрооборудование, amount: 9900000, stops_after: check}
      - {applicant: Қуаныш Бекетов, title: Малға арналған GPS қарғыбау, activity: Аспап жасау, amount: 5200000, stops_after: check}
  - days: {register: 2020-11-12}
    projects:
      - {applicant: Алина Гафурова, title: Сенсоры качества воздуха, activity: Приборостроение, amount: 7800000}
      - {applicant: Ринат Жақсылықов, title: Күріш қауызынан отын брикеті, activity: Қалдықтарды өңдеу, amount: 8400000}
