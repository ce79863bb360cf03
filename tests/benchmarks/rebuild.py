"""Benchmark: what building all read models adds to a start, with and without `prepare-upgrade`, and what `verify` costs."""

import asyncio
import json
import os
import re
from collections import Counter
from contextlib import AsyncExitStack, nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import NamedTuple

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from deploy.postgres.session import open_session
from reglament.operate.health import EXIT_CHECK_FAILED
from reglament.storage.stores import open_event_store
from shared.contracts.services import SERVICES
from tests.benchmarks.framework import Metric, Report, RunOptions, record_values
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import list_process_tree, read_cpu_milliseconds
from tests.benchmarks.releases import CHECKOUT, GROWTH_GOALS_RELEASE_COMMIT, build_growth_goal, extract_release
from tests.benchmarks.seeds import SELECT_SUBJECT_SQL, CaseTemplate, build_uuid_sql
from tests.benchmarks.usage import track_peak_memory, wait_until_idle
from tests.support.earlier_release import restore_released_backup, run_command, serve

REBUILD_CPU = "rebuilding: added CPU"
REBUILD_MEMORY = "rebuilding: added memory"
PREPARED_CPU = "prepared upgrade: added CPU"
VERIFY_CPU = "verify: CPU"
BACKUP_CASE_COUNT = 39
LIST_CASES_SQL = "select subject from events where type = 'ApplicationRegistered'"
OUTDATE_SQL = "update views set form = 'outdated' where name not in ('feed', 'journal', 'benefit_reviews')"


class StartCost(NamedTuple):
    cpu_seconds: float
    megabytes: float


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


async def measure_start(release: Path, home: Path) -> StartCost:
    async with AsyncExitStack() as running:
        async with track_peak_memory(os.getpid(), read=partial(read_installation_megabytes, home)) as peak:
            pid, _ = await running.enter_async_context(serve(release, home))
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


async def measure_verify(release: Path, home: Path) -> float:
    async with serve(release, home) as (pid, _):
        before = await wait_until_idle(pid)
        # The release that took the backup finds differences in its own journal.
        await run_command(release, home, "verify", exit_codes=(0,) if release == CHECKOUT else (0, EXIT_CHECK_FAILED))
        return (read_cpu_milliseconds(pid) - before) / 1000


async def measure_upgrade(release: Path, factor: int, *, is_prepared: bool = False) -> dict[str, float]:
    with temporary_folder() as folder:
        home = folder / "home"
        await restore_released_backup(GROWTH_GOALS_RELEASE_COMMIT, release, home)
        verify_seconds = await measure_verify(release, home)
        ordinary = await measure_start(release, home)
        with EmbeddedPostgres(home) as postgres:
            await asyncio.gather(*(multiply_cases(postgres, service, factor) for service in SERVICES))
        if is_prepared:
            await run_command(release, home, "prepare-upgrade")
        upgrading = await measure_start(release, home)
    added_seconds = upgrading.cpu_seconds - ordinary.cpu_seconds
    return {
        REBUILD_CPU: added_seconds,
        REBUILD_MEMORY: upgrading.megabytes - ordinary.megabytes,
        PREPARED_CPU: added_seconds,
        VERIFY_CPU: verify_seconds,
    }


async def measure(scale: RunOptions) -> Report:
    factor = scale.pick_int(42, 3)
    metrics = [
        Metric(name, unit, build_growth_goal(scale.beside, at_most, aim), beside=scale.beside)
        for name, unit, at_most, aim in (
            (REBUILD_CPU, "s", 0.6, 0.4),
            (REBUILD_MEMORY, "MB", 0.3, 0.15),
            (PREPARED_CPU, "s", 0.15, 0.05),
            (VERIFY_CPU, "s", 1.2, 0.5),
        )
    ]
    with extract_release(scale.beside) if scale.beside else nullcontext() as earlier:
        plain, prepared, *baselines = await asyncio.gather(
            measure_upgrade(CHECKOUT, factor),
            measure_upgrade(CHECKOUT, factor, is_prepared=True),
            *([measure_upgrade(earlier, factor)] if earlier else []),
        )
    record_values(metrics, plain | {PREPARED_CPU: prepared[PREPARED_CPU]}, is_baseline=False)
    for baseline in baselines:
        record_values(metrics, baseline, is_baseline=True)
    return Report(
        "Rebuilding, a prepared upgrade and verify",
        "The earlier release prepares nothing, so its upgrade costs a rebuild." if scale.beside else "",
        "`reglament run` until it serves, with every projection outdated, less an ordinary start. The CPU time includes "
        "PostgreSQL, and the memory does not. All sides run together, and a start varies by seconds.",
        metrics,
        [
            f"The {BACKUP_CASE_COUNT * factor:,} cases are the {BACKUP_CASE_COUNT} of a released backup, with copies of their "
            "integration events. `verify` and the ordinary start run before the copying.",
            "No event arrives between the preparation and the start. The journal, the reviews and the feed are not rebuilt.",
        ],
    )
