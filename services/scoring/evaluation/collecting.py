"""What is reported for an evaluation: its opening, the files that are imported, its closing.

The facts stand in the organisations' own streams; whoever reports stands on this one, so that closing and reporting can't
pass each other.
"""

# ruff: noqa: ARG002 (an event says more than its aggregate has to remember)

from datetime import datetime
from enum import StrEnum
from uuid import UUID, uuid5

from eventsourcing.domain import event
from pydantic import BaseModel, ConfigDict, Field

from services.scoring.body.domain import ID_NAMESPACE
from services.scoring.evaluation.figures import Approval, Figures
from services.scoring.evaluation.objections import Objection
from services.scoring.evaluation.refusals import OtherImportUnderWay, ReportingClosed
from services.scoring.organisation.reported_facts import Side
from services.scoring.sheet.facts import OrganisationKind
from shared.contracts.schema_names import published_as
from shared.kernel.commands.aggregate import Aggregate
from shared.procedure.basics import Names


@published_as("services__scoring__evaluation__collecting__Stage")
class Stage(StrEnum):
    """What the evaluation has come to."""

    OPEN = "open"
    CLOSED = "closed"
    COMPUTED = "computed"
    SENT = "sent"
    APPROVED = "approved"


class FileTaken(BaseModel):
    """What a file brought."""

    model_config = ConfigDict(frozen=True)

    file: str = Field(description="SHA-256 of the file")
    rows: int
    organisations: int
    facts: int
    new: int = Field(description="Organisations of which it said something that wasn't reported before")


class CollectionPhase(Aggregate):
    """One sheet to be: body, period, part."""

    is_lockable = True

    class Opened(Aggregate.Created):
        evaluation: UUID
        body: UUID
        bin: str
        period: int
        part: str
        kind: OrganisationKind
        edition: str
        at: datetime

    class ImportStarted(Aggregate.Event):
        file: str
        rows: int
        at: datetime

    class ImportCompleted(Aggregate.Event):
        taken: FileTaken
        by: Side
        at: datetime

    class ImportAbandoned(Aggregate.Event):
        file: str
        reason: str
        at: datetime

    class Closed(Aggregate.Event):
        at: datetime

    @staticmethod
    def derive_id(body: UUID, period: int, part: str) -> UUID:
        return uuid5(ID_NAMESPACE, f"{body}:{period}:{part}")

    @staticmethod
    def create_id(evaluation: UUID) -> str:
        return f"evaluation:{evaluation}"

    @event(Opened)
    def __init__(
        self,
        evaluation: UUID,
        body: UUID,
        bin: str,
        period: int,
        part: str,
        kind: OrganisationKind,
        edition: str,
        at: datetime,
    ) -> None:
        self.evaluation, self.body, self.bin = evaluation, body, bin
        self.period, self.part, self.kind, self.edition = period, part, kind, edition
        self.stage, self.since = Stage.OPEN, at
        self.importing: str | None = None
        self.imported_files: dict[tuple[Side, str], FileTaken] = {}
        self.name: Names | None = None
        self.figures: Figures | None = None
        self.due: datetime | None = None
        self.agreed = False
        self.objections: list[Objection] = []
        self.figures_by_objection: dict[int, Figures] = {}
        self.approvals: list[Approval] = []
        self.correction_reason: str | None = None

    # -- rules

    def require_open(self) -> None:
        if self.stage is not Stage.OPEN:
            raise ReportingClosed(stage=self.stage)

    def begin_import(self, file: str, rows: int, at: datetime) -> None:
        """The first part of a file is being taken. The same file goes on; another one waits."""
        self.require_open()
        self.require_no_other_import(file)
        if self.importing is None:
            self._import_started(file, rows, at)

    def require_no_other_import(self, file: str) -> None:
        if self.importing not in (None, file):
            raise OtherImportUnderWay(file=self.importing)

    def complete_import(self, taken: FileTaken, by: Side, at: datetime) -> FileTaken:
        """The file was taken whole: from this side it changes nothing any more, whatever is corrected later. Completed
        before: what it brought then."""
        if (by, taken.file) not in self.imported_files:
            self._import_completed(taken, by, at)
        return self.imported_files[by, taken.file]

    def abandon_import(self, reason: str, at: datetime) -> None:
        """A file that nobody can give again: what was taken of it stays reported."""
        if self.importing:
            self._import_abandoned(self.importing, reason, at)

    def close(self, at: datetime) -> None:
        """Nothing is reported from here on. Closed already: nothing changes."""
        if self.stage is Stage.OPEN:
            if self.importing:
                raise OtherImportUnderWay(file=self.importing)
            self._closed(at)

    # -- state

    @event(ImportStarted)
    def _import_started(self, file: str, rows: int, at: datetime) -> None:
        self.importing = file

    @event(ImportCompleted)
    def _import_completed(self, taken: FileTaken, by: Side, at: datetime) -> None:
        self.imported_files[by, taken.file] = taken
        if self.importing == taken.file:
            self.importing = None

    @event(ImportAbandoned)
    def _import_abandoned(self, file: str, reason: str, at: datetime) -> None:
        self.importing = None

    @event(Closed)
    def _closed(self, at: datetime) -> None:
        self.stage, self.since = Stage.CLOSED, at
