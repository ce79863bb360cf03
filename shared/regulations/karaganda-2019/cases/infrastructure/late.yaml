# The refusal comes a day late and counts all the same. Karaganda, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: check, at: "2019-12-06 10:00", outcome: refused, ground: conditions-not-met}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (annex 2 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 7 from Monday 25: 26-29 make 4, (Mon 2 off) Tue 3, 4, Thu 5, so late (annex 2 §8.2)
    - {code: check-and-agenda, started_at: "2019-11-25 10:10", due_at: "2019-12-05 18:30", completed_at: "2019-12-06 10:00"}
