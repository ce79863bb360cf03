# The body proposes the same benefit in both successors. The second can neither get it nor be refused.
- {do: take-over, enter: {of: benefit, number: person-1, iban: account-7, kind: help, benefit: hardship, decided_on: '2026-05-12', sum: '20000'}, name: A}
- {do: take-over, enter: {of: benefit, number: person-1, cash: true, kind: benefit, benefit: taught-at-home, decided_on: '2026-03-20', sum: '4325', paid_through: '2026-08-01'}, name: B}
- {do: register-complaint, at: intake A}
- {do: satisfy-complaint, at: intake A}
- {do: register-complaint, at: intake B}
- {do: satisfy-complaint, at: intake B}
