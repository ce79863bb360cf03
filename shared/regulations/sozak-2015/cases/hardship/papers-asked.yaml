title: {kk: "Жетіспеген құжат басқа органнан сұратылды", ru: "Недостающий документ запросили в другом органе", en: "A missing document is requested from another office"}
channel: paper
acts:
  - {do: register, receipt: "2015-11-23 10:10", at: "2015-11-23 10:20"}
  - {do: pass-on, step: send, at: "2015-11-24 11:00"}
  - {do: report, step: household, at: "2015-11-26 12:00", outcome: positive}
  - {do: inquire, at: "2015-11-27 10:00", outcome: asked}
  - {do: report, step: answers, at: "2015-12-10 10:00", outcome: positive}
  - {do: compute-income, at: "2015-12-11 11:00", outcome: positive}
  - {do: convene, at: "2015-12-11 12:00", sitting: "2015-12-15 10:00"}
  - {do: sit, at: "2015-12-15 10:00", what: sanatorium}
  - {do: decide, at: "2015-12-15 10:40", in_favour: 5}
  - {do: draw-protocol, at: "2015-12-15 11:00"}
  - {do: sign-protocol, at: "2015-12-15 12:00"}
  - {do: determine, at: "2015-12-24 10:00", outcome: granted}
  - {do: notify, at: "2015-12-25 10:00"}
expect:
  outcome: assistance
  actions:
    - {code: send, started_at: "2015-11-23 10:10", due_at: "2015-11-24 18:30", completed_at: "2015-11-24 11:00"}
    - {code: household, started_at: "2015-11-24 11:00", due_at: "2015-11-26 18:30", completed_at: "2015-11-26 12:00"}
    # 1 from the answer on Thursday 10: Friday 11
    - {code: income, started_at: "2015-12-10 10:00", due_at: "2015-12-11 18:30", completed_at: "2015-12-11 11:00"}
    # 2 from 11: 14, 15
    - {code: conclusion, started_at: "2015-12-11 11:00", due_at: "2015-12-15 18:30", completed_at: "2015-12-15 12:00"}
    # 20 from the receipt on 23 November: 24-27 (4), 30 (5), 2-4 (8), 7-11 (13), 14, 15 (15), 18 (16), 21-24 (20)
    - {code: decision, started_at: "2015-11-23 10:10", due_at: "2015-12-24 18:30", completed_at: "2015-12-24 10:00"}
    # 3 from 24: 25, 28, 29
    - {code: notice, started_at: "2015-12-24 10:00", due_at: "2015-12-29 18:30", completed_at: "2015-12-25 10:00"}
