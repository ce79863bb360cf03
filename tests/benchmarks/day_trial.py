"""Part of the `day` benchmark: send requests at a given rate, and search for the highest rate that is served in time."""

import asyncio
import math
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass, field
from itertools import accumulate, count, takewhile
from random import Random

import httpx

from reglament.client.client import Answered
from tests.benchmarks.day_browser import RELOADED
from tests.benchmarks.day_requests import REQUEST_KINDS, RequestKind, WorkingDay

PAGE_LIMIT_SECONDS = 1.0
MAX_SHARE_OF_SLOW_PAGES = 0.01
HOPELESS_SLOW_PAGES = 20
"""No trial has 2,000 pages, so it can end after this many slow ones."""
RATE_PRECISION = 1.2
RATE_STEP = 1.6


@dataclass
class Trial:
    """Requests at one rate. A page is timed from the moment at which it was due, not sent."""

    rate: float
    request_count: int = 0
    page_seconds: list[float] = field(default_factory=list)
    cabinet_seconds: list[float] = field(default_factory=list)
    errors: Counter[str] = field(default_factory=Counter)
    reloads: int = 0
    duration_seconds: float = 0
    cpu_milliseconds: Counter[str] = field(default_factory=Counter)

    @property
    def slow_pages(self) -> int:
        return sum(seconds >= PAGE_LIMIT_SECONDS for seconds in self.page_seconds)

    @property
    def has_passed(self) -> bool:
        return not self.errors and self.slow_pages <= len(self.page_seconds) * MAX_SHARE_OF_SLOW_PAGES

    def describe(self) -> str:
        errors = "".join(f", {count} × {error}" for error, count in self.errors.items())
        pages = f"{self.slow_pages} of {len(self.page_seconds)} pages slow"
        messages = f", messages within {max(self.cabinet_seconds):.1f} s" if self.cabinet_seconds else ""
        return f"{self.rate:.1f}/s for {self.duration_seconds:.0f} s: {pages}{messages}{errors}"

    async def time_request(self, day: WorkingDay, kind: RequestKind, due_at: float) -> None:
        self.request_count += 1
        try:
            await kind.send(day)
        except httpx.HTTPStatusError as error:
            self.errors[f"{kind.title} got {error.response.status_code}"] += 1
        except (Answered, httpx.TransportError, TimeoutError, IndexError) as error:  # IndexError: steps are stuck.
            self.errors[f"{kind.title} raised {type(error).__name__}"] += 1
        else:
            self.page_seconds += [time.perf_counter() - due_at] if kind.is_page else []


def _deal_requests(random: Random) -> Iterator[RequestKind]:
    """Yield the kinds of request in random order, but in their exact shares."""
    deck = [kind for kind in REQUEST_KINDS for _ in range(kind.share)]
    while True:
        yield from random.sample(deck, len(deck))


async def run_timed_trial(day: WorkingDay, rate: float, seconds: float) -> Trial:
    random = Random(rate)
    offsets = sorted(random.uniform(0, seconds) for _ in range(round(rate * seconds)))
    return await _run_trial(day, Trial(rate), offsets, asyncio.sleep(seconds))


async def run_trial_beside(day: WorkingDay, rate: float, work: Awaitable[object]) -> Trial:
    """Send requests for as long as the work lasts."""
    trial, random, working = Trial(rate), Random(rate), asyncio.ensure_future(work)
    offsets = accumulate(random.expovariate(rate) for _ in count())
    wanted = takewhile(lambda _: not working.done() and trial.slow_pages < HOPELESS_SLOW_PAGES, offsets)
    return await _run_trial(day, trial, wanted, working)


async def _run_trial(day: WorkingDay, trial: Trial, offsets: Iterable[float], until: Awaitable[object]) -> Trial:
    """Send a request at each offset, whether or not the earlier ones have been answered."""
    stack, end = day.region.stack, asyncio.ensure_future(until)
    day.reload_outcomes.clear()
    day.cabinet_seconds = trial.cabinet_seconds
    cpu_before, started_at = stack.read_cpu_milliseconds(), time.perf_counter()
    async with asyncio.TaskGroup() as requests:
        for offset, kind in zip(offsets, _deal_requests(Random(trial.rate)), strict=False):
            await asyncio.sleep(max(0.0, started_at + offset - time.perf_counter()))
            requests.create_task(trial.time_request(day, kind, started_at + offset))
        await end
    trial.duration_seconds = time.perf_counter() - started_at
    trial.cpu_milliseconds = stack.read_cpu_milliseconds() - cpu_before
    trial.reloads = day.reload_outcomes.pop(RELOADED, 0)
    trial.errors += day.reload_outcomes
    return trial


async def search_highest_rate(run_at: Callable[[float], Awaitable[Trial]], rate: float, most: int) -> list[Trial]:
    """Step from `rate` until one trial has passed and one has failed, and then bisect. Run at most `most` trials."""
    trials, passed, failed = list[Trial](), 0.0, math.inf
    while len(trials) < most and failed > passed * RATE_PRECISION:
        trials.append(await run_at(rate))
        passed, failed = (rate, failed) if trials[-1].has_passed else (passed, rate)
        if passed and failed < math.inf:
            rate = math.sqrt(passed * failed)
        else:
            rate *= RATE_STEP if passed else 1 / RATE_STEP
    return trials
