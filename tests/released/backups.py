"""Restores a release's backup, and builds its read models without starting the services."""

import tarfile
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from reglament.service_apps import build_service_node
from reglament.storage import stores
from reglament.storage.home import InstallationHome
from reglament.storage.restore import restore_full_backup
from services.commission.decisions.review.subscription import ReviewList
from shared.contracts.topics import SERVICES
from shared.kernel.commands.cache import clear_cache
from shared.kernel.node import ServiceNode
from shared.kernel.projections.rebuild import ensure_read_model_built
from tests.support.stores import run_postgres_without_fsync
from tests.support.waiting import eventually, run_in_background


class FoldedBackup(NamedTuple):
    """`new_event_ids` are the events that the journal wrote for people who were erased before it existed.

    Their ids are random, and so are those of their entries.
    """

    release: Path
    home: InstallationHome
    nodes: dict[str, ServiceNode]
    new_event_ids: set[str]


async def restore_release(release: Path, folder: Path) -> Path:
    """Return the restored home, which is inside `folder`."""
    with tarfile.open(release / "backup.tar") as packed:
        packed.extractall(folder / "backup")
    key_file = release / "backup.key"
    await restore_full_backup(folder / "home", folder / "backup", key_file if key_file.exists() else None)
    return folder / "home"


@asynccontextmanager
async def fold_backup(release: Path) -> AsyncIterator[FoldedBackup]:
    """No reaction, timer or delivery runs, so the rows depend only on the backup's events and on the code."""
    async with AsyncExitStack() as stack:
        stack.callback(clear_cache)
        folder = Path(stack.enter_context(TemporaryDirectory()))
        home = InstallationHome.open(await restore_release(release, folder))
        nodes = await _open_nodes(home, stack)
        restored_ids = await _list_event_ids(nodes["commission"])
        for node in nodes.values():
            await _build_read_models(node)
        yield FoldedBackup(release, home, nodes, await _list_event_ids(nodes["commission"]) - restored_ids)


async def _open_nodes(home: InstallationHome, stack: AsyncExitStack) -> dict[str, ServiceNode]:
    postgres = stack.enter_context(run_postgres_without_fsync(home.path))
    await stores.prepare_databases(postgres, demonstration=True)
    clock = await stores.open_demo_clock(postgres)
    stack.push_async_callback(clock.pool.close)
    nodes = {}
    for service in SERVICES:
        store = await stores.open_event_store(postgres, service, pool_size=3)
        stack.push_async_callback(store.close)
        vault = await stores.open_encryption_key_vault(postgres, service)
        stack.push_async_callback(vault.close)
        node = nodes[service] = build_service_node(service, store, vault, clock, home.secret)
        stack.push_async_callback(node.stop)
        await node.calendar_follower.load()
    return nodes


async def _list_event_ids(node: ServiceNode) -> set[str]:
    return {row["id"] for row in await node.store.pool.fetch("select id::text from events")}


async def _build_read_models(node: ServiceNode) -> None:
    """The list of reviews records their deadlines, so it is built before the journal, which reads every event."""
    await ensure_read_model_built(*node.read_model_projectors)
    for name, model in sorted(node.sequential_read_models.items(), key=lambda item: item[0] != ReviewList.name):
        if await model.is_active():
            await _build_sequential_read_model(node, name)
    failed = await node.store.pool.fetch("select reader, subject, error from held where error is not null")
    assert not failed, f"{node.service.name} has dead letters: {[tuple(row) for row in failed]}"


async def _build_sequential_read_model(node: ServiceNode, name: str) -> None:
    """`rebuild` is the only way to wait for any such model. It must not race with the creation of the tables."""
    model = node.sequential_read_models[name]
    async with run_in_background(model.run()):
        await eventually(lambda: node.store.pool.fetchval("select true from views where name = $1", name))
        await model.rebuild()
