"""Benchmark: index 1,500 benefits that wait for the next year's MCI."""

import time
from decimal import Decimal
from functools import partial
from pathlib import Path

from tests.benchmarks.benefit_office import (
    COMMISSION_API,
    MCI_TENGE,
    PROVIDER,
    YEAR,
    BenefitOffice,
    measure_side_by_side,
    run_office,
    write_act,
)
from tests.benchmarks.costs import run_cases
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Metric, Report, RunOptions
from tests.benchmarks.people import generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.releases import build_growth_goal

BENEFIT_COUNT = 1500
NEXT_MCI_TENGE = 5400
CONCURRENT_CLERKS = 16
TIMEOUT_SECONDS = 600
CPU_METRIC = "CPU"
MEMORY_METRIC = "added memory"


async def measure(scale: RunOptions) -> Report:
    count = scale.pick_int(BENEFIT_COUNT, 30)
    beside = scale.beside or DEFAULT_BASELINE_NAME
    lines = [
        Metric(CPU_METRIC, "s", beside=beside),
        Metric(MEMORY_METRIC, "MB", build_growth_goal(beside, 0.15, 0.05), beside=beside),
    ]
    await measure_side_by_side(lines, scale.beside, partial(_measure_release, count=count))
    return Report(
        "Indexing benefits",
        "",
        f"An embedded installation grants {count:,} benefits for December to March. The operator then enters the new MCI.",
        lines,
        [
            "The CPU time includes PostgreSQL, and the work that follows in all services. Each figure is from one run.",
            "Memory is what the peak adds to a newly started installation, without PostgreSQL.",
        ],
    )


async def _measure_release(release: Path, count: int) -> dict[str, float]:
    with temporary_folder() as folder:
        write_act(release, folder, times=4, indexed=True)
        async with run_office(release, folder) as office:
            await office.open_year(month=12)
            numbers = generate_iins(count)
            await run_cases(lambda: office.grant_benefit(next(numbers)), CONCURRENT_CLERKS, count)
            await office.settle()
        async with run_office(release, folder) as office:
            seconds, megabytes = await office.measure(_index_benefits(office, count))
    return {CPU_METRIC: seconds, MEMORY_METRIC: megabytes}


async def _index_benefits(office: BenefitOffice, count: int) -> None:
    """Wait for the right sum, because an installation on a busy machine can look idle halfway."""
    await office.enter_mci(YEAR + 1, NEXT_MCI_TENGE)
    expected = count * (MCI_TENGE + 3 * NEXT_MCI_TENGE)
    gives_up_at = time.monotonic() + TIMEOUT_SECONDS
    await office.settle()
    while (reserved := await _read_reserved_tenge(office)) != expected:
        assert time.monotonic() < gives_up_at, f"{reserved} of {expected} tenge are reserved"
        await office.settle()


async def _read_reserved_tenge(office: BenefitOffice) -> Decimal:
    budgets = [await office.head.get(f"{COMMISSION_API}/budgets/{PROVIDER}/{year}") for year in (YEAR, YEAR + 1)]
    return sum((Decimal(budget["reserved"]) for budget in budgets), Decimal(0))
