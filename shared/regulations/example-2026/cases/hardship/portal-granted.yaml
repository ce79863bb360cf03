title: {kk: "Порталдан жіберілген қарсылық сендірді", ru: "Возражение через портал убедило", en: "An objection on the portal convinces"}
channel: portal
members: 3
acts:
  - {do: register, at: "2026-03-02 10:00"}
  - {do: pass-on, step: send, at: "2026-03-02 11:30"}
  - {do: report, step: household, at: "2026-03-03 12:00", outcome: positive}
  - {do: inquire, at: "2026-03-03 14:30", outcome: complete}
  - {do: compute-income, at: "2026-03-03 15:00", outcome: positive}
  - {do: convene, at: "2026-03-03 16:00", sitting: "2026-03-04 10:00"}
  - {do: sit, at: "2026-03-04 10:00", what: low-income}
  - {do: decide, at: "2026-03-04 10:40", in_favour: 3}
  - {do: draw-protocol, at: "2026-03-04 11:00"}
  - {do: sign-protocol, at: "2026-03-04 12:00"}
  - {do: intend-refusal, at: "2026-03-05 15:00", ground: not-resident}
  - {do: object, at: "2026-03-10 11:00"}
  - {do: determine, at: "2026-03-10 12:00", outcome: granted}
  - {do: notify, at: "2026-03-10 15:00"}
expect:
  outcome: assistance
  # From Thursday 5 March: 2 working days to object (6, 10), and the refusal on the third
  hearing: {object_until: "2026-03-10 18:30", refuse_from: "2026-03-11 09:00"}
  # 5 working days from Tuesday 10: 11-13, 16, 17
  pay_by: "2026-03-17 18:30"
  actions:
    # 1 working day each: two from Monday 2 March, and two from the 3rd
    - {code: send, started_at: "2026-03-02 10:00", due_at: "2026-03-03 18:30", completed_at: "2026-03-02 11:30"}
    - {code: household, started_at: "2026-03-02 11:30", due_at: "2026-03-03 18:30", completed_at: "2026-03-03 12:00"}
    - {code: income, started_at: "2026-03-03 12:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-03 15:00"}
    - {code: conclusion, started_at: "2026-03-03 15:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-04 12:00"}
    # 8 from Monday 2: 3-6 (4); Monday 9 is a day off; 10-13 (8)
    - {code: decision, started_at: "2026-03-02 10:00", due_at: "2026-03-13 18:30", completed_at: "2026-03-10 12:00"}
    # 3 from Tuesday 10: 11, 12, 13
    - {code: notice, started_at: "2026-03-10 12:00", due_at: "2026-03-13 18:30", completed_at: "2026-03-10 15:00"}
