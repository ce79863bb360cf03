"""A stopped PostgreSQL cluster with all migrations applied and all read models built, but without events.

Copying it is much cheaper than preparing the databases of each installation.
"""

import subprocess
from contextlib import AsyncExitStack
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.service_apps import build_service_node
from reglament.storage import stores
from shared.calendar.clock import SystemClock
from shared.contracts.topics import SERVICES
from shared.kernel.projections.rebuild import ensure_read_model_built
from tests.support.run_files import lock_run_file
from tests.support.stores import run_postgres_without_fsync


async def copy_prepared_databases(home: Path) -> None:
    """Put the cluster of a new demo installation into `home`. The first call in a test run prepares it."""
    with lock_run_file("prepared") as prepared:
        if not prepared.exists():
            with run_postgres_without_fsync(prepared.parent) as postgres:
                await stores.prepare_databases(postgres, demonstration=True)
                for service in SERVICES:
                    await _build_read_models(postgres, service)
            postgres.folder.rename(prepared)
    _copy_with_owners(prepared, EmbeddedPostgres(home).folder)


async def _build_read_models(postgres: EmbeddedPostgres, service: str) -> None:
    async with AsyncExitStack() as stack:
        store = await stores.open_event_store(postgres, service)
        stack.push_async_callback(store.close)
        vault = await stores.open_encryption_key_vault(postgres, service)
        stack.push_async_callback(vault.close)
        await ensure_read_model_built(
            *build_service_node(service, store, vault, SystemClock(), bytes(32)).read_model_projectors
        )


def _copy_with_owners(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["cp", "--archive", "--no-target-directory", source, target], check=True)
