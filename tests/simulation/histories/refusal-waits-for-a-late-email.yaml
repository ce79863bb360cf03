# The mail server is away for a week, so the time to object runs from the day on which it is back.
- {do: mail, enter: {server: away}}
- {do: register, at: counter direct, enter: {applicant.number: person-1, applicant.email: aliya@example.kz}, name: A}
- {do: intend-refusal, at: commission A}
- {do: wait, enter: {days: 7}}
- {do: mail, enter: {server: accepts}}
- {do: wait, enter: {days: 3}}
- {do: refuse-service, at: commission A}
