title: {kk: "Тексеру кешігіп өтті", ru: "Обследование проведено с опозданием", en: "The inspection is late"}
channel: paper
acts:
  - {do: register, at: "2026-01-12 10:00", answers: {household: [{born: "1995-05-05"}]}}
  - {do: pass-on, step: send, at: "2026-01-12 11:30"}
  - {do: report, step: inspection, at: "2026-01-16 12:00", outcome: positive}
  - {do: withdraw, at: "2026-01-19 10:00"}
expect:
  outcome: withdrawn
  actions:
    # 1 working day from Monday 12 January, and 3 from that day: 13, 14, 15
    - {code: send, started_at: "2026-01-12 10:00", due_at: "2026-01-13 18:30", completed_at: "2026-01-12 11:30"}
    - {code: inspection, started_at: "2026-01-12 11:30", due_at: "2026-01-15 18:30", completed_at: "2026-01-16 12:00"}
