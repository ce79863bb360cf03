title:
  kk: Ең жоғары балл алған өтініш конкурстан шығарылады
  ru: Заявление с лучшими баллами исключено из конкурса
  en: The application with the best points is excluded
channel: paper
members: 3
rivals:
  - name: Жүн өңдеу желісі
    amount: 5000000
    points: [16, 15, 14]
    answers: {project_months: 12, jobs: 2, budget: [{item: Жабдық, from_grant: 5000000, own_funds: 2000000}]}
  - name: Күн кептіргіші
    amount: 3500000
    points: [13, 12, 12]
    answers: {project_months: 9, jobs: 3, budget: [{item: Жабдық, from_grant: 3500000, own_funds: 1000000}]}
acts:
  - do: register
    at: "2026-04-06 10:00"
    amount: 4000000
    # 500,000 of 4,500,000 tenge are 11 %, and 20 % are required
    answers: {project_months: 6, jobs: 4, budget: [{item: Жабдық, from_grant: 4000000, own_funds: 500000}]}
  - {do: check, at: "2026-04-07 10:00", outcome: admitted}
  - {do: send, at: "2026-04-08 10:00"}
  - {do: examine, at: "2026-04-15 15:00"}
  - {do: convene, at: "2026-04-20 10:00", sitting: "2026-04-23 10:00"}
  - {do: sit, at: "2026-04-23 10:00"}
  - {do: score, at: "2026-04-23 11:00", points: [19, 18, 17]}
  - {do: decide, at: "2026-04-23 11:30", refused_with: ground-applies}
  - {do: exclude, at: "2026-04-23 11:45", ground: low-co-financing}
  - {do: decide, at: "2026-04-23 12:00"}
  - {do: draw-protocol, at: "2026-04-23 15:00"}
  - {do: sign-protocol, at: "2026-04-24 10:00"}
  - {do: approve-protocol, at: "2026-04-24 11:00", refused_with: not-heard-yet}
  - {do: approve-protocol, at: "2026-04-28 10:00"}
  - {do: notify, at: "2026-04-28 11:00"}
expect:
  outcome: refused
  ranking:
    - {name: Жүн өңдеу желісі, points: "15.00", outcome: granted}
    - {name: Күн кептіргіші, points: "12.33", outcome: granted} # after 4,000,000 and 5,000,000, nothing would be left for it
    - {outcome: refused}
  left: 500000 # 9,000,000 - 5,000,000 - 3,500,000
