title: {kk: "Сараптама, балл, шарт және төлем", ru: "Экспертиза, баллы, договор и выплата", en: "Expertise, points, a contract and its payment"}
channel: paper
members: 3
rivals:
  - name: Жүн өңдеу желісі
    amount: 3000000
    points: [9, 10, 10]
    answers: {project_months: 12, jobs: 2, budget: [{item: Жабдық, from_grant: 3000000, own_funds: 1000000}]}
acts:
  - do: register
    at: "2026-04-06 10:00"
    amount: 4000000
    answers:
      project_months: 6
      jobs: 4
      # 1,000,000 of 5,000,000 tenge are exactly the required 20 %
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
expect:
  outcome: contract
  ranking:
    - {points: "16.00", outcome: granted}
    - {name: Жүн өңдеу желісі, points: "9.67", outcome: refused} # under the pass mark of 10
  left: 5000000 # 9,000,000 - 4,000,000
  payments: [4000000]
  actions:
    # 5 working days from Monday 6 April: 7-10, 13
    - {code: check, started_at: "2026-04-06 10:00", due_at: "2026-04-13 18:30", completed_at: "2026-04-07 10:00"}
    # 2 from Tuesday 7: 8, 9
    - {code: send, started_at: "2026-04-07 10:00", due_at: "2026-04-09 18:30", completed_at: "2026-04-08 10:00"}
    # 10 from Wednesday 8: 9, 10, 13-17, 20-22
    - {code: expertise, started_at: "2026-04-08 10:00", due_at: "2026-04-22 18:30", completed_at: "2026-04-15 15:00"}
    # 25 from the call's close on Friday 17. 1, 7, 11 and 27 May are days off: 20-24, 27-30 (9); 4-6, 8, 12-15 (17); 18-22, 25, 26, 28
    - {code: sitting, started_at: "2026-04-17 18:00", due_at: "2026-05-28 18:30", completed_at: "2026-04-23 12:00"}
    # 2 from Thursday 23: 24, 27
    - {code: protocol, started_at: "2026-04-23 12:00", due_at: "2026-04-27 18:30", completed_at: "2026-04-23 15:00"}
    # 8 from Thursday 23: 24, 27-30, 4-6 May
    - {code: signing, started_at: "2026-04-23 15:00", due_at: "2026-05-06 18:30", completed_at: "2026-04-28 10:00"}
    # 2 from Tuesday 28: 29, 30
    - {code: notice, started_at: "2026-04-28 10:00", due_at: "2026-04-30 18:30", completed_at: "2026-04-28 11:00"}
    # 10 from Tuesday 28: 29, 30, 4-6 May, 8, 12-15
    - {code: contract, started_at: "2026-04-28 11:00", due_at: "2026-05-15 18:30", completed_at: "2026-04-29 11:00"}
