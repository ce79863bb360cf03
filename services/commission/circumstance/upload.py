"""Imports an uploaded table of people who died or moved away: validates all rows, then records them in batches.

An interrupted import continues when the same table is sent again.
"""

import asyncio
from dataclasses import replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from fastapi import UploadFile

from services.commission.circumstance import handlers
from services.commission.circumstance.own_benefits import require_no_own_benefit
from services.commission.circumstance.registry import (
    BenefitStopTableEntry,
    get_date_headings_of_other_stop_reasons,
    validate_benefit_stop_table,
)
from shared.kernel.commands.dry_run import DryRunSucceeded
from shared.kernel.commands.idempotency import find_previous_command_result
from shared.tables.check import TableHasInvalidRows, iter_batches, read_validated_rows
from shared.tables.check_process import validate_table_in_subprocess
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import CommandRequest
from shared.web.table_uploads import save_upload

ROWS_PER_BATCH = 100


async def import_benefit_stop_table(
    by: CommandRequest, provider: str, ground: str, upload: UploadFile
) -> CommandAcceptedResponse:
    """Validate an uploaded table of people who died or moved away, and record its rows in batches.

    The request's idempotency key ensures that each batch is recorded once. Raises IdempotencyKeyReused,
    TableHasInvalidRows, CheckFailed, or an error from recording a row.
    """
    node = get_service_node(by.request)
    payer = await handlers.load_payer_and_check_benefit_stop_reason(
        await node.begin_unit_of_work(by.event_actor), by.actor_context, provider, ground
    )
    if by.optional_key is None:
        raise DryRunSucceeded(would_write=True)
    record = partial(
        handlers.record_reasons_to_stop_benefits, secret=by.request.app.state.secret, provider=provider, ground=ground
    )
    if await find_previous_command_result(node.store, by.idempotency_key):
        return await by.execute(record, entries=[])
    with TemporaryDirectory(prefix="reglament-registry-") as folder:
        file, rows = Path(folder) / "table.xlsx", Path(folder) / "rows"
        await asyncio.to_thread(save_upload, upload.file, file)
        headings = get_date_headings_of_other_stop_reasons(payer, ground)
        checked = await validate_table_in_subprocess(
            partial(validate_benefit_stop_table, file, payer.today, headings, rows)
        )
        if checked.problems:
            raise TableHasInvalidRows(checked)
        await _require_no_own_benefit_in_table(by, provider, rows)
        batches = iter_batches(read_validated_rows(rows, BenefitStopTableEntry), ROWS_PER_BATCH)
        last = next(batches)
        for number, next_batch in enumerate(batches):
            key = replace(by.idempotency_key, key=f"{by.idempotency_key.key}:{number}")
            await node.execute_command(partial(record, acting=by.actor_context, entries=last), by.event_actor, key)
            last = next_batch
    return await by.execute(record, entries=last)


async def _require_no_own_benefit_in_table(by: CommandRequest, provider: str, rows: Path) -> None:
    """Check all batches before the first is recorded, so that a refused table changes nothing."""
    for batch in iter_batches(read_validated_rows(rows, BenefitStopTableEntry), ROWS_PER_BATCH):
        work = await get_service_node(by.request).begin_unit_of_work(by.event_actor)
        await require_no_own_benefit(work, by.actor_context.identity, provider, [entry.iin for entry in batch])
