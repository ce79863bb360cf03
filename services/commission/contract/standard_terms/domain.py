"""The `StandardTerms` aggregate: the office's own PDF that is joined to a procedure's new contracts."""

from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from shared.contracts.common import Digest
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class TermsFile(NamedTuple):
    """`owner` is the key that encrypts the stored file."""

    digest: str
    owner: UUID
    pages: int
    at: datetime


class StandardTerms(Aggregate):
    class Started(Aggregate.Created):
        procedure: str

    class Uploaded(Aggregate.Event):
        digest: Digest
        owner: UUID
        pages: int
        at: datetime

    class Removed(Aggregate.Event):
        pass

    @staticmethod
    def create_id(procedure: str) -> str:
        return f"standard-terms:{procedure}"

    @event(Started)
    def __init__(self, procedure: str) -> None:
        self.procedure = procedure
        self.file: TermsFile | None = None

    def replace_file(self, file: TermsFile) -> None:
        if self.file is None or self.file.digest != file.digest:
            self._apply_uploaded(*file)

    def remove_file(self) -> None:
        if self.file:
            self._apply_removed()

    @event(Uploaded)
    def _apply_uploaded(self, digest: Digest, owner: UUID, pages: int, at: datetime) -> None:
        self.file = TermsFile(digest, owner, pages, at)

    @event(Removed)
    def _apply_removed(self) -> None:
        self.file = None


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "standard-terms.started": StandardTerms.Started,
    "standard-terms.uploaded": StandardTerms.Uploaded,
    "standard-terms.removed": StandardTerms.Removed,
}
