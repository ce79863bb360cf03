"""A store in a database with an ordinary collation, as an older release made it on the operator's own server."""

import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.needs import needs
from deploy.postgres.provision import database, owner
from shared.kernel import migrate as migrating
from shared.kernel.checks.copies import Version, section
from shared.kernel.log import Log
from shared.kernel.migrate import migrate
from shared.kernel.rebuilding import ensure, is_built, rebuild
from shared.kernel.vault import Vault
from shared.kernel.views import Projector
from tests.kernel.samples import noted, put
from tests.kernel.test_views_of_private_facts import LENT, lent, shown
from tests.support.stores import Place, fresh_place


@pytest.fixture
def ordinary(locales: Path) -> str:
    """A locale that the run's server knows."""
    source = Path(__file__).with_name("ordinary.locale")
    made = subprocess.run(
        ["localedef", "--force", "-i", source, "-f", "UTF-8", locales / "ordinary"], capture_output=True
    )
    assert (locales / "ordinary" / "LC_COLLATE").exists(), made.stderr
    return "ordinary"


@pytest.fixture
async def place(ordinary: str, embedded_postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch) -> Place:
    """Migrated when nothing was said about collations."""
    place = await fresh_place(embedded_postgres)
    name, admin = database(place.name), await asyncpg.connect(embedded_postgres.dsn("postgres"))
    try:
        await admin.execute(f"drop database {name}")
        await admin.execute(
            f"create database {name} owner {owner(place.name)} template template0 locale_provider libc locale '{ordinary}'"
        )
    finally:
        await admin.close()

    async def as_it_was(*_: object) -> bool:
        return False

    with monkeypatch.context() as before:
        before.setattr(migrating, "sort_by_code_point", as_it_was)
        await migrate(place.owner_dsn, place.name)
    return place


@pytest.fixture
async def log(place: Place) -> AsyncIterator[Log]:
    log = await Log("archive", place.dsn).open()
    yield log
    await log.close()


async def collation(place: Place) -> str:
    """What `reglament check` says of it."""
    says = next(need.says for need in await needs(place.postgres, [place.name]) if need.name == "collation")
    return next(words for words in ("made with another collation", "sorted by their code points") if words in says)


async def test_goes_on_with_all_that_it_holds(place: Place, log: Log, vault: Vault) -> None:
    await lent(log, vault, "abai")
    await put(log, noted("abai", 1))
    assert await rebuild(Projector(LENT, log, vault)) == 0  # what the older release did
    assert await collation(place) == "made with another collation"
    await migrate(place.owner_dsn, place.name)
    assert await collation(place) == "sorted by their code points"
    projector = Projector(LENT, log, vault)
    assert not await is_built(projector)
    await ensure(projector)
    assert await shown(log) == {"loan:abai": 1}
    assert len((await section(log, "library", Version(), None, 10)).facts) == 1
