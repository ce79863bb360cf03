"""Import a file of facts: validate all of it first, so that an invalid file changes nothing, then save it in batches.

Each batch is a separate command, so memory use does not depend on the file's size. An interrupted import is resumed by
sending the same file again; until then the evaluation cannot be closed.
"""

import asyncio
import json
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import UUID

from fastapi import UploadFile
from pydantic import Field

from services.scoring.access import get_reportable_organisations
from services.scoring.aggregates import load_evaluation
from services.scoring.evaluation.domain import Evaluation, ImportedFileSummary
from services.scoring.importing.check import read_validated_rows, validate_import_file
from services.scoring.importing.progress import ImportProgressTracker, track_import_progress
from services.scoring.importing.row_checks import AllowedOrganisations
from services.scoring.reporting import handlers
from services.scoring.reporting.handlers import get_reporting_party, resolve_reporting_actor
from services.scoring.sheet.facts import OrganisationWithReportedData
from shared.contracts.schema_names import published_as
from shared.kernel.commands.idempotency import IdempotencyKey, find_previous_command_result
from shared.kernel.commands.unit_of_work import EventActor, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.tables.check import TableHasInvalidRows, TableValidationResult, iter_row_batches
from shared.tables.check_process import validate_table_in_subprocess
from shared.texts.languages import Language
from shared.web.commands import ActorContext
from shared.web.table_uploads import (
    SpreadsheetImportRemarks,
    build_remarks_on_unread_parts,
    save_upload_and_compute_sha256,
)

ROWS_PER_BATCH = 20
"""Rows saved per command. With 50, concurrent requests waited 0.3 s (p99); with 20, 0.04 s, at the same total time."""


@published_as("Imported")
class FileImportResponse(ImportedFileSummary):
    """Result of importing a file."""

    again: bool = Field(False, description="The file was already imported, so nothing changed")
    remarks: SpreadsheetImportRemarks = Field(default_factory=list)


@dataclass(frozen=True)
class ReportedDataFileUpload:
    """One upload of a file with facts about organisations, together with its caller and idempotency key."""

    node: ServiceNode
    actor: EventActor
    acting: ActorContext
    evaluation: UUID
    key: IdempotencyKey
    language: Language

    async def import_file(self, uploaded: UploadFile) -> FileImportResponse:
        """Validate the file, import it in batches, and store the result under the idempotency key.

        Raises TableHasInvalidRows, SameFileAlreadyBeingImported, IdempotencyKeyReused, Stale, CheckFailed, or any error
        of reporting facts.
        """
        if stored_result := await find_previous_command_result(self.node.store, self.key):
            return FileImportResponse.model_validate_json(stored_result.result)
        evaluation = await load_evaluation(await self.node.begin_unit_of_work(self.actor), self.evaluation)
        reporting_side = get_reporting_party(resolve_reporting_actor(self.acting, evaluation))
        with TemporaryDirectory(prefix="reglament-import-") as folder:
            file = Path(folder) / "table"
            file_digest = await asyncio.to_thread(save_upload_and_compute_sha256, uploaded.file, file)
            await uploaded.close()
            if earlier := evaluation.imported_files.get((reporting_side, file_digest)):
                return FileImportResponse(**earlier.model_dump(), again=True)
            evaluation.require_open_for_reporting()
            self.acting.require_current_version(evaluation)
            async with track_import_progress(
                self.node.store.pool, self.evaluation, self.acting.account, file_digest
            ) as tracker:
                return await self._validate_and_import(evaluation, file, file_digest, tracker)

    async def _validate_and_import(
        self, evaluation: Evaluation, file: Path, file_digest: str, tracker: ImportProgressTracker
    ) -> FileImportResponse:
        rows = file.with_name("rows")
        allowed = await self._load_allowed_organisations(evaluation)
        validation = partial(validate_import_file, file, evaluation.period, rows, allowed=allowed)
        checked = await validate_table_in_subprocess(validation, tracker.report_validation_progress)
        if checked.problems:
            raise TableHasInvalidRows(checked)
        await asyncio.to_thread(file.unlink)
        new = await self._import_batches(file_digest, checked, rows, tracker)
        return await self._complete_import(file_digest, checked, new)

    async def _load_allowed_organisations(self, evaluation: Evaluation) -> AllowedOrganisations:
        bins = get_reportable_organisations(self.acting.caller, evaluation.body)
        can_rules_leave_organisations_out = await handlers.can_rules_leave_organisations_out(
            await self.node.begin_unit_of_work(self.actor), evaluation
        )
        return AllowedOrganisations(evaluation.kind, bins, can_rules_leave_organisations_out)

    async def _import_batches(
        self, file: str, checked: TableValidationResult, rows: Path, tracker: ImportProgressTracker
    ) -> set[str]:
        """Import the validated rows in batches, and return the BINs of the organisations with new data."""
        new: set[str] = set()
        done = 0
        await tracker.report_import_progress(done, checked.rows)
        for part in iter_row_batches(read_validated_rows(rows), ROWS_PER_BATCH):

            async def import_batch(work: UnitOfWork, part: list[OrganisationWithReportedData] = part) -> str:
                return await handlers.import_batch(work, self.acting, self.evaluation, file, checked.rows, part)

            new.update((await self.node.execute_command(import_batch, self.actor)).result.split())
            done += len(part)
            await tracker.report_import_progress(done, checked.rows)
        return new

    async def _complete_import(self, file: str, checked: TableValidationResult, new: set[str]) -> FileImportResponse:
        taken = ImportedFileSummary(file=file, rows=checked.rows, **checked.counts, new=len(new))

        async def complete_import(work: UnitOfWork) -> str:
            summary = await handlers.complete_import(work, self.acting, self.evaluation, taken)
            remarks = build_remarks_on_unread_parts(checked, self.language)
            return FileImportResponse(**json.loads(summary), remarks=remarks).model_dump_json()

        outcome = await self.node.execute_command(complete_import, self.actor, self.key)
        return FileImportResponse.model_validate_json(outcome.result)
