# A stop's ground alone names the revocation, which no executor can undo.
- {do: register, at: counter direct, enter: {applicant.number: person-1, project.happened_on: printed-today, household: [person-2], project.title: A}, name: A}
- {do: grant-service, by: colleague, at: commission A}
- {do: notify, at: notification A}
- {do: send-registry, at: payments}
- {do: intend-revocation, at: intake A}
- {do: wait, enter: {days: 30}}
- {do: revoke-grant, at: intake A}
- {do: stop-payments, by: colleague, at: benefit A, enter: {ground: unreliable-data, since: day-59}}
- {do: take-stop-back, at: commission A, enter: {ground: unreliable-data}}
