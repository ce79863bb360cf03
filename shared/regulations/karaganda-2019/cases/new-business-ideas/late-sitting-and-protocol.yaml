# The sitting is a day late; the protocol was drawn in time but entered a day after its term, so that its escalation is
# withdrawn. Karaganda, UTC+6. Days off on the way: Monday 2, Monday 16 and Tuesday 17 December 2019.
title: {kk: "Отырыс пен хаттама кешікті", ru: "Опоздали заседание и протокол", en: "The sitting and its protocol are late"}
channel: paper
acts:
  - {do: register, receipt: "2019-11-25 10:00", at: "2019-11-25 10:10"}
  - {do: check, at: "2019-11-26 15:00", outcome: admitted}
  - {do: convene, at: "2019-11-27 11:00", sitting: "2019-12-13 10:00"}
  - {do: overdue, at: "2019-12-13 09:00"}
  - {do: sit, at: "2019-12-13 10:30", absent: 2}
  - {do: decide, at: "2019-12-13 11:00", in_favour: 3, against: 0}
  - {do: overdue, at: "2019-12-23 09:00"}
  - {do: draw-protocol, at: "2019-12-23 10:00", stated: "2019-12-20 16:00"}
  - {do: sign-protocol, at: "2019-12-23 10:30"}
  - {do: approve-protocol, at: "2019-12-23 11:00"}
  - {do: notify, at: "2019-12-24 10:00"}
  - {do: sign-contract, at: "2019-12-24 12:00", party: financial-agency}
  - {do: sign-contract, at: "2019-12-25 12:00", party: applicant}
  - {do: sign-contract, at: "2019-12-26 12:00", party: provider}
expect:
  outcome: contract
  actions:
    # 20 minutes from 10:00 (§5.1)
    - {code: register, started_at: "2019-11-25 10:00", due_at: "2019-11-25 10:20", completed_at: "2019-11-25 10:10"}
    # 2 from Monday 25: Tue, Wed 27 (§5.2)
    - {code: check, started_at: "2019-11-25 10:10", due_at: "2019-11-27 18:30", completed_at: "2019-11-26 15:00"}
    # 1 from Tuesday 26: Wednesday 27 (§5.3)
    - {code: convene, started_at: "2019-11-26 15:00", due_at: "2019-11-27 18:30", completed_at: "2019-11-27 11:00"}
    # 10 from Wednesday 27: Thu 28, Fri 29, (Mon 2 off) 3-6 make 6, 9-11 9, Thu 12; decided on Friday 13, so late (§5.4)
    - {code: sitting, started_at: "2019-11-27 11:00", due_at: "2019-12-12 18:30", completed_at: "2019-12-13 11:00"}
    # 3 from the last sitting, Friday 13: (16-17 off) Wed 18, Thu 19, Fri 20; drawn that day (§5.5)
    - {code: protocol, started_at: "2019-12-13 10:30", due_at: "2019-12-20 18:30", completed_at: "2019-12-20 16:00"}
    # 1 from Friday 20: Monday 23 (§5.6)
    - {code: signing, started_at: "2019-12-20 16:00", due_at: "2019-12-23 18:30", completed_at: "2019-12-23 11:00"}
    # 1 from Monday 23: Tuesday 24 (§5.7)
    - {code: notice, started_at: "2019-12-23 11:00", due_at: "2019-12-24 18:30", completed_at: "2019-12-24 10:00"}
    # 10 from the approval, Monday 23: 24-27 make 4, 30 and 31 6, (1-3 January off; Sunday 5 worked instead) Sun 5
    # and Mon 6 8, (7 off) Wed 8, Thu 9 (§5.8)
    - {code: contract, started_at: "2019-12-23 11:00", due_at: "2020-01-09 18:30", completed_at: "2019-12-26 12:00"}
  escalations:
    - {event: ActionEscalated, action: sitting, due_at: "2019-12-12 18:30"}
    - {event: ActionEscalated, action: protocol, due_at: "2019-12-20 18:30"}
    - {event: EscalationWithdrawn, action: protocol, due_at: "2019-12-20 18:30"}
