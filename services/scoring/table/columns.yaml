# The table from which facts are imported. A row holds one reporter's facts about one organisation on one date.
#
# `heading` is matched in any of the three languages or by code, ignoring case. A missing column or an empty cell reports
# nothing. A group of columns produces facts: a `fact` is created when one of its cells is filled, with the group's own source
# or else the row's. `reads` names a function in cells.py. All of this is assumed, because
# no act states how facts are collected.

words:  # accepted spellings of each value, in any language; the template shows the first
  state-institution: {kk: [мемлекеттік мекеме], ru: [государственное учреждение, гу], en: [state institution]}
  state-enterprise: {kk: [мемлекеттік кәсіпорын], ru: [государственное предприятие, гп], en: [state enterprise]}
  joint-stock-company: {kk: [акционерлік қоғам, ақ], ru: [акционерное общество, ао], en: [joint-stock company, jsc]}
  llp: {kk: [жауапкершілігі шектеулі серіктестік, жшс], ru: [товарищество с ограниченной ответственностью, тоо], en: [limited-liability partnership, llp]}
  document: {kk: [құжат], ru: [документ], en: [document]}
  register: {kk: [тізілім], ru: [реестр], en: [register]}
  audit: {kk: [тексеру, аудит], ru: [проверка, аудит], en: [audit]}
  "yes": {kk: [иә, ақиқат], ru: [да, истина], en: ["yes", "true", "1"]}
  "no": {kk: [жоқ, жалған], ru: [нет, ложь], en: ["no", "false", "0"]}
  none: {kk: [жоқ, "-", "–", "—"], ru: [нет], en: [none]}
  more: {kk: [көбі жақсы], ru: [больше лучше], en: [more is better]}
  less: {kk: [азы жақсы], ru: [меньше лучше], en: [less is better]}

organisation:
  - {code: bin, reads: number, required: true,
     heading: {kk: БСН, ru: БИН, en: BIN},
     hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}}
  - {code: name, reads: text, required: true,
     heading: {kk: Ұйымның атауы, ru: Наименование организации, en: Name of the organisation},
     hint: {kk: "Ресми атауы", ru: "Официальное наименование", en: "The official name"}}
  - {code: kind, reads: kind, required: true,
     heading: {kk: Ұйымның түрі, ru: Вид организации, en: Kind of organisation},
     hint: {kk: "Тізімнен таңдаңыз", ru: "Выберите из списка", en: "Choose from the list"}}
  - {code: region, reads: region, required: true,
     heading: {kk: Өңір, ru: Регион, en: Region},
     hint: {kk: "Өңірдің коды", ru: "Код региона", en: "The region's code"}}

report:
  - {code: date, reads: day, required: true,
     heading: {kk: Мәліметтің күні, ru: Дата сведений, en: Date of the facts},
     hint: {kk: "Мәліметтер қай күнгі: 31.12.2022", ru: "На какую дату сведения: 31.12.2022", en: "Of which day the facts are: 2022-12-31"}}
  - {code: reporter, reads: text, required: true,
     heading: {kk: Мәлімет берген, ru: Кто сообщил, en: Reporter},
     hint: {kk: "Лауазымы, адамның аты-жөнінсіз", ru: "Должность, без имени человека", en: "The position, no person's name"}}
  - {code: source, reads: source,
     heading: {kk: Дереккөз, ru: Источник, en: Source},
     hint: {kk: "құжат, тізілім немесе тексеру, қос нүкте, нөмірі: «құжат: № 5, 31.12.2022». Өз дереккөзі жоқ барлық мәлімет үшін", ru: "документ, реестр или проверка, двоеточие, номер: «документ: № 5 от 31.12.2022». Для всех сведений без своего источника", en: "document, register or audit, a colon, its number: “document: No. 5 of 2022-12-31”. For every fact without a source of its own"}}

groups:
  - title: {kk: Таза нәтиже, ru: Чистый результат, en: Net result}
    columns:
      - {code: net-result, makes: {fact: net-result}, year: 0, field: amount, reads: tenge,
         heading: {kk: "Есепті жылдың таза нәтижесі, теңге", ru: "Чистый результат отчётного года, тенге", en: "Net result of the reporting year, tenge"},
         hint: {kk: "Шығын минуспен", ru: "Убыток со знаком минус", en: "A loss with a minus"}}
      - {code: net-result-before, makes: {fact: net-result}, year: -1, field: amount, reads: tenge_or_none,
         heading: {kk: "Өткен жылдың таза нәтижесі, теңге", ru: "Чистый результат прошлого года, тенге", en: "Net result of the year before, tenge"},
         hint: {kk: "Шығын минуспен; ұйым болмаған жылға «жоқ»", ru: "Убыток со знаком минус; «нет», если организации в том году не было", en: "A loss with a minus; “none” if the organisation didn't exist in that year"}}
  - title: {kk: Бюджетке аударым, ru: Перечисление в бюджет, en: Transfer to the budget}
    columns:
      - {code: due, makes: {fact: transfer}, field: due, reads: tenge_due,
         heading: {kk: "Бюджетке аударылуға тиіс, теңге", ru: "Причитается бюджету, тенге", en: "Due to the budget, tenge"},
         hint: {kk: "Ештеңе тиіс болмаса 0", ru: "0, если ничего не причиталось", en: "0 where nothing was due"}}
      - {code: due-by, makes: {fact: transfer}, field: due_by, reads: day, optional: true,
         heading: {kk: Аударудың соңғы күні, ru: Последний день перечисления, en: Last day to transfer},
         hint: {kk: "15.04.2022", ru: "15.04.2022", en: "2022-04-15"}}
      - {code: payments, makes: {fact: transfer}, field: payments, reads: payments,
         heading: {kk: Төлемдер, ru: Платежи, en: Payments},
         hint: {kk: "«күні: сомасы», бірнешеуі нүктелі үтірмен: 10.04.2022: 1500000; 14.04.2022: 250000,50; төлем болмаса «жоқ»", ru: "«день: сумма», несколько через точку с запятой: 10.04.2022: 1500000; 14.04.2022: 250000,50; «нет», если платежей не было", en: "“day: amount”, several with semicolons: 2022-04-10: 1500000; 2022-04-14: 250000.50; “none” if nothing was paid"}}
  - title: {kk: Нормалар бойынша тексерулер, ru: Проверки по нормам, en: Audits of norms}
    columns:
      - {code: audits-areas, makes: {fact: audits, norm: areas}, field: audits, reads: audits,
         heading: {kk: "Тексерулер: алаңдар", ru: "Проверки: площади", en: "Audits: areas"},
         hint: &audits {kk: "«күні: бұзушылықтар саны», бірнешеуі нүктелі үтірмен; тексеру болмаса «жоқ»", ru: "«день: число нарушений», несколько через точку с запятой; «нет», если проверки не было", en: "“day: number of violations”, several with semicolons; “none” if there was no audit"}}
      - {code: audits-cars, makes: {fact: audits, norm: cars}, field: audits, reads: audits, hint: *audits,
         heading: {kk: "Тексерулер: қызметтік автомобильдер", ru: "Проверки: служебные автомобили", en: "Audits: service cars"}}
      - {code: audits-telephones-furniture, makes: {fact: audits, norm: telephones-furniture}, field: audits, reads: audits, hint: *audits,
         heading: {kk: "Тексерулер: телефон және жиһаз", ru: "Проверки: телефоны и мебель", en: "Audits: telephones and furniture"}}
      - {code: audits-special-vehicles, makes: {fact: audits, norm: special-vehicles}, field: audits, reads: audits, hint: *audits,
         heading: {kk: "Тексерулер: арнайы көлік", ru: "Проверки: специальный транспорт", en: "Audits: special vehicles"}}
  - title: {kk: Баланстағы объектілер, ru: Объекты на балансе, en: Objects on the balance}
    columns:
      - {code: objects-inventory, makes: {fact: objects}, field: inventory, reads: count,
         heading: {kk: Түгендеуді қажет ететін объектілер, ru: "Объекты, требующие инвентаризации", en: Objects to be inventoried},
         hint: &objects {kk: "Кезең соңындағы саны, болмаса 0", ru: "Сколько на конец периода, 0 если нет", en: "How many at the period's end, 0 if none"}}
      - {code: objects-passporting, makes: {fact: objects}, field: passporting, reads: count, hint: *objects,
         heading: {kk: Паспорттауды қажет ететін объектілер, ru: "Объекты, требующие паспортизации", en: Objects to be passported}}
      - {code: objects-revaluation, makes: {fact: objects}, field: revaluation, reads: count, hint: *objects,
         heading: {kk: Қайта бағалауды қажет ететін объектілер, ru: "Объекты, требующие переоценки", en: Objects to be revalued}}
  - title: {kk: Даму жоспарлары, ru: Планы развития, en: Development plans}
    columns:
      - {code: plans, makes: {fact: plans}, field: submissions, reads: submissions,
         heading: {kk: Тізілімге берілген даму жоспарлары, ru: "Планы развития, представленные в реестр", en: Development plans given to the register},
         hint: &given {kk: "«мерзімі: берілген күні», берілмесе «мерзімі: жоқ», бірнешеуі нүктелі үтірмен; тиіс болмаса «жоқ»", ru: "«срок: день представления», «срок: нет», если не представлен, несколько через точку с запятой; «нет», если не требовалось", en: "“last day: day given”, “last day: none” if not given, several with semicolons; “none” if nothing was due"}}
  - title: {kk: Орындалу есептері, ru: Отчёты об исполнении, en: Reports on execution}
    columns:
      - {code: reports, makes: {fact: reports}, field: submissions, reads: submissions, hint: *given,
         heading: {kk: Тізілімге берілген есептер, ru: "Отчёты, представленные в реестр", en: Reports given to the register}}
  - title: {kk: Жоспарлау сапасы, ru: Качество планирования, en: Quality of planning}
    columns:
      - {code: measurable, makes: {fact: plan-quality}, field: measurable, reads: yes_or_no,
         heading: {kk: Түйінді көрсеткіштер өлшенеді, ru: Ключевые показатели измеримы, en: Key indicators are measurable},
         hint: &yes {kk: "иә немесе жоқ", ru: "да или нет", en: "yes or no"}}
      - {code: tied, makes: {fact: plan-quality}, field: tied, reads: yes_or_no, hint: *yes,
         heading: {kk: Көрсеткіштер стратегиялық жоспармен байланысты, ru: Показатели связаны со стратегическим планом, en: Indicators are tied to the strategic plan}}
  - title: {kk: Түйінді көрсеткіштер, ru: Ключевые показатели, en: Key indicators}
    columns:
      - {code: indicators, makes: {fact: indicators}, field: indicators, reads: indicators,
         heading: {kk: Жоспарланған және қол жеткізілген көрсеткіштер, ru: Показатели по плану и достигнутые, en: Indicators planned and reached},
         hint: {kk: "«атауы: жоспар: нақты: көбі жақсы» не «…: азы жақсы», бірнешеуі нүктелі үтірмен; болмаса «жоқ»", ru: "«название: план: факт: больше лучше» или «…: меньше лучше», несколько через точку с запятой; «нет», если показателей нет", en: "“name: planned: reached: more is better” or “…: less is better”, several with semicolons; “none” if there are none"}}
  - title: {kk: Төлемге қабілеттілік, ru: Платёжеспособность, en: Solvency}
    columns:
      - {code: solvent, makes: {fact: solvency}, field: solvent, reads: yes_or_no, hint: *yes,
         heading: {kk: Төлемге қабілетті, ru: Платёжеспособна, en: Solvent}}
  - title: {kk: Мемлекеттің бақылауы, ru: Контроль государства, en: State control}
    columns:
      - {code: state-controlled, makes: {fact: state-control}, field: controlled, reads: yes_or_no,
         heading: {kk: Мемлекет бақылайды, ru: Контролируется государством, en: Controlled by the state},
         hint: {kk: "Тек АҚ мен ЖШС үшін: жыл соңында немесе жабылар, сатылар алдында бақылау пакеті (үлесі) мемлекетте болды ма. «Жоқ» болса, ұйым бағаланбайды", ru: "Только для АО и ТОО: был ли у государства контрольный пакет (доля) на конец года или перед закрытием, продажей. Если нет, организация не оценивается", en: "JSCs and LLPs only: whether the state held the controlling stake at the year's end, or before the closure or sale. If not, the company is not evaluated"}}
  - title: {kk: Жабылу немесе сатылу, ru: Закрытие или продажа, en: Closure or sale}
    columns:
      - {code: closed-or-sold, makes: {fact: departure}, field: closed_or_sold, reads: yes_or_no,
         heading: {kk: Есепті жылы жабылды немесе сатылды, ru: Закрыта или продана в отчётном году, en: Closed or sold in the reporting year},
         hint: {kk: "«Иә» болса, тек өткен жылдың таза нәтижесі керек", ru: "Если да, нужен только чистый результат прошлого года", en: "If yes, only the net result of the year before is needed"}}
