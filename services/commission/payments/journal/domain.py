"""The two events with which an erased person's money stays in the journal's totals."""

from typing import Annotated
from uuid import UUID

from eventsourcing.domain import event

from services.commission.payments.journal.entries import Total
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.contracts.sensitive import DataOwner, Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class KeptTotals(Aggregate):
    """The monthly totals of an erased payee, under the provider's key. The stream names no person and no case."""

    class TotalsKept(Aggregate.Created, SensitiveModel):
        key: UUID
        provider: str
        totals: Annotated[tuple[Total, ...], Sensitive(())]

        def get_data_owner(self) -> DataOwner:
            return DataOwner(derive_provider_encryption_key_id(self.provider))

    @staticmethod
    def create_id(key: UUID) -> str:
        return f"kept-totals:{key}"

    @event(TotalsKept)
    def __init__(self, key: UUID, provider: str, totals: tuple[Total, ...]) -> None:
        pass


class ErasedSubject(Aggregate):
    """Marks a subject of the journal whose totals were kept, and which therefore has no entries any more."""

    class SubjectErased(Aggregate.Created):
        key: UUID

    @staticmethod
    def create_id(key: UUID) -> str:
        return f"journal-kept:{key}"

    @event(SubjectErased)
    def __init__(self, key: UUID) -> None:
        pass


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "journal.totals-kept": KeptTotals.TotalsKept,
    "journal.subject-erased": ErasedSubject.SubjectErased,
}
