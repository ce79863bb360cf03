"""Part of the `feed` benchmark: the CPU time of whole cases with ten agencies' webhooks, and without any agency."""

import asyncio
from contextlib import AsyncExitStack
from functools import partial

from tests.benchmarks import whole
from tests.benchmarks.costs import CONCURRENCY_LEVELS, run_cases
from tests.benchmarks.framework import Metric, RunOptions, run_alternating_rounds
from tests.benchmarks.processes import read_cpu_milliseconds
from tests.benchmarks.releases import CHECKOUT
from tests.benchmarks.sample_case import BODIES
from tests.support.agencies import add_agency
from tests.support.webhooks import run_receiver

AGENCY_COUNT = 10
EVENTS_PER_CASE = 5
"""The registration, and the actions `register`, `check`, `convene` and `sitting`."""
SETTLING_SECONDS = 1.5
"""Both sides wait this long after their cases, so that the time includes the last webhooks."""
MAX_ROUNDS = 3


def _get_metric_name(concurrency: int) -> str:
    return f"CPU per case with {AGENCY_COUNT} webhooks, {concurrency} at once"


async def _measure_round(pid: int, installation: whole.Installation, case_count: int) -> dict[str, float]:
    values = {}
    for concurrency in CONCURRENCY_LEVELS:
        before = read_cpu_milliseconds(pid)
        await run_cases(installation.run_case, concurrency, case_count)
        await asyncio.sleep(SETTLING_SECONDS)
        values[_get_metric_name(concurrency)] = (read_cpu_milliseconds(pid) - before) / case_count
    return values


async def measure_hook_cost(scale: RunOptions) -> list[Metric]:
    lines = [Metric(_get_metric_name(n), "ms") for n in CONCURRENCY_LEVELS]
    case_count, rounds = scale.pick_int(64, 16), min(scale.rounds, MAX_ROUNDS)
    async with AsyncExitStack() as stack:
        receiver = await stack.enter_async_context(run_receiver())
        plain, hooked = [await whole.start_installation(stack, scale.pick_int(BODIES, 8), CHECKOUT) for _ in range(2)]
        for _ in range(AGENCY_COUNT):
            procedures = [f"{whole.ACT_CODE}/{whole.PROCEDURE}"]
            await add_agency(hooked[1].operator, "cases", "terms", "money", procedures=procedures, hook=receiver.url)
        sides = [partial(_measure_round, *side) for side in (plain, hooked)]
        for warm_up in sides:
            await warm_up(max(CONCURRENCY_LEVELS))
        await run_alternating_rounds(rounds, lines, *(partial(side, case_count) for side in sides))
        cases = len(CONCURRENCY_LEVELS) * (max(CONCURRENCY_LEVELS) + rounds * case_count)
        assert len(receiver.hooks) >= cases * EVENTS_PER_CASE * AGENCY_COUNT, "some webhooks were not measured"
    return lines
