"""Run the validation of a table in a subprocess with memory and time limits."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from shared.kernel.runtime.limited_subprocess import (
    ResourceLimitExceeded,
    ResourceLimits,
    SubprocessMessageSender,
    run_in_subprocess,
)
from shared.tables.check import TableErrorWithLocation, TableValidationResult
from shared.tables.refusals import TableTooLargeToValidate
from shared.tables.remarks import IgnoredColumn, SkippedRows

AsyncProgressCallback = Callable[[int, int], Awaitable[None]]
"""An async callback that periodically receives the number of rows checked and the estimated total."""
TABLE_VALIDATION_RESOURCE_LIMITS = ResourceLimits(768 << 20, 1200)
"""Memory and time limits, about three times what the largest valid tables need.

A workbook of 100,000 full rows with texts of nearly the maximum length took 290 MB and 200 seconds.
"""


async def ignore_progress_async(_done: int, _total: int) -> None:
    """Ignore a progress report."""


async def validate_table_in_subprocess(
    check: partial[TableValidationResult],
    on_progress: AsyncProgressCallback = ignore_progress_async,
    limits: ResourceLimits = TABLE_VALIDATION_RESOURCE_LIMITS,
) -> TableValidationResult:
    """Run a table check in a subprocess and return its result. `check` must have all arguments bound except `progress`.

    Exceeding a limit is returned as a TableTooLargeToValidate problem. Raise CheckFailed if the subprocess fails.
    """
    problems, checked = list[TableErrorWithLocation](), list[TableValidationResult]()

    async def handle_subprocess_message(message: list[Any]) -> None:
        match message:
            case ["seen", done, total]:
                await on_progress(done, total)
            case ["wrong", *problem]:
                problems.append(TableErrorWithLocation(*problem))
            case ["checked", rows, counts, ignored, skipped]:
                columns = tuple(IgnoredColumn(*column) for column in ignored)
                runs = tuple(SkippedRows(*run) for run in skipped)
                checked.append(TableValidationResult(rows, tuple(problems), counts, columns, runs))

    try:
        await run_in_subprocess(partial(_run_table_validation, check), handle_subprocess_message, limits)
    except ResourceLimitExceeded:
        refused = TableTooLargeToValidate()
        return TableValidationResult(0, (TableErrorWithLocation(None, None, refused.code(), refused.params),))
    return checked[0]


def _run_table_validation(check: partial[TableValidationResult], send: SubprocessMessageSender) -> None:
    """Run the check inside the subprocess and send its progress, errors and result to the parent."""
    result = check(progress=partial(send, "seen"))
    for problem in result.problems:
        send("wrong", *problem)
    send("checked", result.rows, result.counts, result.ignored_columns, result.skipped_rows)
