code: permit
title: {kk: "Маңдайша орнатуға рұқсат беру", ru: "Выдача разрешения на вывеску", en: "Permit for a shop sign"}
provider:
  code: sample-permits
  title: {kk: "Рұқсаттар бөлімі", ru: "Отдел разрешений", en: "Permits department"}
  number_prefix: FEE
  paragraph: "§1"
channels: [paper, portal]
applicants: [entrepreneur, legal-entity]

fee: {tenge: "5000", ground: fee-not-paid, paragraph: "§9.6"}

form:
  assumed: true
  project:
    type: object
    additionalProperties: false
    required: [title]
    properties:
      title: {type: string, minLength: 1, maxLength: 300}
documents:
  - {code: application-form, title: {kk: "Өтініш", ru: "Заявление", en: "Application"}, paragraph: "§4"}
refusal_grounds:
  - code: fee-not-paid
    title: {kk: "Қызмет ақысы төленбеген", ru: "Услуга не оплачена", en: "The fee for the service is not paid"}
    paragraph: "§9.8"
  - code: unreliable-data
    title: {kk: "Деректер анық емес", ru: "Недостоверные данные", en: "The data are unreliable"}
    paragraph: "§6"

actions:
  - code: register
    paragraph: "§5.1"
    actor: chancellery
    title: {kk: "Тіркеу", ru: "Регистрация", en: "Registration"}
    term: {minutes: 20}
    from: {moment: receipt}
    steps:
      - {kind: register, role: chancellery}
  - code: check
    paragraph: "§5.2"
    actor: executor
    title: {kk: "Құжаттарды тексеру", ru: "Проверка документов", en: "Check of the documents"}
    term: {working_days: 3}
    from: {first: register}
    steps:
      - {kind: check, role: executor, after: [register]}
      - {code: tell-refusal, kind: notify, role: system, after: [check.refused], automatic: true}
  - code: decision
    paragraph: "§5.3"
    actor: head
    title: {kk: "Шешім қабылдау", ru: "Принятие решения", en: "Decision"}
    term: {working_days: 2}
    from: {first: check}
    steps:
      - {kind: determine, role: head, after: [check.admitted]}
  - code: notice
    paragraph: "§5.4"
    actor: chancellery
    title: {kk: "Хабарлау", ru: "Уведомление", en: "Notice"}
    term: {working_days: 1}
    from: {first: determine}
    steps:
      - {kind: notify, role: chancellery, after: [determine]}

total: {term: {working_days: 6}, from: {moment: receipt}, paragraph: "§3"}
result: decision
ends:
  - {after: [tell-refusal.refused], outcome: refused, paragraph: "§6"}
  - {after: [notify.refused], outcome: refused, paragraph: "§6"}
  - {after: [notify.granted], outcome: decision, paragraph: "§5.4"}
withdrawal: {until: [check.refused, determine], assumed: true}
demonstration: {starts_on: 2019-11-25}
