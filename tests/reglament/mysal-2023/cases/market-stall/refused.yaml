# Nothing is paid until the term is over, and the head refuses. UTC+5.
title: {kk: Алым төленбеді, ru: Сбор не уплачен, en: The fee isn't paid}
channel: paper
acts:
  - {do: register, receipt: "2024-03-04 10:00", at: "2024-03-04 10:10"}
  - {do: check, at: "2024-03-05 11:00", outcome: admitted}
  - {do: bring, at: "2024-03-12 09:30", outcome: missed}
  - {do: intend-refusal, at: "2024-03-12 11:00"}
  - {do: waive-hearing, at: "2024-03-13 10:00"}
  - {do: determine, at: "2024-03-13 15:00", outcome: refused, ground: unpaid}
  - {do: notify, at: "2024-03-14 10:00"}
expect:
  outcome: refused
  actions:
    - {code: acceptance, started_at: "2024-03-04 10:00", due_at: "2024-03-04 10:15", completed_at: "2024-03-04 10:10"}
    - {code: check, started_at: "2024-03-04 10:10", due_at: "2024-03-06 18:30", completed_at: "2024-03-05 11:00"}
    - {code: fee, started_at: "2024-03-05 11:00", due_at: "2024-03-11 18:30", completed_at: "2024-03-12 09:30"}
    # 2 working days from Tuesday 12: 13, Thursday 14
    - {code: decision, started_at: "2024-03-12 09:30", due_at: "2024-03-14 18:30", completed_at: "2024-03-13 15:00"}
    - {code: notice, started_at: "2024-03-13 15:00", due_at: "2024-03-14 18:30", completed_at: "2024-03-14 10:00"}
