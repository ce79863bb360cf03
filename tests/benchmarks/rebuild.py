"""Benchmark: what building all read models adds to a start, with and without `prepare-upgrade`, and what `verify` costs."""

import asyncio
import json
import os
import re
from collections import Counter
from contextlib import AsyncExitStack, suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.storage.stores import open_event_store
from shared.contracts.services import SERVICES
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import list_process_tree, read_cpu_milliseconds
from tests.benchmarks.releases import CHECKOUT, PREVIOUS_COMMIT
from tests.benchmarks.seeds import SELECT_SUBJECT_SQL, CaseTemplate, build_uuid_sql
from tests.benchmarks.usage import track_peak_memory, wait_until_idle
from tests.support.earlier_release import query, restore_released_backup, run_command, serve

LIST_CASES_SQL = "select subject from events where type = 'ApplicationRegistered'"
OUTDATE_SQL = "update views set form = 'outdated' where name not in ('feed', 'journal', 'benefit_reviews')"


class StartCost(NamedTuple):
    cpu_seconds: float
    megabytes: float


class UpgradeCost(NamedTuple):
    added: StartCost
    verify_seconds: float
    case_count: int


async def multiply_cases(postgres: EmbeddedPostgres, service: str, factor: int) -> None:
    """Copy each case's integration events to before every checkpoint, and outdate the read models."""
    store = await open_event_store(postgres, service)
    dsn = postgres.build_database_dsn(get_database_name(service))
    async with open_session(dsn) as admin:
        await admin.execute("alter table events alter tx set default '1'")
        for case in await store.pool.fetch(LIST_CASES_SQL):
            rows = await store.pool.fetch(SELECT_SUBJECT_SQL, case["subject"])
            ids = [case["subject"], *(json.loads(r.data)["complaint"] for r in rows if r.type == "ComplaintRegistered")]
            await CaseTemplate(rows, {old: f"{build_uuid_sql(old)}::text" for old in ids}).insert_clones(dsn, 2, factor)
        await admin.execute("alter table events alter tx set default pg_current_xact_id()")
        await admin.execute(OUTDATE_SQL)
    await store.close()
    await CaseTemplate.vacuum_and_checkpoint(dsn)


async def measure_start(home: Path) -> StartCost:
    async with AsyncExitStack() as running:
        async with track_peak_memory(os.getpid(), read=partial(read_installation_megabytes, home)) as peak:
            pid, _ = await running.enter_async_context(serve(CHECKOUT, home))
        return StartCost(read_cpu_milliseconds(pid) / 1000, peak.total())


def read_installation_megabytes(home: Path, pid: int) -> Counter[str]:
    """Count the anonymous memory of the descendants that use this home, except PostgreSQL.

    A child that has not yet started its own program shares its parent's memory, and is known by the same command line.
    """
    megabytes = Counter[str]()
    for child in list_process_tree(pid)[1:]:
        with suppress(OSError):  # The process has just exited.
            command = Path(f"/proc/{child}/cmdline").read_text()
            match = re.search(r"Name:\s+(\S+).*RssAnon:\s+(\d+)", Path(f"/proc/{child}/status").read_text(), re.DOTALL)
            if match and match[1] != "postgres" and bytes(home) in Path(f"/proc/{child}/environ").read_bytes():
                megabytes[command] = max(megabytes[command], int(match[2]) // 1024)
    return megabytes


async def measure_verify(home: Path) -> float:
    async with serve(CHECKOUT, home) as (pid, _):
        before = await wait_until_idle(pid)
        await run_command(CHECKOUT, home, "verify")
        return (read_cpu_milliseconds(pid) - before) / 1000


async def measure_upgrade(factor: int, *, is_prepared: bool) -> UpgradeCost:
    with temporary_folder() as folder:
        home = folder / "home"
        await restore_released_backup(PREVIOUS_COMMIT, CHECKOUT, home)
        verify_seconds = await measure_verify(home)
        ordinary = await measure_start(home)
        with EmbeddedPostgres(home) as postgres:
            case_count = await query(home, "intake", f"select count(*) from ({LIST_CASES_SQL}) as cases")
            await asyncio.gather(*(multiply_cases(postgres, service, factor) for service in SERVICES))
        if is_prepared:
            await run_command(CHECKOUT, home, "prepare-upgrade")
        upgrading = await measure_start(home)
    added = StartCost(upgrading.cpu_seconds - ordinary.cpu_seconds, upgrading.megabytes - ordinary.megabytes)
    return UpgradeCost(added, verify_seconds, case_count)


async def measure(scale: RunOptions) -> Report:
    factor = scale.pick_int(42, 3)
    plain = await measure_upgrade(factor, is_prepared=False)
    prepared = await measure_upgrade(factor, is_prepared=True)
    return Report(
        "Rebuilding, a prepared upgrade and verify",
        "",
        "`reglament run` until it serves, with every projection outdated, less an ordinary start. The CPU time includes "
        "PostgreSQL, and the memory does not. A start varies by seconds.",
        [
            Metric("rebuilding: added CPU", "s", product_values=[plain.added.cpu_seconds]),
            Metric("rebuilding: added memory", "MB", product_values=[plain.added.megabytes]),
            Metric("prepared upgrade: added CPU", "s", product_values=[prepared.added.cpu_seconds]),
            Metric("verify: CPU", "s", product_values=[plain.verify_seconds]),
        ],
        [
            f"The {plain.case_count * factor:,} cases are the {plain.case_count} of a released backup, with copies of their "
            "integration events. `verify` and the ordinary start run before the copying.",
            "No event arrives between the preparation and the start. The journal, the reviews and the feed are not rebuilt.",
        ],
    )
