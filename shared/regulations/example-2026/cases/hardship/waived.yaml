title: {kk: "Өтініш беруші тыңдаудан бас тартты", ru: "Заявитель отказался от заслушивания", en: "The applicant waives the hearing"}
channel: paper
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
  - {do: waive-hearing, at: "2026-03-06 10:00"}
  - {do: determine, at: "2026-03-06 10:05", outcome: refused}
  - {do: notify, at: "2026-03-06 15:00"}
  - {do: complain, at: "2026-05-04 10:00"}
  - {do: decide-complaint, at: "2026-05-08 11:00", outcome: dismissed}
expect:
  outcome: refused
  # From Thursday 5 March: 2 working days to object (6, 10), and the refusal on the third
  hearing: {object_until: "2026-03-10 18:30", refuse_from: "2026-03-11 09:00"}
  # 3 months from 6 March end on Saturday 6 June, so on Monday 8
  complaint: {complain_by: 2026-06-08, late: false}
  actions:
    # 1 working day each: two from Monday 2 March, and two from the 3rd
    - {code: send, started_at: "2026-03-02 10:00", due_at: "2026-03-03 18:30", completed_at: "2026-03-02 11:30"}
    - {code: household, started_at: "2026-03-02 11:30", due_at: "2026-03-03 18:30", completed_at: "2026-03-03 12:00"}
    - {code: income, started_at: "2026-03-03 12:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-03 15:00"}
    - {code: conclusion, started_at: "2026-03-03 15:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-04 12:00"}
    # 8 from Monday 2: 3-6 (4); Monday 9 is a day off; 10-13 (8)
    - {code: decision, started_at: "2026-03-02 10:00", due_at: "2026-03-13 18:30", completed_at: "2026-03-06 10:05"}
    # 3 from Friday 6: 10, 11, 12
    - {code: notice, started_at: "2026-03-06 10:05", due_at: "2026-03-12 18:30", completed_at: "2026-03-06 15:00"}
