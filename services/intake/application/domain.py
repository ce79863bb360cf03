"""An application at the counter: registered, corrected, assigned, checked, sent on, asked to be withdrawn.

Whether a step is open, for whom and from when is the case's knowledge; here are the rules of the application itself.
"""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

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
    """What the applicant signed at home, and the digest of the paper that it names."""

    model_config = ConfigDict(frozen=True)

    text: str
    file: str


class Application(Aggregate):
    """One application in intake's hands (000 §5.1-5.2)."""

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
        """`request`: the public fact that asked."""

        request: UUID
        documents: tuple[DocumentFiled, ...]
        through: RequestChannel
        at: datetime

    class LaterDocumentsRecorded(Aggregate.Event):
        """`outcome`: done, or missed."""

        step: str
        outcome: str
        documents: tuple[DocumentFiled, ...]
        at: datetime

    class RepresentativeNamed(Aggregate.Event):
        """Nobody, where the power of attorney was revoked."""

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
        """`digests`: of everything sent; none in old facts, where it was every scan of the package."""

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
        """Put a clerk's slip right; the old value stays in the facts. Raises NothingToCorrect."""
        if field not in self.fields:
            raise NothingToCorrect
        old_value = self.fields[field]
        if old_value != new_value:
            self._corrected(field, self._as_personal(old_value), self._as_personal(new_value), reason, at)

    def ask_for_corrections(self, documents: tuple[str, ...], reasons: str, at: datetime, until: datetime) -> None:
        """Ask the applicant to put these documents right until then."""
        self._corrections_requested(documents, self._as_personal(reasons), at, until)

    def correct_package(
        self, request: UUID, documents: tuple[DocumentFiled, ...], through: RequestChannel, at: datetime
    ) -> None:
        """The applicant's answer to a request."""
        self._package_corrected(request, documents, through, at)

    def record_later_documents(self, step: str, documents: tuple[DocumentFiled, ...], at: datetime) -> None:
        """What the procedure asks of the applicant; nothing, where the term went by without it."""
        self._later_documents_recorded(step, "done" if documents else "missed", documents, at)

    def name_representative(
        self, representative: RepresentativeFiled | None, documents: tuple[DocumentFiled, ...], at: datetime
    ) -> None:
        self._representative_named(representative, documents, at)

    def name_executor(self, executor: UUID, at: datetime, *, step_is_open: bool = False) -> None:
        """Name the executor, or another one. `opened`: a resolution is awaited, which may well name the same person."""
        if step_is_open or executor != self.executor:
            self._executor_named(executor, at)

    def admit(self, step: str, at: datetime, people: int | None) -> None:
        """`people`: for how many, where it is for a list."""
        self._admitted(step, at, people)

    def refuse(self, step: str, ground: str, reasons: str, at: datetime, code: Personal) -> None:
        """`code`: by which the refusal is found on paper."""
        self._refused(step, ground, self._as_personal(reasons), at, code)

    def send(self, step: str, digests: tuple[str, ...], at: datetime) -> None:
        """Send the materials on to the national institute."""
        self._materials_forwarded(step, at, digests)

    def ask_to_withdraw(self, through: RequestChannel, at: datetime, *, already_pending: bool) -> None:
        """`waiting`: an earlier request has no answer yet, so that asking again adds nothing."""
        if not already_pending:
            self._withdrawal_asked(through, at)

    def _as_personal(self, text: str) -> Personal:
        return Personal(person=self.person, text=text)

    # -- facts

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
