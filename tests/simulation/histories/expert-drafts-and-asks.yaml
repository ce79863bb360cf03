# An expert asks the applicant, keeps a draft and attaches a report. The case still runs to its end.
- {do: register, at: counter grant, enter: {applicant.number: firm-1, applicant.kind: legal-entity}, name: A}
- {do: admit, at: intake A}
- {do: bring-documents, at: intake A}
- {do: send-materials, at: intake A}
- {do: name-experts, by: institute, at: expertise A, enter: {experts: ["#0", "#1", "#2", "#3"], lead: "#0"}}
- {do: ask-applicant, by: expert, at: intake A}
- {do: answer-expert, by: applicant, at: intake A}
- {do: keep-draft, by: expert, at: expertise A, enter: {words: Half, points.novelty: 3}}
- {do: opine, by: expert, at: expertise A, enter: {report: [uploaded-scan]}}
