# No text here names a figure or the kind of project, so that a copy stays true when its values change.
code: innovation
title:
  kk: Инновациялық жобаға грант
  ru: Грант на инновационный проект
  en: Grant for an innovative project
provider:
  code: ulgi-region
  number_prefix: ULGR
  assumed: true
  title:
    kk: Үлгі облысының кәсіпкерлік басқармасы (ойдан шығарылған)
    ru: Управление предпринимательства области Улги (вымышленное)
    en: Department of entrepreneurship of Ulgi region (invented)
channels: [paper, portal]
applicants: [entrepreneur, legal-entity]

form:
  assumed: true
  project:
    type: object
    additionalProperties: false
    required: [title, kind_of_activity, amount]
    properties:
      title: {type: string, minLength: 1, maxLength: 300, examples: ["Тамшылатып суару датчиктері"]}
      kind_of_activity: {type: string, minLength: 1, maxLength: 300, examples: ["Аспап жасау"]}
      amount: {type: string, pattern: '^[1-9][0-9]{0,11}(\.[0-9]{2})?$', description: "Tenge."}
  fields:
    - code: project_months
      type: integer
      min: 1
      max: 120
      title: {kk: "Жобаның мерзімі, грант төленгеннен бастап аймен", ru: "Срок проекта, месяцев с выплаты гранта", en: "The project's period, in months from the grant's payment"}
    - code: jobs
      type: integer
      min: 0
      max: 100000
      title: {kk: "Жаңа жұмыс орындары", ru: "Новые рабочие места", en: "New jobs"}
    - code: budget
      type: rows
      min: 1
      max: 50
      title: {kk: "Жобаның сметасы", ru: "Смета проекта", en: "The project's budget"}
      fields:
        - {code: item, type: text, title: {kk: "Шығын бабы", ru: "Статья расходов", en: "Item"}}
        - {code: from_grant, type: tenge, title: {kk: "Грант есебінен", ru: "За счёт гранта", en: "From the grant"}}
        - {code: own_funds, type: tenge, title: {kk: "Өз қаражаты есебінен", ru: "За счёт своих средств", en: "From own funds"}}
    - code: spent
      type: tenge
      entered_in: report-on-use
      title: {kk: "Гранттан смета бойынша жұмсалғаны", ru: "Потрачено из гранта по смете", en: "Spent from the grant as the budget says"}
    - code: own_spent
      type: tenge
      entered_in: report-on-use
      title: {kk: "Жұмсалған өз қаражаты", ru: "Вложено своих средств", en: "Own funds spent"}
    - code: jobs_created
      type: integer
      min: 0
      max: 100000
      entered_in: report-on-use
      title: {kk: "Ашылған жұмыс орындары", ru: "Создано рабочих мест", en: "Jobs created"}

rules:
  - code: ceiling
    value: "5000000"
    range: {min: 1000, max: 100000000000, whole: true}
    assumed: true
    title: {kk: "Гранттың ең көп сомасы, теңге", ru: "Наибольшая сумма гранта, тенге", en: "The largest grant, in tenge"}
  - code: least_own_percent
    value: "20"
    range: {max: 99}
    assumed: true
    title: {kk: "Қоса қаржыландырудың ең аз үлесі, сметадан %", ru: "Наименьшая доля софинансирования, % сметы", en: "The least co-financing, in % of the budget"}
  - code: report_months
    value: "1"
    range: {max: 60, whole: true}
    assumed: true
    title: {kk: "Есеп беру мерзімі, жоба аяқталғаннан кейін аймен", ru: "Срок отчёта, месяцев после окончания проекта", en: "The time for the report, in months after the project's end"}
  - code: grant_total
    value: "sum(budget.from_grant)"
    assumed: true
    title: {kk: "Смета бойынша грант есебінен, теңге", ru: "По смете за счёт гранта, тенге", en: "The grant's part of the budget, in tenge"}
  - code: own_total
    value: "sum(budget.own_funds)"
    assumed: true
    title: {kk: "Өз салымы, теңге", ru: "Собственный вклад, тенге", en: "Own contribution, in tenge"}
  - code: project_cost
    value: "grant_total + own_total"
    assumed: true
    title: {kk: "Жобаның құны, теңге", ru: "Стоимость проекта, тенге", en: "The project's cost, in tenge"}
  - code: own_percent
    value: "own_total * 100 / project_cost"
    assumed: true
    title: {kk: "Өз салымының үлесі, сметадан %", ru: "Доля собственного вклада, % сметы", en: "The own contribution, in % of the budget"}
asks: {amount: "min(ceiling, grant_total)", assumed: true}
obligations:
  - code: report-on-use
    assumed: true
    title: {kk: "Гранттың пайдаланылуы туралы есеп", ru: "Отчёт об использовании гранта", en: "Report on the use of the grant"}
    until: "add_months(paid, project_months + report_months)"
    breach: "spent < granted"
    repay: "granted - spent"
    repay_within: {working_days: 20}
calls:
  assumed: true
  announced:
    - {code: spring, opens: 2026-04-01 09:00:00, closes: 2026-04-17 18:00:00, tenge: "9000000"}

documents:
  - {code: registration, assumed: true, title: {kk: "Кәсіпкер ретінде тіркелгені туралы құжат", ru: "Документ о регистрации предпринимателя", en: "Proof that the business is registered"}}
  - {code: business-plan, assumed: true, title: {kk: "Бизнес-жоспар", ru: "Бизнес-план", en: "Business plan"}}
refusal_grounds:
  - code: low-co-financing
    when: "project_cost > 0 and own_percent < least_own_percent"
    assumed: true
    title: {kk: "Өз салымы сметаның талап етілетін үлесінен аз", ru: "Собственный вклад меньше требуемой доли сметы", en: "The own contribution is below the required share of the budget"}
  - {code: unreliable-data, assumed: true, title: {kk: "Берілген мәліметтер шындыққа сәйкес келмейді", ru: "Представленные сведения недостоверны", en: "The information given is untrue"}}
  - {code: not-eligible, assumed: true, title: {kk: "Өтініш беруші конкурс шарттарына сай келмейді", ru: "Заявитель не отвечает условиям конкурса", en: "The applicant does not meet the competition's conditions"}}

expertise:
  assumed: true
  criteria:
    - {code: novelty, most: 10, title: {kk: "Жаңалығы", ru: "Новизна", en: "Novelty"}}
    - {code: feasibility, most: 10, title: {kk: "Техникалық жүзеге асырылуы", ru: "Техническая осуществимость", en: "Technical feasibility"}}
    - {code: costs, most: 10, title: {kk: "Сметаның негізділігі", ru: "Обоснованность сметы", en: "How well the budget is justified"}}
body:
  kind: competition-commission
  title: {kk: "Конкурстық комиссия", ru: "Конкурсная комиссия", en: "Competition commission"}
  rules: {quorum: {at_least: "2/3"}, recused_count_for_quorum: true, abstention: false, majority: more-for-than-against, tie: chair, acting_chair: deputy, assumed: true}
  signers: {who: present, assumed: true}
  scores:
    assumed: true
    criteria:
      - {code: need, most: 10, title: {kk: "Өңірге пайдасы", ru: "Польза для региона", en: "Benefit to the region"}}
      - {code: plan, most: 10, title: {kk: "Жоспардың шынайылығы", ru: "Реалистичность плана", en: "How realistic the plan is"}}
    at_least: 10
    tie: earlier
    winners: {within: call}

actions:
  - code: register
    assumed: true
    actor: chancellery
    title: {kk: "Өтінішті қабылдау", ru: "Приём заявления", en: "Accepting the application"}
    steps:
      - {kind: register, role: chancellery}
  - code: check
    assumed: true
    actor: executor
    title: {kk: "Құжаттарды тексеру", ru: "Проверка документов", en: "Checking the documents"}
    term: {working_days: 5}
    from: {first: register}
    steps:
      - {kind: check, role: executor, after: [register]}
      - {code: tell-admission, kind: notify, role: system, after: [check], automatic: true}
  - code: send
    assumed: true
    actor: executor
    title: {kk: "Материалдарды сараптамаға жіберу", ru: "Направление материалов на экспертизу", en: "Sending the materials for expertise"}
    term: {working_days: 2}
    from: {first: check}
    steps:
      - {kind: send, role: executor, after: [check.admitted]}
  - code: expertise
    assumed: true
    actor: national-institute
    title: {kk: "Сараптама", ru: "Экспертиза", en: "Expertise"}
    term: {working_days: 10}
    from: {first: send}
    steps:
      - {kind: examine, role: institute-expert, after: [send]}
  # The ranking waits for the call's last application, so this limit leaves time for its check and expertise.
  - code: sitting
    assumed: true
    actor: commission
    title: {kk: "Комиссияның жобаларды бағалауы", ru: "Оценка проектов комиссией", en: "Scoring by the commission"}
    term: {working_days: 25}
    from: {moment: call-close}
    steps:
      - {kind: convene, role: executor, after: [examine]}
      - {kind: sit, role: secretary, after: [convene]}
      - {kind: decide, role: secretary, after: [sit]}
  - code: protocol
    assumed: true
    actor: secretary
    title: {kk: "Хаттаманы ресімдеу", ru: "Оформление протокола", en: "Drawing up the protocol"}
    term: {working_days: 2}
    from: {latest: decide}
    steps:
      - {kind: draw-protocol, role: secretary, after: [decide]}
  - code: signing
    assumed: true
    actor: secretary
    title: {kk: "Хаттамаға қол қою және бекіту", ru: "Подписание и утверждение протокола", en: "Signing and approving the protocol"}
    term: {working_days: 8}
    from: {latest: draw-protocol}
    steps:
      - {kind: sign-protocol, role: member, after: [draw-protocol], parts_from: draw-protocol}
      - {kind: approve-protocol, role: chair, after: [sign-protocol]}
  - code: notice
    assumed: true
    actor: chancellery
    title: {kk: "Нәтижені хабарлау", ru: "Уведомление о результате", en: "Telling the applicant the result"}
    term: {working_days: 2}
    from: {first: approve-protocol}
    steps:
      - {kind: notify, role: chancellery, after: [approve-protocol]}
  - code: contract
    assumed: true
    actor: provider
    title: {kk: "Грант туралы шартқа қол қою", ru: "Подписание договора о гранте", en: "Signing the grant contract"}
    term: {working_days: 10}
    from: {first: notify}
    steps:
      - {kind: sign-contract, role: head, after: [approve-protocol.granted, notify.granted], parts: [provider, applicant]}

total: {term: {working_days: 47}, from: {moment: call-close}, assumed: true}
result: contract
given: {papers: [contract], form: [paper, electronic], assumed: true}
ends:
  - {after: [tell-admission.refused], outcome: refused, assumed: true}
  - {after: [notify.refused], outcome: refused, assumed: true}
  - {after: [sign-contract], outcome: contract, assumed: true}
withdrawal: {until: [check.refused, decide], assumed: true}
demonstration: {starts_on: 2026-04-06, unlisted: true}
