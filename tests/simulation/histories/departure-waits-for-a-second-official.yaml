- {do: register, at: counter calculated, enter: {applicant.number: person-1}, name: A}
- {do: file-report, at: expertise A}

- {do: grant-departing, at: commission A, enter: {departure_sum: '20000'}}
- {do: notify, at: notification A}
