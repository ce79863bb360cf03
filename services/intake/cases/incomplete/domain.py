"""The aggregate that records an "incomplete package": an application not accepted because documents were missing.

Such an application is not registered, so it has no number and no case.
"""

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.common import Contract, Digest
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner, Sensitive, SensitiveModel
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class IncompletePackageRecord(Contract, SensitiveModel):
    """The record of an application turned away for missing documents: who applied, when, for what, and what was missing.

    - `office`: the provider, or the other office whose counter it was.
    - `missing`: the codes of the documents.
    - `clerk`: the official at the counter. Online there is none, and `draft` is the draft that was handed in.
    """

    id: UUID
    at: datetime
    edition: Digest
    provider: str
    office: str
    channel: Literal["paper", "portal"]
    person: UUID
    number: Personal
    name: Personal
    missing: Annotated[tuple[str, ...], Sensitive(())]
    note: Personal | None = None
    clerk: UUID | None = None
    draft: UUID | None = None

    def get_data_owner(self) -> DataOwner:
        return DataOwner(self.person)

    @property
    def is_erased(self) -> bool:
        return self.number.text is None


class IncompletePackage(Aggregate):
    class TurnedAway(Aggregate.Created):
        record: IncompletePackageRecord

    @staticmethod
    def create_id(record: IncompletePackageRecord) -> str:
        return build_stream_id(record.id)

    @event(TurnedAway)
    def __init__(self, record: IncompletePackageRecord) -> None:
        self.record = record


def build_stream_id(package: UUID) -> str:
    return f"incomplete-package:{package}"


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "incomplete-package.turned-away": IncompletePackage.TurnedAway
}
