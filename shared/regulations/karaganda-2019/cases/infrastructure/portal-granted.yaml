# As granted.yaml, where the later terms are counted; filed from home, and everything is signed by certificate.
title:
  kk: "Нәтиже берілді (портал арқылы)"
  ru: "Результат предоставлен (через портал)"
  en: "The result is issued (through the portal)"
channel: portal
acts:
  - {do: register, at: "2019-11-25 10:10"}
  - {do: check, at: "2019-11-27 11:00", outcome: admitted}
  - {do: convene, at: "2019-11-28 10:00", sitting: "2019-11-29 10:00"}
  - {do: sit, at: "2019-11-29 10:20", absent: 0}
  - {do: decide, at: "2019-11-29 11:00", in_favour: 4, against: 1}
  - {do: draw-protocol, at: "2019-11-29 15:00"}
  - {do: sign-protocol, at: "2019-11-29 16:00"}
  - {do: approve-protocol, at: "2019-11-29 17:00"}
  - {do: prepare-result, at: "2019-12-03 10:00"}
  - {do: sign-result, at: "2019-12-03 15:00"}
  - {do: register-result, at: "2019-12-04 10:00"}
  - {do: issue, at: "2019-12-04 11:00"}
expect:
  outcome: extract
  actions:
    # registered as it is signed; 20 minutes from 10:10
    - {code: register, started_at: "2019-11-25 10:10", due_at: "2019-11-25 10:30", completed_at: "2019-11-25 10:10"}
    - {code: check-and-agenda, started_at: "2019-11-25 10:10", due_at: "2019-12-05 18:30", completed_at: "2019-11-28 10:00"}
    - {code: sitting, started_at: "2019-11-28 10:00", due_at: "2019-11-29 18:30", completed_at: "2019-11-29 11:00"}
    - {code: protocol, started_at: "2019-11-29 11:00", due_at: "2019-12-04 18:30", completed_at: "2019-12-03 15:00"}
    - {code: extract, started_at: "2019-12-03 15:00", due_at: "2019-12-04 18:30", completed_at: "2019-12-04 11:00"}
