title: {kk: "Порталда: балл жетпеді", ru: "Через портал: не хватило баллов", en: "On the portal: too few points"}
channel: portal
members: 3
acts:
  - {do: register, at: "2026-03-02 10:00", amount: 600000}
  - {do: check, at: "2026-03-04 10:00", outcome: admitted}
  - {do: convene, at: "2026-03-16 10:00", sitting: "2026-03-19 10:00"}
  - {do: sit, at: "2026-03-19 10:00"}
  - {do: score, at: "2026-03-19 11:00", points: [9, 10, 10]}
  - {do: decide, at: "2026-03-19 12:00"}
  - {do: draw-protocol, at: "2026-03-19 15:00"}
  - {do: sign-protocol, at: "2026-03-20 10:00"}
  - {do: object, at: "2026-03-26 10:00"}
  - {do: approve-protocol, at: "2026-03-26 18:00", refused_with: not-heard-yet}
  - {do: approve-protocol, at: "2026-03-27 09:00"}
  - {do: notify, at: "2026-03-27 11:00"}
expect:
  outcome: refused
  # From Thursday 19 March, with 23-25 off: objections on 20 and 26, and the approval on Friday 27
  hearing: {object_until: "2026-03-26 18:30", refuse_from: "2026-03-27 09:00"}
  actions:
    # 5 working days from Monday 2 March: 3-6, and Tuesday 10 because the 9th is a day off
    - {code: check, started_at: "2026-03-02 10:00", due_at: "2026-03-10 18:30", completed_at: "2026-03-04 10:00"}
    # 7 from the call's close on Friday 13: 16-20 (5); 23-25 are days off; 26, 27
    - {code: convene, started_at: "2026-03-13 18:00", due_at: "2026-03-27 18:30", completed_at: "2026-03-16 10:00"}
    # 5 from Monday 16: 17-20, 26
    - {code: sitting, started_at: "2026-03-16 10:00", due_at: "2026-03-26 18:30", completed_at: "2026-03-19 12:00"}
    # 2 from Thursday 19: 20, 26
    - {code: protocol, started_at: "2026-03-19 12:00", due_at: "2026-03-26 18:30", completed_at: "2026-03-19 15:00"}
    # 5 from Thursday 19: 20, 26, 27, 30, 31
    - {code: signing, started_at: "2026-03-19 15:00", due_at: "2026-03-31 18:30", completed_at: "2026-03-27 09:00"}
    # 2 from Friday 27: 30, 31
    - {code: notice, started_at: "2026-03-27 09:00", due_at: "2026-03-31 18:30", completed_at: "2026-03-27 11:00"}
