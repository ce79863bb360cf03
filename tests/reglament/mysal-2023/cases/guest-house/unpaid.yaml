# The fee is asked for, and nobody pays it. UTC+5; days off are Friday 8, and 21 to 25 March 2024.
title: {kk: Алым төленбеді, ru: Сбор не уплачен, en: The fee isn't paid}
channel: paper
acts:
  - {do: register, receipt: "2024-03-04 10:00", at: "2024-03-04 10:10"}
  - {do: check, at: "2024-03-05 11:00", outcome: admitted}
  - {do: report, step: sanitary, at: "2024-03-11 17:00", outcome: positive}
  - {do: report, step: fire-safety, at: "2024-03-13 10:00", outcome: positive}
  - {do: bring, at: "2024-03-29 09:30", outcome: missed}
  - {do: intend-refusal, at: "2024-03-29 11:00"}
  - {do: waive-hearing, at: "2024-04-01 10:00"}
  - {do: determine, at: "2024-04-01 15:00", outcome: refused, ground: unpaid}
  - {do: notify, at: "2024-04-02 10:00"}
expect:
  outcome: refused
  actions:
    - {code: acceptance, started_at: "2024-03-04 10:00", due_at: "2024-03-04 10:15", completed_at: "2024-03-04 10:10"}
    - {code: check, started_at: "2024-03-04 10:10", due_at: "2024-03-06 18:30", completed_at: "2024-03-05 11:00"}
    - {code: sanitary, started_at: "2024-03-05 11:00", due_at: "2024-03-13 18:30", completed_at: "2024-03-11 17:00"}
    - {code: fire-safety, started_at: "2024-03-05 11:00", due_at: "2024-03-15 18:30", completed_at: "2024-03-13 10:00"}
    # 15 days from Wednesday 13: Thursday 28
    - {code: fee, started_at: "2024-03-13 10:00", due_at: "2024-03-28 18:30", completed_at: "2024-03-29 09:30"}
    # 2 working days from Friday 29: Monday 1 April, Tuesday 2
    - {code: decision, started_at: "2024-03-29 09:30", due_at: "2024-04-02 18:30", completed_at: "2024-04-01 15:00"}
    - {code: notice, started_at: "2024-04-01 15:00", due_at: "2024-04-02 18:30", completed_at: "2024-04-02 10:00"}
