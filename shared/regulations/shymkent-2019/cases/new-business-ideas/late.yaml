# The executor is named late and refuses two days late; it counts all the same. Shymkent, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-04 10:00", at: "2019-11-04 10:15"}
  - {do: assign, at: "2019-11-04 11:40"}
  - {do: check, at: "2019-11-08 10:00", outcome: refused, ground: incomplete-package}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (annex 1 §5.1)
    - {code: register, started_at: "2019-11-04 10:00", due_at: "2019-11-04 10:20", completed_at: "2019-11-04 10:15"}
    # 1 hour from 10:15, so late (annex 1 §5.2)
    - {code: assign, started_at: "2019-11-04 10:15", due_at: "2019-11-04 11:15", completed_at: "2019-11-04 11:40"}
    # 2 from Monday 4: Tue, Wed 6, so late (annex 1 §5.3)
    - {code: check, started_at: "2019-11-04 11:40", due_at: "2019-11-06 18:30", completed_at: "2019-11-08 10:00"}
