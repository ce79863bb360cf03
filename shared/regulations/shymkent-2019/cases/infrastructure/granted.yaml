# The protocol is signed without an approval; the executor sends the extract. Shymkent, UTC+6; Monday 2 December 2019 is a day off.
title: {kk: Нәтиже берілді, ru: Результат предоставлен, en: The result is issued}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: assign, at: "2019-11-25 11:00"}
  - {do: check, at: "2019-11-27 10:00", outcome: admitted}
  - {do: convene, at: "2019-11-29 10:00", sitting: "2019-12-03 10:00"}
  - {do: sit, at: "2019-12-03 10:30", absent: 0}
  - {do: decide, at: "2019-12-03 11:30", in_favour: 4, against: 1}
  - {do: draw-protocol, at: "2019-12-04 10:00"}
  - {do: sign-protocol, at: "2019-12-05 10:00"}
  - {do: prepare-result, at: "2019-12-06 10:00"}
  - {do: issue, at: "2019-12-09 10:00"}
expect:
  outcome: extract
  actions:
    # 20 minutes from 10:00 (annex 2 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 1 hour from 10:10 (annex 2 §5.2)
    - {code: assign, started_at: "2019-11-25 10:10", due_at: "2019-11-25 11:10", completed_at: "2019-11-25 11:00"}
    # 5 from Monday 25: 26-29 make 4, (Mon 2 off) Tue 3 (annex 2 §5.3)
    - {code: check, started_at: "2019-11-25 11:00", due_at: "2019-12-03 18:30", completed_at: "2019-11-29 10:00"}
    # 1 from Friday 29: (Mon 2 off) Tuesday 3 (annex 2 §5.4)
    - {code: sitting, started_at: "2019-11-29 10:00", due_at: "2019-12-03 18:30", completed_at: "2019-12-03 11:30"}
    # 3 from Tuesday 3: Wed, Thu, Fri 6 (annex 2 §5.5)
    - {code: protocol, started_at: "2019-12-03 11:30", due_at: "2019-12-06 18:30", completed_at: "2019-12-05 10:00"}
    # 2 from Thursday 5: Fri 6, Mon 9 (annex 2 §5.6)
    - {code: extract, started_at: "2019-12-05 10:00", due_at: "2019-12-09 18:30", completed_at: "2019-12-09 10:00"}
