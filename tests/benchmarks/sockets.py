"""Benchmark: 8,000 cabinet WebSockets that connect, each receive a change, drop, and all reconnect at once."""

import json
import time
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID

import asyncpg
from websockets.asyncio.client import connect

from reglament.storage.home import InstallationHome
from services.notification.cabinet import projections
from services.notification.cabinet.projections import APPLICATION_STATE_PROJECTION
from services.notification.cabinet.schemas import render_application_state
from shared.identity.roles import Role
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.benchmarks.crowd import LoadGeneratorHandle, start_load_generator
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, run_alternating_rounds
from tests.benchmarks.postgres import server
from tests.benchmarks.seeds import build_uuid_sql, derive_clone_id, load_public_template
from tests.benchmarks.serve import start_server_process
from tests.benchmarks.town import InProcessSystem, make_access_token, town

TOUCH_ALL_CABINETS_SQL = """
update views.cabinet v set version = v.version + 1, tx = pg_current_xact_id()::text::bigint, position = n.place
  from (select subject, row_number() over () as place from views.cabinet) n where n.subject = v.subject;
update cursors set tx = pg_current_xact_id(), position = (select count(*) from views.cabinet) where name = 'cabinet';
notify log
"""
METRIC_NAMES = ("open", "one change per socket", "all reconnect at once")
ChangeTrigger = Callable[[], Awaitable[None]]


@dataclass
class SocketScenario:
    """The load generator for one server, and the function that makes that server send a change to every client."""

    generator: LoadGeneratorHandle
    change: ChangeTrigger
    amount: int

    async def run_round(self) -> dict[str, float]:
        """Return the rates of connecting, receiving and reconnecting, and the numbers of missed frames and refusals."""
        await self.generator.send_command("forget")
        opened = await self.generator.send_command("open")
        await self.generator.send_command("expect")
        started_at = time.perf_counter()
        await self.change()
        changed = await self.generator.send_command("next")
        change_seconds = time.perf_counter() - started_at
        await self.generator.send_command("drop")
        await self.change()
        reconnected = await self.generator.send_command("open")
        await self.generator.send_command("drop")
        rates = (self.amount / seconds for seconds in (opened["seconds"], change_seconds, reconnected["seconds"]))
        return dict(zip(METRIC_NAMES, rates, strict=True)) | {
            "missed": changed["missing"],
            "rejected": reconnected["again"],
        }


async def measure(scale: RunOptions) -> Report:
    amount = scale.pick_int(8000, 500)
    lines = [
        Metric("open", "sockets/s"),
        Metric("one change per socket", "frames/s", Goal(0.12, 0.2)),
        Metric(METRIC_NAMES[2], "sockets/s", Goal(0.5, 0.8)),
    ]
    counts = [Metric("missed", "frames", Goal(0, 0, lower_is_better=True)), Metric("rejected", "sockets")]
    with server() as postgres:
        async with AsyncExitStack() as stack, town(postgres) as system:
            hellos = await _seed_cabinets(system, amount)
            size = await _measure_frame_bytes(system)
            home = str(postgres.home)
            bare = await stack.enter_async_context(start_server_process("bare_socket", payload=size))
            api = await stack.enter_async_context(start_server_process("api", service="notification", home=home))
            floor = SocketScenario(
                await stack.enter_async_context(start_load_generator(bare, "/live", hellos)),
                _make_baseline_trigger(bare),
                amount,
            )
            path, dsn = "/api/cabinet/v1/live", postgres.build_database_dsn("reglament_notification")
            subject = SocketScenario(
                await stack.enter_async_context(start_load_generator(api, path, hellos)),
                _make_cabinet_trigger(dsn),
                amount,
            )
            await run_alternating_rounds(min(scale.rounds, 3), [*lines, *counts], floor.run_round, subject.run_round)
    for line in counts:
        line.baseline_values.clear()
    return Report(
        f"{amount:,} open WebSockets",
        f"A minimal Starlette WebSocket runs under the same uvicorn. It sends one frame of {size} bytes after the "
        "first message, and one frame to every socket on request.",
        "Clients connect directly to notification's API process, which verifies each token and sends the changes "
        "since the client's cursor. Next, every application changes once, in one transaction on the read model. "
        "Finally, all sockets are closed, every application changes again, and all clients reconnect at once.",
        [*lines, *counts],
        ["The clients are raw sockets in a separate process. Each watches its own account, which has one application."],
    )


async def _seed_cabinets(system: InProcessSystem, amount: int) -> Path:
    """Seed applications of distinct accounts, and return the file with each client's first message."""
    application = await system.run_example_case()
    await system.quiet()
    store, dsn = system.get_store("notification"), system.postgres.build_database_dsn("reglament_notification")
    seed = await load_public_template(store, application, "ApplicationRegistered")
    account = '"account":"{}"'.format(json.loads(seed.rows[0].data)["applicant"]["account"])
    substitutions = {**seed.substitutions, account: f"""'"account":"' || {build_uuid_sql("account")} || '"'"""}
    await type(seed)(seed.rows, substitutions).insert_clones(dsn, 1, amount)
    await rebuild_read_model(Projector(APPLICATION_STATE_PROJECTION, store, system.vaults["notification"]))
    await seed.vacuum_and_checkpoint(dsn)
    system.keys.save_to(InstallationHome(system.postgres.home, demonstration=False))
    accounts = (UUID(derive_clone_id(n, "account")) for n in range(1, amount + 1))
    path, key = system.postgres.home / "hellos", system.keys.private_key
    path.write_text("".join(f'{{"token": "{make_access_token(key, a, Role.APPLICANT)}"}}\n' for a in accounts))
    return path


async def _measure_frame_bytes(system: InProcessSystem) -> int:
    """Return the size in bytes of one state frame."""
    store = system.get_store("notification")
    cabinet = await projections.find_application(
        store, await store.pool.fetchval("select max(subject)::uuid from views.cabinet")
    )
    assert cabinet
    return len(render_application_state(cabinet, "kk", system.hands.at).encode())


def _make_cabinet_trigger(dsn: str) -> ChangeTrigger:
    async def change() -> None:
        connection = await asyncpg.connect(dsn)
        async with connection.transaction():
            await connection.execute(TOUCH_ALL_CABINETS_SQL)
        await connection.close()

    return change


def _make_baseline_trigger(port: int) -> ChangeTrigger:
    async def change() -> None:
        async with connect(f"ws://127.0.0.1:{port}/live", compression=None) as socket:
            await socket.send("go")

    return change
