title: {kk: "Бала жетіге толады: қосымша төлем тоқтайды", ru: "Ребёнку исполняется семь: доплата заканчивается", en: "A child turns seven, and the supplement ends"}
channel: paper
figures:
  - {figure: poverty-line, since: 2026-01-01, tenge: 37060} # Aktobe region, first quarter of 2026
acts:
  - do: register
    at: "2026-02-10 10:00"
    answers:
      household:
        - {born: "1984-03-12"}
        - {born: "1986-11-02"}
        - {born: "2019-02-20"}
        - {born: "2006-09-09", away: conscript}
  - {do: pass-on, step: send, at: "2026-02-10 11:30"}
  - {do: report, step: inspection, at: "2026-02-11 12:00", outcome: positive}
  - {do: inquire, at: "2026-02-12 10:00", outcome: complete}
  - do: report
    step: income
    at: "2026-02-12 15:00"
    outcome: positive
    answers: {conditional: true, household: [{income: "300000"}, {income: "0"}, {income: "0"}, {}]}
  - {do: determine, at: "2026-02-16 12:00", outcome: granted}
  - {do: notify, at: "2026-02-16 15:00"}
  - {do: pay, at: "2026-02-17 10:00"}
  - {do: pay, at: "2026-03-10 10:00"}
expect:
  outcome: assistance
  # The conscript does not count: 3 × 37,060 − 300,000 / 3 = 11,180. February adds 1.5 × 4,325 = 6,487.50, rounded up.
  payments: [17668, 11180]
  actions:
    # 1 working day from Tuesday 10 February, and 3 from that day: 11, 12, 13
    - {code: send, started_at: "2026-02-10 10:00", due_at: "2026-02-11 18:30", completed_at: "2026-02-10 11:30"}
    - {code: inspection, started_at: "2026-02-10 11:30", due_at: "2026-02-13 18:30", completed_at: "2026-02-11 12:00"}
    # 3 from Wednesday 11: 12, 13, 16
    - {code: income, started_at: "2026-02-11 12:00", due_at: "2026-02-16 18:30", completed_at: "2026-02-12 15:00"}
    # 15 from Tuesday 10: 11-13 (3), 16-20 (8), 23-27 (13), 2 and 3 March
    - {code: decision, started_at: "2026-02-10 10:00", due_at: "2026-03-03 18:30", completed_at: "2026-02-16 12:00"}
    # 3 from Monday 16: 17, 18, 19
    - {code: notice, started_at: "2026-02-16 12:00", due_at: "2026-02-19 18:30", completed_at: "2026-02-16 15:00"}
