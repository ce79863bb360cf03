"""What a command costs all processes that work for it, where cases are done one after another or many at once."""

import asyncio
import time
from collections.abc import Awaitable, Callable

from tests.benchmarks.frame import Goal, Line, Scale, Side
from tests.benchmarks.processes import cpu

AT_ONCE = 1, 16
COMMANDS = 9
"""Of each case."""
Play = Callable[[int, int], Awaitable[float]]
"""So many cases at once, so many in all; gives how many a second."""


async def play(case: Callable[[], Awaitable[None]], at_once: int, count: int) -> float:
    left = iter(range(count))

    async def clerk() -> None:
        for _ in left:
            await case()

    begun = time.perf_counter()
    await asyncio.gather(*(clerk() for _ in range(at_once)))
    return count / (time.perf_counter() - begun)


def playing(pid: int, played: Play, count: int) -> Side:
    """So many cases by this process and all that it has started."""

    async def side() -> dict[str, float]:
        values = {}
        for n in AT_ONCE:
            before = cpu(pid)
            values[f"{n} at once"] = await played(n, count)
            values[_cost(n)] = (cpu(pid) - before) / count / COMMANDS
        return values

    return side


def costs(scale: Scale, beside: str, *goals: Goal, earlier: Goal | None = None) -> list[Line]:
    """The lines of what a command costs, beside that and beside the earlier release that was asked for."""
    lines = [Line(_cost(n), "ms", goal, beside=beside) for n, goal in zip(AT_ONCE, goals, strict=True)]
    return lines + [Line(_cost(n), "ms", earlier or Goal(), beside=scale.beside) for n in AT_ONCE if scale.beside]


def _cost(at_once: int) -> str:
    return f"CPU per command, all processes, {at_once} at once"
