"""Benchmark: 8,000 cabinet WebSockets that connect, each receive a change, drop, and all reconnect at once."""

import json
import time
from pathlib import Path
from uuid import UUID

import asyncpg

from reglament.storage.home import InstallationHome
from services.notification.cabinet.projections import APPLICATION_STATE_PROJECTION
from shared.identity.roles import Role
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.benchmarks.crowd import LoadGeneratorHandle, start_load_generator
from tests.benchmarks.framework import Metric, Report, RunOptions, record_values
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


async def _run_round(generator: LoadGeneratorHandle, dsn: str, amount: int) -> dict[str, float]:
    """Return the rates of receiving and reconnecting, and the number of missed frames."""
    for command in ("forget", "open", "expect"):
        await generator.send_command(command)
    started_at = time.perf_counter()
    await _change_all_cabinets(dsn)
    changed = await generator.send_command("next")
    change_seconds = time.perf_counter() - started_at
    await generator.send_command("drop")
    await _change_all_cabinets(dsn)
    reconnected = await generator.send_command("open")
    await generator.send_command("drop")
    return {
        "one change per socket": amount / change_seconds,
        "all reconnect at once": amount / reconnected["seconds"],
        "missed": changed["missing"],
    }


async def measure(scale: RunOptions) -> Report:
    amount = scale.pick_int(8000, 500)
    lines = [
        Metric("one change per socket", "frames/s"),
        Metric("all reconnect at once", "sockets/s"),
        Metric("missed", "frames"),
    ]
    with server() as postgres:
        async with town(postgres) as system:
            hellos, dsn = await _seed_cabinets(system, amount), postgres.build_database_dsn("reglament_notification")
            async with (
                start_server_process("api", service="notification", home=str(postgres.home)) as port,
                start_load_generator(port, "/api/cabinet/v1/live", hellos) as generator,
            ):
                for _ in range(min(scale.rounds, 3)):
                    record_values(lines, await _run_round(generator, dsn, amount), is_baseline=False)
    return Report(
        f"{amount:,} open WebSockets",
        "",
        "Clients connect directly to notification's API process, which verifies each token and sends the changes "
        "since the client's cursor. Next, every application changes once, in one transaction on the read model. "
        "Finally, all sockets are closed, every application changes again, and all clients reconnect at once.",
        lines,
        [
            "The clients are raw sockets in a separate process. Each watches its own account, which has one application.",
            "All applications have the same timestamps, so cached texts are reused more often than with real cases.",
        ],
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


async def _change_all_cabinets(dsn: str) -> None:
    connection = await asyncpg.connect(dsn)
    async with connection.transaction():
        await connection.execute(TOUCH_ALL_CABINETS_SQL)
    await connection.close()
