title: {kk: "Басқа негіз: жаңа тыңдау, мерзім өтті", ru: "Другое основание: новое заслушивание, срок пропущен", en: "Another ground: a new hearing, and a missed deadline"}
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
  - {do: intend-refusal, at: "2026-03-11 10:00", ground: unreliable-data}
  - {do: object, at: "2026-03-12 10:00"}
  - {do: overdue, at: "2026-03-16 09:00"}
  - {do: determine, at: "2026-03-16 09:00", outcome: refused}
  - {do: notify, at: "2026-03-16 15:00"}
expect:
  outcome: refused
  # From Wednesday 11: objections on 12 and 13, and the refusal on Monday 16
  hearing: {object_until: "2026-03-13 18:30", refuse_from: "2026-03-16 09:00"}
  escalations:
    - {event: ActionEscalated, action: decision, due_at: "2026-03-13 18:30"}
  actions:
    # 1 working day each: two from Monday 2 March, and two from the 3rd
    - {code: send, started_at: "2026-03-02 10:00", due_at: "2026-03-03 18:30", completed_at: "2026-03-02 11:30"}
    - {code: household, started_at: "2026-03-02 11:30", due_at: "2026-03-03 18:30", completed_at: "2026-03-03 12:00"}
    - {code: income, started_at: "2026-03-03 12:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-03 15:00"}
    - {code: conclusion, started_at: "2026-03-03 15:00", due_at: "2026-03-04 18:30", completed_at: "2026-03-04 12:00"}
    # 8 from Monday 2: 3-6 (4); Monday 9 is a day off; 10-13 (8)
    - {code: decision, started_at: "2026-03-02 10:00", due_at: "2026-03-13 18:30", completed_at: "2026-03-16 09:00"}
    # 3 from Monday 16: 17, 18, 19
    - {code: notice, started_at: "2026-03-16 09:00", due_at: "2026-03-19 18:30", completed_at: "2026-03-16 15:00"}
