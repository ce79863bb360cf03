"""Part of the `region` benchmark: send requests at a given rate, and search for the highest rate that is served in time."""

import asyncio
import math
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Awaitable, Callable, Iterator
from dataclasses import dataclass, field
from random import Random

import httpx

from reglament.client.client import Answered
from tests.benchmarks.framework import percentile
from tests.benchmarks.region_browser import RELOADED
from tests.benchmarks.region_day import COMMAND_MIX, PAGE_MIX, RequestSender, WorkingDay

PAGE_LIMIT_SECONDS = 1.0
PERCENTILE = 0.99
CABINET_TIMEOUT_SECONDS = 60.0
"""A change waits behind a pay list's events at any rate. The report gives the longest wait."""
RATE_PRECISION = 1.2
RATE_STEP = 1.4
PAGE_SHARE = sum(share for share, _ in PAGE_MIX.values()) / sum(share for share, _ in (PAGE_MIX | COMMAND_MIX).values())


@dataclass
class Trial:
    """Requests at one rate. Every time is counted from the moment at which its request was due, not sent."""

    rate: float
    request_count: int
    seconds_by_kind: defaultdict[RequestSender, list[float]] = field(default_factory=lambda: defaultdict(list))
    cabinet_seconds: list[float] = field(default_factory=list)
    errors: Counter[str] = field(default_factory=Counter)
    slow_pages: int = 0
    reloads: int = 0
    pay_run_seconds: float | None = None
    duration_seconds: float = 0
    cpu_milliseconds: Counter[str] = field(default_factory=Counter)
    generator_cpu_milliseconds: float = 0

    def list_seconds(self, *kinds: RequestSender) -> list[float]:
        return [seconds for kind in kinds for seconds in self.seconds_by_kind[kind]]

    @property
    def page_percentile_seconds(self) -> float:
        return percentile(self.list_seconds(*PAGE_MIX) or [math.inf], PERCENTILE)

    @property
    def has_passed(self) -> bool:
        """Whether the trial has passed so far. A failure is final, because the planned pages count as fast ones."""
        return not self.errors and self.slow_pages <= round(self.request_count * PAGE_SHARE * (1 - PERCENTILE), 6)

    def describe(self) -> str:
        errors = "".join(f", {count} × {error}" for error, count in self.errors.items())
        return f"{self.rate:.1f}/s: {self.slow_pages} of {len(self.list_seconds(*PAGE_MIX))}{errors}"

    async def time_request(self, day: WorkingDay, send: RequestSender, due_at: float) -> None:
        try:
            cabinet = await send(day)
            self.seconds_by_kind[send].append(seconds := time.perf_counter() - due_at)
            self.slow_pages += send in PAGE_MIX and seconds >= PAGE_LIMIT_SECONDS
            if cabinet:
                await asyncio.wait_for(cabinet.target_reached.wait(), CABINET_TIMEOUT_SECONDS)
                self.cabinet_seconds.append(time.perf_counter() - due_at)
        except httpx.HTTPStatusError as error:
            self.errors[f"{send.__name__} got {error.response.status_code}"] += 1
        except (
            Answered,
            httpx.TransportError,
            TimeoutError,
            IndexError,
        ) as error:  # IndexError: the earlier commands are stuck.
            self.errors[f"{send.__name__} raised {type(error).__name__}"] += 1


def _deal_requests(random: Random) -> Iterator[RequestSender]:
    """Yield the kinds of request in random order, but in their exact shares."""
    deck = [send for send, (share, _) in (PAGE_MIX | COMMAND_MIX).items() for _ in range(share)]
    while True:
        yield from random.sample(deck, len(deck))


async def run_trial(day: WorkingDay, rate: float, seconds: float, *, ends_at_failure: bool) -> Trial:
    """Send requests at random moments, whether or not the earlier ones have been answered."""
    trial, random = Trial(rate, round(rate * seconds)), Random(rate)
    offsets = sorted(random.uniform(0, seconds) for _ in range(trial.request_count))
    day.reload_outcomes.clear()
    cpu_before, own_cpu_before, started_at = day.stack.read_cpu_milliseconds(), time.process_time(), time.perf_counter()
    async with asyncio.TaskGroup() as requests:
        for offset, send in zip(offsets, _deal_requests(random), strict=False):
            await asyncio.sleep(max(0.0, started_at + offset - time.perf_counter()))
            if ends_at_failure and not trial.has_passed:
                break
            requests.create_task(trial.time_request(day, send, started_at + offset))
        else:
            await asyncio.sleep(max(0.0, started_at + seconds - time.perf_counter()))
    trial.duration_seconds = time.perf_counter() - started_at
    trial.generator_cpu_milliseconds = 1000 * (time.process_time() - own_cpu_before)
    trial.cpu_milliseconds = day.stack.read_cpu_milliseconds() - cpu_before
    trial.reloads = day.reload_outcomes.pop(RELOADED, 0)
    trial.errors += day.reload_outcomes
    return trial


@dataclass(frozen=True)
class RateSearch:
    """A trial lasts until it has `min_pages` and `min_seconds`, so only one that passes at a low rate takes long.

    The search therefore comes from above, and stops refining its result when `budget_seconds` would be exceeded.
    """

    min_pages: int
    min_seconds: float
    lowest_rate: float
    budget_seconds: float

    def get_trial_seconds(self, rate: float) -> float:
        return max(self.min_seconds, self.min_pages / PAGE_SHARE / rate)

    async def run(self, run_at: Callable[[float, float], Awaitable[Trial]], first_rate: float) -> list[Trial]:
        """Step until one trial has passed and one has failed, then bisect. Return all trials."""
        trials, rate, passed, failed = list[Trial](), max(first_rate, self.lowest_rate), 0.0, math.inf
        ends_at = time.monotonic() + self.budget_seconds
        while failed > max(passed * RATE_PRECISION, self.lowest_rate):
            if passed and time.monotonic() + self.get_trial_seconds(rate) > ends_at:
                break
            trials.append(trial := await run_at(rate, self.get_trial_seconds(rate)))
            print(f"  {trial.describe()}", file=sys.stderr, flush=True)
            passed, failed = (rate, failed) if trial.has_passed else (passed, rate)
            if failed == math.inf:
                rate = passed * RATE_STEP
            else:
                rate = math.sqrt(passed * failed) if passed else max(failed / RATE_STEP, self.lowest_rate)
        return trials
