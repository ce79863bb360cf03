# An extract from the council's protocol, with its cover letter. Karaganda, UTC+6; Monday 2 December 2019 is a day off.
title: {kk: Нәтиже берілді, ru: Результат предоставлен, en: The result is issued}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: check, at: "2019-11-27 11:00", outcome: admitted}
  - {do: convene, at: "2019-11-28 10:00", sitting: "2019-11-29 10:00"}
  - {do: sit, at: "2019-11-29 10:20", absent: 0}
  - {do: decide, at: "2019-11-29 11:00", in_favour: 4, against: 1}
  - {do: draw-protocol, at: "2019-11-29 15:00"}
  - {do: sign-protocol, at: "2019-11-29 16:00"}
  - {do: approve-protocol, at: "2019-11-29 17:00"}
  - {do: prepare-result, at: "2019-12-03 10:00"}
  - {do: sign-result, at: "2019-12-03 15:00"}
  - {do: register-result, at: "2019-12-04 10:00"}
  - {do: issue, at: "2019-12-04 11:00"}
expect:
  outcome: extract
  actions:
    # 20 minutes from 10:00 (annex 2 §5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 7 from Monday 25: 26-29 make 4, (Mon 2 off) Tue 3, 4, Thu 5 (annex 2 §8.2)
    - {code: check-and-agenda, started_at: "2019-11-25 10:10", due_at: "2019-12-05 18:30", completed_at: "2019-11-28 10:00"}
    # 1 from Thursday 28: Friday 29 (annex 2 §5.3)
    - {code: sitting, started_at: "2019-11-28 10:00", due_at: "2019-11-29 18:30", completed_at: "2019-11-29 11:00"}
    # 2 from Friday 29: (Mon 2 off) Tue 3, Wed 4 (annex 2 §5.4)
    - {code: protocol, started_at: "2019-11-29 11:00", due_at: "2019-12-04 18:30", completed_at: "2019-12-03 15:00"}
    # 1 from Tuesday 3: Wednesday 4 (annex 2 §5.5)
    - {code: extract, started_at: "2019-12-03 15:00", due_at: "2019-12-04 18:30", completed_at: "2019-12-04 11:00"}
