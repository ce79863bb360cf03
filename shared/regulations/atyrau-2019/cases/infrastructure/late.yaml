# Registered five minutes late and refused a day late; it counts all the same. Atyrau, UTC+5.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:25"}
  - {do: assign, at: "2019-11-25 10:40"}
  - {do: check, at: "2019-12-04 10:00", outcome: refused, ground: conditions-not-met}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00, so late (annex 3 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:25"}
    # 20 minutes from 10:25 (annex 3 §5.2)
    - {code: assign, started_at: "2019-11-25 10:25", due_at: "2019-11-25 10:45", completed_at: "2019-11-25 10:40"}
    # 5 from Monday 25: 26-29 make 4, (Mon 2 off) Tue 3, so late (annex 3 §5.3)
    - {code: check, started_at: "2019-11-25 10:40", due_at: "2019-12-03 18:30", completed_at: "2019-12-04 10:00"}
