title: {kk: "Күтім", ru: "Уход", en: "Care, refused"}
channel: paper
acts:
  - {do: register, receipt: "2025-04-07 10:00", at: "2025-04-07 10:10"}
  - {do: compute-income, at: "2025-04-08 10:00", outcome: negative}
  - {do: intend-refusal, at: "2025-04-08 11:00"}
  - {do: determine, at: "2025-04-11 10:00", outcome: refused, ground: income}
expect:
  outcome: refused
  actions:
    - {code: register, started_at: "2025-04-07 10:00", due_at: "2025-04-07 10:20", completed_at: "2025-04-07 10:10"}
    - {code: decision, started_at: "2025-04-07 10:10", due_at: "2025-04-16 18:30", completed_at: "2025-04-11 10:00"}
