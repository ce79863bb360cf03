"""Forces two commands to run at the same time."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

import pytest

from shared.kernel.commands.unit_of_work import UnitOfWork


async def run_with_concurrent_commit(slow: Awaitable[Any], quick: Callable[[], Awaitable[Any]]) -> tuple[Any, Any]:
    """Run `slow`, and let `quick` commit after `slow` has decided but before it writes. Return both results.

    A command that waits for a second official writes when it is confirmed.
    """
    commit, quick_results = UnitOfWork.commit, []
    with pytest.MonkeyPatch.context() as patch:

        async def commit_after_quick(work: UnitOfWork, *answer: Any) -> None:
            if all(row.type.startswith("confirmation") for row in work.pending_rows):
                return await commit(work, *answer)
            patch.undo()
            quick_results.append(await asyncio.ensure_future(quick()))
            return await commit(work, *answer)

        patch.setattr(UnitOfWork, "commit", commit_after_quick)
        return await slow, quick_results[0]
