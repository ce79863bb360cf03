# The refusal comes a day late and counts all the same. Shymkent, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-11 10:00", at: "2019-11-11 10:10"}
  - {do: assign, at: "2019-11-11 11:00"}
  - {do: check, at: "2019-11-14 10:00", outcome: refused, ground: unreliable-data}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (annex 1 §5.1)
    - {code: register, started_at: "2019-11-11 10:00", due_at: "2019-11-11 10:20", completed_at: "2019-11-11 10:10"}
    # 1 hour from 10:10 (annex 1 §5.2)
    - {code: assign, started_at: "2019-11-11 10:10", due_at: "2019-11-11 11:10", completed_at: "2019-11-11 11:00"}
    # 2 from Monday 11: Tue, Wed 13, so late (annex 1 §5.3)
    - {code: check, started_at: "2019-11-11 11:00", due_at: "2019-11-13 18:30", completed_at: "2019-11-14 10:00"}
