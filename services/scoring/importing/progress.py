"""Progress of file imports, stored as one table row per import. It is not recorded as events."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from enum import StrEnum
from uuid import UUID, uuid4

from pydantic import AwareDatetime, BaseModel, Field

from services.scoring.organisation.refusals import SameFileAlreadyBeingImported
from shared.contracts.schema_names import published_as
from shared.kernel.postgres.pool import DbPool
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.refusal import Refused
from shared.tables.check import TableHasInvalidRows
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

HEARTBEAT_SECONDS = 5.0
IMPORT_HEARTBEAT_TIMEOUT_INTERVAL = "30 seconds"
"""An import without a heartbeat for this PostgreSQL interval counts as interrupted."""

MAX_IMPORT_PROGRESS_RECORDS = 20
IS_IMPORT_RUNNING_SQL = (
    f"stage in ('checking', 'taking') and at > now() - interval '{IMPORT_HEARTBEAT_TIMEOUT_INTERVAL}'"
)
START_IMPORT_SQL = (
    "insert into imports(id, evaluation, account, file, stage) select $1, $2, $3, $4, 'checking'"
    f" where not exists (select from imports where evaluation = $2 and file = $4 and {IS_IMPORT_RUNNING_SQL}) returning id"
)
DELETE_OLD_IMPORTS_SQL = (
    "delete from imports where evaluation = $1"
    f" and id not in (select id from imports where evaluation = $1 order by at desc limit {MAX_IMPORT_PROGRESS_RECORDS})"
)
UPDATE_PROGRESS_SQL = "update imports set stage = $2, done = $3, rows = $4, at = now() where id = $1"
END_IMPORT_SQL = "update imports set stage = $2, at = now() where id = $1"
HEARTBEAT_SQL = "update imports set at = now() where id = $1"
LIST_IMPORTS_SQL = (
    f"select id, file, case when stage in ('checking', 'taking') and not ({IS_IMPORT_RUNNING_SQL})"
    " then 'broken-off' else stage end stage,"
    " done, rows, at from imports where evaluation = $1 and ($2::uuid is null or account = $2)"
    f" order by at desc, id limit {MAX_IMPORT_PROGRESS_RECORDS}"
)


@published_as("services__scoring__organisation__imports__Stage")
class Stage(StrEnum):
    """The stage of a file import.

    - `refused`: the file was rejected, and nothing was imported.
    - `broken-off`: the import was interrupted. Send the same file again to resume it.
    """

    CHECKING = "checking"
    TAKING = "taking"
    DONE = "done"
    REFUSED = "refused"
    BROKEN_OFF = "broken-off"


@published_as("Import")
class FileImportProgress(BaseModel):
    """The progress of importing one file of facts.

    The file's rows are processed twice: first they are validated, then they are imported.

    - `rows`: the number of rows to process.
    - `done`: approximately how many rows are processed in the current stage.
    """

    id: UUID
    file: str = Field(description="SHA-256 of the file")
    stage: Stage
    done: int
    rows: int
    at: AwareDatetime = Field(description="Time of the last progress update")
    title: str = Field(description="Translated name of the stage", examples=["Being checked"])


class ImportProgressTracker:
    """Writes the progress of one import. Transient database errors are ignored, so they never stop the import."""

    def __init__(self, pool: DbPool) -> None:
        self.pool, self.id, self.stage = pool, uuid4(), Stage.CHECKING

    async def report_validation_progress(self, done: int, rows: int) -> None:
        await self._write_progress(UPDATE_PROGRESS_SQL, Stage.CHECKING, done, rows)

    async def report_import_progress(self, done: int, rows: int) -> None:
        self.stage = Stage.TAKING
        await self._write_progress(UPDATE_PROGRESS_SQL, Stage.TAKING, done, rows)

    async def report_import_ended(self, stage: Stage) -> None:
        await self._write_progress(END_IMPORT_SQL, stage)

    async def send_heartbeats(self) -> None:
        while True:
            await asyncio.sleep(HEARTBEAT_SECONDS)
            await self._write_progress(HEARTBEAT_SQL)

    async def _write_progress(self, sql: str, *values: object) -> None:
        with suppress(*TRANSIENT_ERRORS):
            await self.pool.execute(sql, self.id, *values)


@asynccontextmanager
async def track_import_progress(
    pool: DbPool, evaluation: UUID, account: UUID, file: str
) -> AsyncIterator[ImportProgressTracker]:
    """Track a file's import while the block runs.

    Raises SameFileAlreadyBeingImported if the same file is already being imported.
    """
    tracker = ImportProgressTracker(pool)
    if await pool.fetchval(START_IMPORT_SQL, tracker.id, evaluation, account, file) is None:
        raise SameFileAlreadyBeingImported(file=file)
    await pool.execute(DELETE_OLD_IMPORTS_SQL, evaluation)
    heartbeat = asyncio.create_task(tracker.send_heartbeats())
    stage = Stage.BROKEN_OFF
    try:
        yield tracker
        stage = Stage.DONE
    except Refused, TableHasInvalidRows:
        stage = Stage.REFUSED if tracker.stage is Stage.CHECKING else stage
        raise
    finally:
        await cancel_and_wait(heartbeat)
        await tracker.report_import_ended(stage)


async def list_recent_imports(
    pool: DbPool, evaluation: UUID, account: UUID | None, language: Language
) -> list[FileImportProgress]:
    """Return an evaluation's most recent imports by this account, or by all accounts for None."""
    records = await pool.fetch(LIST_IMPORTS_SQL, evaluation, account)
    return [FileImportProgress(**r, title=get_display_name_for_code("imports", r["stage"], language)) for r in records]
