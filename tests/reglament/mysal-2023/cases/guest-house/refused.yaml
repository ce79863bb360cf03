# The fire service finds faults, so nobody asks for a fee or inspects the house. UTC+5; Friday 8 March 2024 is a holiday.
title: {kk: Басшы бас тартты, ru: Руководитель отказал, en: The head refuses}
channel: paper
acts:
  - {do: register, receipt: "2024-03-04 10:00", at: "2024-03-04 10:10"}
  - {do: check, at: "2024-03-05 11:00", outcome: admitted}
  - {do: report, step: sanitary, at: "2024-03-11 17:00", outcome: positive}
  - {do: report, step: fire-safety, at: "2024-03-13 10:00", outcome: negative}
  - {do: intend-refusal, at: "2024-03-13 11:00"}
  - {do: waive-hearing, at: "2024-03-14 10:00"}
  - {do: determine, at: "2024-03-14 15:00", outcome: refused, ground: unsafe}
  - {do: notify, at: "2024-03-15 10:00"}
expect:
  outcome: refused
  actions:
    - {code: acceptance, started_at: "2024-03-04 10:00", due_at: "2024-03-04 10:15", completed_at: "2024-03-04 10:10"}
    - {code: check, started_at: "2024-03-04 10:10", due_at: "2024-03-06 18:30", completed_at: "2024-03-05 11:00"}
    # 5 working days from Tuesday 5: 6, 7, 11, 12, Wednesday 13
    - {code: sanitary, started_at: "2024-03-05 11:00", due_at: "2024-03-13 18:30", completed_at: "2024-03-11 17:00"}
    # 10 days from Tuesday 5: Friday 15
    - {code: fire-safety, started_at: "2024-03-05 11:00", due_at: "2024-03-15 18:30", completed_at: "2024-03-13 10:00"}
    # 2 working days from Wednesday 13, when the last report came: 14, Friday 15
    - {code: decision, started_at: "2024-03-13 10:00", due_at: "2024-03-15 18:30", completed_at: "2024-03-14 15:00"}
    - {code: notice, started_at: "2024-03-14 15:00", due_at: "2024-03-15 18:30", completed_at: "2024-03-15 10:00"}
