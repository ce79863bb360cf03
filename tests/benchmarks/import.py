"""Benchmark: the cost of moving in from a table of 500 rows and from one of 5,000."""

from pathlib import Path

from reglament.client.client import Client
from shared.progress import show_progress
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.people import generate_iins, start_list_case
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import CpuMeter
from tests.benchmarks.recipients_table import import_with_approval, write_recipients_table
from tests.benchmarks.releases import CHECKOUT
from tests.benchmarks.usage import measure_cost, read_megabytes_by_name, track_peak_memory

LARGE_TABLE_ROWS = 5000


async def measure(scale: RunOptions) -> Report:
    count = scale.pick_int(LARGE_TABLE_ROWS, 50)
    small, _ = await _measure_import(count // 10)
    large, megabytes = await _measure_import(count)
    return Report(
        "Moving in from an office's table",
        "",
        f"A new embedded installation previews and imports a workbook of {count:,} running benefits, as `reglament import` does.",
        [
            Metric("CPU", "s", [small], [large], f"{count // 10:,} rows"),
            Metric("added memory of all processes", "MB", product_values=[megabytes]),
        ],
        ["The CPU time includes PostgreSQL, and the work that follows in all services."],
    )


async def _measure_import(count: int) -> tuple[float, float]:
    """Return the CPU seconds and the added megabytes."""
    with temporary_folder() as folder:
        file = folder / "recipients.xlsx"
        write_recipients_table(file, generate_iins(count), paid_through="02.2016")
        async with start_list_case(CHECKOUT) as case:
            head, meter = await case.stage.get_client("head"), await CpuMeter.calibrate(case.pid)
            executor = await case.stage.get_client("executor")
            before = read_megabytes_by_name(case.pid).total()
            async with track_peak_memory(case.pid) as memory:
                cost = await measure_cost(meter, _import(head, executor, file, count))
    return cost.cpu_seconds, memory.total() - before


async def _import(head: Client, executor: Client, file: Path, count: int) -> None:
    with show_progress():
        imported = await import_with_approval(head, executor, "sozak-social", file)
    assert (imported["done"], imported["skipped"]) == (count, 0)
