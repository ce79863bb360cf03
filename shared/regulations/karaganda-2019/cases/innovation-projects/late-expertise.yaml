# The institute concludes two days after its term; the commission refuses in time. Karaganda, UTC+6. Days off on the way: Monday
# 2, Monday 16 and Tuesday 17 December 2019.
title: {kk: "Сараптама кешікті", ru: "Опоздала экспертиза", en: "The expert review is late"}
channel: paper
acts:
  - {do: register, receipt: "2019-09-02 10:00", at: "2019-09-02 10:10"}
  - {do: check, at: "2019-09-02 16:00", outcome: admitted}
  - {do: send, at: "2019-09-04 11:00"}
  - {do: overdue, at: "2019-11-28 09:00"}
  - {do: examine, at: "2019-11-29 15:00"}
  - {do: convene, at: "2019-12-03 11:00", sitting: "2019-12-06 10:00"}
  - {do: sit, at: "2019-12-06 10:30", absent: 0}
  - {do: decide, at: "2019-12-06 11:00", in_favour: 1, against: 4}
  - {do: draw-protocol, at: "2019-12-09 10:00"}
  - {do: sign-protocol, at: "2019-12-09 15:00"}
  - {do: approve-protocol, at: "2019-12-10 10:00"}
  - {do: notify, at: "2019-12-11 16:00"}
expect:
  outcome: refused
  actions:
    # 20 minutes from 10:00 (§6.1)
    - {code: register, started_at: "2019-09-02 10:00", due_at: "2019-09-02 10:20", completed_at: "2019-09-02 10:10"}
    # 1 from Monday 2: Tuesday 3 (§6.2)
    - {code: check, started_at: "2019-09-02 10:10", due_at: "2019-09-03 18:30", completed_at: "2019-09-02 16:00"}
    # 3 from Monday 2: Tue, Wed, Thu 5 (§6.3)
    - {code: send, started_at: "2019-09-02 16:00", due_at: "2019-09-05 18:30", completed_at: "2019-09-04 11:00"}
    # 60 from Wednesday 4 September: 18 to Mon 30 September, 23 in October make 41, 1 November 42, to Fri 22 November 57,
    # then 25, 26, Wed 27; concluded on Friday 29, so late (§6.4)
    - {code: expertise, started_at: "2019-09-04 11:00", due_at: "2019-11-27 18:30", completed_at: "2019-11-29 15:00"}
    # 10 from Friday 29: (Mon 2 off) 3-6 make 4, 9-13 9, (16-17 off) Wed 18 (§6.5)
    - {code: sitting, started_at: "2019-11-29 15:00", due_at: "2019-12-18 18:30", completed_at: "2019-12-06 11:00"}
    # 3 from the last sitting, Friday 6: Mon 9, Tue 10, Wed 11 (§6.6)
    - {code: protocol, started_at: "2019-12-06 10:30", due_at: "2019-12-11 18:30", completed_at: "2019-12-10 10:00"}
    # 1 from Tuesday 10: Wednesday 11 (§6.7)
    - {code: notice, started_at: "2019-12-10 10:00", due_at: "2019-12-11 18:30", completed_at: "2019-12-11 16:00"}
  escalations:
    - {event: ActionEscalated, action: expertise, due_at: "2019-11-27 18:30"}
