"""The check of a table in a process of its own."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

from shared.kernel.runtime.limited_subprocess import (
    ResourceLimitExceeded,
    ResourceLimits,
    SendMessage,
    run_in_subprocess,
)
from shared.tables.check import CheckedTable, TableProblem
from shared.tables.refusals import TooLargeToCheck

AsyncProgressCallback = Callable[[int, int], Awaitable[None]]
"""Told now and then how many rows are checked and about how many there are."""
TABLE_CHECK_LIMITS = ResourceLimits(768 << 20, 1200)
"""About three times what the largest good tables take: a workbook of 100,000 full rows, whose texts almost fill what one may
have, took 290 MB and 200 seconds."""


async def discard_progress(_done: int, _total: int) -> None:
    """Nobody waits for how far it is."""


async def check_in_subprocess(
    check: partial[CheckedTable],
    on_progress: AsyncProgressCallback = discard_progress,
    limits: ResourceLimits = TABLE_CHECK_LIMITS,
) -> CheckedTable:
    """What this check finds, which lacks its `progress` alone, or that it takes more than it may. Raises CheckFailed."""
    problems, checked = list[TableProblem](), list[CheckedTable]()

    async def on_message(message: list[Any]) -> None:
        match message:
            case ["seen", done, total]:
                await on_progress(done, total)
            case ["wrong", *problem]:
                problems.append(TableProblem(*problem))
            case ["checked", rows, counts]:
                checked.append(CheckedTable(rows, tuple(problems), counts))

    try:
        await run_in_subprocess(partial(_run_check, check), on_message, limits)
    except ResourceLimitExceeded:
        refused = TooLargeToCheck()
        return CheckedTable(0, (TableProblem(None, None, refused.code(), refused.params),))
    return checked[0]


def _run_check(check: partial[CheckedTable], send: SendMessage) -> None:
    """What is done there."""
    result = check(progress=partial(send, "seen"))
    for problem in result.problems:
        send("wrong", *problem)
    send("checked", result.rows, result.counts)
