"""Benchmark: a pay list of 300 lines with the treasury's report, in the first month and in the eleventh."""

from dataclasses import replace
from functools import partial
from pathlib import Path

from reglament.client.moving_in import import_table
from shared.contracts.payment_orders import build_pay_list_order_path
from tests.benchmarks.benefit_office import (
    COMMISSION_API,
    MCI_TENGE,
    PROCEDURE,
    PROVIDER,
    YEAR,
    BenefitOffice,
    measure_side_by_side,
    run_office,
    write_act,
)
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Metric, Report, RunOptions
from tests.benchmarks.people import generate_iins
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.recipients_table import write_recipients_table
from tests.benchmarks.releases import build_growth_goal
from tests.benchmarks.usage import wait_until_idle
from tests.support.agencies import AddedAgency, add_agency

LINE_COUNT = 300
LAST_MONTH = 11
FIRST_CPU_METRIC = "the first month, CPU"
LAST_CPU_METRIC = "the eleventh month, CPU"
MEMORY_METRIC = "the eleventh month, added memory"


async def measure(scale: RunOptions) -> Report:
    count = scale.pick_int(LINE_COUNT, 10)
    beside = scale.beside or DEFAULT_BASELINE_NAME
    lines = [
        Metric(FIRST_CPU_METRIC, "s", beside=beside),
        Metric(LAST_CPU_METRIC, "s", build_growth_goal(beside, 0.7, 0.3), beside=beside),
        Metric(MEMORY_METRIC, "MB", build_growth_goal(beside, 0.4, 0.2), beside=beside),
    ]
    await measure_side_by_side(lines, scale.beside, partial(_measure_release, count=count))
    return Report(
        "Paying monthly benefits",
        "",
        f"An embedded installation imports {count:,} benefits. Each month, an executor draws a pay list, and the treasury "
        "then reports every line as paid.",
        lines,
        [
            "The CPU time includes PostgreSQL, and the work that follows in all services. Each figure is from one run.",
            "Memory is what the peak adds to a newly started installation, without PostgreSQL.",
        ],
    )


async def _measure_release(release: Path, count: int) -> dict[str, float]:
    with temporary_folder() as folder:
        write_act(release, folder)
        async with run_office(release, folder) as office:
            treasury = await add_agency(office.operator, "cases", "money", "pay", procedures=[PROCEDURE])
            await _import_benefits(office, folder / "recipients.xlsx", count)
            first, _ = await office.measure(_pay_month(office, treasury, 1, count))
            for month in range(2, LAST_MONTH):
                await _pay_month(office, treasury, month, count)
                await wait_until_idle(office.pid)
        async with run_office(release, folder) as office:
            treasury = replace(treasury, operator=office.operator)
            last, megabytes = await office.measure(_pay_month(office, treasury, LAST_MONTH, count))
    return {FIRST_CPU_METRIC: first, LAST_CPU_METRIC: last, MEMORY_METRIC: megabytes}


async def _import_benefits(office: BenefitOffice, file: Path, count: int) -> None:
    await office.open_year(month=1)
    write_recipients_table(
        file, generate_iins(count), paid_through="none", decided_on=f"10.01.{YEAR}", tenge=MCI_TENGE, village=None
    )
    result = await import_table(office.head, PROVIDER, file, {})
    assert result["problems"] == [], result["problems"][0]


async def _pay_month(office: BenefitOffice, treasury: AddedAgency, month: int, count: int) -> None:
    """A real report comes days after its list, so the services first finish their work on the list."""
    await office.move_clock(month)
    drawn = await office.executor.command(f"{COMMISSION_API}/payments/{PROVIDER}/pay-lists", {"most": count})
    await wait_until_idle(office.pid)
    lines = [{"line": line, "outcome": "paid", "on": f"{YEAR}-{month:02d}-17"} for line in range(1, count + 1)]
    order = build_pay_list_order_path(PROVIDER, drawn["id"])
    await (await treasury.log_in()).command(f"{order}/outcomes", {"lines": lines})
