code: hardship
title:
  kk: Өмірлік қиын жағдайда әлеуметтік көмек көрсету
  ru: Оказание социальной помощи в трудной жизненной ситуации
  en: Social assistance in hardship
provider:
  code: ulgi-district
  number_prefix: ULGI
  paragraph: "§2"
  title: {kk: "Үлгі ауданының әкімдігі (ойдан шығарылған)", ru: "Акимат района Улги (вымышленный)", en: "Akimat of Ulgi district (invented)"}
channels: [paper, portal]
applicants: [citizen]
form:
  paragraph: "§20"
  project:
    type: object
    additionalProperties: false
    required: [title]
    properties:
      title: {type: string, minLength: 1, maxLength: 300, examples: ["Қысқа отын алуға көмек"]}
      happened_on: {type: string, pattern: '^(0[1-9]|[12][0-9]|3[01])\.(0[1-9]|1[0-2])\.20[0-9]{2}$'}
documents:
  - {code: identity, paragraph: "§20.1", title: {kk: "Жеке куәлік", ru: "Удостоверение личности", en: "Identity card"}}
  - {code: incomes, required: false, paragraph: "§20.2", title: {kk: "Отбасының табысы туралы мәлімет", ru: "Сведения о доходах семьи", en: "The family's incomes"}}
  - {code: proof, required: false, paragraph: "§20.3", title: {kk: "Қиын жағдайды растайтын құжат", ru: "Документ о трудной ситуации", en: "Proof of the hardship"}}
refusal_grounds:
  - {code: unreliable-data, paragraph: "§26.1", title: {kk: "Берілген мәліметтер шындыққа сәйкес келмейді", ru: "Представленные сведения недостоверны", en: "The information given is untrue"}}
  - {code: examination-evaded, paragraph: "§26.2", shown_by: household.negative, title: {kk: "Өтініш беруші тұрмыс жағдайын тексертпеді", ru: "Заявитель не дал обследовать условия жизни", en: "The applicant did not let the household be examined"}}
  - {code: income-above-threshold, paragraph: "§26.3", shown_by: income.negative, title: {kk: "Бір адамға шаққандағы табыс белгіленген шектен жоғары", ru: "Доход на человека выше установленного порога", en: "The income per person is above the threshold"}}
  - {code: no-need, paragraph: "§26.4", shown_by: decide.refused, title: {kk: "Арнайы комиссия көмек қажет емес деп тапты", ru: "Специальная комиссия сочла, что помощь не нужна", en: "The special commission found no need"}}
  - {code: given-this-year, paragraph: "§26.5", title: {kk: "Бұл көмек биыл көрсетілген", ru: "Эта помощь в этом году уже оказана", en: "This assistance was already given this year"}}
  - {code: not-resident, paragraph: "§26.6", title: {kk: "Өтініш беруші ауданда тұрақты тұрмайды", ru: "Заявитель не живёт в районе постоянно", en: "The applicant does not live in the district permanently"}}
body:
  kind: special-commission
  title: {kk: "Арнайы комиссия", ru: "Специальная комиссия", en: "Special commission"}
  rules: {quorum: {more_than: "0.5"}, recused_count_for_quorum: true, abstention: true, majority: more-for-than-against, tie: chair, acting_chair: deputy, paragraph: "§24"}
  signers: {who: present, paragraph: "§24"}
means: {months: 3, at_most: {percent: 100, of: subsistence-minimum}, paragraph: "§18"}
gives:
  once_a_year: {paragraph: "§28"}
  budget: {paragraph: "§28"}
  recovery: {paragraph: "§30"}
  stops:
    - {code: death, for_good: true, paragraph: "§29.1", own_month: {due: false, assumed: true}, title: {kk: "Алушы қайтыс болды", ru: "Получатель умер", en: "The recipient has died"}}
    - {code: moved-away, paragraph: "§29.2", own_month: {due: false, assumed: true}, title: {kk: "Алушы ауданнан көшіп кетті", ru: "Получатель выехал из района", en: "The recipient has left the district"}}
    - {code: unreliable-data, paragraph: "§29.3", own_month: {due: false, assumed: true}, title: {kk: "Берілген мәліметтер шындыққа сәйкес келмейді", ru: "Представленные сведения недостоверны", en: "The information given is untrue"}}
  what:
    - {code: low-income, mci: "15", family: true, paragraph: "§19.1", title: {kk: "Табысы аз отбасына көмек", ru: "Помощь семье с низким доходом", en: "Help for a family on a low income"}}
    - {code: taught-at-home, mci: "1", every: month, paragraph: "§19.2", title: {kk: "Үйде оқитын балаға көмек", ru: "Помощь ребёнку, который учится на дому", en: "Help for a child who is taught at home"}}
    - {code: living-alone, mci: "100", up_to: true, paragraph: "§19.3", title: {kk: "Жалғыз тұратын зейнеткерге көмек", ru: "Помощь одинокому пенсионеру", en: "Help for a pensioner who lives alone"}}
    - {code: hardship, mci: "300", up_to: true, family: true, within: {months: 1}, paragraph: "§19.4", title: {kk: "Өрттен немесе табиғи апаттан кейінгі көмек", ru: "Помощь после пожара или стихийного бедствия", en: "Help after a fire or natural disaster"}}

actions:
  - code: register
    paragraph: "§20"
    actor: chancellery
    title: {kk: "Өтінішті қабылдау", ru: "Приём заявления", en: "Accepting the application"}
    steps:
      - {kind: register, role: chancellery, office: [provider, akim]}
  - code: send
    paragraph: "§21"
    actor: chancellery
    title: {kk: "Құжаттарды учаскелік комиссияға жіберу", ru: "Передача документов участковой комиссии", en: "Sending the documents to the site commission"}
    term: {working_days: 1}
    from: {moment: receipt}
    steps:
      - {code: send, kind: pass-on, role: chancellery, office: receiver, after: [register]}
  - code: household
    paragraph: "§22"
    actor: site-commission
    title: {kk: "Отбасының тұрмысын тексеру", ru: "Обследование условий жизни семьи", en: "Examining the household"}
    term: {working_days: 1}
    from: {first: send}
    steps:
      - {code: household, kind: report, role: executor, office: site-commission, after: [send]}
  - code: akim
    paragraph: "§22"
    actor: head
    title: {kk: "Тексеру актісін ауданға жіберу", ru: "Передача акта обследования в район", en: "Sending the report to the district"}
    term: {working_days: 1}
    from: {first: household}
    steps:
      - {code: akim, kind: pass-on, role: head, office: akim, after: [household], only: [register.akim]}
  - code: income
    paragraph: "§23"
    actor: provider
    title: {kk: "Бір адамға шаққандағы табысты есептеу", ru: "Расчёт дохода на человека", en: "Calculating the income per person"}
    term: {working_days: 1}
    from: {moment: ready}
    other_terms: [{for: inquire.asked, term: {working_days: 1}, from: {latest: answers}}]
    steps:
      - {kind: inquire, role: executor, after: [akim]}
      - {code: answers, kind: report, role: executor, after: [inquire], only: [inquire.asked]}
      - {code: income, kind: compute-income, role: executor, after: [answers]}
  - code: conclusion
    paragraph: "§24"
    actor: commission
    title: {kk: "Арнайы комиссияның қорытындысы", ru: "Заключение специальной комиссии", en: "Conclusion of the special commission"}
    term: {working_days: 1}
    from: {first: income}
    steps:
      - {kind: convene, role: executor, after: [income]}
      - {kind: sit, role: secretary, after: [convene]}
      - {kind: decide, role: secretary, after: [sit]}
      - {kind: draw-protocol, role: secretary, after: [decide]}
      - {kind: sign-protocol, role: member, after: [draw-protocol], parts_from: draw-protocol}
  - code: decision
    paragraph: "§25"
    actor: head
    title: {kk: "Көмек көрсету не бас тарту туралы шешім", ru: "Решение о помощи или об отказе", en: "Decision to grant or refuse"}
    term: {working_days: 8}
    from: {first: register}
    other_terms: [{for: inquire.asked, term: {working_days: 20}, from: {moment: receipt}}]
    steps:
      - {kind: determine, role: head, after: [sign-protocol]}
  - code: notice
    paragraph: "§27"
    actor: chancellery
    title: {kk: "Шешімді өтініш берушіге хабарлау", ru: "Уведомление заявителя о решении", en: "Telling the applicant the decision"}
    term: {working_days: 3}
    from: {first: determine}
    steps:
      - {kind: notify, role: chancellery, after: [determine]}

result: assistance
given: {papers: [notice], form: [paper, electronic], paragraph: "§27"}
ends:
  - {after: [notify.refused], outcome: refused, paragraph: "§27"}
  - {after: [notify.granted], outcome: assistance, paragraph: "§27"}
withdrawal: {until: [determine], paragraph: "§3"}
contradictions:
  - code: no-total
    shows: ["no-total:total=16-working-days"]
    about: {kk: "Бүкіл іске қанша уақыт беріледі", ru: "Сколько времени отведено на всё дело", en: "How long the whole case may take"}
    readings:
      - {value: eight-days, paragraph: "§25", says: {kk: "Шешімге дейін сегіз жұмыс күні; алдыңғы мерзімдер соның ішіне кіреді", ru: "Восемь рабочих дней до решения; предыдущие сроки входят в них", en: "Eight working days until the decision, which include the earlier time limits"}}
      - {value: sum, assumed: true, says: {kk: "Барлық мерзімнің қосындысы", ru: "Сумма всех сроков", en: "The sum of all time limits"}}
    in_use: eight-days
    why: {kk: "Сегіз күн тіркелген күннен саналады", ru: "Восемь дней считают со дня регистрации", en: "The eight days run from the registration"}
demonstration: {starts_on: 2026-03-02}
