# A second, small office that works under the example act in 2026. It shows what the law of 2016 did not have: hearings,
# complaints and competitions. Disputes are far more frequent here than in life, so that each stage has a case.

# What differs from `office.yaml`.
office:
  procedure: example-2026/hardship
  from: 2026-06-01
  to: 2026-10-08
  details:
    address: {kk: "Бастау ауылы, Орталық көшесі, 1", ru: "с. Бастау, ул. Орталык, 1", en: "1 Ortalyk Street, Bastau"}
    hours: {kk: "Дүйсенбі – жұма, 9:00–18:30", ru: "Понедельник – пятница, 9:00–18:30", en: "Monday to Friday, 9:00–18:30"}
    telephone: "+77015555502"
  people:
    example-head: {name: Марат Жүнісов, number: "74021130201", role: head}
    example-clerk: {name: Әсем Бейсенова, number: "95071840202", role: chancellery}
    example-executor: {name: Динара Ахметжанова, number: "90112340203", role: executor}
    example-site-commission: {name: Серік Оразов, number: "78050930204", role: executor, office: site-commission/ulgi-district-bastau}
    example-secretary: {name: Наталья Громова, number: "87032740205", role: secretary}
    example-chair: {name: Асқар Төлеуов, number: "71091430206", role: chair}
    example-deputy: {name: Гүлжан Смағұлова, number: "80120540207", role: chair}
    example-member: {name: Руслан Ибраев, number: "85061630208", role: member}
    example-applicant: {name: Әбенова Күләш Мұратқызы, number: "56030840209", role: applicant}
  main_roles:
    head: example-head
    applicant: example-applicant
    clerk: example-clerk
    member: example-member
    secretary: example-secretary
  commission: {chair: example-chair, deputy: example-deputy, member-1: example-member, secretary: example-secretary}
  settlements:
    ulgi-district-bastau: {weight: 1, executor: example-executor, name: {kk: Бастау ауылы, ru: с. Бастау}}
  scenarios: []
  documents: [identity, incomes]
  income_per_head: {positive: [24000, 48000], negative: [53000, 70000]}

competition: example-2026/competition

# How many working days before its sitting a case takes each step. It is registered on the day of the first.
days_before_sitting: {send: 3, household: 2, inquire: 1, income: 1, convene: 1, sit: 0, decide: 0, draw-protocol: 0, sign-protocol: 0}
# The time of day of what happens beside the steps.
times:
  announce: "15:00"
  object: "09:50"
  waive: "09:30"
  complain: "10:40"
  pass-complaint-on: "16:00"
  dismiss: "11:00"
  satisfy: "15:30"
pay_lists: [2026-09-11, 2026-09-30]

# What the two sides write. `verdict` is the reason for which a complaint is dismissed or satisfied.
disputes:
  income:
    ground: income-above-threshold
    outcomes: {income: negative, decide: refused}
    reasons:
      kk: Отбасының бір адамға шаққандағы табысы ең төмен күнкөріс деңгейінен жоғары.
      ru: Доход семьи на одного человека выше прожиточного минимума.
    objection:
      kk: Табысқа бір реттік сыйақы қосылып кеткен. Әдетте біз әлдеқайда аз аламыз.
      ru: В доход попала разовая премия. Обычно мы получаем намного меньше.
    answer:
      kk: Қағидалар бойынша үш айдағы барлық табыс, оның ішінде сыйақы да есептеледі.
      ru: По правилам учитывается весь доход за три месяца, в том числе премия.
    complaint:
      kk: Табысымыз дұрыс есептелмеген деп санаймын. Шешімді қайта қарауды сұраймын.
      ru: Считаю, что наш доход посчитан неверно. Прошу пересмотреть решение.
    verdict:
      kk: Табыс анықтамалар бойынша дұрыс есептелген.
      ru: Доход рассчитан по справкам верно.
  need:
    ground: no-need
    outcomes: {decide: refused}
    reasons:
      kk: Ұсынылған құжаттар өмірлік қиын жағдайды растамайды.
      ru: Представленные документы не подтверждают трудную жизненную ситуацию.
    objection:
      kk: Келіспеймін. Үйге келген комиссия жағдайымызды өз көзімен көрді.
      ru: Я возражаю. Комиссия приходила к нам домой и сама видела, как мы живём.
    answer:
      kk: Арнайы комиссия тексеру актісімен танысқан. Қарсылықта жаңа мәлімет жоқ.
      ru: Специальная комиссия знакомилась с актом обследования. Новых сведений в возражении нет.
    complaint:
      kk: Учаскелік комиссия көмек керек деп жазды, ал маған бас тартты. Шешімнің күшін жоюды сұраймын.
      ru: Участковая комиссия написала, что помощь нужна, а мне отказали. Прошу отменить решение.
    verdict:
      kk: Шешім қабылдағанда учаскелік комиссияның актісі ескерілмеген.
      ru: При принятии решения не учтён акт участковой комиссии.
  residence:
    ground: not-resident
    reasons:
      kk: Өтініш берушінің ауданда тұрақты тіркеуі табылмады.
      ru: Постоянная регистрация заявителя в районе не найдена.
    objection:
      kk: Мамыр айынан бері Бастауда тіркелгенмін. Анықтаманы қоса беріп отырмын.
      ru: С мая у меня регистрация в Бастау. Справку прилагаю.
  sum:
    complaint:
      kk: Тағайындалған сома шығынның жартысына да жетпейді. Мөлшерін қайта қарауды сұраймын.
      ru: Назначенной суммы не хватает и на половину расходов. Прошу пересмотреть размер.
    verdict:
      kk: Көмектің мөлшерін белгілегенде смета ескерілмеген.
      ru: При определении размера помощи не учтена смета.

# A smaller filling takes the first of these, so the most telling come first. A call counts once for each of its projects.
stories:
  - {what: living-alone, applicant: example-applicant, dispute: residence, sitting: 2026-10-06, days: {announce: 2026-10-07}}
  - what: taught-at-home
    dispute: need
    sitting: 2026-09-08
    days: {announce: 2026-09-09, object: 2026-09-10, determine: 2026-09-14, notify: 2026-09-14, complain: 2026-09-16, satisfy: 2026-09-18}
    successor: {sitting: 2026-09-24, days: {determine: 2026-09-25, notify: 2026-09-25}}
  - {what: low-income, dispute: income, sitting: 2026-10-06, days: {announce: 2026-10-07, object: 2026-10-08}}
  - what: hardship
    dispute: need
    sitting: 2026-09-24
    days: {announce: 2026-09-25, determine: 2026-09-30, notify: 2026-09-30, complain: 2026-10-07}
  # The members are scoring. The last one has not begun.
  - call: autumn
    days: {convene: 2026-10-05, score: 2026-10-08}
    projects:
      - {day: 2026-09-07, amount: 1200000, points: [17, 16],
         title: {kk: Ауылдағы наубайхана, ru: Сельская пекарня, en: A village bakery}}
      - {day: 2026-09-14, amount: 950000, points: [14, 15],
         title: {kk: Тас жол бойындағы шина жөндеу, ru: Шиномонтаж у трассы, en: A roadside tyre shop}}
      - {day: 2026-09-21, amount: 1100000, points: [15, 13],
         title: {kk: Бал арасы шаруашылығы, ru: Пасека, en: An apiary}}
      - {day: 2026-09-28, amount: 700000, points: [9, 11],
         title: {kk: Балаларға арналған ойын бөлмесі, ru: Детская игровая комната, en: A playroom for children}}
  - {what: low-income, dispute: need, sitting: 2026-10-06, days: {announce: 2026-10-07, waive: 2026-10-08}}
  - what: low-income
    dispute: income
    sitting: 2026-09-24
    days: {announce: 2026-09-25, waive: 2026-09-28, determine: 2026-09-29, notify: 2026-09-29, complain: 2026-10-05, pass-complaint-on: 2026-10-07}
  - what: low-income
    dispute: income
    sitting: 2026-09-08
    days: {announce: 2026-09-09, object: 2026-09-11, determine: 2026-09-14, notify: 2026-09-14, complain: 2026-09-21,
           pass-complaint-on: 2026-09-23, dismiss: 2026-09-28}
  # Ranked: two win, the money runs out at the third, and the fourth is below the pass mark.
  - call: summer
    announced: {opens: "2026-08-03T09:00:00+05:00", closes: "2026-08-21T18:00:00+05:00", tenge: "3000000"}
    days: {announce: 2026-07-20, convene: 2026-08-25, score: 2026-08-27, rank: 2026-08-28, approve: 2026-09-03, conclude: 2026-09-04}
    projects:
      - {day: 2026-08-05, amount: 1290000, points: [18, 17, 17],
         title: {kk: Сүт цехы, ru: Молочный цех, en: A small dairy}}
      - {day: 2026-08-11, amount: 980000, points: [15, 16, 14],
         title: {kk: Тігін шеберханасы, ru: Швейная мастерская, en: A sewing workshop}}
      - {day: 2026-08-14, amount: 900000, points: [13, 14, 14],
         title: {kk: Қыстық жылыжай, ru: Зимняя теплица, en: A winter greenhouse}}
      - {day: 2026-08-19, amount: 500000, points: [9, 8, 10],
         title: {kk: Автожуу, ru: Автомойка, en: A car wash}}
  # A grant was too small. Its successor has just begun.
  - what: living-alone
    dispute: sum
    sitting: 2026-09-08
    days: {determine: 2026-09-09, notify: 2026-09-09, complain: 2026-10-02, satisfy: 2026-10-06}
    successor: {days: {send: 2026-10-07}}
  # The objection convinces.
  - what: low-income
    dispute: residence
    is_granted: true
    sitting: 2026-09-24
    days: {announce: 2026-09-25, object: 2026-09-28, determine: 2026-09-29, notify: 2026-09-29}
  # The complaint comes after its three months.
  - what: hardship
    dispute: need
    sitting: 2026-06-04
    days: {announce: 2026-06-05, determine: 2026-06-10, notify: 2026-06-10, complain: 2026-10-06}
  # The office has missed the day to pass this complaint on.
  - what: living-alone
    dispute: need
    sitting: 2026-09-08
    days: {announce: 2026-09-09, determine: 2026-09-14, notify: 2026-09-14, complain: 2026-10-01}
  # The applicant of the first story can still complain of this refusal.
  - what: living-alone
    applicant: example-applicant
    dispute: need
    sitting: 2026-09-08
    days: {announce: 2026-09-09, determine: 2026-09-14, notify: 2026-09-14}
  - {what: low-income, sitting: 2026-09-08, days: {determine: 2026-09-09, notify: 2026-09-09}}
  - {what: hardship, sitting: 2026-09-24, days: {determine: 2026-09-25, notify: 2026-09-28}}
  - {what: low-income, sitting: 2026-10-06, days: {determine: 2026-10-07}}
