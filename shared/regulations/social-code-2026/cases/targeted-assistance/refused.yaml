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
  - {do: intend-refusal, at: "2026-01-15 12:00"}
  # The refusal waits for 3 working days from Thursday 15: 16, 19, Tuesday 20
  - {do: determine, at: "2026-01-20 12:00", outcome: refused, ground: above-poverty-line}
  - {do: notify, at: "2026-01-20 15:00"}
expect:
  outcome: refused
  actions:
    # 1 working day from Monday 12 January, and 3 from that day: 13, 14, 15
    - {code: send, started_at: "2026-01-12 10:00", due_at: "2026-01-13 18:30", completed_at: "2026-01-12 11:30"}
    - {code: inspection, started_at: "2026-01-12 11:30", due_at: "2026-01-15 18:30", completed_at: "2026-01-13 12:00"}
    # 3 from Tuesday 13: 14, 15, 16
    - {code: income, started_at: "2026-01-13 12:00", due_at: "2026-01-16 18:30", completed_at: "2026-01-14 15:00"}
    # 15 from Monday 12: 13-16 (4), 19-23 (9), 26-30 (14), 2 February
    - {code: decision, started_at: "2026-01-12 10:00", due_at: "2026-02-02 18:30", completed_at: "2026-01-20 12:00"}
    # 3 from Tuesday 20: 21, 22, 23
    - {code: notice, started_at: "2026-01-20 12:00", due_at: "2026-01-23 18:30", completed_at: "2026-01-20 15:00"}
