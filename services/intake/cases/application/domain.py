"""The application aggregate: registration, corrections, assignment, document check, forwarding and withdrawal requests.

This module holds only the rules of the application itself. The `Case` class decides which steps can be done, by whom
and from when.
"""

# ruff: noqa: ARG002 (events carry more data than the aggregate needs to keep)

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.cases.application.refusals import RegistrationFieldNotFound
from services.intake.cases.application.registration import (
    StoredApplicationRegistration,
    StoredFiledDocument,
    StoredRepresentative,
)
from shared.contracts.calculation import Calculation
from shared.contracts.hearing import ObjectionAnswer
from shared.contracts.personal import Personal
from shared.contracts.sensitive import FreeText, Sensitive, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

ApplicantRequestChannel = Literal["cabinet", "chancellery"]


class SignedApplication(BaseModel):
    """The text that the applicant signed online, and the digest of the application form PDF that this text refers
    to.
    """

    model_config = ConfigDict(frozen=True)

    text: str
    file: str


class Application(Aggregate):
    """An application while the intake service handles it, from registration to the check of documents."""

    class ApplicationCreated(Aggregate.Created):
        application: UUID
        registration: StoredApplicationRegistration
        consent: bool
        signed: SignedApplication | None = None

    class RegistrationFieldCorrected(Aggregate.Event, SensitiveModel):
        field: str
        was: Personal
        now: Personal
        reason: FreeText
        at: datetime

    class CorrectionsRequested(Aggregate.Event):
        documents: tuple[str, ...]
        reasons: Personal
        at: datetime
        until: datetime

    class CorrectedDocumentsSubmitted(Aggregate.Event):
        """The applicant submitted corrected documents. `request` is the id of the event that requested them."""

        request: UUID
        documents: tuple[StoredFiledDocument, ...]
        through: ApplicantRequestChannel
        at: datetime

    class FollowUpDocumentsRecorded(Aggregate.Event):
        """The applicant submitted documents for a later step, or missed the deadline.

        `outcome` is "done" or "missed".
        """

        step: str
        outcome: str
        documents: tuple[StoredFiledDocument, ...]
        at: datetime

    class ApplicantRepresentativeSet(Aggregate.Event):
        """A representative was named. `representative` is None if the power of attorney was revoked."""

        representative: StoredRepresentative | None
        documents: tuple[StoredFiledDocument, ...]
        at: datetime

    class ExecutorAppointed(Aggregate.Event):
        executor: UUID
        at: datetime

    class AdmittedAfterDocumentCheck(Aggregate.Event):
        step: str
        at: datetime
        people: int | None = None
        answers: Personal | None = None

    class RefusedAfterDocumentCheck(Aggregate.Event, SensitiveModel):
        step: str
        ground: SensitiveText
        reasons: Personal
        at: datetime
        code: Personal | None = None
        explains_complaint: bool = False
        answers: tuple[ObjectionAnswer, ...] = ()
        field_answers: Personal | None = None
        calculation: Annotated[Calculation | None, Sensitive(None)] = None

    class RefusedForUnpaidFee(Aggregate.Event, SensitiveModel):
        ground: SensitiveText
        reasons: Personal
        at: datetime
        explains_complaint: bool = False

    class DocumentsSentToInstitute(Aggregate.Event):
        """The application's documents were sent to the national institute for expert review.

        `digests` lists every scan that was sent. It is None in old events, which means all of the application's scans.
        `scans` holds the files of each document that was filed on paper. It is None in old events too.
        """

        step: str
        at: datetime
        digests: tuple[str, ...] | None = None
        scans: dict[str, tuple[str, ...]] | None = None

    class ApplicantAskedToWithdraw(Aggregate.Event):
        through: ApplicantRequestChannel
        at: datetime

    class AnnulmentRequested(Aggregate.Event):
        """An official found that the application was registered under another person's IIN or BIN."""

        reason: Personal
        at: datetime

    class WrongScanRemoved(Aggregate.Event):
        digest: str
        reason: Personal
        at: datetime

    class DecisionCancelled(Aggregate.Event):
        """The case's decision was cancelled. `successor` and `number` identify the new case that will be decided instead.

        The new case is registered in the same transaction.
        """

        successor: UUID
        number: str
        complaint: UUID | None
        reason: Personal | None
        at: datetime
        is_call_limited: bool = False

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"application:{application}"

    @event(ApplicationCreated)
    def __init__(
        self,
        application: UUID,
        registration: StoredApplicationRegistration,
        consent: bool,
        signed: SignedApplication | None = None,
    ) -> None:
        self.application, self.person = application, registration.applicant.person
        self.digests = tuple(d.digest for d in registration.documents if d.digest)
        self.fields = registration.as_flat_fields()
        self.executor: UUID | None = None
        self.signed = signed

    # -- rules

    def correct_registration_field(self, field: str, new_value: str, reason: str, at: datetime) -> None:
        """Correct a data-entry error.

        The old value stays in the events. Raise RegistrationFieldNotFound for an unknown field.
        """
        if field not in self.fields:
            raise RegistrationFieldNotFound
        old_value = self.fields[field]
        if old_value != new_value:
            self._apply_field_corrected(
                field, self._wrap_as_personal_data(old_value), self._wrap_as_personal_data(new_value), reason, at
            )

    def record_correction(self, field: str, old_value: str, new_value: str, reason: str, at: datetime) -> None:
        """Record a correction of the address, the household or the typed answers.

        The caller passes the old value, because this aggregate does not keep it.
        """
        was, now = self._wrap_as_personal_data(old_value), self._wrap_as_personal_data(new_value)
        self._apply_field_corrected(field, was, now, reason, at)

    def request_document_corrections(
        self, documents: tuple[str, ...], reasons: str, at: datetime, until: datetime
    ) -> None:
        """Ask the applicant to correct these documents by the deadline `until`."""
        self._apply_corrections_requested(documents, self._wrap_as_personal_data(reasons), at, until)

    def record_corrected_documents(
        self, request: UUID, documents: tuple[StoredFiledDocument, ...], through: ApplicantRequestChannel, at: datetime
    ) -> None:
        """Record the corrected documents that the applicant submitted in answer to a request."""
        self._apply_corrected_documents(request, documents, through, at)

    def record_follow_up_documents(self, step: str, documents: tuple[StoredFiledDocument, ...], at: datetime) -> None:
        """Record the documents that the applicant submitted for a step after registration.

        An empty list of documents means that the applicant missed the deadline.
        """
        self._apply_follow_up_documents(step, "done" if documents else "missed", documents, at)

    def set_representative(
        self, representative: StoredRepresentative | None, documents: tuple[StoredFiledDocument, ...], at: datetime
    ) -> None:
        self._apply_representative_set(representative, documents, at)

    def assign_executor(self, executor: UUID, at: datetime, *, step_is_open: bool = False) -> None:
        """Assign or reassign the executor (the official who handles the case).

        Do nothing if this person is already the executor, unless the procedure's assignment step is waiting to be
        completed (`step_is_open`).
        """
        if step_is_open or executor != self.executor:
            self._apply_executor_appointed(executor, at)

    def admit_application(self, step: str, at: datetime, people: int | None, answers: Personal | None = None) -> None:
        """Admit the application for further processing.

        `people` is the number of benefit recipients, if the application contains a list of them.
        """
        self._apply_application_admitted(step, at, people, answers)

    def refuse_application(
        self,
        step: str,
        ground: str,
        reasons: str,
        at: datetime,
        code: Personal,
        explains_complaint: bool = False,
        answers: tuple[ObjectionAnswer, ...] = (),
        field_answers: Personal | None = None,
        calculation: Calculation | None = None,
    ) -> None:
        """Refuse the application. `code` is the verification code printed on the refusal document."""
        self._apply_application_refused(
            step,
            ground,
            self._wrap_as_personal_data(reasons),
            at,
            code,
            explains_complaint,
            answers,
            field_answers,
            calculation,
        )

    def refuse_for_unpaid_fee(self, ground: str, reasons: str, at: datetime, explains_complaint: bool) -> None:
        """Refuse the application without a check, because the payment gateway reported its fee unpaid."""
        self._apply_refused_for_unpaid_fee(ground, self._wrap_as_personal_data(reasons), at, explains_complaint)

    def send_documents_to_institute(
        self, step: str, digests: tuple[str, ...], scans: dict[str, tuple[str, ...]], at: datetime
    ) -> None:
        """Record that the application's documents were sent to the national institute for expert review."""
        self._apply_documents_sent_to_institute(step, at, digests, scans)

    def request_withdrawal(self, through: ApplicantRequestChannel, at: datetime, *, already_pending: bool) -> None:
        """Record a withdrawal request, unless an earlier request is still unanswered."""
        if not already_pending:
            self._apply_withdrawal_requested(through, at)

    def request_annulment(self, reason: str, at: datetime) -> None:
        self._apply_annulment_requested(self._wrap_as_personal_data(reason), at)

    def remove_scan(self, digest: str, reason: str, at: datetime) -> None:
        self._apply_scan_removed(digest, self._wrap_as_personal_data(reason), at)

    def cancel_decision(
        self,
        successor: UUID,
        number: str,
        complaint: UUID | None,
        reason: str | None,
        at: datetime,
        *,
        is_call_limited: bool,
    ) -> None:
        self._apply_decision_cancelled(
            successor, number, complaint, self._wrap_as_personal_data(reason) if reason else None, at, is_call_limited
        )

    def _wrap_as_personal_data(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)

    # -- events

    @event(RegistrationFieldCorrected)
    def _apply_field_corrected(self, field: str, was: Personal, now: Personal, reason: str, at: datetime) -> None:
        self.fields[field] = now.text or ""

    @event(CorrectionsRequested)
    def _apply_corrections_requested(
        self, documents: tuple[str, ...], reasons: Personal, at: datetime, until: datetime
    ) -> None: ...

    @event(CorrectedDocumentsSubmitted)
    def _apply_corrected_documents(
        self, request: UUID, documents: tuple[StoredFiledDocument, ...], through: ApplicantRequestChannel, at: datetime
    ) -> None: ...

    @event(FollowUpDocumentsRecorded)
    def _apply_follow_up_documents(
        self, step: str, outcome: str, documents: tuple[StoredFiledDocument, ...], at: datetime
    ) -> None: ...

    @event(ApplicantRepresentativeSet)
    def _apply_representative_set(
        self, representative: StoredRepresentative | None, documents: tuple[StoredFiledDocument, ...], at: datetime
    ) -> None: ...

    @event(ExecutorAppointed)
    def _apply_executor_appointed(self, executor: UUID, at: datetime) -> None:
        self.executor = executor

    @event(AdmittedAfterDocumentCheck)
    def _apply_application_admitted(
        self, step: str, at: datetime, people: int | None, answers: Personal | None
    ) -> None: ...

    @event(RefusedAfterDocumentCheck)
    def _apply_application_refused(
        self,
        step: str,
        ground: str,
        reasons: Personal,
        at: datetime,
        code: Personal,
        explains_complaint: bool,
        answers: tuple[ObjectionAnswer, ...],
        field_answers: Personal | None,
        calculation: Calculation | None,
    ) -> None: ...

    @event(RefusedForUnpaidFee)
    def _apply_refused_for_unpaid_fee(
        self, ground: str, reasons: Personal, at: datetime, explains_complaint: bool
    ) -> None: ...

    @event(DocumentsSentToInstitute)
    def _apply_documents_sent_to_institute(
        self, step: str, at: datetime, digests: tuple[str, ...], scans: dict[str, tuple[str, ...]]
    ) -> None: ...

    @event(ApplicantAskedToWithdraw)
    def _apply_withdrawal_requested(self, through: ApplicantRequestChannel, at: datetime) -> None: ...

    @event(AnnulmentRequested)
    def _apply_annulment_requested(self, reason: Personal, at: datetime) -> None: ...

    @event(DecisionCancelled)
    def _apply_decision_cancelled(
        self,
        successor: UUID,
        number: str,
        complaint: UUID | None,
        reason: Personal | None,
        at: datetime,
        is_call_limited: bool,
    ) -> None: ...

    @event(WrongScanRemoved)
    def _apply_scan_removed(self, digest: str, reason: Personal, at: datetime) -> None: ...


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "application.registered": Application.ApplicationCreated,
    "application.corrected": Application.RegistrationFieldCorrected,
    "application.corrections-asked": Application.CorrectionsRequested,
    "application.package-corrected": Application.CorrectedDocumentsSubmitted,
    "application.brought": Application.FollowUpDocumentsRecorded,
    "application.representative-named": Application.ApplicantRepresentativeSet,
    "application.executor-named": Application.ExecutorAppointed,
    "application.admitted": Application.AdmittedAfterDocumentCheck,
    "application.refused": Application.RefusedAfterDocumentCheck,
    "application.refused-for-unpaid-fee": Application.RefusedForUnpaidFee,
    "application.sent": Application.DocumentsSentToInstitute,
    "application.asked-to-withdraw": Application.ApplicantAskedToWithdraw,
    "application.annulment-requested": Application.AnnulmentRequested,
    "application.decision-cancelled": Application.DecisionCancelled,
    "application.scan-removed": Application.WrongScanRemoved,
}
