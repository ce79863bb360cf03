title: {kk: "Шағым қанағаттандырылды: көмек наурыздан бастап төленеді", ru: "Жалоба удовлетворена: помощь выплачивают с марта", en: "A complaint succeeds: help is paid from March"}
channel: paper
members: 3
acts:
  - {do: register, at: "2026-03-02 10:00"}
  - {do: pass-on, step: send, at: "2026-03-02 11:30"}
  - {do: report, step: household, at: "2026-03-03 12:00", outcome: positive}
  - {do: inquire, at: "2026-03-03 14:30", outcome: complete}
  - {do: compute-income, at: "2026-03-03 15:00", outcome: positive}
  - {do: convene, at: "2026-03-03 16:00", sitting: "2026-03-04 10:00"}
  - {do: sit, at: "2026-03-04 10:00", what: taught-at-home}
  - {do: decide, at: "2026-03-04 10:40", in_favour: 3}
  - {do: draw-protocol, at: "2026-03-04 11:00"}
  - {do: sign-protocol, at: "2026-03-04 12:00"}
  - {do: intend-refusal, at: "2026-03-05 15:00", ground: not-resident}
  - {do: object, at: "2026-03-06 11:00"}
  - {do: determine, at: "2026-03-10 18:00", outcome: refused, refused_with: not-heard-yet}
  - {do: determine, at: "2026-03-11 09:00", outcome: refused}
  - {do: notify, at: "2026-03-12 10:00"}
  - {do: complain, at: "2026-05-04 10:00"}
  - {do: decide-complaint, at: "2026-05-13 11:00"}
  - {do: pass-on, step: send, at: "2026-05-14 11:30"}
  - {do: report, step: household, at: "2026-05-14 12:00", outcome: positive}
  - {do: inquire, at: "2026-05-14 14:30", outcome: complete}
  - {do: compute-income, at: "2026-05-14 15:00", outcome: positive}
  - {do: convene, at: "2026-05-14 16:00", sitting: "2026-05-15 10:00"}
  - {do: sit, at: "2026-05-15 10:00", what: taught-at-home}
  - {do: decide, at: "2026-05-15 10:40", in_favour: 3}
  - {do: draw-protocol, at: "2026-05-15 11:00"}
  - {do: sign-protocol, at: "2026-05-15 12:00"}
  - {do: determine, at: "2026-05-20 10:00", outcome: granted}
  - {do: notify, at: "2026-05-20 11:00"}
  - {do: pay, at: "2026-05-20 12:00"}
expect:
  outcome: assistance
  # From Thursday 5 March: 2 working days to object (6, 10), and the refusal on the third
  hearing: {object_until: "2026-03-10 18:30", refuse_from: "2026-03-11 09:00"}
  # 3 months from 12 March. From Monday 4 May, with 7 and 11 off: 5, 6, 8 to pass it on; then 12, 13 to answer it
  complaint: {complain_by: 2026-06-12, late: false, pass_on_by: "2026-05-08 18:30", answer_by: "2026-05-13 18:30"}
  # 1 MCI of 4,325 tenge for each of March, April and May
  payments: [12975]
  # 10 × 4,325, from March to December
  reserved: 43250
  actions:
    # 8 from Monday 2 March: 3-6 (4); Monday 9 is a day off; 10-13 (8)
    - {code: decision, started_at: "2026-03-02 10:00", due_at: "2026-03-13 18:30", completed_at: "2026-03-11 09:00"}
    # 8 from the cancellation on Wednesday 13 May: 14, 15, 18-22 (7), Monday 25
    - {code: decision, started_at: "2026-05-13 11:00", due_at: "2026-05-25 18:30", completed_at: "2026-05-20 10:00"}
