# The refusal comes a day late and counts all the same. Shymkent, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: assign, at: "2019-11-25 11:00"}
  - {do: overdue, at: "2019-11-28 09:00"}
  - {do: check, at: "2019-11-28 10:00", outcome: refused, ground: other-state-support}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (annex 2 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 1 hour from 10:10 (annex 2 §5.2)
    - {code: assign, started_at: "2019-11-25 10:10", due_at: "2019-11-25 11:10", completed_at: "2019-11-25 11:00"}
    # 2 from Monday 25: Tue, Wed 27, so late (annex 2 §5.3)
    - {code: check, started_at: "2019-11-25 11:00", due_at: "2019-11-27 18:30", completed_at: "2019-11-28 10:00"}
  escalations:
    # the refusal's own term, though the check has until Monday 2 December, a day off, and so until the 3rd
    - {event: ActionEscalated, action: check, due_at: "2019-11-27 18:30"}
