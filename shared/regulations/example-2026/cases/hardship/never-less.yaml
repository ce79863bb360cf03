title: {kk: "Шағымнан кейін бұрынғыдан аз беруге болмайды", ru: "После жалобы нельзя дать меньше прежнего", en: "After a complaint, less than before cannot be given"}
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
  - {do: sit, at: "2026-05-15 10:00", what: living-alone, count: "50", refused_with: less-than-before}
expect:
  outcome: in-progress
  payments: [259500] # 60 × 4,325
