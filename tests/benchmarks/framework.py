"""Benchmark framework: measure the product against a baseline in alternating rounds, and report medians and ranges."""

import os
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime

RoundRunner = Callable[[], Awaitable[Mapping[str, float]]]
"""Function that runs one round of the baseline or the product and returns a value for each metric name."""


@dataclass(frozen=True, slots=True)
class RunOptions:
    """Options of a benchmark run: full size, or a `quick` smoke test.

    `beside` is the previous release's version, or a commit, to compare with, where a benchmark supports it.
    """

    quick: bool
    beside: str = ""

    @property
    def rounds(self) -> int:
        return 2 if self.quick else 5

    def pick_float(self, full: float, quick: float) -> float:
        return quick if self.quick else full

    def pick_int(self, full: int, quick: int) -> int:
        return quick if self.quick else full


DEFAULT_BASELINE_NAME = "baseline"


@dataclass(slots=True)
class Metric:
    """One metric's values over all rounds, for the baseline and the product. `beside` names the baseline."""

    name: str
    unit: str
    baseline_values: list[float] = field(default_factory=list)
    product_values: list[float] = field(default_factory=list)
    beside: str = DEFAULT_BASELINE_NAME

    @property
    def ratios(self) -> list[float]:
        """The product's value divided by the baseline's value, for each round."""
        return (
            [s / f for s, f in zip(self.product_values, self.baseline_values, strict=True)]
            if self.baseline_values
            else []
        )


def _describe_measurement_time() -> str:
    return f"Measured {datetime.now(UTC):%Y-%m-%d %H:%M} UTC; load average: {os.getloadavg()[1]:.1f}"


@dataclass(slots=True)
class Report:
    """Result of one benchmark: its metrics, descriptions of the baseline (`floor`) and product (`subject`), and
    notes.
    """

    title: str
    floor: str
    subject: str
    metrics: list[Metric]
    notes: list[str] = field(default_factory=list)
    when: str = field(default_factory=_describe_measurement_time)


async def run_alternating_rounds(
    rounds: int, lines: list[Metric], floor: RoundRunner, subject: RoundRunner, **others: RoundRunner
) -> None:
    """Run the baseline and the product in turns, so that background load affects both. Every second round is reversed.

    Values are recorded in the metrics of the same name. `others` are additional baselines, by name.
    """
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
    """Return the value below which the given share (0 to 1) of the values lies."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))]
