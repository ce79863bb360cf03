# The executor prepares the extract and issues it. Atyrau, UTC+5; Monday 2 December 2019 is a day off.
title: {kk: Нәтиже берілді, ru: Результат предоставлен, en: The result is issued}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: assign, at: "2019-11-25 10:20"}
  - {do: check, at: "2019-11-27 10:00", outcome: admitted}
  - {do: convene, at: "2019-11-28 10:00", sitting: "2019-12-03 10:00"}
  - {do: sit, at: "2019-12-03 10:15", absent: 0}
  - {do: decide, at: "2019-12-03 11:00", in_favour: 4, against: 1}
  - {do: draw-protocol, at: "2019-12-03 16:00"}
  - {do: sign-protocol, at: "2019-12-04 10:00"}
  - {do: approve-protocol, at: "2019-12-04 15:00"}
  - {do: prepare-result, at: "2019-12-05 10:00"}
  - {do: issue, at: "2019-12-05 16:00"}
expect:
  outcome: extract
  actions:
    # 20 minutes from 10:00 (annex 3 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 20 minutes from 10:10 (annex 3 §5.2)
    - {code: assign, started_at: "2019-11-25 10:10", due_at: "2019-11-25 10:30", completed_at: "2019-11-25 10:20"}
    # 5 from Monday 25: 26-29 make 4, (Mon 2 off) Tue 3 (annex 3 §5.3)
    - {code: check, started_at: "2019-11-25 10:20", due_at: "2019-12-03 18:30", completed_at: "2019-11-28 10:00"}
    # 5 from Thursday 28: Fri 29, (Mon 2 off) Tue 3, 4, 5, Fri 6 (annex 3 §5.4)
    - {code: decision, started_at: "2019-11-28 10:00", due_at: "2019-12-06 18:30", completed_at: "2019-12-04 15:00"}
    # 1 from Wednesday 4: Thursday 5 (annex 3 §5.5)
    - {code: result, started_at: "2019-12-04 15:00", due_at: "2019-12-05 18:30", completed_at: "2019-12-05 16:00"}
