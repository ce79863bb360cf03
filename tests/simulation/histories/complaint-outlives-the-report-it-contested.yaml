# The first report is taken back while a second one of its month upholds the stop. The complaint undoes that too.
- {do: wait, enter: {days: 50}}
- {do: take-over, enter: {of: calculated, number: person-1, iban: account-7, kind: benefit, benefit: assistance, sum: '20000', decided_on: '2026-10-14', paid_through: '2026-10-01'}, name: A}
- {do: tell-circumstance, at: payments, enter: {number: person-1, ground: unreliable-data, since: day+0}}
- {do: wait, enter: {days: 1}}
- {do: register-complaint, at: intake A, enter: {about: stop}}
- {do: stop-payments, at: benefit A, enter: {ground: unreliable-data, since: day+0}}
- {do: take-stop-back, at: benefit A}
- {do: satisfy-complaint, at: intake A}
