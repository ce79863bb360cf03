"""`reglament restore --check`: restore a backup into a temporary folder, check the data, and delete it again.

The copy gets a bundled PostgreSQL of its own, whatever POSTGRES_HOST says. Its services are built but never started,
so it sends no e-mail, webhook or Kafka record, and the running installation notices nothing.
"""

from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, contextmanager
from dataclasses import asdict
from math import inf
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import PostgresCluster
from reglament.service_apps import build_service_node
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.backup_rotation import find_newest_backup, warn_about_skipped_backups
from reglament.storage.home import InstallationHome
from reglament.storage.passwords import SECRETS_FOLDER, write_postgres_passwords
from reglament.storage.restore import find_restorable_dumps, restore_databases, restore_secrets
from shared.calendar.clock import SystemClock
from shared.contracts.services import SERVICES
from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.checks.signed_documents import find_documents_with_missing_file
from shared.kernel.checks.stream_integrity import HashChainLink, check_stream_integrity
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.progress import track_progress

ROWS_PER_PAGE = 5000
COUNT_EVENTS_SQL = "select count(*) from events"
SELECT_FAILED_SUBJECTS_OF_PROJECTION_SQL = (
    "select distinct subject, error from held where reader = $1 and error is not null"
)


async def check_backup(folder: Path, key_file: Path | None = None) -> dict[str, Any]:
    """Restore a backup into a temporary folder, check its data, and return a report.

    If `folder` holds a series of backups, the newest complete one is checked.

    Raises BackupOrRestoreError if the backup cannot be restored.
    """
    if newest := find_newest_backup(folder):
        warn_about_skipped_backups(newest)
    backup = BackupFolder.open(newest or folder, key_file, confirmed_age_days=inf)  # The copy is deleted again.
    dumps = find_restorable_dumps(backup)
    _, taken_at, prefix = backup.read_description()
    events, differences = {}, []
    with TemporaryDirectory(prefix="reglament-check-") as temporary:
        home = Path(temporary)
        restore_secrets(backup, home / "keys")
        secret = InstallationHome.open(home / "keys").secret
        with _open_temporary_postgres(home, prefix) as postgres:
            await restore_databases(postgres, backup, dumps, home / "keys")
            lost_events = await stores.prepare_databases(postgres, InstallationHome.open(home / "keys").demonstration)
            for service in SERVICES:
                events[service], problems = await _check_restored_service(postgres, service, secret)
                if lost := lost_events[service]:
                    problems.append(ConsistencyProblem("copy", service, f"{lost} events are only in other services"))
                differences += [{"service": service, **asdict(problem)} for problem in problems]
    report = {"backup": str(backup.path), "taken_at": taken_at.isoformat(timespec="seconds"), "events": events}
    return {**report, "clean": not differences, "differences": differences}


@contextmanager
def _open_temporary_postgres(home: Path, prefix: str) -> Iterator[PostgresCluster]:
    """Start a temporary PostgreSQL server for a test restore, and yield its connection settings.

    `prefix` must be the backup's POSTGRES_PREFIX, because the role names in the dumps contain it.
    """
    write_postgres_passwords(home)
    with EmbeddedPostgres(home) as server:
        variables = {"POSTGRES_HOST": str(server.socket), "POSTGRES_PREFIX": prefix}
        yield Settings.from_environment({**variables, "SECRETS": str(home / SECRETS_FOLDER)})
        server.stop_immediately()


async def _check_restored_service(
    postgres: PostgresCluster, service: str, secret: bytes
) -> tuple[int, list[ConsistencyProblem]]:
    """Return the number of a service's events, and the problems in its data."""
    async with AsyncExitStack() as opened:
        store = await stores.open_event_store(postgres, service)
        opened.push_async_callback(store.close)
        vault = await stores.open_encryption_key_vault(postgres, service)
        opened.push_async_callback(vault.close)
        node = build_service_node(service, store, vault, SystemClock(), secret)
        with track_progress(f"Checking {service}", len(SERVICES), "services") as progress:
            progress.done = SERVICES.index(service)
            problems = [problem async for problem in _find_restored_data_problems(node)]
        async with store.pool.acquire() as connection:
            return await connection.fetchval(COUNT_EVENTS_SQL, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS), problems


async def _find_restored_data_problems(node: ServiceNode) -> AsyncIterator[ConsistencyProblem]:
    """Yield the problems in one service's restored data: broken hash chains, missing document files and failing read models."""
    link: HashChainLink | None = HashChainLink()
    while link is not None:
        problems, link = await check_stream_integrity(node.store, link, ROWS_PER_PAGE)
        for problem in problems:
            yield problem
    place: str | None = ""
    while place is not None:
        problems, place = await find_documents_with_missing_file(node.store, node.vault, place, ROWS_PER_PAGE)
        for problem in problems:
            yield problem
    await ensure_read_model_built(*node.read_model_projectors)
    for projector in node.read_model_projectors:
        view = projector.projection.name
        for row in await node.store.pool.fetch(SELECT_FAILED_SUBJECTS_OF_PROJECTION_SQL, view):
            yield ConsistencyProblem("view", f"{view}/{row['subject']}", f"the projection fails: {row['error']}")
