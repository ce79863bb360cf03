title: {kk: "Өтініш әкімге берілді", ru: "Заявление подано акиму", en: "Filed at the akim's office"}
channel: paper
acts:
  - {do: register, receipt: "2015-11-23 10:10", at: "2015-11-23 10:20", counter: akim}
  - {do: pass-on, step: send, at: "2015-11-24 11:00"}
  - {do: report, step: household, at: "2015-11-26 12:00", outcome: positive}
  - {do: pass-on, step: akim, at: "2015-11-30 15:00"}
  - {do: inquire, at: "2015-12-02 10:00", outcome: complete}
  - {do: compute-income, at: "2015-12-02 11:00", outcome: positive}
  - {do: convene, at: "2015-12-02 12:00", sitting: "2015-12-04 10:00"}
  - {do: sit, at: "2015-12-04 10:00", what: travel, count: "0.5"}
  - {do: decide, at: "2015-12-04 10:40", in_favour: 5}
  - {do: draw-protocol, at: "2015-12-04 11:00"}
  - {do: sign-protocol, at: "2015-12-04 12:00"}
  - {do: determine, at: "2015-12-04 18:00", outcome: granted}
  - {do: notify, at: "2015-12-07 10:00"}
expect:
  outcome: assistance
  actions:
    - {code: send, started_at: "2015-11-23 10:10", due_at: "2015-11-24 18:30", completed_at: "2015-11-24 11:00"}
    - {code: household, started_at: "2015-11-24 11:00", due_at: "2015-11-26 18:30", completed_at: "2015-11-26 12:00"}
    # 2 from Thursday 26: Friday 27, Monday 30
    - {code: akim, started_at: "2015-11-26 12:00", due_at: "2015-11-30 18:30", completed_at: "2015-11-30 15:00"}
    # 1 from 30: 1 December is a day off; Wednesday 2
    - {code: income, started_at: "2015-11-30 15:00", due_at: "2015-12-02 18:30", completed_at: "2015-12-02 11:00"}
    # 2 from 2: 3, 4, the very instant at which the decision is due
    - {code: conclusion, started_at: "2015-12-02 11:00", due_at: "2015-12-04 18:30", completed_at: "2015-12-04 12:00"}
    - {code: decision, started_at: "2015-11-23 10:20", due_at: "2015-12-04 18:30", completed_at: "2015-12-04 18:00"}
    - {code: notice, started_at: "2015-12-04 18:00", due_at: "2015-12-09 18:30", completed_at: "2015-12-07 10:00"}
