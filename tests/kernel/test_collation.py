"""Upgrade an event store that an older release created with a language collation on the operator's own server."""

import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name, get_owner_role
from deploy.postgres.requirements import check_postgres_requirements
from shared.kernel import migrate as migrating
from shared.kernel.checks.event_copies import StreamVersion, read_range_of_event_digests
from shared.kernel.migrate import migrate
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import ensure_read_model_built, is_read_model_built, rebuild_read_model
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import append_rows, build_foreign_event
from tests.kernel.stream_projection import LOAN_STREAMS, open_or_renew_loan, read_event_counts
from tests.support.stores import ScratchDatabase, create_scratch_database


@pytest.fixture
def language_locale(locales: Path) -> str:
    """Compile a locale with a language collation for the test server, and return its name."""
    source = Path(__file__).with_name("ordinary.locale")
    result = subprocess.run(
        ["localedef", "--force", "-i", source, "-f", "UTF-8", locales / "ordinary"], capture_output=True
    )
    assert (locales / "ordinary" / "LC_COLLATE").exists(), result.stderr
    return "ordinary"


@pytest.fixture
async def legacy_database(
    language_locale: str, embedded_postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> ScratchDatabase:
    """Create a database that was migrated before collations were enforced."""
    place = await create_scratch_database(embedded_postgres)
    name, admin = get_database_name(place.name), await asyncpg.connect(embedded_postgres.build_database_dsn("postgres"))
    try:
        await admin.execute(f"drop database {name}")
        await admin.execute(
            f"create database {name} owner {get_owner_role(place.name)}"
            f" template template0 locale_provider libc locale '{language_locale}'"
        )
    finally:
        await admin.close()

    async def skip_collation_fix(*_: object) -> bool:
        return False

    with monkeypatch.context() as before:
        before.setattr(migrating, "enforce_code_point_collation", skip_collation_fix)
        await migrate(place.owner_dsn, place.name)
    return place


@pytest.fixture
async def store(legacy_database: ScratchDatabase) -> AsyncIterator[EventStore]:
    store = await EventStore("archive", legacy_database.dsn).open()
    yield store
    await store.close()


async def check_collation(legacy_database: ScratchDatabase) -> str:
    """Return the key phrase that `reglament check` reports about the collation."""
    message = next(
        requirement.says
        for requirement in await check_postgres_requirements(legacy_database.postgres, [legacy_database.name])
        if requirement.name == "collation"
    )
    return next(
        words for words in ("created with another collation", "sorted by their code points") if words in message
    )


async def test_migration_fixes_collation_and_keeps_all_data(
    legacy_database: ScratchDatabase, store: EventStore, vault: KeyVault
) -> None:
    await open_or_renew_loan(store, vault, "abai")
    await append_rows(store, build_foreign_event("abai", 1))
    assert await rebuild_read_model(Projector(LOAN_STREAMS, store, vault)) == 0  # the older release missed the stream
    assert await check_collation(legacy_database) == "created with another collation"
    await migrate(legacy_database.owner_dsn, legacy_database.name)
    assert await check_collation(legacy_database) == "sorted by their code points"
    projector = Projector(LOAN_STREAMS, store, vault)
    assert not await is_read_model_built(projector)
    await ensure_read_model_built(projector)
    assert await read_event_counts(store) == {"loan:abai": 1}
    assert len((await read_range_of_event_digests(store, "library", StreamVersion(), None, 10)).events) == 1
