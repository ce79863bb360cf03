# The executor is named half an hour late and refuses a day late; it counts all the same. Atyrau, UTC+5.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-18 10:00", at: "2019-11-18 10:10"}
  - {do: assign, at: "2019-11-18 11:00"}
  - {do: check, at: "2019-11-26 10:00", outcome: refused, ground: incomplete-package}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (annex 2 §5.1)
    - {code: register, started_at: "2019-11-18 10:00", due_at: "2019-11-18 10:20", completed_at: "2019-11-18 10:10"}
    # 20 minutes from 10:10, so late (annex 2 §5.2)
    - {code: assign, started_at: "2019-11-18 10:10", due_at: "2019-11-18 10:30", completed_at: "2019-11-18 11:00"}
    # 5 from Monday 18: Tue to Fri 22, Mon 25, so late (annex 2 §5.3)
    - {code: check, started_at: "2019-11-18 11:00", due_at: "2019-11-25 18:30", completed_at: "2019-11-26 10:00"}
