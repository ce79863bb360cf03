# Ten invented state bodies of the invented Ulgi region, evaluated for two years.
# `days` has, for each evaluated year, the legal time at which its work is done. The visitor stands at the last one.
days:
  2022: 2023-03-13T10:00:00+06:00
  2023: 2024-03-11T10:00:00+05:00
region: "61"

# For each part: its organisations' names, and the cells of an organisation that meets every criterion.
# `{year}` is the evaluated year.
parts:
  state-institutions:
    names: ["«{name} орталығы» КММ", "«{name} қызметі» КММ"]
    cells:
      net-result: "1250000"
      net-result-before: "640000"
      audits-areas: "{year}-09-14: 0"
      audits-cars: "{year}-09-14: 0"
      audits-telephones-furniture: "{year}-09-14: 0"
      objects-inventory: "0"
      objects-passporting: "0"
      objects-revaluation: "0"
  state-enterprises:
    names: ["«{name} сервис» ШЖҚ КМК"]
    cells:
      <<: &company
        net-result: "18400000"
        net-result-before: "9100000"
        due: "910000"
        due-by: "{year}-06-30"
        payments: "{year}-06-20: 910000"
        audits-areas: "{year}-04-11: 0"
        audits-cars: "{year}-04-11: 0"
        plans: "{year}-02-01: {year}-01-25"
        reports: "{year}-05-02: {year}-04-20"
        measurable: "yes"
        tied: "yes"
        indicators: "Көрсетілген қызметтер: 1200: 1260: more is better"
        solvent: "yes"
      audits-special-vehicles: "{year}-09-14: 0"
      objects-inventory: "0"
      objects-passporting: "0"
      objects-revaluation: "0"
  joint-stock-companies:
    names: ["«{name} холдинг» АҚ"]
    cells: {<<: *company, state-controlled: "yes"}
  llp-interests:
    names: ["«{name} даму» ЖШС"]
    cells: {<<: *company, state-controlled: "yes"}

# What lowers a score. A fault applies to the first organisation of every part that has its cells.
faults:
  loss: {net-result: "-2300000"}
  cars: {audits-cars: "{year}-10-05: 2"}
  areas: {audits-areas: "{year}-08-17: 1"}
  objects: {objects-passporting: "3"}
  late-payment: {payments: "{year}-08-15: 910000"}
  no-report: {reports: "{year}-05-02: none"}
  missed-plan: {indicators: "Көрсетілген қызметтер: 1200: 980: more is better"}

objection:
  ground: fact-wrong
  words: "Акт проверки служебных автомобилей отменён решением апелляционной комиссии. Просим не учитывать это нарушение."

# `stages` says how far the last year's four sheets have come. Every earlier sheet is approved.
bodies:
  - name: {kk: Үлгі облысының денсаулық сақтау басқармасы, ru: Управление здравоохранения области Улги, en: Ulgi health department}
    brand: Шипа
    user: Айгүл Сәрсенова
    faults: {2022: [loss, cars, no-report], 2023: [cars]}
    stages: [objected, received, received, missing]
  - name: {kk: Үлгі облысының білім басқармасы, ru: Управление образования области Улги, en: Ulgi education department}
    brand: Зерде
    user: Марат Оспанов
    faults: {2022: [objects], 2023: []}
    stages: [approved, approved, approved, approved]
  - name: {kk: Үлгі облысының мәдениет басқармасы, ru: Управление культуры области Улги, en: Ulgi culture department}
    brand: Мұра
    user: Ольга Нестерова
    faults: {2022: [areas, missed-plan], 2023: [areas, missed-plan, loss]}
    stages: [approved, approved, agreed, agreed]
  - name: {kk: Үлгі облысының спорт басқармасы, ru: Управление спорта области Улги, en: Ulgi sports department}
    brand: Жігер
    user: Данияр Ақылбеков
    faults: {2022: [loss, objects, late-payment, missed-plan], 2023: [objects, late-payment]}
    stages: [on-paper, on-paper, on-paper, on-paper]
  - name: {kk: Үлгі облысының ауыл шаруашылығы басқармасы, ru: Управление сельского хозяйства области Улги, en: Ulgi agriculture department}
    brand: Дән
    user: Сәуле Мұқанова
    faults: {2022: [cars, late-payment], 2023: [no-report]}
    stages: [undelivered, undelivered, undelivered, undelivered]
  - name: {kk: Үлгі облысының энергетика басқармасы, ru: Управление энергетики области Улги, en: Ulgi energy department}
    brand: Қуат
    user: Игорь Белов
    faults: {2022: [], 2023: [missed-plan, areas]}
    stages: [computed, computed, computed, computed]
  - name: {kk: Үлгі облысының көлік басқармасы, ru: Управление транспорта области Улги, en: Ulgi transport department}
    brand: Керуен
    user: Бекзат Нұрланов
    faults: {2022: [cars, areas, objects, no-report], 2023: [cars, objects]}
    stages: [complete, complete, complete, complete]
  - name: {kk: Үлгі облысының табиғи ресурстар басқармасы, ru: Управление природных ресурсов области Улги, en: Ulgi natural resources department}
    brand: Орман
    user: Жанна Ермекова
    faults: {2022: [loss], 2023: [loss, late-payment]}
    stages: [missing, complete, missing, empty]
  - name: {kk: Үлгі облысының кәсіпкерлік басқармасы, ru: Управление предпринимательства области Улги, en: Ulgi business department}
    brand: Бастау
    user: Руслан Хан
    faults: {2022: [no-report, areas], 2023: [no-report]}
    stages: [approved, agreed, approved, approved]
  - name: {kk: Үлгі облысының құрылыс басқармасы, ru: Управление строительства области Улги, en: Ulgi construction department}
    brand: Іргетас
    user: Асхат Төлеуов
    faults: {2022: [loss, cars, areas, objects, missed-plan], 2023: [objects]}
    stages: [missing, empty, not-begun, not-begun]
