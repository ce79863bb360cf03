title: {kk: "Гранттың бір бөлігі мақсатсыз жұмсалып, қайтарылады", ru: "Часть гранта потрачена не по смете и возвращается", en: "A part of the grant is misused and returned"}
channel: paper
members: 3
acts:
  - do: register
    at: "2026-04-06 10:00"
    amount: 4000000
    answers:
      project_months: 6
      jobs: 4
      budget:
        - {item: Жабдық, from_grant: 3200000, own_funds: 300000}
        - {item: Сынақ және сертификаттау, from_grant: 800000, own_funds: 700000}
  - {do: check, at: "2026-04-07 10:00", outcome: admitted}
  - {do: send, at: "2026-04-08 10:00"}
  - {do: examine, at: "2026-04-15 15:00"}
  - {do: convene, at: "2026-04-20 10:00", sitting: "2026-04-23 10:00"}
  - {do: sit, at: "2026-04-23 10:00"}
  - {do: score, at: "2026-04-23 11:00", points: [17, 16, 15]}
  - {do: decide, at: "2026-04-23 12:00"}
  - {do: draw-protocol, at: "2026-04-23 15:00"}
  - {do: sign-protocol, at: "2026-04-24 10:00"}
  - {do: approve-protocol, at: "2026-04-28 10:00"}
  - {do: notify, at: "2026-04-28 11:00"}
  - {do: sign-contract, at: "2026-04-29 10:00", party: applicant}
  - {do: sign-contract, at: "2026-04-29 11:00", party: provider}
  - {do: pay, at: "2026-04-30 10:00"}
  - {do: hand-in-report, at: "2026-11-02 10:00", answers: {spent: 3400000, own_spent: 1000000, jobs_created: 4}}
  - {do: accept-report, at: "2026-11-03 10:00", refused_with: report-shows-breach}
  - {do: record-breach, at: "2026-11-03 11:00"}
  - {do: intend-demand, at: "2026-11-04 10:00"}
  - {do: object, at: "2026-11-05 10:00"}
  - {do: demand-repayment, at: "2026-11-10 10:00"}
  - {do: repay, at: "2026-11-20 10:00", amount: 600000}
expect:
  outcome: contract
  payments: [4000000]
  obligations:
    report_by: "2026-11-30 18:30" # 6 months of the project and 1 more, from the payment on 30 April
    state: settled
    demanded: 600000 # 4,000,000 - 3,400,000
    repay_by: "2026-12-08 18:30" # 20 working days from Tuesday 10 November, with no holiday
    owed: 0
