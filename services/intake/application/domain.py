"""The application aggregate: registration, corrections, assignment, check, forwarding and withdrawal requests.

The case decides whether a step is open, to whom and since when. This module holds only the rules of the application
itself.
"""

# ruff: noqa: ARG002 (events carry more data than the aggregate needs to keep)

from datetime import datetime
from typing import Literal
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.application.refusals import NothingToCorrect
from services.intake.application.registration import DocumentFiled, Registration, RepresentativeFiled
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

RequestChannel = Literal["cabinet", "chancellery"]


class SignedApplication(BaseModel):
    """The text that the applicant signed online, and the digest of the PDF that this text refers to."""

    model_config = ConfigDict(frozen=True)

    text: str
    file: str


class Application(Aggregate):
    """An application while the intake service handles it, from registration to the check of documents."""

    class Registered(Aggregate.Created):
        application: UUID
        registration: Registration
        consent: bool
        signed: SignedApplication | None = None

    class Corrected(Aggregate.Event):
        field: str
        was: Personal
        now: Personal
        reason: str
        at: datetime

    class CorrectionsRequested(Aggregate.Event):
        documents: tuple[str, ...]
        reasons: Personal
        at: datetime
        until: datetime

    class PackageCorrected(Aggregate.Event):
        """The applicant submitted corrected documents. `request` is the id of the event that requested them."""

        request: UUID
        documents: tuple[DocumentFiled, ...]
        through: RequestChannel
        at: datetime

    class LaterDocumentsRecorded(Aggregate.Event):
        """The applicant submitted documents for a later step, or missed the deadline.

        `outcome` is "done" or "missed".
        """

        step: str
        outcome: str
        documents: tuple[DocumentFiled, ...]
        at: datetime

    class RepresentativeNamed(Aggregate.Event):
        """A representative was named. `representative` is None if the power of attorney was revoked."""

        representative: RepresentativeFiled | None
        documents: tuple[DocumentFiled, ...]
        at: datetime

    class ExecutorNamed(Aggregate.Event):
        executor: UUID
        at: datetime

    class Admitted(Aggregate.Event):
        step: str
        at: datetime
        people: int | None = None

    class Refused(Aggregate.Event):
        step: str
        ground: str
        reasons: Personal
        at: datetime
        code: Personal | None = None

    class MaterialsForwarded(Aggregate.Event):
        """The materials were sent to the national institute.

        `digests` lists everything sent. It is None in old events, which means every scan of the package.
        """

        step: str
        at: datetime
        digests: tuple[str, ...] | None = None

    class WithdrawalAsked(Aggregate.Event):
        through: RequestChannel
        at: datetime

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"application:{application}"

    @event(Registered)
    def __init__(
        self, application: UUID, registration: Registration, consent: bool, signed: SignedApplication | None = None
    ) -> None:
        self.application, self.person = application, registration.applicant.person
        self.digests = tuple(d.digest for d in registration.documents if d.digest)
        self.fields = registration.as_flat_fields()
        self.executor: UUID | None = None
        self.signed = signed

    # -- rules

    def correct(self, field: str, new_value: str, reason: str, at: datetime) -> None:
        """Correct a data-entry error.

        The old value stays in the events. Raise NothingToCorrect for an unknown field.
        """
        if field not in self.fields:
            raise NothingToCorrect
        old_value = self.fields[field]
        if old_value != new_value:
            self._corrected(field, self._as_personal(old_value), self._as_personal(new_value), reason, at)

    def ask_for_corrections(self, documents: tuple[str, ...], reasons: str, at: datetime, until: datetime) -> None:
        """Ask the applicant to correct these documents by the deadline `until`."""
        self._corrections_requested(documents, self._as_personal(reasons), at, until)

    def correct_package(
        self, request: UUID, documents: tuple[DocumentFiled, ...], through: RequestChannel, at: datetime
    ) -> None:
        """Record the corrected documents that the applicant submitted in answer to a request."""
        self._package_corrected(request, documents, through, at)

    def record_later_documents(self, step: str, documents: tuple[DocumentFiled, ...], at: datetime) -> None:
        """Record the documents that a later step requires.

        No documents means that the applicant missed the deadline.
        """
        self._later_documents_recorded(step, "done" if documents else "missed", documents, at)

    def name_representative(
        self, representative: RepresentativeFiled | None, documents: tuple[DocumentFiled, ...], at: datetime
    ) -> None:
        self._representative_named(representative, documents, at)

    def name_executor(self, executor: UUID, at: datetime, *, step_is_open: bool = False) -> None:
        """Assign or reassign the executor. While the assignment step is open, naming the same executor also counts."""
        if step_is_open or executor != self.executor:
            self._executor_named(executor, at)

    def admit(self, step: str, at: datetime, people: int | None) -> None:
        """Admit the application. `people` is the number of people, if the application is for a list."""
        self._admitted(step, at, people)

    def refuse(self, step: str, ground: str, reasons: str, at: datetime, code: Personal) -> None:
        """Refuse the application. `code` is the verification code printed on the refusal document."""
        self._refused(step, ground, self._as_personal(reasons), at, code)

    def send(self, step: str, digests: tuple[str, ...], at: datetime) -> None:
        """Send the materials on to the national institute."""
        self._materials_forwarded(step, at, digests)

    def ask_to_withdraw(self, through: RequestChannel, at: datetime, *, already_pending: bool) -> None:
        """Record a withdrawal request, unless an earlier request is still unanswered."""
        if not already_pending:
            self._withdrawal_asked(through, at)

    def _as_personal(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)

    # -- events

    @event(Corrected)
    def _corrected(self, field: str, was: Personal, now: Personal, reason: str, at: datetime) -> None:
        self.fields[field] = now.text or ""

    @event(CorrectionsRequested)
    def _corrections_requested(
        self, documents: tuple[str, ...], reasons: Personal, at: datetime, until: datetime
    ) -> None: ...

    @event(PackageCorrected)
    def _package_corrected(
        self, request: UUID, documents: tuple[DocumentFiled, ...], through: RequestChannel, at: datetime
    ) -> None: ...

    @event(LaterDocumentsRecorded)
    def _later_documents_recorded(
        self, step: str, outcome: str, documents: tuple[DocumentFiled, ...], at: datetime
    ) -> None: ...

    @event(RepresentativeNamed)
    def _representative_named(
        self, representative: RepresentativeFiled | None, documents: tuple[DocumentFiled, ...], at: datetime
    ) -> None: ...

    @event(ExecutorNamed)
    def _executor_named(self, executor: UUID, at: datetime) -> None:
        self.executor = executor

    @event(Admitted)
    def _admitted(self, step: str, at: datetime, people: int | None) -> None: ...

    @event(Refused)
    def _refused(self, step: str, ground: str, reasons: Personal, at: datetime, code: Personal) -> None: ...

    @event(MaterialsForwarded)
    def _materials_forwarded(self, step: str, at: datetime, digests: tuple[str, ...]) -> None: ...

    @event(WithdrawalAsked)
    def _withdrawal_asked(self, through: RequestChannel, at: datetime) -> None: ...


STORED: dict[str, type[DomainEvent]] = {
    "application.registered": Application.Registered,
    "application.corrected": Application.Corrected,
    "application.corrections-asked": Application.CorrectionsRequested,
    "application.package-corrected": Application.PackageCorrected,
    "application.brought": Application.LaterDocumentsRecorded,
    "application.representative-named": Application.RepresentativeNamed,
    "application.executor-named": Application.ExecutorNamed,
    "application.admitted": Application.Admitted,
    "application.refused": Application.Refused,
    "application.sent": Application.MaterialsForwarded,
    "application.asked-to-withdraw": Application.WithdrawalAsked,
}
