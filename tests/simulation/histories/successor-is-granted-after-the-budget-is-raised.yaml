# A stated sum must reach the old benefit's average. That raises October, the only month before the stop, above the budget.
- {do: take-over, enter: {of: calculated, number: person-1, cash: true, kind: benefit, benefit: assistance, sum: '20000', decided_on: '2026-10-14', paid_through: null}, name: A}
- {do: register-complaint, at: intake A}
- {do: recalculate-benefit, at: commission A, enter: {answers.income: '0', answers.born: '2020-01-20', replace_stated: true}}
- {do: satisfy-complaint, at: intake A}
- {do: file-report, at: expertise A2}
- {do: send-registry, at: payments, enter: {ground: contract-ended}}
- {do: set-budget, at: commission A2, enter: {amount: '20000'}}
- {do: set-budget, at: budgets, enter: {amount: '40000'}}
- {do: grant-departing, at: commission A2, enter: {departure_sum: '40000'}}
