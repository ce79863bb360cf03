"""The `PaymentOutcomes` aggregate: what a treasury has reported about the payments of one grant or benefit."""

# ruff: noqa: ARG002 (an event carries more fields than its aggregate needs to keep)

from datetime import date, datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.commission.benefits.entitlement.values import get_payment_outcomes_stream_id
from services.commission.payments.outcome.commands import LineOutcome, PaymentOutcome
from services.commission.payments.outcome.refusals import OutcomeDateTooEarly
from shared.case.money.bank_documents import identify_bank_document
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner
from shared.kernel.commands.aggregate import Aggregate, ApplicantLookup, DomainEvent


class RecordedPaymentOutcome(NamedTuple):
    """A treasury's report that one line of a payment order was paid or returned.

    `reference` and `reason` are None if the treasury gave none, or if the payee's data was erased.
    """

    order: str
    line: int
    outcome: PaymentOutcome
    on: date
    reference: str | None
    reason: str | None
    agency: str


class PaymentOutcomes(Aggregate):
    """Everything that a treasury has reported about the payments of one grant or benefit, across all payment orders.

    Its key is the entitlement's key or, for a contract, the application id. It is separate from `Entitlement` for two
    reasons. Most people on a list of recipients have no stored entitlement. And a report must not change the
    entitlement's version, because that would drop the entitlement from a pay list that awaits confirmation.
    """

    class OutcomesOpened(Aggregate.Created):
        key: UUID
        person: UUID

    class OutcomeReported(Aggregate.Event):
        order: str
        line: int
        outcome: PaymentOutcome
        on: date
        reference: Personal | None
        reason: Personal | None
        agency: str
        at: datetime

    @staticmethod
    def create_id(key: UUID) -> str:
        return get_payment_outcomes_stream_id(key)

    @event(OutcomesOpened)
    def __init__(self, key: UUID, person: UUID) -> None:
        self.person = person
        self.outcomes: list[RecordedPaymentOutcome] = []

    def get_data_owner(self, event: DomainEvent, get_applicant: ApplicantLookup) -> DataOwner:
        return DataOwner(self.person)

    def list_outcomes(self, order: str) -> list[RecordedPaymentOutcome]:
        """Return the treasury's reports (paid or returned) on this payee's payment in one order, oldest first."""
        return [recorded for recorded in self.outcomes if recorded.order == order]

    def is_payment_outcome_already_recorded(self, order: str, report: LineOutcome, *, is_overruled: bool) -> bool:
        """Return whether a treasury's report is a duplicate: it repeats the line's current outcome, or an older report.

        If an official has overruled that outcome, a report with a new day or reference is an objection, not a duplicate.
        """
        earlier = self.list_outcomes(order)
        if earlier and earlier[-1].outcome == report.outcome and not is_overruled:
            return True
        known = {(recorded.outcome, recorded.on, identify_bank_document(recorded.reference)) for recorded in earlier}
        return (report.outcome, report.on, identify_bank_document(report.reference)) in known

    def record_outcome(self, order: str, report: LineOutcome, agency: str, at: datetime) -> None:
        """Record a line's new outcome. Raises OutcomeDateTooEarly if it is dated before the previous one."""
        if (earlier := self.list_outcomes(order)) and report.on < earlier[-1].on:
            raise OutcomeDateTooEarly(line=report.line, earliest=earlier[-1].on)
        reference, reason = (
            Personal(person=self.person, text=text) if text else None for text in (report.reference, report.reason)
        )
        self._apply_outcome(order, report.line, report.outcome, report.on, reference, reason, agency, at)

    @event(OutcomeReported)
    def _apply_outcome(
        self,
        order: str,
        line: int,
        outcome: PaymentOutcome,
        on: date,
        reference: Personal | None,
        reason: Personal | None,
        agency: str,
        at: datetime,
    ) -> None:
        reference_text, reason_text = (value.text if value else None for value in (reference, reason))
        self.outcomes.append(RecordedPaymentOutcome(order, line, outcome, on, reference_text, reason_text, agency))


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "payment-outcomes.opened": PaymentOutcomes.OutcomesOpened,
    "payment-outcomes.reported": PaymentOutcomes.OutcomeReported,
}
