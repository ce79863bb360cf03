# The report finds the sum paid. It is newer than the undoing of its ground and day, so it counts once the money is back.
- {do: register, at: counter direct, enter: {applicant.number: person-1, project.happened_on: printed-today, project.title: A}, name: A}
- {do: grant-service, at: commission A}
- {do: choose-cash, at: commission A}
- {do: notify, at: notification A}
- {do: stop-payments, at: benefit A, enter: {ground: moved-away, since: day+0}}
- {do: take-stop-back, at: benefit A}
- {do: draw-pay-list, at: payments}
- {do: send-registry, at: payments, enter: {ground: moved-away}}
- {do: record-sent-back, at: commission A, enter: {'on': day+0}}
