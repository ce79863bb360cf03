# The help was paid in May. Only its mistaken second payment is owed, and a ground from November stops nothing.
- {do: take-over, enter: {of: direct, number: person-1, kind: help, benefit: hardship, decided_on: '2026-05-12', sum: '20000'}, name: A}
- {do: record-sent-back, at: benefit A}
- {do: choose-cash, at: commission A}
- {do: draw-pay-list, at: payments}
- {do: undo-sent-back, at: benefit A, enter: {payment: '1'}}
- {do: tell-circumstance, at: payments, enter: {number: person-1, ground: unreliable-data, since: day-1}}
