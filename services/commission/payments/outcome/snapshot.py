"""The schema of the stored snapshot of `PaymentOutcomes`."""

from uuid import UUID

from services.commission.payments.outcome.domain import PaymentOutcomes, RecordedPaymentOutcome
from shared.kernel.commands.stored_snapshots import AggregateState, SnapshotSchema


class PaymentOutcomesState(AggregateState):
    person: UUID
    outcomes: list[RecordedPaymentOutcome]


PAYMENT_OUTCOMES_SNAPSHOT = SnapshotSchema("payment-outcomes", PaymentOutcomes, PaymentOutcomesState)
