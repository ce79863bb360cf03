"""Benchmark: the disk space that a case takes in the databases and in Kafka."""

import asyncio
import re
from collections import Counter

from reglament.client.stuck import stuck
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.day_stack import RunningStack, run_stack
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.office import fill_office
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.releases import CHECKOUT
from tests.journeys.installation import CASE_SERVICES

CASE_COUNT, QUICK_CASE_COUNT = 400, 12
TABLE_BYTES_SQL = "select relname = 'documents', sum(pg_total_relation_size(relid)) from pg_stat_user_tables group by 1"


async def measure_bytes(stack: RunningStack) -> Counter[str]:
    """Compact the case services' tables first. Watermarks and Kafka's own topics do not grow with the cases."""
    sizes = Counter[str]()
    for service in CASE_SERVICES:
        connection = await connect_to_service(stack.postgres, service)
        try:
            for (table,) in await connection.fetch("select relid::regclass::text from pg_stat_user_tables"):
                await connection.execute(f"vacuum full {table}")
            for is_documents, size in await connection.fetch(TABLE_BYTES_SQL):
                sizes["documents" if is_documents else "events and read models"] += int(size)
        finally:
            await connection.close()
    for segment in (stack.home.path / "brokers").rglob("*.log"):
        if segment.stem.isdigit() and not re.search("^__|watermark", segment.parent.name):
            sizes["Kafka, per replica"] += segment.stat().st_size
    return sizes


async def measure(scale: RunOptions) -> Report:
    case_count = QUICK_CASE_COUNT if scale.quick else CASE_COUNT
    with temporary_folder() as folder:
        async with run_stack(folder / "home", CHECKOUT) as stack:
            before = await measure_bytes(stack)
            await fill_office(stack.operator, case_count)
            while (await stuck(stack.operator))["waiting"]:
                await asyncio.sleep(1)
            added = await measure_bytes(stack) - before
    return Report(
        "Disk space of a case",
        "",
        f"The demo plays {case_count} cases of social assistance on `reglament stack`, with few scans.",
        [Metric(name, "KB", product_values=[size / case_count / 1000]) for name, size in sorted(added.items())],
        ["The figures are the growth of the compacted tables with their indexes, and of the event topics."],
    )
