"""Imports an uploaded table of people who died or moved away: validates all rows, then records them in batches.

An interrupted import continues when the same table is sent again.
"""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from fastapi import UploadFile

from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.updates import load_benefit_recipients
from services.commission.benefits.stop import handlers
from services.commission.benefits.stop.known_names import KnownRecipientNameLookup
from services.commission.benefits.stop.own_benefits import require_no_personal_interest_in_benefits
from services.commission.benefits.stop.registry import (
    BenefitStopTableEntry,
    get_date_headings_of_other_stop_reasons,
    validate_benefit_stop_table,
)
from services.commission.benefits.stop.schemas import (
    MAX_STOPPED_PEOPLE_IN_RESPONSE,
    RegistryImportResponse,
    StoppedPerson,
)
from shared.identity.digests import compute_person_pseudonym
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.commands.idempotency import find_previous_command_result
from shared.tables.check import TableHasInvalidRows, iter_row_batches, read_validated_rows
from shared.tables.check_process import validate_table_in_subprocess
from shared.tables.people import reject_names_differing_from_stored
from shared.texts.languages import Language
from shared.web.command_execution import execute_command, get_service_node
from shared.web.command_request import CommandRequest, log_data_access
from shared.web.table_uploads import build_remarks_on_unread_parts, save_upload_and_compute_sha256

TABLE_ROWS_PER_COMMAND = 100


@dataclass(frozen=True)
class BenefitStopTableUpload:
    """One upload of a table of people who died or moved away."""

    by: CommandRequest
    provider: str
    ground: str
    confirmed_iins: set[str]

    async def import_table(self, upload: UploadFile, language: Language) -> RegistryImportResponse:
        """Validate an uploaded table of people who died or moved away, record it in batches, and return whose benefits stopped.

        The request's idempotency key ensures that each batch is recorded once, and that a retry gets the same counts.
        Raises IdempotencyKeyReused, TableHasInvalidRows, CheckFailed, or an error from recording a row.
        """
        payer = await handlers.load_payer_and_check_benefit_stop_reason(
            await self.by.begin_unit_of_work(), self.by.actor_context, self.provider, self.ground
        )
        if self.by.optional_key is None:
            raise DryRunSucceeded(would_write=True)
        is_retry = await find_previous_command_result(get_service_node(self.by.request).store, self.by.idempotency_key)
        with TemporaryDirectory(prefix="reglament-registry-") as folder:
            file, rows = Path(folder) / "table", Path(folder) / "rows"
            await asyncio.to_thread(save_upload_and_compute_sha256, upload.file, file)
            headings = get_date_headings_of_other_stop_reasons(payer, self.ground)
            checked = await validate_table_in_subprocess(
                partial(validate_benefit_stop_table, file, payer.today, headings, rows)
            )
            if checked.problems:
                raise TableHasInvalidRows(checked)
            if not is_retry:
                await self._check_all_rows_before_recording(rows)
            after, stopped = await self._record_stop_reasons_in_batches(rows, checked.rows)
        return RegistryImportResponse(
            id=self.provider,
            after=after,
            remarks=build_remarks_on_unread_parts(checked, language),
            rows=checked.rows,
            stopped=len(stopped),
            people=await self._load_names_of_stopped_recipients(stopped[:MAX_STOPPED_PEOPLE_IN_RESPONSE]),
        )

    @property
    def _secret(self) -> bytes:
        return self.by.actor_context.identity.secret

    def _read_validated_rows(self, rows: Path) -> Iterator[BenefitStopTableEntry]:
        """Yield the table's validated rows.

        A row whose IIN the official has confirmed loses its name, so the name is not checked.
        """
        for entry in read_validated_rows(rows, BenefitStopTableEntry):
            yield entry.model_copy(update={"name": ""}) if entry.iin in self.confirmed_iins else entry

    async def _check_all_rows_before_recording(self, rows: Path) -> None:
        """Check every row for a wrong name or a conflict of interest before any is recorded, so that a refusal changes
        nothing.
        """
        names, differing = KnownRecipientNameLookup(self._secret, self.provider), list[BenefitStopTableEntry]()
        for subject in await names.find_recipient_batches_awaiting_decision(await self.by.begin_unit_of_work()):
            await names.load_recipient_list_batch(await self.by.begin_unit_of_work(), subject)
        for batch in iter_row_batches(self._read_validated_rows(rows), TABLE_ROWS_PER_COMMAND):
            work = await self.by.begin_unit_of_work()
            await require_no_personal_interest_in_benefits(
                work, self.by.actor_context.identity, self.provider, [e.iin for e in batch]
            )
            if named := [entry for entry in batch if entry.name]:
                differing += await names.find_rows_with_differing_names(work, named)
        reject_names_differing_from_stored(entry.location for entry in differing)

    async def _record_stop_reasons_in_batches(self, rows: Path, row_count: int) -> tuple[str, list[str]]:
        """Record the table's rows with one command per batch.

        Return the last command's consistency token, and the IINs of the people whose benefits were stopped.
        """
        record = partial(
            handlers.record_reasons_to_stop_benefits, secret=self._secret, provider=self.provider, ground=self.ground
        )
        by, after, stopped = self.by, "", list[str]()
        for number, batch in enumerate(iter_row_batches(self._read_validated_rows(rows), TABLE_ROWS_PER_COMMAND)):
            if (number + 1) * TABLE_ROWS_PER_COMMAND >= row_count:
                accepted = await by.execute(record, entries=batch)
            else:
                key = replace(by.idempotency_key, key=f"{by.idempotency_key.key}:{number}")
                command = partial(record, acting=by.actor_context, entries=batch)
                accepted = await execute_command(by.request, key, by.event_actor, command)
            after = accepted.after or after
            stopped += (batch[int(index)].iin for index in accepted.id.split()[1:])
        return after, list(dict.fromkeys(stopped))

    async def _load_names_of_stopped_recipients(self, numbers: list[str]) -> list[StoppedPerson]:
        """Look up the name of the benefit recipient for each IIN, and record the official's access in the access log."""
        work, people, applications = await self.by.begin_unit_of_work(), [], set()
        marks = [compute_person_pseudonym(self._secret, number) for number in numbers]
        recipients = await load_benefit_recipients(work, self.provider, marks)
        for number, mark in zip(numbers, marks, strict=True):
            if benefit := await anext(handlers.iter_entitlements(work, recipients[mark]), None):
                people.append(StoppedPerson(number=number, name=get_payee(*benefit).name))
                applications.add(benefit[0].application)
        await log_data_access(self.by.request, self.by.actor_context.caller, applications)
        return people
