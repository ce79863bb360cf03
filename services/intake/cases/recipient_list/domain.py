"""Aggregates for an application's list of benefit recipients.

They record the uploaded file, the batches in which the people are stored, and the people excluded from the list.
"""

# ruff: noqa: ARG002 (events carry more data than the aggregate needs to keep)

from collections.abc import Mapping
from datetime import datetime
from uuid import UUID

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict

from services.intake.cases.recipient_list.refusals import RecipientAlreadyExcluded, RecipientListAlreadyUploaded
from shared.contracts.personal import Personal
from shared.contracts.sensitive import DataOwner, SensitiveModel, SensitiveText
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

RECIPIENTS_PER_BATCH = 100
"""The number of people stored in one event. With every column filled, they use about half of the event size limit."""


class RecipientListEntry(BaseModel):
    """A person on a list of benefit recipients. Their data is encrypted with their own key.

    `mark` is a pseudonym that identifies the same person in other applications.
    """

    model_config = ConfigDict(frozen=True)

    person: UUID
    mark: str
    number: Personal
    name: Personal
    address: Personal | None = None
    account: Personal | None = None
    unit: Personal | None = None


class BenefitRecipientList(Aggregate):
    """An application's list of benefit recipients.

    The people are stored in separate `RecipientListBatch` streams, so that no stream grows large.
    """

    class RecipientListProposed(Aggregate.Created):
        """A spreadsheet of benefit recipients was accepted for import.

        - `file`: the spreadsheet's digest.
        - `parts`: the number of batches in which the people are stored.
        - `units`: the number of people in each town or village, in list order, if the file names them.
        - `repeated`: the list positions of the people whose duplicate rows were dropped.
        """

        application: UUID
        file: str
        people: int
        parts: int
        units: tuple[int, ...]
        repeated: tuple[int, ...]
        by: UUID
        at: datetime

    class RecipientExcluded(Aggregate.Event, SensitiveModel):
        """A person was excluded from the list of benefit recipients.

        `ground` is the code of the legal ground for excluding them.
        """

        person: UUID
        part: int
        ground: SensitiveText
        by: UUID
        at: datetime

        def get_data_owner(self) -> DataOwner:
            return DataOwner(self.person)

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"people:{application}"

    @event(RecipientListProposed)
    def __init__(
        self,
        application: UUID,
        file: str,
        people: int,
        parts: int,
        units: tuple[int, ...],
        repeated: tuple[int, ...],
        by: UUID,
        at: datetime,
    ) -> None:
        self.application, self.file, self.people, self.parts = application, file, people, parts
        self.units, self.repeated = units, repeated
        self.struck: dict[UUID, tuple[int, str]] = {}

    def require_same_file(self, file: str) -> None:
        """Raise RecipientListAlreadyUploaded if this file differs from the one first uploaded for the list of benefit recipients.

        Sending the same file again resumes an interrupted import.
        """
        if file != self.file:
            raise RecipientListAlreadyUploaded

    @property
    def remaining_recipient_count(self) -> int:
        return self.people - len(self.struck)

    def exclude_recipient(self, person: UUID, part: int, ground: str, by: UUID, at: datetime) -> None:
        """Exclude a person from the list of benefit recipients. Raise RecipientAlreadyExcluded if they were already excluded."""
        if person in self.struck:
            raise RecipientAlreadyExcluded
        self._apply_recipient_excluded(person, part, ground, by, at)

    @event(RecipientExcluded)
    def _apply_recipient_excluded(self, person: UUID, part: int, ground: str, by: UUID, at: datetime) -> None:
        self.struck[person] = part, ground


class RecipientListBatch(Aggregate):
    """One batch of a list of benefit recipients: up to `RECIPIENTS_PER_BATCH` consecutive people."""

    class RecipientBatchImported(Aggregate.Created):
        application: UUID
        part: int
        people: tuple[RecipientListEntry, ...]
        at: datetime

    @staticmethod
    def create_id(application: UUID, part: int) -> str:
        return f"people:{application}:{part}"

    @event(RecipientBatchImported)
    def __init__(self, application: UUID, part: int, people: tuple[RecipientListEntry, ...], at: datetime) -> None:
        self.application, self.part, self.people = application, part, people


EVENT_CLASSES_BY_STORED_NAME: Mapping[str, type[DomainEvent]] = {
    "people.proposed": BenefitRecipientList.RecipientListProposed,
    "people.struck": BenefitRecipientList.RecipientExcluded,
    "people.part-taken": RecipientListBatch.RecipientBatchImported,
}
