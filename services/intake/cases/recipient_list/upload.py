"""Import an uploaded spreadsheet of benefit recipients. The whole file is validated first, so an invalid file imports
no one.

Each batch of people is imported by its own command, so memory use does not depend on the list's size. Sending the same
file again resumes an interrupted import. The application cannot be admitted until the import is complete.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import UUID

from fastapi import UploadFile

from services.intake.cases.recipient_list import handlers
from services.intake.cases.recipient_list.amounts import (
    calculate_benefit_per_person_in_tenge,
    get_benefit_per_person_in_mci,
)
from services.intake.cases.recipient_list.check import read_validated_people, validate_recipient_spreadsheet
from services.intake.cases.recipient_list.domain import RECIPIENTS_PER_BATCH, BenefitRecipientList
from services.intake.cases.recipient_list.refusals import ListNamesUploader
from services.intake.identity.account.known_names import SubmittedNameChecker
from shared.case.loading import load_case
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import LONG_PATIENCE_SECONDS, give_way, set_patience
from shared.tables.check import TableHasInvalidRows, iter_row_batches
from shared.tables.check_process import validate_table_in_subprocess
from shared.tables.people import reject_names_differing_from_stored
from shared.texts.languages import Language
from shared.web.command_execution import get_service_node
from shared.web.command_request import CommandRequest
from shared.web.table_uploads import (
    TableAcceptedResponse,
    build_remarks_on_unread_parts,
    save_upload_and_compute_sha256,
)


@dataclass(frozen=True)
class RecipientListImport:
    """One request that fills an application's list of benefit recipients, with one command for each batch."""

    by: CommandRequest
    secret: bytes
    application: UUID

    async def _run_handler(self, handler: Callable[..., Awaitable[str]], *args: object) -> None:
        async def run_in_unit_of_work(work: UnitOfWork) -> str:
            running = handler(work, self.by.actor_context, *args)
            return await self.by.own_case_guard.run_handler(work, running)

        label = self.by.build_command_span_label(handler)
        await get_service_node(self.by.request).execute_command(run_in_unit_of_work, self.by.event_actor, label=label)


@dataclass(frozen=True)
class RecipientListUpload(RecipientListImport):
    """One upload of a spreadsheet of benefit recipients for an application."""

    confirmed_iins: set[str]

    async def import_spreadsheet(self, upload: UploadFile, language: Language) -> TableAcceptedResponse:
        """Validate the spreadsheet of benefit recipients and import it in batches.

        Raise TableHasInvalidRows, CheckFailed, or a refusal from the import commands.
        """
        with TemporaryDirectory(prefix="reglament-people-") as folder:
            file = Path(folder) / "table"
            file_digest, rows_path = (
                await asyncio.to_thread(save_upload_and_compute_sha256, upload.file, file),
                file.with_name("rows"),
            )
            await upload.close()
            work = await self.by.begin_unit_of_work()
            case = await load_case(work, self.application)
            act_sum, act_mci = (
                await calculate_benefit_per_person_in_tenge(work, case),
                get_benefit_per_person_in_mci(case),
            )
            checked = await validate_table_in_subprocess(
                partial(validate_recipient_spreadsheet, file, act_sum, rows_path, act_mci=act_mci)
            )
            if checked.problems:
                raise TableHasInvalidRows(checked)
            list_args = file_digest, checked.rows, tuple(checked.counts.values()), await self._check_people(rows_path)
            await self._run_handler(handlers.create_recipient_list, self.application, *list_args)
            for number, part in enumerate(iter_row_batches(read_validated_people(rows_path), RECIPIENTS_PER_BATCH), 1):
                await self._run_handler(handlers.import_recipient_batch, self.secret, self.application, number, part)
        accepted = await self.by.execute(handlers.create_recipient_list, self.application, *list_args)
        return TableAcceptedResponse(**accepted.model_dump(), remarks=build_remarks_on_unread_parts(checked, language))

    async def _check_people(self, rows_path: Path) -> tuple[int, ...]:
        """Return the zero-based positions of the people who appeared in the file more than once.

        Raise ListNamesUploader, or TableHasInvalidRows if a row's IIN is on record under another name and the official
        has not confirmed that IIN.
        """
        set_patience(LONG_PATIENCE_SECONDS)
        comparison, repeated = await self._begin_comparing_names(), list[int]()
        for number, rows in enumerate(iter_row_batches(read_validated_people(rows_path), RECIPIENTS_PER_BATCH)):
            await give_way()
            if any(self.by.actor_context.identity.has_iin(row.number) for row in rows):
                raise ListNamesUploader
            repeated += (place for place, row in enumerate(rows, number * RECIPIENTS_PER_BATCH) if row.repeated)
            if comparison:
                unconfirmed = {str(row.number): row.name for row in rows if row.number not in self.confirmed_iins}
                await comparison.compare_with_accounts(await self.by.begin_unit_of_work(), unconfirmed)
        if comparison:
            await self._finish_comparing_names(comparison, rows_path)
        return tuple(repeated)

    async def _begin_comparing_names(self) -> SubmittedNameChecker | None:
        """Check the official's permission, because the errors reveal stored names. A resumed upload is not compared again."""
        work = await self.by.begin_unit_of_work()
        if await work.find_aggregate(BenefitRecipientList, BenefitRecipientList.create_id(self.application)):
            return None
        loading = handlers.load_case_during_document_check(work, self.by.actor_context, self.application)
        await self.by.own_case_guard.run_handler(work, loading)
        return SubmittedNameChecker(self.secret)

    async def _finish_comparing_names(self, comparison: SubmittedNameChecker, rows_path: Path) -> None:
        for batch in comparison.names_by_list_batch:
            await comparison.compare_with_recipient_list_batch(await self.by.begin_unit_of_work(), batch)
        if comparison.differing:
            locations = (row.location for row in read_validated_people(rows_path) if row.number in comparison.differing)
            await asyncio.to_thread(reject_names_differing_from_stored, locations)
