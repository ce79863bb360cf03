# The fields of stored events that hold a text or a sum unencrypted, under the reason why that is acceptable.
# A field that tells something about a person does not belong here: see docs/development/conventions.md.

Written only by earlier releases: >
  ExpertExamination.ExpertReplaced.reason YearlyBenefitClaim.BenefitClaimed.mark
  YearlyBenefitClaim.BenefitClaimed.number YearlyBenefitClaim.BenefitClaimed.procedure
  YearlyBenefitClaim.BenefitClaimed.what YearlyBenefitClaim.BenefitClaimedAgain.number

The benefit of a list of recipients, which belongs to many people: >
  AnyRegistered.what GrantedRecipientBatch.RecipientBatchGranted.gives ListPaid.sum PeopleGranted.gives
  ListRecalculated.gives RecipientListPayment.RecipientListRecalculated.gives
  RecipientListPayment.RecipientListRecalculated.added ShareChanged.returned_sum
  RecipientListPayment.RecipientListPaid.sum ShareChanged.sum ShareConfirmed.sum StoredApplicationRegistration.what

The procedure and the digest of an office's standard terms: >
  StandardTerms.Started.procedure StandardTerms.Uploaded.digest GrantContract.ContractDrafted.standard_terms
  GrantContract.ContractRedrafted.standard_terms

The path of a payment order, its provider and the codes of its procedures: >
  ContractPaymentReturned.order PayListDrawn.lines PayListDrawn.order PayListDrawn.provider PaymentConfirmed.order
  PaymentOutcomes.OutcomeReported.order ShareConfirmed.order
  BankReport.order EntitlementEvents.BenefitPaid.order PaymentMade.order
  ContractBalanceChanged.order ContractSum.provider

An import's provider and file digest, the codes of passed steps, and the keyed digests of its rows: >
  ImportChanged.digest ImportSummary.digest ProviderSecret.provider SpendingTakenOver.edition SpendingTakenOver.procedure
  Takeover.digest Takeover.passed Takeover.reached RowKey.KeyTaken.content RowKey.KeyTaken.key RowKey.KeyTakenAgain.content

The office and the role that review a benefit: >
  BenefitReviewChanged.office BenefitReviewChanged.role

The provider of an erased person's totals, which name no person or case: >
  GrantedSumsKept.provider KeptTotals.TotalsKept.provider

The treasury that read an order or reported a payment, and the route that it used: >
  PaymentOrderRead.agency PaymentOrderRead.ground PaymentOrderRead.route PaymentOrderRead.title
  PaymentOutcomes.OutcomeReported.agency

A keyed hash of an IIN or of a package: >
  Account.AccountOpened.holder AnyApplicant.mark BenefitRecipient.RecipientRegistered.mark
  DocumentPackage.DocumentPackageFirstUsed.package ListedPerson.mark RecipientListEntry.mark StoredApplicant.mark

The fee that an act states, or the agency that answered a question: >
  QuestionAnswered.agency QuestionAnswered.agency_title QuestionAsked.amount

The agency that was given a person's data, and the case: >
  ErasurePassedOn.agency ErasurePassedOn.number ErasurePassedOn.procedure ErasurePassedOn.provider

The number of a complaint, and the digests of its scans: >
  ComplaintDecided.scans ComplaintDecision.scans ComplaintFiling.number ComplaintFiling.scans
  ComplaintRegistered.number ComplaintRegistered.scans ComplaintRequest.scans

The error code of a received complaint that could not be registered: >
  ReceivedComplaint.ComplaintSettled.refusal

An error code of the mail server or the SMS gateway: >
  ConvocationNotDelivered.reason MessageDelivery.Failed.reason MessageDelivery.GivenUp.reason NewWorkNotDelivered.reason
  NoticeNotDelivered.reason SmsNotDelivered.reason

About a sitting as a whole, and told to all its members: >
  ApplicationScheduled.place SittingAgenda.SittingCancelled.reason SittingAgenda.SittingConvened.place
  SittingAgenda.SittingPostponed.reason SittingCancelled.reason SittingScheduled.place

The points that experts or members gave a project: >
  ApplicationDecided.points Score.mean SittingScoring.PointsCorrected.points SittingScoring.PointsGiven.points
  SittingScoring.PointsRecorded.points KeptScore.number
  ExpertFindings.points ExpertiseConcluded.points ExpertiseCorrected.points

Published rules, or an office's own settings: >
  ExpertExamination.ConclusionCorrected.institute ExpertExamination.ConclusionSubmitted.institute
  ActPapersPublished.requisites ActPapersPublished.templates CalendarPublished.confirmed CalendarPublished.corrected
  CalendarAmended.calendar CalendarAmended.source
  CalendarPublished.release CalendarPublished.replaces CalendarPublished.rules CriterionPointRange.criterion
  IndexationQueue.QueueOpened.act
  EditionPublished.edition EditionPublished.procedure FigureSet.figure FigureSet.source FigureSet.tenge
  LegalActAggregate.CallForApplicationsAnnounced.call LegalActAggregate.CallForApplicationsAnnounced.procedure
  LegalActAggregate.LegalActHistoryStarted.code LegalActFileProblem.file LegalActFileProblem.says PolicySet.policy
  PolicySet.provider Quorum.more_than SittingRules.zone YearlyBudget.BudgetAmountChanged.amount
  YearlyBudget.BudgetOpened.amount YearlyBudget.BudgetOpened.provider
  ApplicationDecided.call Quorum.at_least CallBudget.CallBudgetOpened.call CallBudget.CallBudgetOpened.procedure
  CallBudget.CallBudgetOpened.provider CompetitionRules.at_least CompetitionRules.call CompetitionRules.criteria
  CompetitionRules.one_for CompetitionRules.procedure
  OfficeDetailsSet.eligibility OfficeDetailsSet.office ProviderAccount.account ProviderAccount.bin
  OfficeDetailsSet.telephone TranslatedText.en TranslatedText.kk TranslatedText.ru

A digest, a list of digests, or a document's address or format: >
  AgendaEntry.conclusion AnyRegistered.edition Application.DocumentsSentToInstitute.digests
  BenefitRecipientList.RecipientListProposed.file ContractDrawn.digest ContractPartySigned.digest
  ContractPartySigned.scan ContractSignature.scan ContractSigned.digest ContractSigned.scan Document.digest
  GrantContract.ScanReplaced.scans
  ContractSignature.more_scans Document.more_digests MaterialsSent.scans StoredFiledDocument.more_digests
  Application.DocumentsSentToInstitute.scans Application.WrongScanRemoved.digest DocumentRemoved.digest
  Document.media_type ExpertExamination.ConclusionCorrected.corrects ExpertExamination.ConclusionCorrected.digest
  ExpertExamination.ConclusionSubmitted.digest ExpertExamination.ExaminationOpened.materials ExpertiseConcluded.digest
  ExpertAnswered.reports ExpertFindings.report ExpertFindings.materials MessagePosted.scans Conversation.MessageAdded.scans
  ExpertiseCorrected.corrects ExpertiseCorrected.digest GrantContract.ContractDrafted.digest GrantContractTerms.edition
  GrantContractTerms.file GrantContractTerms.protocol_digest IssuedDocument.Issued.digest IssuedDocument.Issued.file
  IssuedDocument.Issued.place MaterialsSent.digests ProtocolApproved.digest ProtocolDrawn.digest ProtocolSigned.digest
  ProtocolSigning.ProtocolDrafted.digest ProtocolSigning.ProtocolDrafted.files ProtocolSigning.ProtocolSigned.digest
  ProtocolSigned.scans ProtocolSigning.ProtocolSigned.scans ProtocolApproved.scans ProtocolSigning.ProtocolApproved.scans
  ProtocolSigning.ProtocolScanAdded.scans
  ResultDocumentData.edition ResultDocumentData.files ResultDocumentData.protocol_digest
  ResultDocuments.DocumentsPrepared.digests ResultDocuments.DocumentsPreparedAgain.digests ResultIssued.papers
  ResultPrepared.papers ResultSigned.papers SecondFactor.RecoveryCodeAccepted.digest
  SecondFactor.RecoveryCodesReplaced.recovery_digests SecondFactor.SecondFactorEnrolled.recovery_digests
  GrantContract.ContractRedrafted.digest IndexationQueue.FilesChanged.digest
  ReportAttachment.code ReportAttachment.digest
  SignedApplication.file SignedApplication.text SignedText.FirstSignatureAdded.digest
  SittingMeeting.AgendaItemDecided.conclusion SittingMeeting.AgendaItemDiscussed.conclusion StepDone.pins
  StoredApplicationRegistration.edition StoredFiledDocument.digest StoredFiledDocument.media_type

The number of a case, a protocol or a document: >
  AnyRegistered.number DecidingBody.SittingDateSet.number DocumentPackage.DocumentPackageFirstUsed.number
  DocumentPackage.DocumentPackageReused.number GrantContractTerms.number GrantContractTerms.protocol_number
  GrantedRecipientBatch.RecipientBatchGranted.doubled GrantedRecipientBatch.RecipientBatchGranted.number
  PeopleGranted.doubled PeopleGranted.number ProtocolApproved.number ProtocolDrawn.number
  ProtocolSigning.ProtocolDrafted.number RecipientListMembership.number ResultDocumentData.number
  ResultDocumentData.protocol_number ResultDocuments.DocumentsRegistered.numbers ResultIssued.numbers
  Application.DecisionCancelled.number DecisionCancelled.number GrantReplaced.number Predecessor.number
  EntitlementEvents.BenefitHandedOver.number EntitlementEvents.DebtRecovered.number
  EntitlementEvents.PaymentWithheld.number PaymentWithheld.number
  ResultRegistered.numbers ShareChanged.number StoredApplicationRegistration.number

The code of an office, a role or a settlement: >
  AbsencesRecorded.provider AccountRoleGrant.provider ActionDueSoon.to ActionEscalated.to AnyRegistered.provider
  CorrectionQueue.QueueOpened.provider
  AnyRegistered.received_by AnyRegistered.unit BenefitRecipient.RecipientRegistered.provider
  ConfirmationQueue.QueueOpened.provider ContractDrawn.parties ContractSigned.parties
  DecidingBody.DecidingBodyFormed.kind DecidingBody.DecidingBodyFormed.provider EntitlementEvents.BenefitGranted.budget
  EntitlementEvents.BenefitGrantedAgain.budget ExecutorAbsences.FirstAbsenceRecorded.provider
  GrantContract.ContractDrafted.incomplete GrantContract.ContractRedrafted.incomplete
  GrantContract.SignedByParty.party GrantContractTerms.parties IssuedPayList.PayListIssued.provider Office.provider
  Office.role PayListRegister.PayListRegisterOpened.provider Proposal.provider ResultDocumentData.body
  ShareChanged.provider StepDone.part StepDone.parts StepDone.role StoredApplicationRegistration.provider
  StoredApplicationRegistration.received_by StoredApplicationRegistration.unit

The kind of a queued command, with the id of what it changes: >
  Proposal.target QueuedRequest.target

A code from the procedure that says what was done and when, or names a document or a field: >
  ActionDueSoon.action ActionDueSoon.open_step ActionEscalated.action ActionEscalated.escalated_step
  ActionEscalated.outcome AnyRegistered.procedure ApplicantNotice.Sent.outcome ApplicantNotice.Sent.step
  ApplicantNotice.Sent.template ApplicantNotified.template Application.AdmittedAfterDocumentCheck.step
  Application.CorrectionsRequested.documents Application.DocumentsSentToInstitute.step
  Application.FollowUpDocumentsRecorded.outcome Application.FollowUpDocumentsRecorded.step
  Application.RefusedAfterDocumentCheck.step Application.RegistrationFieldCorrected.field ApplicationDetermined.codes
  ApplicationRefused.codes Because.code Because.params CaseFact.ends CaseFact.moments ContractSigned.codes
  CorrectionsAsked.documents Document.code EscalationWithdrawn.action EscalationWithdrawn.escalated_step
  ExpertDrafts.DraftingBegun.step ExpertFindings.comments
  EscalationWithdrawn.outcome ExpertExamination.ExaminationOpened.step OfficialReport.ReportCreated.step
  RecipientListMembership.procedure RegistrationCorrected.field ReportCorrected.report Representative.power_of_attorney
  ResultDocumentData.papers ResultDocuments.DocumentsPrepared.codes ResultDocuments.DocumentsPreparedAgain.codes
  BenefitRecalculated.codes RepaymentDemanded.codes
  GrantRevoked.codes ResultIssued.codes StepDone.action StepDone.outcome StepDone.paragraph StepDone.step
  StoredApplicationRegistration.moments StoredApplicationRegistration.procedure StoredFiledDocument.code
  StoredRepresentative.power_of_attorney Conversation.MessageAdded.document MessagePosted.document

The offices that turned an incomplete package away, and the edition in force: >
  IncompletePackageRecord.edition IncompletePackageRecord.office IncompletePackageRecord.provider

The code of an office that has identified an account's holder: >
  Account.CounterRequestMade.office Account.OfficesAddedToPassword.offices Account.PasswordCodeIssued.offices
  AccountChanged.office CounterScope.offices

What the operator has entered about an agency, which is an organisation: >
  Agency.Added.name AgencySettings.audience AgencySettings.ground AgencySettings.hook AgencySettings.issuer
  AgencySettings.iin_claim AgencySettings.keys AgencySettings.other_clients AgencySettings.procedures AgencySettings.title

An evaluated state body, and the part and edition of its sheet: >
  Named.en Named.kk Named.ru OfSheet.bin OfSheet.edition OfSheet.part

The digests of the files attached in a hearing: >
  ApplicantObjected.scans HearingWaived.scans
  ObligationReported.scans

The id of a case or another subject: >
  FeedRetries.FirstRetryRequested.subject
