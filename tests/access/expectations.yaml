# Who may call each operation of the API. Every other caller must be refused.
#
# A line is `METHOD path: callers`, without the service's prefix. The callers are in `callers.py`:
#   clerk, head, applicant …   the holder of this role in the case, provider, account or evaluation that the path names
#   clerk@settlement …         the same role elsewhere: @settlement, @other-settlement, @other-provider, @other, @unrelated
#   clerk*                     every clerk; the answer must hold only the caller's own objects
#   public, logged-in          anybody, and any user with a token
#   outside-agency             another agency's program whose rights cover the case's procedure; it is not `logged-in`
# Another agency's portal is in no line. It may do what its user may as an applicant, except below /sessions and /accounts/me.
# The word `no-example` says that the matrix has no object for which this read succeeds.

groups:
  provider-officials: clerk executor head
  officials: provider-officials secretary clerk@settlement executor@settlement head@settlement
  body: member chair secretary
  file-readers: applicant officials member chair institute-head expert auditor
  summary-readers: officials agency institute-head auditor
  sitting-readers: provider-officials body auditor
  contract-readers: applicant clerk executor head agency institute-head auditor
  payment-readers: provider-officials auditor
  account-readers: executor head auditor
  workers: officials* member* chair* agency* institute-head* expert*
  overseers: operator auditor
  sheet-readers: evaluator evaluated-body auditor
  evaluation-readers: sheet-readers reporter

# Operations that several services have.
shared:
  GET /health: public
  GET /ready: public
  GET /reads: public
  POST /papers/codes/searches: public no-example
  POST /papers/codes/downloads: public
  GET /applications/{application}/commands: logged-in
  POST /applications/{application}/extensions: officials institute-head
  POST /applications/{application}/suspension: officials institute-head
  POST /applications/{application}/resumption: officials institute-head
  POST /applications/{application}/hearing/delivery: officials
  GET /applications/{application}/hearing/paper: applicant officials auditor
  GET /checks/effects: overseers
  GET /checks/facts: overseers
  GET /checks/late: overseers
  GET /checks/papers: overseers
  GET /checks/reactions: overseers
  GET /checks/revocation-lists/{sha256}: overseers no-example
  GET /checks/streams: overseers
  GET /checks/views: overseers
  GET /facts: overseers
  GET /facts/{subject}: overseers
  GET /spans: overseers
  GET /spans/slow-or-failed: overseers
  GET /openings: auditor
  GET /security-log: auditor
  GET /accounts/me/applications: applicant*
  GET /accounts/me/disclosures: applicant*
  GET /parked: overseers
  POST /parked/{reader}/{subject}/retry: operator
  DELETE /parked/{reader}/{subject}/{fact}: operator
  GET /records/parked: overseers
  GET /records/parked/{record}: operator no-example
  DELETE /records/parked/{record}: operator
  POST /records/parked/{record}/retry: operator
  POST /views/{view}/rebuild: operator
  GET /views/{view}/rebuild: operator no-example

agencies:
  POST /token: public
  POST /lookups: outside-agency*
  GET /cases/{application}/people: outside-agency
  POST /cases/{application}/questions/{asked}/answer: outside-agency
  GET /cases/{application}/benefits: outside-agency
  GET /cases/{application}/application: outside-agency
  GET /cases/{application}/application/form: outside-agency
  GET /cases/{application}/application/documents/{digest}: outside-agency
  GET /asyncapi.yaml: public
  GET /events: outside-agency*

intake:
  POST /incomplete-packages: officials*
  GET /incomplete-packages: officials* auditor
  POST /incomplete-packages/searches: officials* auditor
  GET /incomplete-packages/mine: applicant*
  GET /incomplete-packages/{package}: applicant provider-officials secretary auditor
  GET /incomplete-packages/{package}/paper: applicant provider-officials secretary auditor
  POST /drafts/{draft}/incomplete-package: applicant
  GET /agencies: overseers
  POST /agencies: operator
  GET /agencies/{name}: overseers no-example
  PATCH /agencies/{name}: operator
  POST /agencies/{name}/renewals: operator
  POST /agencies/{name}/resumption: operator
  POST /agencies/{name}/end: operator

  GET /installation: public
  POST /installation/operator: public

  GET /sessions/ways: public
  GET /sessions/authority: public
  POST /sessions: public
  POST /sessions/certificate: public
  POST /sessions/challenges: public
  POST /sessions/renewals: public
  GET /sessions: logged-in
  POST /sessions/current/end: logged-in stranger
  POST /sessions/others/end: logged-in
  POST /sessions/{session}/end: logged-in

  POST /sessions/second-factor: public
  POST /second-factor/enrolments: public
  POST /second-factor/confirmations: public
  GET /accounts/me/second-factor: logged-in
  POST /accounts/me/second-factor/tickets: logged-in
  POST /accounts/me/second-factor/recovery-codes: logged-in
  POST /accounts/me/second-factor/removal: logged-in
  POST /accounts/{account}/second-factor/reset: operator

  POST /accounts/claims: public
  POST /accounts/passwords: public
  GET /accounts/me: logged-in
  GET /accounts/me/security: logged-in
  GET /counter-requests: clerk* head*
  GET /current-work: provider-officials*
  POST /accounts/me/contact: logged-in
  POST /accounts/me/password: logged-in
  POST /accounts/first-codes: clerk*

  GET /accounts: overseers
  POST /accounts: operator
  POST /accounts/codes: operator
  POST /accounts/imports: operator
  GET /accounts/imports/template.xlsx: operator
  GET /accounts/commands: overseers
  POST /accounts/searches: overseers
  GET /accounts/{account}: overseers
  GET /accounts/{account}/commands: overseers
  GET /accounts/{account}/role-history: auditor
  GET /officials/names: auditor
  POST /accounts/{account}/codes: operator
  POST /accounts/{account}/contact: operator
  POST /accounts/{account}/grants: operator
  PUT /accounts/{account}/grants: operator
  POST /accounts/{account}/name: operator
  POST /accounts/{account}/password: operator
  POST /accounts/{account}/revocations: operator
  POST /persons/{account}/erasure: operator
  GET /posts: overseers
  GET /people: officials* institute-head* operator

  GET /executors/{executor}/absences: head
  POST /executors/{executor}/absences: head
  POST /executors/{executor}/return: head

  GET /acts: operator
  POST /acts: operator
  POST /acts/checks: operator
  GET /acts/{act}/archive: operator no-example
  POST /acts/{act}/figures: operator
  GET /procedures: public
  GET /procedures/{act}/{procedure}: public
  GET /procedures/{act}/{procedure}/guide: public
  POST /procedures/{act}/{procedure}/estimates: public no-example
  GET /procedures/{act}/{procedure}/diagrams: public
  GET /procedures/{act}/{procedure}/diagrams/{diagram}: public
  GET /procedures/{act}/{procedure}/commands: logged-in
  POST /procedures/{act}/{procedure}/calls: operator
  POST /procedures/{act}/{procedure}/takeover: operator
  GET /procedures/{act}/{procedure}/values: operator
  POST /procedures/{act}/{procedure}/values/checks: operator
  POST /procedures/{act}/{procedure}/amendments: operator

  GET /backups: overseers
  GET /restoration: public
  GET /new-year/{year}: head* operator
  GET /calendars/{name}/years/{year}: head* operator
  POST /calendars/{name}/amendments: operator

  GET /applications/{application}/history: provider-officials secretary auditor
  POST /applicants/searches: officials*
  GET /offices: public
  GET /offices/{office}/details: public
  PUT /offices/{office}/details: head operator

  GET /papers/key: public
  POST /papers/checks: public

  GET /drafts: applicant*
  POST /drafts: applicant*
  GET /drafts/{draft}: applicant
  GET /drafts/{draft}/commands: applicant
  GET /drafts/{draft}/documents/{digest}: applicant
  GET /drafts/{draft}/paper: applicant
  POST /drafts/{draft}/documents: applicant
  POST /drafts/{draft}/end: applicant
  POST /drafts/{draft}/filing: applicant
  POST /drafts/{draft}/own-data: applicant
  POST /drafts/{draft}/package: applicant
  POST /drafts/{draft}/project: applicant
  POST /drafts/{draft}/representative: applicant

  POST /documents: officials* applicant*
  POST /applications: officials
  GET /applications: officials* overseers
  GET /applications/counts: officials* overseers
  GET /register/report: officials* overseers
  GET /register/report/actions/{act}/{procedure}: officials* overseers
  GET /register/report/export: officials* overseers
  GET /statistics: public
  POST /applications/searches: officials* auditor
  GET /register: officials* overseers
  GET /register/choices: officials* overseers
  GET /register/complaints: officials* overseers
  POST /register/complaints/searches: officials* auditor
  GET /register/complaints/overdue: officials* overseers
  GET /register/counts: officials* overseers
  GET /register/examinations: institute-head* expert*
  GET /register/examinations/counts: institute-head* expert*
  GET /register/examinations/export: institute-head* expert*
  POST /register/examinations/searches: institute-head* expert*
  GET /register/export: officials* overseers
  POST /register/searches: officials* auditor
  GET /applications/{application}: file-readers
  GET /applications/{application}/papers: file-readers
  GET /applications/{application}/application/paper: file-readers
  GET /applications/{application}/receipt/paper: file-readers
  GET /applications/{application}/refusal/paper: file-readers
  GET /applications/{application}/correspondence/paper: applicant officials auditor
  GET /applications/{application}/documents/{digest}: file-readers
  GET /applications/{application}/receipt: clerk clerk@settlement
  GET /applications/{application}/facts: head overseers
  POST /applications/{application}/admission: officials
  POST /applications/{application}/correction-requests: officials
  POST /applications/{application}/executor: officials
  POST /applications/{application}/materials: officials
  POST /applications/{application}/missed-documents: officials
  POST /applications/{application}/refusal: officials
  POST /applications/{application}/documents: applicant officials expert
  POST /applications/{application}/brought-documents: applicant clerk clerk@settlement
  POST /applications/{application}/corrected-documents: applicant clerk clerk@settlement
  POST /applications/{application}/withdrawal: applicant clerk clerk@settlement
  POST /applications/{application}/hearing/announcements: officials
  POST /applications/{application}/hearing/objections: applicant clerk clerk@settlement
  POST /applications/{application}/hearing/waiver: applicant clerk clerk@settlement
  POST /applications/{application}/messages: applicant officials expert
  GET /applications/{application}/messages: applicant officials institute-head expert auditor
  POST /applications/{application}/replacements: applicant clerk clerk@settlement
  POST /applications/{application}/complaints: applicant clerk
  POST /applications/{application}/complaints/{complaint}/passing-on: clerk
  POST /applications/{application}/complaints/{complaint}/extension: clerk
  POST /applications/{application}/complaints/{complaint}/satisfaction: head
  POST /applications/{application}/complaints/{complaint}/decisions: clerk
  POST /applications/{application}/complaints/{complaint}/decisions/{ordinal}/retraction: clerk
  POST /applications/{application}/complaints/{complaint}/withdrawal: applicant clerk
  GET /applications/{application}/complaints: applicant officials auditor
  GET /applications/{application}/complaints/{complaint}/receipt/paper: applicant officials auditor
  GET /applications/{application}/complaints/{complaint}/decisions/{ordinal}/paper: applicant officials auditor
  POST /applications/{application}/questions: executor
  GET /applications/{application}/questions: file-readers
  POST /applications/{application}/notes: officials
  GET /applications/{application}/notes: officials auditor
  POST /applications/{application}/documents/{digest}/removal: provider-officials clerk@settlement
  POST /applications/{application}/cancellation: head
  POST /applications/{application}/revocation/announcement: head
  POST /applications/{application}/revocation/dropping: head
  POST /applications/{application}/revocation: head
  GET /applications/{application}/revocation/announcement/paper: applicant officials auditor no-example
  GET /applications/{application}/revocation/paper: applicant officials auditor no-example
  POST /applications/{application}/demands/announcement: head
  POST /applications/{application}/demands: head
  POST /applications/{application}/demands/{demand}/withdrawal: head
  GET /applications/{application}/demands/{demand}/paper: applicant officials auditor no-example
  GET /applications/{application}/obligations: applicant officials auditor
  POST /applications/{application}/obligations/{review}/reports: applicant clerk executor clerk@settlement executor@settlement
  POST /applications/{application}/obligations/{review}/acceptance: executor
  POST /applications/{application}/obligations/{review}/breach: executor
  POST /applications/{application}/obligations/{review}/return: executor
  POST /applications/{application}/obligations/{review}/excusal: head
  POST /applications/{application}/obligations/{review}/reopening: head
  POST /applications/{application}/obligations/{review}/extension: head
  POST /applications/{application}/annulment: provider-officials clerk@settlement
  POST /applications/{application}/takeover/reversal: head
  POST /providers/{provider}/imports/checks: head
  POST /providers/{provider}/imports: head
  POST /providers/{provider}/imports/tables/checks: head
  POST /providers/{provider}/imports/tables: head
  GET /providers/{provider}/imports/tables/template.xlsx: head
  GET /providers/{provider}/imports: account-readers
  GET /providers/{provider}/imports/{key}: account-readers no-example
  POST /providers/{provider}/imports/{key}/approval: executor head
  POST /providers/{provider}/imports/{key}/rejection: executor head
  POST /providers/{provider}/imports/{key}/reversals/{record}/approval: executor head
  POST /providers/{provider}/imports/{key}/reversals/{record}/rejection: executor head
  POST /providers/{provider}/spendings/{record}/reversal: head
  POST /applications/{application}/corrections: clerk clerk@settlement
  POST /applications/{application}/password-code: clerk clerk@settlement
  POST /applications/{application}/counter-requests/confirmations: clerk head
  POST /applications/{application}/counter-requests/refusals: clerk head
  POST /applications/{application}/representative: clerk clerk@settlement

  GET /applications/{application}/people: applicant officials auditor
  GET /applications/{application}/people/repeated: applicant officials auditor
  GET /applications/{application}/people/struck: applicant officials auditor
  GET /applications/{application}/people/letters: officials
  GET /applications/{application}/people/template.xlsx: officials*
  POST /applications/{application}/people: officials
  POST /applications/{application}/people/copy: officials
  POST /applications/{application}/people/struck: officials

expertise:
  GET /applications/{application}/papers: file-readers
  GET /applications/{application}/conclusions: file-readers
  GET /applications/{application}/conclusions/{position}/paper: executor head body institute-head expert auditor
  GET /applications/{application}/conclusions/{position}/copy/paper: applicant provider-officials body institute-head expert auditor
  GET /applications/{application}/reports/{step}/paper: file-readers
  POST /applications/{application}/income: officials
  POST /applications/{application}/income/corrections: officials
  POST /applications/{application}/inquiries: officials
  POST /applications/{application}/inquiries/letters: officials
  GET /applications/{application}/inquiries/letters/{position}/paper: file-readers no-example
  POST /applications/{application}/passed-papers: officials
  POST /applications/{application}/reports: officials
  POST /applications/{application}/reports/corrections: officials

  GET /expertises: executor* head* institute-head* expert* auditor
  GET /expertises/{application}: executor head institute-head expert auditor
  POST /expertises/{application}/experts: institute-head
  POST /expertises/{application}/experts/{expert}/replacement: institute-head
  POST /expertises/{application}/conclusion: expert
  POST /expertises/{application}/conclusion/corrections: expert
  POST /expertises/{application}/conflicts: expert
  PUT /expertises/{application}/draft: expert
  POST /expertises/{application}/opinions: expert

commission:
  GET /applications/{application}/papers: logged-in
  GET /waiting: body* head* agency* institute-head* applicant*
  GET /current-work: officials* body*

  GET /bodies: provider-officials* body* overseers
  GET /bodies/{body}: provider-officials* body* overseers
  GET /bodies/commands: overseers
  GET /bodies/{body}/commands: overseers
  POST /bodies: operator
  POST /bodies/{body}/appointments: operator
  POST /bodies/{body}/appointments-by-name: operator
  POST /bodies/{body}/reliefs: operator

  GET /convocations: body*
  GET /convocations/{sitting}: member chair
  GET /sittings: sitting-readers*
  POST /sittings: provider-officials secretary
  GET /sittings/{sitting}: sitting-readers
  GET /sittings/{sitting}/calendar: sitting-readers
  GET /sittings/{sitting}/commands: logged-in
  GET /sittings/{sitting}/items/{application}/conclusions: sitting-readers
  GET /sittings/{sitting}/items/{application}/paper: sitting-readers
  GET /applications/{application}/sittings/{sitting}/protocol/paper: applicant provider-officials auditor
  GET /applications/{application}/sittings/{sitting}/annex/paper: applicant provider-officials auditor
  GET /sittings/{sitting}/protocol: sitting-readers
  GET /sittings/{sitting}/protocol/paper: sitting-readers
  GET /sittings/{sitting}/protocol/packet: sitting-readers
  WEBSOCKET /sittings/{sitting}/live: sitting-readers
  POST /sittings/{sitting}/cancellation: provider-officials secretary
  POST /sittings/{sitting}/postponement: provider-officials secretary
  POST /sittings/{sitting}/items: provider-officials secretary
  POST /sittings/{sitting}/items/{application}/removal: provider-officials secretary
  POST /sittings/{sitting}/items/{application}/transfer: provider-officials secretary
  POST /sittings/{sitting}/roll-call: secretary
  POST /sittings/{sitting}/results: secretary
  GET /sittings/{sitting}/results: secretary
  POST /sittings/{sitting}/results/preview: secretary
  POST /sittings/{sitting}/items/{application}/revote: secretary
  POST /sittings/{sitting}/items/{application}/announcement: secretary
  POST /sittings/{sitting}/items/{application}/answers: secretary
  POST /sittings/{sitting}/items/{application}/deferral: secretary
  GET /sittings/{sitting}/refused-items: sitting-readers
  POST /sittings/{sitting}/items/{application}/decision: secretary
  POST /sittings/{sitting}/items/{application}/note: secretary
  POST /sittings/{sitting}/items/{application}/proposal: secretary
  POST /sittings/{sitting}/items/{application}/recusals/{member}: body
  POST /sittings/{sitting}/items/{application}/votes: body
  GET /sittings/{sitting}/points: body
  POST /sittings/{sitting}/points: secretary
  POST /sittings/{sitting}/items/{application}/points: body
  POST /sittings/{sitting}/items/{application}/added-points: secretary
  POST /sittings/{sitting}/items/{application}/exclusion: secretary
  POST /sittings/{sitting}/items/{application}/reinstatement: secretary
  GET /applications/{application}/merits: officials member chair institute-head expert auditor
  GET /merits: provider-officials* auditor
  POST /sittings/{sitting}/corrections/{application}/points: secretary
  GET /sittings/{sitting}/ranking: sitting-readers
  POST /sittings/{sitting}/ranking: secretary
  GET /calls: payment-readers*
  GET /grant-totals: payment-readers*
  GET /calls/{act}/{procedure}/{call}: payment-readers
  GET /calls/{act}/{procedure}/{call}/grants: payment-readers
  GET /calls/{act}/{procedure}/{call}/workbook: payment-readers
  GET /calls/{act}/{procedure}/{call}/orders-to-pay: account-readers
  POST /calls/{act}/{procedure}/{call}/orders-to-pay: executor
  POST /sittings/{sitting}/corrections/roll-call: secretary
  POST /sittings/{sitting}/corrections/{application}/note: secretary
  POST /sittings/{sitting}/corrections/{application}/reasons: secretary
  POST /sittings/{sitting}/corrections/{application}/vote: secretary
  POST /sittings/{sitting}/protocol: secretary
  POST /sittings/{sitting}/protocol/refusals: secretary
  POST /sittings/{sitting}/protocol/paper-signatures: secretary
  POST /sittings/{sitting}/protocol/scans: secretary
  GET /sittings/{sitting}/protocol/scans/{file}: sitting-readers no-example
  POST /sittings/{sitting}/protocol/approval: body
  POST /sittings/{sitting}/protocol/signatures: body

  GET /determinations/{application}/paper: applicant officials auditor
  POST /determinations/{application}/grant: officials
  POST /determinations/{application}/refusal: officials
  POST /determinations/{application}/announcements: officials
  POST /determinations/{application}/referral: officials
  GET /applications/{application}/calculations: applicant officials auditor
  GET /applications/{application}/benefit-review: officials auditor
  POST /applications/{application}/benefit-review/closure: officials
  POST /applications/{application}/benefit-review/list-recalculation: officials
  GET /benefit-reviews: officials*
  GET /benefit-reviews/count: officials*
  GET /benefit-reviews/commands: officials*
  POST /payments/{provider}/figure-corrections: head
  POST /determinations/{application}/recalculations: officials
  POST /determinations/{application}/reductions/{reduction}/undoing: officials
  GET /determinations/{application}/recalculations/{ordinal}/paper: applicant officials auditor no-example
  POST /determinations/{application}/corrections/grant: officials
  POST /determinations/{application}/corrections/refusal: officials

  GET /results/{application}: applicant provider-officials secretary auditor
  GET /results/{application}/papers/{paper}: applicant provider-officials secretary auditor
  POST /results/{application}: provider-officials secretary
  POST /results/{application}/issue: provider-officials secretary
  POST /results/{application}/registration: provider-officials secretary
  POST /results/{application}/signature: provider-officials secretary

  GET /procedures/{act}/{procedure}/sample-contract: operator
  GET /procedures/{act}/{procedure}/standard-terms: operator
  POST /procedures/{act}/{procedure}/standard-terms: operator
  POST /procedures/{act}/{procedure}/standard-terms/removal: operator
  GET /contracts/{application}: contract-readers
  GET /contracts/{application}/paper: contract-readers
  GET /contracts/{application}/scan: contract-readers no-example
  POST /contracts/{application}/signatures: applicant head agency institute-head
  POST /contracts/{application}/paper-signature: clerk
  POST /contracts/{application}/scan: clerk
  POST /contracts/{application}/decline: applicant clerk
  POST /contracts/{application}/closure: head
  PUT /contracts/{application}/requisites: applicant clerk head
  GET /contracts/{application}/money: payment-readers
  PUT /contracts/{application}/account: executor
  POST /contracts/{application}/payments: executor
  POST /contracts/{application}/returns: executor
  POST /contracts/{application}/repayments: executor
  POST /contracts/{application}/write-offs: executor
  POST /contracts/{application}/reversals: executor
  POST /contracts/{application}/restoration: executor
  POST /applications/{application}/demand-liftings: executor
  GET /applications/{application}/verdict: provider-officials auditor

  GET /budgets/{provider}/{year}: payment-readers
  PUT /budgets/{provider}/{year}: head
  GET /new-year/{year}: head* operator
  GET /budgets: payment-readers* operator
  GET /budgets/{provider}/commands: payment-readers
  GET /payments: payment-readers*
  GET /payments/{provider}: payment-readers
  GET /payments/{provider}/commands: payment-readers
  GET /payments/{provider}/entitlements: payment-readers
  GET /payments/{provider}/pay-lists/{number}: account-readers
  POST /payments/{provider}/pay-lists: executor
  GET /payments/{provider}/confirmations: account-readers
  GET /payments/{provider}/contracts: payment-readers
  GET /payments/{provider}/review: head auditor
  GET /checks/unsettled: overseers
  GET /benefit-report: officials* auditor
  GET /payments/{provider}/statement: head auditor
  GET /payments/{provider}/statement/entries: head auditor
  GET /payments/{provider}/statement.xlsx: head auditor
  GET /payments/{provider}/circumstances/template.xlsx: payment-readers
  POST /payments/{provider}/circumstances: executor
  POST /payments/{provider}/circumstances/lifted: executor
  POST /payments/{provider}/circumstances/tables: executor

  GET /orders/contracts/{application}: outside-agency
  POST /orders/contracts/{application}/outcomes: outside-agency
  GET /orders/contracts/{application}/outcomes: payment-readers
  GET /orders/contracts/{application}/repeats/{number}: outside-agency
  POST /orders/contracts/{application}/repeats/{number}/outcomes: outside-agency
  GET /orders/contracts/{application}/repeats/{number}/outcomes: payment-readers
  GET /orders/pay-lists/{provider}/{number}: outside-agency
  POST /orders/pay-lists/{provider}/{number}/outcomes: outside-agency
  GET /orders/pay-lists/{provider}/{number}/outcomes: payment-readers
  GET /orders/lists/{application}: outside-agency
  POST /orders/lists/{application}/outcomes: outside-agency
  GET /orders/lists/{application}/outcomes: payment-readers

  GET /entitlements/{entitlement}: payment-readers
  GET /entitlements/{entitlement}/outcomes: payment-readers
  GET /entitlements/{entitlement}/commands: payment-readers
  PUT /entitlements/{entitlement}/account: executor
  PUT /entitlements/{entitlement}/cash: executor
  POST /entitlements/{entitlement}/payments: executor
  POST /entitlements/{entitlement}/resumption: executor
  POST /entitlements/{entitlement}/returns: executor
  POST /entitlements/{entitlement}/returns/undone: executor
  POST /entitlements/{entitlement}/sent-back: executor
  POST /entitlements/{entitlement}/sent-back/confirmation: executor
  POST /entitlements/{entitlement}/arrival: executor
  POST /entitlements/{entitlement}/sent-back/undone: executor
  POST /entitlements/{entitlement}/stop: executor
  POST /entitlements/{entitlement}/write-offs: executor
  POST /entitlements/{entitlement}/write-offs/undone: executor
  POST /entitlements/{entitlement}/balance-correction: executor
  GET /applications/{application}/balance: applicant payment-readers

  GET /confirmations/{confirmation}: account-readers
  GET /confirmations/{confirmation}/commands: account-readers
  POST /confirmations/{confirmation}/approval: executor head
  POST /confirmations/{confirmation}/rejection: executor head

  GET /lists/{application}/pay-list.xlsx: account-readers
  GET /lists/{application}/granting: payment-readers
  GET /lists/{application}/unbanked: payment-readers
  POST /lists/{application}/payment: officials
  POST /lists/{application}/sent-back: executor

notification:
  GET /applications/{application}: summary-readers operator
  GET /applications/{application}/papers: summary-readers
  GET /applications/{application}/channels: summary-readers
  GET /applications/{application}/notices/{notice}/paper: summary-readers
  GET /applications/{application}/deliveries: officials auditor
  GET /applications/{application}/notices/{notice}/letter: officials auditor
  POST /applications/{application}/notices/{notice}/hand-over: officials
  POST /applications/{application}/notices/{notice}/kept-decision: head
  GET /hand-overs: officials*
  GET /hand-overs/count: officials*
  GET /notices/packet: summary-readers
  POST /applications/{application}/notices: officials
  POST /applications/{application}/result-by-email: applicant clerk clerk@settlement
  GET /letters: body*
  GET /sms-reports: public no-example
  GET /queues/{role}: workers
  GET /work: workers
  GET /current-work: workers
  GET /calendars/{name}/preview: operator
  GET /expiring-benefits: payment-readers* operator
  GET /expiring-benefits/{provider}: payment-readers
  WEBSOCKET /work/live: workers
  GET /terms/next: operator

cabinet:
  GET /applications: applicant*
  GET /applications/{application}: applicant
  GET /applications/{application}/papers: applicant
  GET /applications/{application}/channels: applicant
  GET /applications/{application}/notices/{notice}/paper: applicant
  GET /received: applicant*
  WEBSOCKET /live: applicant summary-readers operator

scoring:
  GET /parts: evaluation-readers*
  GET /bodies: evaluation-readers* operator
  GET /bodies/options: evaluation-readers* operator
  GET /bodies/roles: evaluation-readers* operator
  POST /bodies: evaluator operator
  GET /ranking: sheet-readers*
  GET /comparison: sheet-readers
  GET /comparison.svg: sheet-readers

  GET /board: evaluation-readers*
  GET /evaluations: evaluation-readers*
  GET /evaluations/commands: evaluation-readers*
  POST /evaluations: evaluator
  POST /evaluations/openings: evaluator
  GET /evaluations/{evaluation}: evaluation-readers
  GET /evaluations/{evaluation}/commands: evaluation-readers
  GET /evaluations/{evaluation}/facts: evaluation-readers
  GET /evaluations/{evaluation}/imports: evaluation-readers
  GET /evaluations/{evaluation}/imports/template.xlsx: evaluation-readers evaluated-body* reporter*  # an empty table, the same for everybody
  GET /facts/{subject}: overseers no-example
  GET /evaluations/{evaluation}/organisations: evaluation-readers
  GET /evaluations/{evaluation}/organisations/{bin}: evaluation-readers
  GET /evaluations/{evaluation}/organisations/{bin}/commands: evaluation-readers
  POST /evaluations/{evaluation}/organisations/{bin}/effects: evaluation-readers
  GET /evaluations/{evaluation}/sheet: sheet-readers
  GET /evaluations/{evaluation}/sheet.html: sheet-readers
  GET /evaluations/{evaluation}/sheet.pdf: sheet-readers
  GET /evaluations/{evaluation}/sheet.xlsx: sheet-readers
  GET /evaluations/{evaluation}/sheet/points.svg: sheet-readers
  GET /evaluations/{evaluation}/whole-sheet.pdf: sheet-readers
  GET /evaluations/{evaluation}/whole-sheet.xlsx: sheet-readers
  POST /evaluations/{evaluation}/imports: evaluator evaluated-body reporter
  POST /evaluations/{evaluation}/organisations: evaluator evaluated-body reporter
  POST /evaluations/{evaluation}/organisations/{bin}: evaluator evaluated-body reporter
  POST /evaluations/{evaluation}/agreement: evaluated-body
  POST /evaluations/{evaluation}/objections: evaluated-body
  POST /evaluations/{evaluation}/documents: evaluated-body
  GET /evaluations/{evaluation}/documents/{digest}: sheet-readers
  POST /evaluations/{evaluation}/documents/{digest}/removal: evaluator evaluated-body
  POST /evaluations/{evaluation}/receipt: evaluated-body
  POST /evaluations/{evaluation}/approval: evaluator
  POST /evaluations/{evaluation}/closing: evaluator
  POST /evaluations/{evaluation}/computation: evaluator
  POST /evaluations/{evaluation}/delivery: evaluator
  POST /evaluations/{evaluation}/import/abandonment: evaluator
  POST /evaluations/{evaluation}/objections/{number}/answer: evaluator
  POST /evaluations/{evaluation}/organisations/{bin}/exclusion: evaluator
  POST /evaluations/{evaluation}/organisations/{bin}/inclusion: evaluator
  POST /evaluations/{evaluation}/organisations/{bin}/settlements: evaluator
  POST /evaluations/{evaluation}/reopening: evaluator
  POST /evaluations/{evaluation}/sending: evaluator
