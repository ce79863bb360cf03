"""`reglament prepare-upgrade` runs beside an earlier release that keeps working. The test takes that release from git."""

import json
from contextlib import suppress
from pathlib import Path
from uuid import UUID

import pytest

from reglament.client.client import Answered, Client
from reglament.client.verify import Verification
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.support.earlier_release import EMBEDDED_DEMO, query, restore_released_backup, run_command, serve
from tests.support.waiting import eventually

pytestmark = [pytest.mark.server, pytest.mark.exhaustive]

OLD_COMMIT = "64a31c42"
AFTER_RETENTION = "2026-05-21T10:00:00+05:00"
PREPARED_TABLE_IDS_SQL = "select array(select oid from pg_class where relkind = 'r' and relname ~ '^prepared_')"
COUNT_LIVE_TABLES_SQL = "select count(*) from pg_class join public.views on name = relname where oid = any($1)"


async def erase_any(operator: Client, persons: list[UUID]) -> UUID:
    await operator.put("/api/demonstration/v1/clock", {"now": AFTER_RETENTION})
    for person in persons:
        with suppress(Answered):
            await operator.command(f"/api/intake/v1/persons/{person}/erasure")
            return person
    raise AssertionError("nobody can be erased")


@pytest.mark.parametrize("command", [EMBEDDED_DEMO, ("stack",)], ids=["embedded", "stack"])
async def test_upgrade_adopts_what_was_prepared_beside_the_old_release(command: tuple[str, ...]) -> None:
    with extract_release(OLD_COMMIT) as old, temporary_folder() as folder:
        home = folder / "home"
        await restore_released_backup(OLD_COMMIT, old, home)
        async with serve(old, home, command) as (_, operator):
            report = json.loads(await run_command(CHECKOUT, home, "prepare-upgrade", "--json"))
            tables = {service: await query(home, service, PREPARED_TABLE_IDS_SQL) for service in report}
            await work_after_preparation(old, home, operator)
        async with serve(CHECKOUT, home, command) as (_, operator):
            for service, models in report.items():
                assert await query(home, service, PREPARED_TABLE_IDS_SQL) == []
                assert await query(home, service, COUNT_LIVE_TABLES_SQL, tables[service]) == len(models["prepared"])
            assert (await Verification(operator, lambda _: None, patience=60).run())["differences"] == []


async def work_after_preparation(old: Path, home: Path, operator: Client) -> None:
    named_sql = (
        "select array(select person from views.prepared_cabinet where state::jsonb #>> '{applicant,name}' <> '')"
    )
    await run_command(old, home, "demo", "--url", str(operator.http.base_url))
    person = await erase_any(operator, await query(home, "notification", named_sql))

    async def is_forgotten() -> bool:
        return person not in await query(home, "notification", named_sql)

    await eventually(is_forgotten)
    await operator.command("/api/notification/v1/views/cabinet/rebuild")
    await run_command(old, home, "backup", home.with_name("backup"))
    assert b"prepared_cabinet" not in (home.with_name("backup") / "services" / "notification.dump").read_bytes()
    await run_command(old, home.with_name("restored"), "restore", home.with_name("backup"))
