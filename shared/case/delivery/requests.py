"""The open requests that give the applicant a time limit: to correct documents, to bring them, or to sign."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID, uuid5

from shared.calendar.deadline import compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.corrections import find_unanswered_correction_request
from shared.case.deadlines.total_deadline import BRING_DOCUMENTS_STEP_KIND
from shared.case.delivery.record import Delivery, find_hand_over
from shared.case.progress import OpenStep
from shared.contracts.commission import ContractDrawn


@dataclass(frozen=True, slots=True)
class ApplicantRequest:
    """`due` is the deadline that the notice states. `term` is the time that it gives."""

    case: Case
    notice: UUID
    sent_at: datetime
    due: datetime | None
    term: Term | None

    def _count_from(self, told_at: datetime) -> datetime | None:
        """Return the deadline of a person who was told at this time. It is never earlier than the stated one."""
        calendar = self.case.calendar
        if not (self.due and self.term):
            return self.due
        is_same_day = calendar.to_local_date(told_at) == calendar.to_local_date(self.sent_at)
        start = self.sent_at if is_same_day else told_at  # The stated time may have begun before the notice was sent.
        return max(self.due, compute_applicant_deadline(start, self.term, calendar).at)

    @property
    def told_due(self) -> datetime | None:
        """The deadline to tell the applicant. It moves with a hand-over, or if it had passed before the notice was sent."""
        if record := find_hand_over(self.case, self.notice):
            return self._count_from(record.at)
        return self._count_from(self.sent_at) if self.due and self.due < self.sent_at else self.due

    def count_from_delivery(self, delivery: Delivery) -> datetime | None:
        return max(filter(None, (self.told_due, self._count_from(delivery.at))), default=None)


def derive_request_id(case: Case, step: str) -> UUID:
    """Return the id of a step's request that has no event of its own."""
    return uuid5(case.application, step)


def find_request_for_corrections(case: Case) -> ApplicantRequest | None:
    rules = case.procedure.corrections
    if case.progress.ended or rules is None or not case.progress.get_open_step(rules.during):
        return None
    if (pending := find_unanswered_correction_request(case)) is None:
        return None
    event, asked = pending
    return ApplicantRequest(case, event.id, event.at, asked.until, rules.term)


def find_request_for_documents(case: Case) -> ApplicantRequest | None:
    opened = _find_open_step(case, BRING_DOCUMENTS_STEP_KIND)
    return _build_request(case, opened, derive_request_id(case, opened.step.code)) if opened else None


def find_invitation_to_sign(case: Case) -> ApplicantRequest | None:
    """Return None once the applicant has signed, even if other parties have not."""
    opened = _find_open_step(case, "sign-contract")
    if opened is None or "applicant" not in opened.missing_parts:
        return None
    drawn = [event for event in case.events.values() if isinstance(event.body, ContractDrawn)]
    latest = max(drawn, key=lambda event: event.version, default=None)
    return _build_request(case, opened, latest.id if latest else derive_request_id(case, opened.step.code))


def _find_open_step(case: Case, kind: str) -> OpenStep | None:
    return next((opened for opened in case.progress.open_steps if opened.step.kind == kind), None)


def _build_request(case: Case, opened: OpenStep, notice: UUID) -> ApplicantRequest:
    sent_at = max((event.at for event in opened.dependencies), default=case.registered.happened_at)
    due, term = case.get_step_deadline(opened.step.code), case.get_time_limit(opened.action)
    if due and opened.until:  # A fixed day gives as many days as were left.
        term = Term(days=max((case.calendar.to_local_date(due) - case.calendar.to_local_date(sent_at)).days, 1))
    return ApplicantRequest(case, notice, sent_at, due, term)
