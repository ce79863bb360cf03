"""`reglament prepare-upgrade`: build this release's read models in the databases of an earlier one.

The services are built but never started, so no event is written and nothing is sent.
"""

from contextlib import AsyncExitStack
from datetime import timedelta
from pathlib import Path
from typing import TypedDict

from asyncpg import InsufficientPrivilegeError

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.requirements import require_connection
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet
from reglament.interpreter import tune_interpreter_after_startup
from reglament.service_apps import build_service_node
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.backup import require_installation
from reglament.storage.external_postgres import find_external_postgres, require_no_foreign_databases
from reglament.storage.moved_stores import is_restored_from_other_postgres_cluster
from reglament.storage.passwords import SECRETS_FOLDER
from reglament.storage.postgres import open_postgres
from shared.calendar.clock import SystemClock
from shared.contracts.services import SERVICES
from shared.kernel.migrate import DATABASE_ROLE_PLACEHOLDER_PATTERN
from shared.kernel.projections.preparation import PREPARATION_LIFETIME, PREPARATION_MIGRATION, prepare_read_models
from shared.kernel.projections.rebuild import list_outdated
from shared.kernel.store.event_store import CONNECTION_ERRORS
from shared.paths import is_present
from shared.progress import track_progress

HAS_TRIGGERS_SQL = "select to_regproc('look_after_preparation') is not null"
SET_LOCK_TIMEOUT_SQL = "set local lock_timeout = '3s'"
"""Commands queue behind a trigger that waits to be created."""


class ServicePreparation(TypedDict):
    """The names of the outdated read models. Those in `at_start` need one of this release's migrations."""

    prepared: list[str]
    at_start: list[str]


async def prepare_upgrade(home: Path, *, discard: bool = False) -> dict[str, ServicePreparation]:
    """With `discard`, only delete an earlier preparation."""
    require_installation(home)
    external = await find_external_postgres(home, may_have_moved=True)
    with (
        open_postgres(home, ignore_host=external is None) as cluster,
        track_progress("Discarding the preparation" if discard else "Preparing the upgrade", is_logged=True),
    ):
        await require_connection(cluster)
        if isinstance(cluster, Settings):
            await require_no_foreign_databases(home, cluster)
        logins = cluster if external else _add_service_logins(home, cluster)
        try:
            for service in SERVICES:
                await _add_triggers(cluster, service)
            return {service: await _prepare_service(logins, service, discard) for service in SERVICES}
        except InsufficientPrivilegeError as error:
            raise RequirementsNotMet(
                f"PostgreSQL refused: {error.args[0]}. After a restore, start the installation first."
            ) from None
        except CONNECTION_ERRORS as error:
            raise RequirementsNotMet(
                f"The connection to PostgreSQL was lost ({type(error).__name__}). Run the command again."
            ) from None


def format_report(report: dict[str, ServicePreparation]) -> str:
    lines = []
    for service, models in report.items():
        if models["prepared"]:
            lines.append(f"{service}: prepared {', '.join(models['prepared'])}")
        if models["at_start"]:
            lines.append(f"{service}: the start will build {', '.join(models['at_start'])}, after its migrations")
    if any(models["prepared"] for models in report.values()):
        hours = PREPARATION_LIFETIME // timedelta(hours=1)
        lines.append("A changed journal, list of reviews or feed is built in the background after the start.")
        lines.append(f"Upgrade soon. The prepared tables are deleted {hours} hours after their build began.")
    return "\n".join(lines) or "No read model needs to be prepared."


def _add_service_logins(home: Path, bundled: PostgresCluster) -> PostgresCluster:
    """The bundled server asks the services for their passwords only while a stack runs it."""
    if isinstance(bundled, Settings) and is_present(home / SECRETS_FOLDER / "postgres-intake"):
        return bundled.model_copy(update={"secrets": home / SECRETS_FOLDER})
    return EmbeddedPostgres(home)


async def _add_triggers(cluster: PostgresCluster, service: str) -> None:
    dsn = cluster.build_database_dsn(get_database_name(service), get_owner_role(service))
    if await is_restored_from_other_postgres_cluster(dsn):
        raise RequirementsNotMet("The databases were moved from another server. Start the installation first.")
    async with open_session(dsn) as owner, owner.transaction():
        if not await owner.fetchval(HAS_TRIGGERS_SQL):
            role = f'"{cluster.database_name_prefix}{service}"'
            await owner.execute(SET_LOCK_TIMEOUT_SQL)
            await owner.execute(DATABASE_ROLE_PLACEHOLDER_PATTERN.sub(role, PREPARATION_MIGRATION.read_text()))


async def _prepare_service(cluster: PostgresCluster, service: str, discard: bool) -> ServicePreparation:
    async with AsyncExitStack() as opened:
        store = await stores.open_event_store(cluster, service)
        opened.push_async_callback(store.close)
        vault = await stores.open_encryption_key_vault(cluster, service)
        opened.push_async_callback(vault.close)
        node = build_service_node(service, store, vault, SystemClock(), secret=b"")  # No document is sealed here.
        opened.callback(node.calendar_follower.close)
        await node.calendar_follower.load()
        tune_interpreter_after_startup()
        outdated = [] if discard else await list_outdated(node.read_model_projectors)
        prepared = await prepare_read_models(store, outdated)
    return {
        "prepared": [projector.projection.name for projector in prepared],
        "at_start": [projector.projection.name for projector in outdated if projector not in prepared],
    }
