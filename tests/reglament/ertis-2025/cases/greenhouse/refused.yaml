title: {kk: "Жылыжай", ru: "Теплица", en: "A greenhouse, refused"}
channel: paper
acts:
  - {do: register, receipt: "2025-04-07 10:00", at: "2025-04-07 10:10"}
  - {do: intend-refusal, at: "2025-04-08 11:00"}
  - {do: determine, at: "2025-04-11 10:00", outcome: refused, ground: not-built}
  - {do: notify, at: "2025-04-11 10:00"}
expect:
  outcome: refused
  actions:
    - {code: register, started_at: "2025-04-07 10:00", due_at: "2025-04-07 10:20", completed_at: "2025-04-07 10:10"}
    - {code: decision, started_at: "2025-04-07 10:10", due_at: "2025-04-16 18:30", completed_at: "2025-04-11 10:00"}
