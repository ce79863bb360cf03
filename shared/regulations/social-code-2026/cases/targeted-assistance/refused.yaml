title: {kk: "Табыс шектен бір тиынға артық", ru: "Доход выше черты на один тиын", en: "The income is one tiyn above the line"}
channel: paper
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
    answers: {conditional: false, household: [{income: "222360.01"}, {income: "0"}]}
  - {do: determine, at: "2026-01-15 12:00", outcome: refused, ground: above-poverty-line}
  - {do: notify, at: "2026-01-15 15:00"}
expect:
  outcome: refused
