code: targeted-assistance
title:
  kk: Мемлекеттік атаулы әлеуметтік көмек тағайындау
  ru: Назначение государственной адресной социальной помощи
  en: Granting state targeted social assistance
provider:
  code: sample-district
  number_prefix: ASP
  paragraph: "article §123.5"
  title: {kk: "Ауданның жұмыспен қамту және әлеуметтік бағдарламалар бөлімі (үлгі)", ru: "Отдел занятости и социальных программ района (образец)", en: "Department of employment and social programmes (sample)"}
channels: [paper, portal]
applicants: [citizen]

form:
  paragraph: "article §127.1"
  fields:
    - code: household
      type: rows
      min: 1
      max: 31
      paragraph: "article §120.5"
      title: {kk: "Отбасы", ru: "Семья", en: "Family"}
      fields:
        - {code: born, type: date, past: true, title: {kk: "Туған күні", ru: "Дата рождения", en: "Date of birth"}}
        - code: away
          type: choice
          default: at-home
          paragraph: "article §120.5"
          title: {kk: "Қайда тұрады", ru: "Где находится", en: "Where the person is"}
          options:
            - {code: at-home, title: {kk: "Отбасымен тұрады не басқа жерде жұмыс істейді, оқиды", ru: "Живёт с семьёй либо работает или учится в другом месте", en: "With the family, or away for work or study"}}
            - {code: state-care, title: {kk: "Мемлекеттің толық қамтамасыз етуінде", ru: "На полном государственном обеспечении", en: "In full state care"}}
            - {code: conscript, title: {kk: "Мерзімді әскери қызметте", ru: "На срочной воинской службе", en: "A conscript"}}
            - {code: custody, title: {kk: "Бас бостандығынан айырылған не мәжбүрлеп емделуде", ru: "В местах лишения свободы или на принудительном лечении", en: "In prison or compulsory treatment"}}
        - code: income
          type: tenge
          when: 'away == "at-home"'
          entered_in: income
          paragraph: "article §127.2"
          title: {kk: "Өтініштің алдындағы тоқсандағы табысы", ru: "Доход за квартал перед подачей заявления", en: "Income in the quarter before the application"}
    - code: conditional
      type: yes-no
      entered_in: income
      paragraph: "article §122.1"
      title: {kk: "Көмек шартты: әлеуметтік келісімшарт қажет", ru: "Помощь обусловленная: нужен социальный контракт", en: "The help is conditional: a social contract is needed"}
    - code: refused_work
      type: yes-no
      default: false
      entered_in: income
      paragraph: "article §128.4)"
      title: {kk: "Еңбекке қабілетті отбасы мүшесі жұмыспен қамту шараларынан бас тартқан", ru: "Трудоспособный член семьи отказался от мер содействия занятости", en: "A member who can work refused employment measures"}
    - code: refused_work_on
      type: date
      past: true
      when: refused_work
      entered_in: income
      paragraph: "article §128.4)"
      title: {kk: "Бас тартқан күні", ru: "День отказа", en: "Day of that refusal"}
    - code: broke_contract
      type: yes-no
      default: false
      entered_in: income
      paragraph: "article §128.5)"
      title: {kk: "Бұрынғы әлеуметтік келісімшарт алушының кінәсінен бұзылған не орындалмаған", ru: "Прежний социальный контракт расторгнут или не исполнен по вине получателя", en: "An earlier social contract was ended or broken through the recipient's fault"}
    - code: broke_contract_on
      type: date
      past: true
      when: broke_contract
      entered_in: income
      paragraph: "article §128.5)"
      title: {kk: "Келісімшарт бұзылған күн", ru: "День расторжения или нарушения", en: "Day on which it was ended or broken"}
    - code: gave_false_data
      type: yes-no
      default: false
      entered_in: income
      paragraph: "article §128.6)"
      title: {kk: "Көрінеу жалған мәліметтер не құжаттар берілген", ru: "Представлялись заведомо ложные сведения или документы", en: "Knowingly false data or documents were given"}
    - code: gave_false_data_on
      type: date
      past: true
      when: gave_false_data
      entered_in: income
      paragraph: "article §128.6)"
      title: {kk: "Олар берілген күн", ru: "День их представления", en: "Day on which they were given"}

rules:
  - code: counted
    for: household
    value: 'away == "at-home"'
    paragraph: "article §120.5"
    title: {kk: "Отбасы құрамына кіреді", ru: "Входит в состав семьи", en: "Counts as a member"}
  - code: counted_income
    for: household
    value: "income if counted else 0"
    assumed: true
    title: {kk: "Есепке алынатын табыс", ru: "Учитываемый доход", en: "Income that counts"}
  - code: members
    value: "count(household.counted)"
    paragraph: "article §120.5"
    title: {kk: "Отбасы мүшелерінің саны", ru: "Число членов семьи", en: "Members of the family"}
  - code: per_head
    value: "sum(household.counted_income) / members / 3"
    paragraph: "article §127.2"
    title: {kk: "Жан басына шаққандағы айлық табыс", ru: "Среднедушевой доход в месяц", en: "Monthly income per person"}
  - code: shortfall
    value: "(poverty_line - per_head) * members"
    paragraph: "article §126.1"
    title: {kk: "Отбасына кедейлік шегіне дейін жетпейтін сома", ru: "Семье не хватает до черты бедности", en: "The family's shortfall"}
  - code: young
    for: household
    value: "counted and 1 <= years_between(born, month) <= 6"
    paragraph: "article §126.2"
    title: {kk: "Бір жастан алты жасқа дейінгі бала", ru: "Ребёнок от одного года до шести лет", en: "A child of one to six"}
  - code: supplement_rate
    value: "1.5"
    paragraph: "article §126.2"
    title: {kk: "Бір балаға қосымша төлем, АЕК", ru: "Доплата на одного ребёнка, МРП", en: "Supplement for one child, in MCI"}
  - code: supplement
    value: "count(household.young) * ceil(supplement_rate * mci)"
    paragraph: "article §126.2"
    title: {kk: "Балаларға қосымша төлем", ru: "Дополнительная выплата на детей", en: "Supplement for children"}

documents:
  - {code: identity, assumed: true, title: {kk: "Жеке куәлік", ru: "Удостоверение личности", en: "Identity card"}}
  - {code: incomes, required: false, paragraph: "article §127.1", title: {kk: "Отбасының табысы туралы мәлімет", ru: "Сведения о доходах семьи", en: "The family's incomes"}}

refusal_grounds:
  - code: above-poverty-line
    when: "members > 0 and per_head > poverty_line"
    paragraph: "article §128.1)"
    title: {kk: "Жан басына шаққандағы табыс кедейлік шегінен асады", ru: "Среднедушевой доход выше черты бедности", en: "The income per person is above the poverty line"}
  - code: inspection-refused
    shown_by: inspection.negative
    paragraph: "article §128.2)"
    title: {kk: "Өтініш беруші материалдық жағдайын тексертуден бас тартты", ru: "Заявитель отказался от обследования материального положения", en: "The applicant refused the inspection of the family's means"}
  - code: no-need
    shown_by: inspection.negative
    paragraph: "article §128.3)"
    title: {kk: "Учаскелік комиссия мұқтаждық жоқ деп тапты", ru: "Участковая комиссия не нашла нуждаемости", en: "The site commission found no need"}
  - code: refused-work
    when: "refused_work and received <= add_months(refused_work_on, 6)"
    paragraph: "article §128.4)"
    title: {kk: "Соңғы алты айда жұмыспен қамту шараларынан бас тарту болған", ru: "В последние шесть месяцев был отказ от мер содействия занятости", en: "Employment measures were refused in the last six months"}
  - code: broke-contract
    when: "broke_contract and received <= add_months(broke_contract_on, 6)"
    paragraph: "article §128.5)"
    title: {kk: "Соңғы алты айда әлеуметтік келісімшарт бұзылған", ru: "В последние шесть месяцев нарушен социальный контракт", en: "A social contract was broken in the last six months"}
  - code: false-data
    when: "gave_false_data and received <= add_months(gave_false_data_on, 6)"
    paragraph: "article §128.6)"
    title: {kk: "Соңғы алты айда көрінеу жалған мәліметтер берілген", ru: "В последние шесть месяцев представлены заведомо ложные сведения", en: "Knowingly false data were given in the last six months"}

gives:
  budget: {paragraph: "article §123.5"}
  recovery: {paragraph: "article §126.4", withheld: true}
  duties:
    - only_if: conditional
      paragraph: "article §122.2"
      title:
        kk: "Көмек шартты: оны алу үшін әлеуметтік келісімшарт жасасу және оны орындау қажет"
        ru: "Помощь обусловленная: чтобы её получать, нужно заключить и выполнять социальный контракт"
        en: "The help is conditional: to receive it, you must conclude and fulfil a social contract"
    - paragraph: "article §126.3"
      title:
        kk: "Отбасы құрамы, табысы немесе көмекке әсер ететін өзге де мән-жайлар өзгерсе, он жұмыс күні ішінде мансап орталығына, ал ауылдық жерде әкімге хабарлаңыз"
        ru: "Если изменятся состав семьи, доход или другие обстоятельства, от которых зависит помощь, в течение десяти рабочих дней сообщите в карьерный центр, а в сельской местности – акиму"
        en: "If your family, its income or anything else that affects the help changes, tell the career centre or, in a rural area, the akim within ten working days"
  stops:
    - {code: death, for_good: true, paragraph: "article §129.1)", own_month: {due: true, assumed: true}, title: {kk: "Өтініш беруші қайтыс болды", ru: "Заявитель умер", en: "The applicant has died"}}
    - {code: moved-away, paragraph: "article §129.2)", own_month: {due: true, assumed: true}, title: {kk: "Өтініш беруші ауданнан көшіп кетті", ru: "Заявитель выехал из района", en: "The applicant has left the district"}}
    - {code: contract-ended, paragraph: "article §129.3)", own_month: {due: false, assumed: true}, title: {kk: "Әлеуметтік келісімшарт орындалмағандықтан бұзылды", ru: "Социальный контракт расторгнут за невыполнение", en: "The social contract was ended for a breach"}}
    - {code: unreliable-data, paragraph: "article §129.4)", own_month: {due: false, assumed: true}, title: {kk: "Көмек жалған мәліметтер бойынша тағайындалған", ru: "Помощь назначена по ложным сведениям", en: "False data led to the grant"}}
  what:
    - code: assistance
      when: "members > 0"
      amount: "ceil(shortfall) + supplement"
      family: true
      every: month
      until: 'end_of(received, "quarter")'
      indexed: true
      paragraph: "article §123.3"
      title: {kk: "Атаулы әлеуметтік көмек", ru: "Адресная социальная помощь", en: "Targeted social assistance"}

actions:
  - code: register
    assumed: true
    actor: chancellery
    title: {kk: "Өтінішті қабылдау", ru: "Приём заявления", en: "Accepting the application"}
    steps:
      - {kind: register, role: chancellery, office: [provider, akim], assumed: true}
  - code: send
    assumed: true
    actor: chancellery
    title: {kk: "Құжаттарды учаскелік комиссияға жіберу", ru: "Передача документов участковой комиссии", en: "Sending the documents to the site commission"}
    term: {working_days: 1}
    from: {moment: receipt}
    steps:
      - {code: send, kind: pass-on, role: chancellery, office: receiver, after: [register], assumed: true}
  - code: inspection
    assumed: true
    actor: site-commission
    title: {kk: "Отбасының материалдық жағдайын тексеру", ru: "Обследование материального положения семьи", en: "Inspecting the family's means"}
    term: {working_days: 3}
    from: {first: send}
    steps:
      - {code: inspection, kind: report, role: executor, office: site-commission, after: [send], paragraph: "article §124.1"}
  - code: akim
    assumed: true
    actor: head
    title: {kk: "Қорытындыны ауданға жіберу", ru: "Передача заключения в район", en: "Sending the conclusion to the district"}
    term: {working_days: 3}
    from: {first: inspection}
    steps:
      - {code: akim, kind: pass-on, role: head, office: akim, after: [inspection], only: [register.akim], assumed: true}
  - code: income
    assumed: true
    actor: provider
    title: {kk: "Отбасының табысын анықтау", ru: "Определение доходов семьи", en: "Establishing the family's incomes"}
    term: {working_days: 3}
    from: {moment: ready}
    other_terms: [{for: inquire.asked, term: {working_days: 3}, from: {latest: answers}}]
    steps:
      - {kind: inquire, role: executor, after: [akim], assumed: true}
      - {code: answers, kind: report, role: executor, after: [inquire], only: [inquire.asked], assumed: true}
      - {code: income, kind: report, role: executor, after: [answers], paragraph: "article §127.1"}
  - code: decision
    assumed: true
    actor: head
    title: {kk: "Көмек тағайындау не бас тарту туралы шешім", ru: "Решение о назначении помощи или об отказе", en: "Decision to grant or refuse"}
    term: {working_days: 15}
    from: {first: register}
    other_terms:
      - {for: inquire.asked, term: {days: 30}, from: {moment: receipt}}
      - {for: register.akim, term: {working_days: 18}}
    steps:
      - {kind: determine, role: head, after: [income], assumed: true}
  - code: notice
    assumed: true
    actor: chancellery
    title: {kk: "Шешімді өтініш берушіге хабарлау", ru: "Уведомление заявителя о решении", en: "Telling the applicant the decision"}
    term: {working_days: 3}
    from: {first: determine}
    steps:
      - {kind: notify, role: chancellery, after: [determine]}

result: assistance
given: {papers: [notice], form: [paper, electronic], assumed: true}
ends:
  - {after: [notify.refused], outcome: refused, assumed: true}
  - {after: [notify.granted], outcome: assistance, assumed: true}
withdrawal: {until: [determine], assumed: true}

contradictions:
  - code: no-total
    shows: ["no-total:total=28-working-days"]
    about: {kk: "Бүкіл іске қанша уақыт беріледі", ru: "Сколько времени отведено на всё дело", en: "How long the whole case may take"}
    readings:
      - {value: fifteen-days, assumed: true, says: {kk: "Шешімге дейін он бес жұмыс күні; алдыңғы мерзімдер соның ішіне кіреді", ru: "Пятнадцать рабочих дней до решения; предыдущие сроки входят в них", en: "Fifteen working days until the decision, which include the earlier time limits"}}
      - {value: sum, assumed: true, says: {kk: "Барлық мерзімнің қосындысы", ru: "Сумма всех сроков", en: "The sum of all time limits"}}
    in_use: fifteen-days
    why: {kk: "Кодексте мерзім жоқ, ал egov.kz он бес жұмыс күнін атайды", ru: "В Кодексе срока нет, а egov.kz называет пятнадцать рабочих дней", en: "The Code has no time limit, and egov.kz names fifteen working days"}
  - code: day-of-change
    about: {kk: "Отбасы құрамы өзгергенде көмек қай күннен қайта есептеледі", ru: "С какого дня пересчитывают помощь, когда меняется состав семьи", en: "From when the help is recalculated after the family has changed"}
    readings:
      - {value: day, paragraph: "article §126.4", says: {kk: "Өзгерген күннен бастап", ru: "Со дня изменения", en: "From the day of the change"}}
      - {value: month, assumed: true, says: {kk: "Лауазымды адам атаған айдан бастап, толық айлармен", ru: "Целыми месяцами, с месяца, который назовёт должностное лицо", en: "In whole months, from the month that the official names"}}
    in_use: month
    why: {kk: "Көмек ай сайын төленеді, ал Кодекс айды қалай бөлуді айтпайды", ru: "Помощь платят помесячно, а как делить месяц, Кодекс не говорит", en: "The help is paid by the month, and the Code does not say how to divide one"}
demonstration: {starts_on: 2026-02-10}
