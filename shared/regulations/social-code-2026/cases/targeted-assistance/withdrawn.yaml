title: {kk: "Өтініш қайтарып алынды", ru: "Заявление отозвано", en: "The application is withdrawn"}
channel: paper
acts:
  - {do: register, at: "2026-01-12 10:00", answers: {household: [{born: "1995-05-05"}]}}
  - {do: pass-on, step: send, at: "2026-01-12 11:30"}
  - {do: withdraw, at: "2026-01-13 10:00"}
expect:
  outcome: withdrawn
  actions:
    # 1 working day from Monday 12 January
    - {code: send, started_at: "2026-01-12 10:00", due_at: "2026-01-13 18:30", completed_at: "2026-01-12 11:30"}
