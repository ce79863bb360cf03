# The poverty line is corrected before the indexation has run, so the months are indexed with the corrected one.
- {do: register, at: counter calculated, enter: {applicant.number: person-1, project.income: '20000', household: [person-3]}, name: A}
- {do: file-report, at: expertise A}
- {do: grant-service, at: commission A}
- {do: notify, at: notification A}
- {do: figure, enter: {days: 108, tenge: '39000.50'}, lag: 221}
- {do: figure, enter: {days: 108, tenge: '36000'}}
