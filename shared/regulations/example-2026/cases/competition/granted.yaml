title: {kk: "Бес жобаның рейтингі: ақша екеуіне жетеді", ru: "Рейтинг пяти проектов: денег хватает на два", en: "A ranking of five projects: the money lasts for two"}
channel: paper
members: 3
rivals:
  - {name: Сүт цехы, amount: 1297500, points: [18, 17, 16]}
  - {name: Тігін шеберханасы, amount: 900000, points: [16, 14, 14], at: "2026-03-03 10:00"}
  - {name: Жылыжай, amount: 600000, points: [12, 13]} # the third member recuses
  - {name: Автожуу, amount: 500000, points: [9, 10, 10]}
acts:
  # 300 MCI of 4,325 tenge are 1,297,500
  - {do: register, at: "2026-03-02 09:50", amount: "1297500.01", refused_with: sum-above-ceiling}
  - {do: register, at: "2026-03-02 10:00", amount: 1000000}
  - {do: check, at: "2026-03-04 10:00", outcome: admitted}
  - {do: convene, at: "2026-03-16 10:00", sitting: "2026-03-19 10:00"}
  - {do: sit, at: "2026-03-19 10:00"}
  - {do: score, at: "2026-03-19 11:00", points: [15, 15, 14]}
  - {do: decide, at: "2026-03-19 12:00"}
  - {do: draw-protocol, at: "2026-03-19 15:00"}
  - {do: sign-protocol, at: "2026-03-20 10:00"}
  - {do: approve-protocol, at: "2026-03-26 18:00", refused_with: not-heard-yet}
  - {do: approve-protocol, at: "2026-03-27 09:00"}
  - {do: notify, at: "2026-03-27 11:00"}
  - {do: sign-contract, at: "2026-03-30 10:00", party: applicant}
  - {do: sign-contract, at: "2026-03-30 11:00", party: provider}
expect:
  outcome: contract
  ranking:
    - {name: Сүт цехы, points: "17.00", outcome: granted}
    - {points: "14.67", outcome: granted} # 44 / 3, and a day earlier than the next
    - {name: Тігін шеберханасы, points: "14.67", outcome: refused} # 900,000 do not fit
    - {name: Жылыжай, points: "12.50", outcome: refused} # it would fit, but stands behind one that does not
    - {name: Автожуу, points: "9.67", outcome: refused} # under the threshold of 10
  # 3,000,000 - 1,297,500 - 1,000,000
  left: 702500
  actions:
    # 5 working days from Monday 2 March: 3-6, and Tuesday 10 because the 9th is a day off
    - {code: check, started_at: "2026-03-02 10:00", due_at: "2026-03-10 18:30", completed_at: "2026-03-04 10:00"}
    # 7 from the call's close on Friday 13: 16-20 (5); 23-25 are days off; 26, 27
    - {code: convene, started_at: "2026-03-13 18:00", due_at: "2026-03-27 18:30", completed_at: "2026-03-16 10:00"}
    # 5 from Monday 16: 17-20, 26
    - {code: sitting, started_at: "2026-03-16 10:00", due_at: "2026-03-26 18:30", completed_at: "2026-03-19 12:00"}
    # 2 from Thursday 19: 20, 26
    - {code: protocol, started_at: "2026-03-19 12:00", due_at: "2026-03-26 18:30", completed_at: "2026-03-19 15:00"}
    # 5 from Thursday 19: 20, 26, 27, 30, 31
    - {code: signing, started_at: "2026-03-19 15:00", due_at: "2026-03-31 18:30", completed_at: "2026-03-27 09:00"}
    # 2 from Friday 27: 30, 31
    - {code: notice, started_at: "2026-03-27 09:00", due_at: "2026-03-31 18:30", completed_at: "2026-03-27 11:00"}
    # 10 from Friday 27 March: 30, 31, 1-3 April, 6-10
    - {code: contract, started_at: "2026-03-27 09:00", due_at: "2026-04-10 18:30", completed_at: "2026-03-30 11:00"}
