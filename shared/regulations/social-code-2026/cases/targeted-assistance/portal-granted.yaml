title: {kk: "Табыс кедейлік шегіне тең", ru: "Доход равен черте бедности", en: "The income is exactly on the poverty line"}
channel: portal
figures:
  - {figure: poverty-line, since: 2026-01-01, tenge: 37060} # Aktobe region, first quarter of 2026
acts:
  - {do: register, at: "2026-01-12 10:00", answers: {household: [{born: "1995-05-05"}, {born: "2024-06-01"}]}}
  - {do: pass-on, step: send, at: "2026-01-12 11:30"}
  - {do: report, step: inspection, at: "2026-01-13 12:00", outcome: positive}
  - {do: inquire, at: "2026-01-14 10:00", outcome: complete}
  - do: report
    step: income
    at: "2026-01-14 14:00"
    outcome: positive
    answers: {conditional: false, household: [{}, {income: "0"}]}
    refused_with: answers-not-valid # a missing income is never taken for zero
  - do: report
    step: income
    at: "2026-01-14 15:00"
    outcome: positive
    answers: {conditional: false, household: [{income: "222360"}, {income: "0"}]}
  - {do: determine, at: "2026-01-15 12:00", outcome: granted}
  - {do: notify, at: "2026-01-15 15:00"}
  - {do: pay, at: "2026-01-16 10:00"}
  - {do: pay, at: "2026-02-10 10:00"}
  - {do: pay, at: "2026-03-10 10:00"}
expect:
  outcome: assistance
  # 222,360 / 2 / 3 = 37,060 does not exceed the line, so only the child's supplement is paid.
  payments: [6488, 6488, 6488]
