# Registered ten minutes late and checked two days late; the refusal counts all the same. Karaganda, UTC+6.
title: {kk: Мерзім өтіп кетті, ru: Срок пропущен, en: Deadlines are missed}
channel: paper
acts:
  - {do: register, receipt: "2019-09-02 10:00", at: "2019-09-02 10:30"}
  - {do: check, at: "2019-09-05 10:00", outcome: refused, ground: unreliable-data}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00: ten minutes late (§6.1)
    - {code: register, started_at: "2019-09-02 10:00", due_at: "2019-09-02 10:20", completed_at: "2019-09-02 10:30"}
    # 1 from Monday 2: Tuesday 3, so late (§6.2)
    - {code: check, started_at: "2019-09-02 10:30", due_at: "2019-09-03 18:30", completed_at: "2019-09-05 10:00"}
