# The check comes a day late; the refusal counts all the same. Karaganda, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: check, at: "2019-11-28 10:00", outcome: refused, ground: incomplete-package}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (§5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 2 from Monday 25: Tue, Wed 27, so late (§5.2)
    - {code: check, started_at: "2019-11-25 10:10", due_at: "2019-11-27 18:30", completed_at: "2019-11-28 10:00"}
