asyncapi: 3.0.0
info:
  title: 'Reglament: events for agencies'
  version: 1.0.0
  description: Each agency gets one feed of CloudEvents, chosen by its procedures and rights. The events name nobody. Those
    of one case come in causal order. An event may come again with the same `id`. Paging, the webhook and Kafka bring the
    same events. Ignore types and fields that you do not know.
defaultContentType: application/cloudevents+json
channels:
  paging:
    address: /api/agencies/v1/events
    description: '`GET` with an access token from `/api/agencies/v1/token`. The JSON response has the events in `items`, the
      cursor for `after` in `next`, and `more`. An unknown cursor is answered with 410.'
    messages:
      case.registered:
        $ref: '#/components/messages/case.registered'
      case.ended:
        $ref: '#/components/messages/case.ended'
      case.reopened:
        $ref: '#/components/messages/case.reopened'
      refusal.announced:
        $ref: '#/components/messages/refusal.announced'
      hearing.answered:
        $ref: '#/components/messages/hearing.answered'
      complaint.registered:
        $ref: '#/components/messages/complaint.registered'
      complaint.forwarded:
        $ref: '#/components/messages/complaint.forwarded'
      complaint.extended:
        $ref: '#/components/messages/complaint.extended'
      complaint.decided:
        $ref: '#/components/messages/complaint.decided'
      complaint.decision-retracted:
        $ref: '#/components/messages/complaint.decision-retracted'
      decision.cancelled:
        $ref: '#/components/messages/decision.cancelled'
      action.done:
        $ref: '#/components/messages/action.done'
      term.missed:
        $ref: '#/components/messages/term.missed'
      term.cleared:
        $ref: '#/components/messages/term.cleared'
      payment.ordered:
        $ref: '#/components/messages/payment.ordered'
      payment.confirmed:
        $ref: '#/components/messages/payment.confirmed'
      payment.returned:
        $ref: '#/components/messages/payment.returned'
      grant.stopped:
        $ref: '#/components/messages/grant.stopped'
      grant.resumed:
        $ref: '#/components/messages/grant.resumed'
      grant.replaced:
        $ref: '#/components/messages/grant.replaced'
      grant.reinstated:
        $ref: '#/components/messages/grant.reinstated'
      question.asked:
        $ref: '#/components/messages/question.asked'
      evaluation.approved:
        $ref: '#/components/messages/evaluation.approved'
      person.erased:
        $ref: '#/components/messages/person.erased'
  webhook:
    address: null
    description: One `POST` for each event, to the address that the operator has entered. It is signed as Standard Webhooks
      specifies, in the headers `webhook-id`, `webhook-timestamp` and `webhook-signature`. Answer 2xx within 15 seconds, or
      the event is sent again before any other. 410 pauses the webhook.
    messages:
      case.registered:
        $ref: '#/components/messages/case.registered'
      case.ended:
        $ref: '#/components/messages/case.ended'
      case.reopened:
        $ref: '#/components/messages/case.reopened'
      refusal.announced:
        $ref: '#/components/messages/refusal.announced'
      hearing.answered:
        $ref: '#/components/messages/hearing.answered'
      complaint.registered:
        $ref: '#/components/messages/complaint.registered'
      complaint.forwarded:
        $ref: '#/components/messages/complaint.forwarded'
      complaint.extended:
        $ref: '#/components/messages/complaint.extended'
      complaint.decided:
        $ref: '#/components/messages/complaint.decided'
      complaint.decision-retracted:
        $ref: '#/components/messages/complaint.decision-retracted'
      decision.cancelled:
        $ref: '#/components/messages/decision.cancelled'
      action.done:
        $ref: '#/components/messages/action.done'
      term.missed:
        $ref: '#/components/messages/term.missed'
      term.cleared:
        $ref: '#/components/messages/term.cleared'
      payment.ordered:
        $ref: '#/components/messages/payment.ordered'
      payment.confirmed:
        $ref: '#/components/messages/payment.confirmed'
      payment.returned:
        $ref: '#/components/messages/payment.returned'
      grant.stopped:
        $ref: '#/components/messages/grant.stopped'
      grant.resumed:
        $ref: '#/components/messages/grant.resumed'
      grant.replaced:
        $ref: '#/components/messages/grant.replaced'
      grant.reinstated:
        $ref: '#/components/messages/grant.reinstated'
      question.asked:
        $ref: '#/components/messages/question.asked'
      evaluation.approved:
        $ref: '#/components/messages/evaluation.approved'
      person.erased:
        $ref: '#/components/messages/person.erased'
  kafka:
    address: agency.{name}
    description: The agency's own topic. A record's key is the event's `subject`, and its value is the whole event.
    parameters:
      name:
        description: The agency's name, which is also its `client_id`
    messages:
      case.registered:
        $ref: '#/components/messages/case.registered'
      case.ended:
        $ref: '#/components/messages/case.ended'
      case.reopened:
        $ref: '#/components/messages/case.reopened'
      refusal.announced:
        $ref: '#/components/messages/refusal.announced'
      hearing.answered:
        $ref: '#/components/messages/hearing.answered'
      complaint.registered:
        $ref: '#/components/messages/complaint.registered'
      complaint.forwarded:
        $ref: '#/components/messages/complaint.forwarded'
      complaint.extended:
        $ref: '#/components/messages/complaint.extended'
      complaint.decided:
        $ref: '#/components/messages/complaint.decided'
      complaint.decision-retracted:
        $ref: '#/components/messages/complaint.decision-retracted'
      decision.cancelled:
        $ref: '#/components/messages/decision.cancelled'
      action.done:
        $ref: '#/components/messages/action.done'
      term.missed:
        $ref: '#/components/messages/term.missed'
      term.cleared:
        $ref: '#/components/messages/term.cleared'
      payment.ordered:
        $ref: '#/components/messages/payment.ordered'
      payment.confirmed:
        $ref: '#/components/messages/payment.confirmed'
      payment.returned:
        $ref: '#/components/messages/payment.returned'
      grant.stopped:
        $ref: '#/components/messages/grant.stopped'
      grant.resumed:
        $ref: '#/components/messages/grant.resumed'
      grant.replaced:
        $ref: '#/components/messages/grant.replaced'
      grant.reinstated:
        $ref: '#/components/messages/grant.reinstated'
      question.asked:
        $ref: '#/components/messages/question.asked'
      evaluation.approved:
        $ref: '#/components/messages/evaluation.approved'
      person.erased:
        $ref: '#/components/messages/person.erased'
operations:
  paging:
    action: send
    channel:
      $ref: '#/channels/paging'
    bindings:
      http:
        method: GET
        query:
          type: object
          properties:
            after:
              type: string
            limit:
              type: integer
              minimum: 1
              default: 100
  webhook:
    action: send
    channel:
      $ref: '#/channels/webhook'
    bindings:
      http:
        method: POST
  kafka:
    action: send
    channel:
      $ref: '#/channels/kafka'
    bindings:
      kafka: {}
components:
  messages:
    case.registered:
      name: reglament.case.registered.v1
      summary: An application was registered.
      x-rights:
      - cases
      - applications
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.case.registered.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              due:
                anyOf:
                - format: date-time
                  type: string
                - type: 'null'
                description: The deadline of the whole service, if the act sets one
                title: Due
              anew_of:
                anyOf:
                - format: uuid
                  type: string
                - type: 'null'
                default: null
                description: 'Only in a successor: the id of the case whose cancelled decision it makes again'
                title: Anew Of
            required:
            - number
            - procedure
            - provider
            - due
            title: CaseRegisteredData
            type: object
      examples:
      - name: case.registered
        payload:
          specversion: '1.0'
          id: 4149a0a8-ddec-51e7-a695-8920cc3ac168
          source: https://grants.example.kz
          type: reglament.case.registered.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            due: '2020-02-10T12:30:00Z'
    case.ended:
      name: reglament.case.ended.v1
      summary: The case ended. This is the one way to learn its result. `sum` is what was granted in all. A successor's sum
        includes what its earlier cases had granted, so it replaces theirs.
      x-rights:
      - cases
      - applications
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.case.ended.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              outcome:
                description: An end of the procedure, such as `contract`, `refused`, `withdrawn`, `declined` or `closed`
                title: Outcome
                type: string
              sum:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: Tenge with two decimals. Only agencies with the right `money` or `pay` get this field. It is
                  null if no money is involved, or if the applicant's data was erased.
                title: Sum
              anew_of:
                anyOf:
                - format: uuid
                  type: string
                - type: 'null'
                default: null
                description: 'Only in a successor: the id of the case whose cancelled decision it makes again'
                title: Anew Of
            required:
            - number
            - procedure
            - provider
            - outcome
            title: CaseEndedData
            type: object
      examples:
      - name: case.ended
        payload:
          specversion: '1.0'
          id: e2814f51-66fb-57b2-80a1-0655b1411ac9
          source: https://grants.example.kz
          type: reglament.case.ended.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            outcome: contract
            sum: '2500000.00'
    case.reopened:
      name: reglament.case.reopened.v1
      summary: A correction undid the case's end. `outcome` and `sum` are those that no longer stand.
      x-rights:
      - cases
      - applications
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.case.reopened.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              outcome:
                description: An end of the procedure, such as `contract`, `refused`, `withdrawn`, `declined` or `closed`
                title: Outcome
                type: string
              sum:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: Tenge with two decimals. Only agencies with the right `money` or `pay` get this field. It is
                  null if no money is involved, or if the applicant's data was erased.
                title: Sum
            required:
            - number
            - procedure
            - provider
            - outcome
            title: CaseReopenedData
            type: object
      examples:
      - name: case.reopened
        payload:
          specversion: '1.0'
          id: 625ceb1e-a8c0-57cc-a6a6-6efe24bf2a53
          source: https://grants.example.kz
          type: reglament.case.reopened.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            outcome: refused
            sum: null
    refusal.announced:
      name: reglament.refusal.announced.v1
      summary: 'The applicant was told of an intended refusal and may object. This is no result: the case may still be granted.
        The event is sent again if the ground changes, or if the periods move because a letter arrived later.'
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.refusal.announced.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              object_until:
                format: date-time
                title: Object Until
                type: string
              refuse_from:
                format: date-time
                title: Refuse From
                type: string
            required:
            - number
            - procedure
            - provider
            - object_until
            - refuse_from
            title: RefusalAnnouncedData
            type: object
      examples:
      - name: refusal.announced
        payload:
          specversion: '1.0'
          id: 1844a6ac-20cd-5ae6-8a1d-370747953695
          source: https://grants.example.kz
          type: reglament.refusal.announced.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            object_until: '2019-12-18T12:30:00Z'
            refuse_from: '2019-12-19T03:00:00Z'
    hearing.answered:
      name: reglament.hearing.answered.v1
      summary: The applicant objected to an announced refusal, or waived the hearing.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.hearing.answered.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              answer:
                title: Answer
                type: string
                x-extensible-enum:
                - objection
                - waiver
            required:
            - number
            - procedure
            - provider
            - answer
            title: HearingAnsweredData
            type: object
      examples:
      - name: hearing.answered
        payload:
          specversion: '1.0'
          id: 287d63f2-75e6-5427-ae4f-ddeb964233ed
          source: https://grants.example.kz
          type: reglament.hearing.answered.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            answer: objection
    complaint.registered:
      name: reglament.complaint.registered.v1
      summary: The applicant complained. `due` is the deadline of the answer.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.complaint.registered.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              complaint:
                description: The complaint's number
                title: Complaint
                type: string
              about:
                description: '`decision`, `stop` or `silence`'
                title: About
                type: string
              late:
                description: The complaint came after the time to complain
                title: Late
                type: boolean
              due:
                format: date-time
                title: Due
                type: string
            required:
            - number
            - procedure
            - provider
            - complaint
            - about
            - late
            - due
            title: ComplaintRegisteredData
            type: object
      examples:
      - name: complaint.registered
        payload:
          specversion: '1.0'
          id: bf47e40e-e8f4-5285-b0c6-e4cce1a89be5
          source: https://grants.example.kz
          type: reglament.complaint.registered.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            complaint: REG/2019/C000001
            about: decision
            late: false
            due: '2019-12-23T12:30:00Z'
    complaint.forwarded:
      name: reglament.complaint.forwarded.v1
      summary: The provider passed the complaint to the higher body.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.complaint.forwarded.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              complaint:
                description: The complaint's number
                title: Complaint
                type: string
            required:
            - number
            - procedure
            - provider
            - complaint
            title: ComplaintForwardedData
            type: object
      examples:
      - name: complaint.forwarded
        payload:
          specversion: '1.0'
          id: 69bee9e4-6ad1-54ac-9ba7-948aca33edea
          source: https://grants.example.kz
          type: reglament.complaint.forwarded.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            complaint: REG/2019/C000001
    complaint.extended:
      name: reglament.complaint.extended.v1
      summary: The deadline of the complaint's answer moved to `due`.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.complaint.extended.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              complaint:
                description: The complaint's number
                title: Complaint
                type: string
              due:
                format: date-time
                title: Due
                type: string
            required:
            - number
            - procedure
            - provider
            - complaint
            - due
            title: ComplaintExtendedData
            type: object
      examples:
      - name: complaint.extended
        payload:
          specversion: '1.0'
          id: 179ff9cf-6573-53bc-95c7-33da5d5f9d3d
          source: https://grants.example.kz
          type: reglament.complaint.extended.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            complaint: REG/2019/C000001
            due: '2020-01-10T12:30:00Z'
    complaint.decided:
      name: reglament.complaint.decided.v1
      summary: The complaint has ended. The event is sent again if a court decides on it later.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.complaint.decided.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              complaint:
                description: The complaint's number
                title: Complaint
                type: string
              outcome:
                description: '`cancelled` if it was satisfied, or else `dismissed` or `unconsidered`'
                title: Outcome
                type: string
            required:
            - number
            - procedure
            - provider
            - complaint
            - outcome
            title: ComplaintDecidedData
            type: object
      examples:
      - name: complaint.decided
        payload:
          specversion: '1.0'
          id: ff0e0ddc-ac7e-57f3-9caa-52e7f8160a87
          source: https://grants.example.kz
          type: reglament.complaint.decided.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            complaint: REG/2019/C000001
            outcome: cancelled
    complaint.decision-retracted:
      name: reglament.complaint.decision-retracted.v1
      summary: The latest `complaint.decided` was recorded by mistake. The complaint stands as it did before that event.
      x-rights:
      - cases
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.complaint.decision-retracted.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              complaint:
                description: The complaint's number
                title: Complaint
                type: string
            required:
            - number
            - procedure
            - provider
            - complaint
            title: ComplaintDecisionRetractedData
            type: object
      examples:
      - name: complaint.decision-retracted
        payload:
          specversion: '1.0'
          id: 63a1ba22-99a8-5471-89c2-9c0179b2fb6e
          source: https://grants.example.kz
          type: reglament.complaint.decision-retracted.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            complaint: REG/2019/C000001
    decision.cancelled:
      name: reglament.decision.cancelled.v1
      summary: The case's decision was cancelled. The case stays ended, and what it granted goes on until it is replaced.
      x-rights:
      - cases
      - applications
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.decision.cancelled.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              successor:
                format: uuid
                title: Successor
                type: string
              successor_number:
                title: Successor Number
                type: string
            required:
            - number
            - procedure
            - provider
            - successor
            - successor_number
            title: DecisionCancelledData
            type: object
      examples:
      - name: decision.cancelled
        payload:
          specversion: '1.0'
          id: e37e36cb-5118-5e10-a36f-ec5c28b93112
          source: https://grants.example.kz
          type: reglament.decision.cancelled.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            successor: 3f1c7a90-52be-5d14-9c08-6a4e7b2d91f5
            successor_number: REG/2019/000214
    action.done:
      name: reglament.action.done.v1
      summary: An action that had a time limit was completed. If it is undone and done anew, the event is sent again.
      x-rights:
      - terms
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.action.done.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              action:
                description: The action's code in the procedure
                title: Action
                type: string
              paragraph:
                anyOf:
                - type: string
                - type: 'null'
                description: The paragraph of the act that prescribes the action
                title: Paragraph
              due:
                format: date-time
                title: Due
                type: string
              late:
                title: Late
                type: boolean
            required:
            - number
            - procedure
            - provider
            - action
            - paragraph
            - due
            - late
            title: ActionDoneData
            type: object
      examples:
      - name: action.done
        payload:
          specversion: '1.0'
          id: fcbdc1d4-382c-5a79-b8a7-0467553a5913
          source: https://grants.example.kz
          type: reglament.action.done.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            action: check
            paragraph: §5.2
            due: '2019-12-13T12:30:00Z'
            late: false
    term.missed:
      name: reglament.term.missed.v1
      summary: An action's deadline passed before it was done. The action `total` is the whole service.
      x-rights:
      - terms
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.term.missed.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              action:
                description: The action's code in the procedure
                title: Action
                type: string
              due:
                format: date-time
                title: Due
                type: string
            required:
            - number
            - procedure
            - provider
            - action
            - due
            title: TermMissedData
            type: object
      examples:
      - name: term.missed
        payload:
          specversion: '1.0'
          id: f628a863-359c-58d4-ab97-63ff4fbb7599
          source: https://grants.example.kz
          type: reglament.term.missed.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            action: check
            due: '2019-12-11T12:30:00Z'
    term.cleared:
      name: reglament.term.cleared.v1
      summary: 'An earlier `term.missed` was wrong: the action was done in time, or its deadline had moved.'
      x-rights:
      - terms
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.term.cleared.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              action:
                description: The action's code in the procedure
                title: Action
                type: string
              due:
                format: date-time
                title: Due
                type: string
            required:
            - number
            - procedure
            - provider
            - action
            - due
            title: TermClearedData
            type: object
      examples:
      - name: term.cleared
        payload:
          specversion: '1.0'
          id: 2761c58b-f954-5bc4-acec-093aaf2dc602
          source: https://grants.example.kz
          type: reglament.term.cleared.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            action: check
            due: '2019-12-11T12:30:00Z'
    payment.ordered:
      name: reglament.payment.ordered.v1
      summary: A payment order is ready. A pay list belongs to no case, so it has no `number` and no `procedure`.
      x-rights:
      - pay
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.payment.ordered.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                title: Number
              procedure:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                title: Procedure
              provider:
                title: Provider
                type: string
              order:
                description: The path at which the order's lines are read
                title: Order
                type: string
              lines:
                description: The number of lines in the agency's procedures
                title: Lines
                type: integer
              sum:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: Tenge with two decimals. Only agencies with the right `money` or `pay` get this field. It is
                  null if no money is involved, or if the applicant's data was erased.
                title: Sum
            required:
            - provider
            - order
            - lines
            title: PaymentOrderedData
            type: object
      examples:
      - name: payment.ordered
        payload:
          specversion: '1.0'
          id: 125b5c8f-2f54-53c0-9253-cea751f01fca
          source: https://grants.example.kz
          type: reglament.payment.ordered.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            order: /api/commission/v1/orders/contracts/9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
            lines: 1
            sum: '2500000.00'
    payment.confirmed:
      name: reglament.payment.confirmed.v1
      summary: The treasury reported a payment as made. On a list of recipients, each person's payment is one event.
      x-rights:
      - money
      - pay
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.payment.confirmed.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              sum:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: Tenge with two decimals. Only agencies with the right `money` or `pay` get this field. It is
                  null if no money is involved, or if the applicant's data was erased.
                title: Sum
            required:
            - number
            - procedure
            - provider
            title: PaymentConfirmedData
            type: object
      examples:
      - name: payment.confirmed
        payload:
          specversion: '1.0'
          id: 785f7bd3-0406-5b8d-b1a5-4baa18d72f4c
          source: https://grants.example.kz
          type: reglament.payment.confirmed.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            sum: '2500000.00'
    payment.returned:
      name: reglament.payment.returned.v1
      summary: A payment came back from the bank, and is due again.
      x-rights:
      - money
      - pay
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.payment.returned.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              sum:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: Tenge with two decimals. Only agencies with the right `money` or `pay` get this field. It is
                  null if no money is involved, or if the applicant's data was erased.
                title: Sum
            required:
            - number
            - procedure
            - provider
            title: PaymentReturnedData
            type: object
      examples:
      - name: payment.returned
        payload:
          specversion: '1.0'
          id: c59a1965-19b8-561f-803b-e26bb8127666
          source: https://grants.example.kz
          type: reglament.payment.returned.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            sum: '2500000.00'
    grant.stopped:
      name: reglament.grant.stopped.v1
      summary: A granted benefit stops on the day `since`. On a list of recipients, it is one person's benefit.
      x-rights:
      - money
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.grant.stopped.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              since:
                format: date
                title: Since
                type: string
            required:
            - number
            - procedure
            - provider
            - since
            title: GrantStoppedData
            type: object
      examples:
      - name: grant.stopped
        payload:
          specversion: '1.0'
          id: c02e5906-7133-5e5a-b7b2-0da80a506eb7
          source: https://grants.example.kz
          type: reglament.grant.stopped.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            since: '2019-12-01'
    grant.resumed:
      name: reglament.grant.resumed.v1
      summary: 'A stop was a mistake: the benefit is valid again from `since`, the day on which it had been stopped.'
      x-rights:
      - money
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.grant.resumed.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              since:
                format: date
                title: Since
                type: string
            required:
            - number
            - procedure
            - provider
            - since
            title: GrantResumedData
            type: object
      examples:
      - name: grant.resumed
        payload:
          specversion: '1.0'
          id: 45096a39-3005-5197-afab-58f3d998f894
          source: https://grants.example.kz
          type: reglament.grant.resumed.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            since: '2019-12-01'
    grant.replaced:
      name: reglament.grant.replaced.v1
      summary: The successor's benefit replaces this case's, under which nothing more is paid.
      x-rights:
      - money
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.grant.replaced.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              successor:
                format: uuid
                title: Successor
                type: string
              successor_number:
                title: Successor Number
                type: string
            required:
            - number
            - procedure
            - provider
            - successor
            - successor_number
            title: GrantReplacedData
            type: object
      examples:
      - name: grant.replaced
        payload:
          specversion: '1.0'
          id: c4de28b4-559a-5659-ab1b-908859b222ea
          source: https://grants.example.kz
          type: reglament.grant.replaced.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            successor: 3f1c7a90-52be-5d14-9c08-6a4e7b2d91f5
            successor_number: REG/2019/000214
    grant.reinstated:
      name: reglament.grant.reinstated.v1
      summary: The successor's decision was taken back before its notice, so this case's benefit goes on.
      x-rights:
      - money
      - benefits
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.grant.reinstated.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
            required:
            - number
            - procedure
            - provider
            title: GrantReinstatedData
            type: object
      examples:
      - name: grant.reinstated
        payload:
          specversion: '1.0'
          id: 9729ec39-5498-50cd-bf4d-47c286dffeb1
          source: https://grants.example.kz
          type: reglament.grant.reinstated.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
    question.asked:
      name: reglament.question.asked.v1
      summary: An official or the procedure asks one of the questions that the agency answers.
      x-rights:
      - answers
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.question.asked.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
              question:
                title: Question
                type: string
              answer:
                description: The path to which the answer is posted
                title: Answer
                type: string
              amount:
                anyOf:
                - type: string
                - type: 'null'
                default: null
                description: 'Only for `fee-paid`: the fee in tenge'
                title: Amount
            required:
            - number
            - procedure
            - provider
            - question
            - answer
            title: QuestionAskedData
            type: object
      examples:
      - name: question.asked
        payload:
          specversion: '1.0'
          id: 86d4a4a9-8470-5192-bc9a-7694542d9a51
          source: https://grants.example.kz
          type: reglament.question.asked.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
            question: tax-arrears
            answer: /api/agencies/v1/cases/9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4/questions/5b0e41c7-3d92-4f68-a1b5-7c8e9d0f2a36/answer
    evaluation.approved:
      name: reglament.evaluation.approved.v1
      summary: A state body's evaluation sheet was approved. A corrected sheet is a new event with the same `subject`.
      x-rights:
      - evaluations
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.evaluation.approved.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              bin:
                description: The state body's business identification number
                title: Bin
                type: string
              period:
                description: The evaluated year
                title: Period
                type: integer
              part:
                title: Part
                type: string
              total:
                title: Total
                type: integer
              max:
                title: Max
                type: integer
            required:
            - bin
            - period
            - part
            - total
            - max
            title: EvaluationApprovedData
            type: object
      examples:
      - name: evaluation.approved
        payload:
          specversion: '1.0'
          id: a4f3ca0b-d510-509f-b82d-95755a62afb4
          source: https://grants.example.kz
          type: reglament.evaluation.approved.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            bin: '040540001234'
            period: 2018
            part: state-institutions
            total: 71
            max: 100
    person.erased:
      name: reglament.person.erased.v1
      summary: A person was erased whose data the agency was given in this case. The agency must delete its copy. The event
        needs no right, and is sent even if the agency no longer has the procedure.
      x-rights: []
      payload:
        type: object
        required:
        - specversion
        - id
        - source
        - type
        - subject
        - time
        - data
        properties:
          specversion:
            title: Specversion
            type: string
            x-extensible-enum:
            - '1.0'
          id:
            description: The same whenever and however the event is delivered
            format: uuid
            title: Id
            type: string
          source:
            description: The installation
            examples:
            - https://grants.example.kz
            title: Source
            type: string
          type:
            type: string
            const: reglament.person.erased.v1
          subject:
            description: The application's id, unless the event is about a pay list or an evaluation
            title: Subject
            type: string
          time:
            description: When it happened, in legal time
            format: date-time
            title: Time
            type: string
          data:
            properties:
              number:
                description: The application's number
                title: Number
                type: string
              procedure:
                title: Procedure
                type: string
              provider:
                title: Provider
                type: string
            required:
            - number
            - procedure
            - provider
            title: PersonErasedData
            type: object
      examples:
      - name: person.erased
        payload:
          specversion: '1.0'
          id: ff523000-fe7a-5ab6-8319-594dfcf11170
          source: https://grants.example.kz
          type: reglament.person.erased.v1
          subject: 9dad5356-7c1e-4b52-8a3f-0e6d2c91b7a4
          time: '2019-12-12T06:00:00Z'
          data:
            number: REG/2019/000001
            procedure: region-2019/grants
            provider: region
