code: carer
title: {kk: "Күтім жәрдемақысы", ru: "Пособие по уходу", en: "Carer's benefit"}
provider: {code: ertis-social, number_prefix: ERS, paragraph: "§10", title: {kk: "Әлеуметтік бөлім", ru: "Социальный отдел", en: "Social department"}}
channels: [paper, portal]
applicants: [citizen]
form: {paragraph: "§11", project: {type: object, additionalProperties: false, required: [title], properties: {title: {type: string, minLength: 1, maxLength: 300}}}}
documents:
  - {code: medical, paragraph: "§11", title: {kk: "Дәрігер қорытындысы", ru: "Заключение врача", en: "Doctor's opinion"}}
refusal_grounds:
  - {code: income, paragraph: "§13", shown_by: compute-income.negative, title: {kk: "Табысы жоғары", ru: "Доход выше порога", en: "The income is too high"}}
means: {months: 6, at_most: {percent: 250, of: regional-minimum}, paragraph: "§13"}
gives:
  stops: [{code: death, for_good: true, paragraph: "§14", title: {kk: "Қайтыс болуы", ru: "Смерть", en: "Death"}}]
  what: [{code: care, mci: "4.5", every: month, times: 12, paragraph: "§10", title: {kk: "Күтім жәрдемақысы", ru: "Пособие по уходу", en: "Carer's benefit"}}]
actions:
  - {code: register, paragraph: "§12", actor: chancellery, term: {minutes: 20}, from: {moment: receipt}, title: {kk: "Қабылдау", ru: "Приём", en: "Accepting"},
     steps: [{kind: register, role: chancellery}]}
  - {code: decision, paragraph: "§12", actor: head, term: {working_days: 7}, from: {first: register}, title: {kk: "Шешім", ru: "Решение", en: "Decision"},
     steps: [{kind: compute-income, role: executor, after: [register]}, {kind: determine, role: head, after: [compute-income]},
             {kind: notify, role: system, automatic: true, after: [determine]}]}
total: {term: {working_days: 7}, from: {moment: receipt}, paragraph: "§12"}
result: assistance
given: {papers: [notice], form: [paper, electronic], paragraph: "§12"}
ends:
  - {after: [notify.refused], outcome: refused, paragraph: "§13"}
  - {after: [notify.granted], outcome: assistance, paragraph: "§12"}
withdrawal: {until: [determine], assumed: true}
demonstration: {starts_on: 2025-04-07}
