title: {kk: "Аз берілген: шағымнан кейін айырмасы төленеді", ru: "Дали слишком мало: после жалобы доплачивают разницу", en: "Too little was given: after a complaint the difference is paid"}
channel: paper
members: 3
acts:
  - {do: register, at: "2026-03-02 10:00"}
  - {do: pass-on, step: send, at: "2026-03-02 11:30"}
  - {do: report, step: household, at: "2026-03-03 12:00", outcome: positive}
  - {do: inquire, at: "2026-03-03 14:30", outcome: complete}
  - {do: compute-income, at: "2026-03-03 15:00", outcome: positive}
  - {do: convene, at: "2026-03-03 16:00", sitting: "2026-03-04 10:00"}
  - {do: sit, at: "2026-03-04 10:00", what: living-alone, count: "60"}
  - {do: decide, at: "2026-03-04 10:40", in_favour: 3}
  - {do: draw-protocol, at: "2026-03-04 11:00"}
  - {do: sign-protocol, at: "2026-03-04 12:00"}
  - {do: determine, at: "2026-03-05 10:00", outcome: granted}
  - {do: notify, at: "2026-03-05 11:00"}
  - {do: pay, at: "2026-03-06 10:00"}
  - {do: complain, at: "2026-05-04 10:00"}
  - {do: decide-complaint, at: "2026-05-13 11:00"}
  - {do: pass-on, step: send, at: "2026-05-14 11:30"}
  - {do: report, step: household, at: "2026-05-14 12:00", outcome: positive}
  - {do: inquire, at: "2026-05-14 14:30", outcome: complete}
  - {do: compute-income, at: "2026-05-14 15:00", outcome: positive}
  - {do: convene, at: "2026-05-14 16:00", sitting: "2026-05-15 10:00"}
  - {do: sit, at: "2026-05-15 10:00", what: living-alone, count: "100"}
  - {do: decide, at: "2026-05-15 10:40", in_favour: 3}
  - {do: draw-protocol, at: "2026-05-15 11:00"}
  - {do: sign-protocol, at: "2026-05-15 12:00"}
  - {do: determine, at: "2026-05-20 10:00", outcome: granted}
  - {do: notify, at: "2026-05-20 11:00"}
  - {do: pay, at: "2026-05-20 12:00"}
expect:
  outcome: assistance
  # 60 × 4,325, and then 100 × 4,325 less what was paid
  payments: [259500, 173000]
  # The budget holds 100 × 4,325 and not both grants, so 567,500 would be left of 1,000,000
  reserved: 432500
