title: {kk: "Ұңғыма", ru: "Скважина", en: "A well, refused"}
channel: paper
acts:
  - {do: register, receipt: "2025-04-07 10:00", at: "2025-04-07 10:10"}
  - {do: check, at: "2025-04-08 10:00", outcome: admitted}
  - {do: report, at: "2025-04-10 10:00", outcome: negative}
  - {do: intend-refusal, at: "2025-04-10 11:00"}
  - {do: waive-hearing, at: "2025-04-10 15:00"}
  - {do: determine, at: "2025-04-11 10:00", outcome: refused, ground: too-close}
  - {do: notify, at: "2025-04-11 15:00"}
expect:
  outcome: refused
  actions:
    - {code: register, started_at: "2025-04-07 10:00", due_at: "2025-04-07 10:20", completed_at: "2025-04-07 10:10"}
    - {code: check, started_at: "2025-04-07 10:10", due_at: "2025-04-09 18:30", completed_at: "2025-04-08 10:00"}
    - {code: inspection, started_at: "2025-04-08 10:00", due_at: "2025-04-15 18:30", completed_at: "2025-04-10 10:00"}
    - {code: decision, started_at: "2025-04-10 10:00", due_at: "2025-04-14 18:30", completed_at: "2025-04-11 10:00"}
    # 1 working day from Friday 11, by the centre's hours: Saturday 12
    - {code: giving-out, started_at: "2025-04-11 10:00", due_at: "2025-04-12 20:00", completed_at: "2025-04-11 15:00"}
