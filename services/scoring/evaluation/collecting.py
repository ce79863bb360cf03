"""First phase of the Evaluation aggregate: opening, file imports, and closing of reporting.

Facts are stored in each organisation's own stream. A report locks the evaluation's stream and checks its version, so
reporting cannot race with closing.
"""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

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
    """Stage of an evaluation's lifecycle."""

    OPEN = "open"
    CLOSED = "closed"
    COMPUTED = "computed"
    SENT = "sent"
    APPROVED = "approved"


class FileTaken(BaseModel):
    """Summary of an imported file: its digest and how many rows, organisations and facts it held."""

    model_config = ConfigDict(frozen=True)

    file: str = Field(description="SHA-256 of the file")
    rows: int
    organisations: int
    facts: int
    new: int = Field(description="Number of organisations for which the file held new data")


class CollectionPhase(Aggregate):
    """Base of the Evaluation aggregate for one body, period and part. It handles opening, imports and closing."""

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
        """Record that the import of a file has started.

        The same file may resume; any other file is refused meanwhile.
        """
        self.require_open()
        self.require_no_other_import(file)
        if self.importing is None:
            self._import_started(file, rows, at)

    def require_no_other_import(self, file: str) -> None:
        if self.importing not in (None, file):
            raise OtherImportUnderWay(file=self.importing)

    def complete_import(self, taken: FileTaken, by: Side, at: datetime) -> FileTaken:
        """Record that a file was fully imported, and return the summary of its first import.

        If the same side sends the file again, nothing changes, so later corrections are not overwritten.
        """
        if (by, taken.file) not in self.imported_files:
            self._import_completed(taken, by, at)
        return self.imported_files[by, taken.file]

    def abandon_import(self, reason: str, at: datetime) -> None:
        """Give up an unfinished import whose file cannot be sent again. The facts imported so far remain."""
        if self.importing:
            self._import_abandoned(self.importing, reason, at)

    def close(self, at: datetime) -> None:
        """Stop accepting facts. Do nothing if already closed; raise OtherImportUnderWay during an import."""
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
