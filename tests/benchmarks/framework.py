"""What every benchmark is: a piece of work against its floor, in rounds that take turns, told as medians and spreads."""

import os
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from statistics import median

RoundRunner = Callable[[], Awaitable[Mapping[str, float]]]
"""One round of one side: a value for each measure."""
FIRST_RELEASE_COMMIT = "d7efafa"


@dataclass(frozen=True, slots=True)
class RunOptions:
    """How much of it: a whole run, or a quick one that only shows that everything works. `beside`: an earlier release, by
    its commit, that is measured too where a row can."""

    quick: bool
    beside: str = ""

    @property
    def rounds(self) -> int:
        return 2 if self.quick else 5

    def pick_float(self, full: float, quick: float) -> float:
        return quick if self.quick else full

    def pick_int(self, full: int, quick: int) -> int:
        return quick if self.quick else full

    def goal_if_first_release(self, goal: "Goal") -> "Goal":
        """Goals beside an earlier release were set beside the first one."""
        return goal if self.beside == FIRST_RELEASE_COMMIT else Goal()


@dataclass(frozen=True, slots=True)
class Goal:
    """How the subject is to stand to its floor (its share, or with `fewer` how many times as much it may take); without
    a floor, the value itself."""

    at_least: float | None = None
    aim: float | None = None
    lower_is_better: bool = False

    def is_reached(self, value: float, goal: float | None) -> bool | None:
        if goal is None:
            return None
        return value <= goal if self.lower_is_better else value >= goal


DEFAULT_BASELINE_NAME = "baseline"


@dataclass(slots=True)
class Metric:
    """One measure over all rounds. `beside`: what its subject is compared with."""

    name: str
    unit: str
    goal: Goal = field(default_factory=Goal)
    baseline_values: list[float] = field(default_factory=list)
    product_values: list[float] = field(default_factory=list)
    beside: str = DEFAULT_BASELINE_NAME

    @property
    def ratios(self) -> list[float]:
        """Each round's subject by the floor of the same round."""
        return (
            [s / f for s, f in zip(self.product_values, self.baseline_values, strict=True)]
            if self.baseline_values
            else []
        )

    @property
    def value(self) -> float:
        """What the goal is about."""
        return median(self.ratios) if self.baseline_values else median(self.product_values)


def _describe_measurement_time() -> str:
    return f"Measured {datetime.now(UTC):%Y-%m-%d %H:%M} UTC; load average: {os.getloadavg()[1]:.1f}"


@dataclass(slots=True)
class Report:
    """One row of the table: its lines, what the two sides did, and what is to be known with the figures."""

    title: str
    floor: str
    subject: str
    metrics: list[Metric]
    notes: list[str] = field(default_factory=list)
    when: str = field(default_factory=_describe_measurement_time)


async def run_alternating_rounds(
    rounds: int, lines: list[Metric], floor: RoundRunner, subject: RoundRunner, **others: RoundRunner
) -> None:
    """Rounds of floor and subject by turns, so that whatever else the machine does befalls both; every second round
    begins with the other side. Values go to the lines of their names; `others` are floors of the lines beside them."""
    sides = [(DEFAULT_BASELINE_NAME, floor), *others.items(), ("", subject)]
    for number in range(rounds):
        for beside, side in sides[:: 1 if number % 2 == 0 else -1]:
            matching = [line for line in lines if beside in ("", line.beside)]
            record_values(matching, await side(), is_baseline=bool(beside))


def record_values(lines: list[Metric], values: Mapping[str, float], *, is_baseline: bool) -> None:
    for line in lines:
        if line.name in values:
            (line.baseline_values if is_baseline else line.product_values).append(values[line.name])


def percentile(values: list[float], share: float) -> float:
    """The value below which this share of them lies."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))]
