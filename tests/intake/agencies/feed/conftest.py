"""Fixtures that run only intake's feed, on the cases of a release's backup."""

from collections.abc import AsyncIterator

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.intake.main import app, build
from shared.kernel.store.vault import INSERT_KEYS_SQL
from tests.intake.agencies.feed.reading import FeedInstallation
from tests.intake.agencies.feed.recorded import RecordedStore, load_recorded_store
from tests.intake.intake_client import MONDAY, SECRET, SIGNING_KEY, IntakeClient
from tests.released.releases import RELEASES
from tests.support.apis import build_with_borrowed_routes
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault


@pytest.fixture(scope="session")
def recorded() -> RecordedStore:
    return load_recorded_store(RELEASES[1])


@pytest.fixture
async def intake(
    postgres: EmbeddedPostgres, recorded: RecordedStore, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[FeedInstallation]:
    monkeypatch.setattr("services.intake.agencies.feed.subscription.PAUSE_BETWEEN_BATCHES_SECONDS", 0)
    monkeypatch.setattr("services.intake.agencies.feed.subscription.IDLE_POLL_SECONDS", 0.01)
    store, vault = await open_empty_store(postgres, "intake"), await open_empty_vault(postgres)
    await vault.pool.execute(INSERT_KEYS_SQL, list(recorded.keys), list(recorded.keys.values()))
    node = build(store, vault, FixedClock(MONDAY))
    node.projections = ()
    async with IntakeClient.connect(build_with_borrowed_routes(app, node, SIGNING_KEY, SECRET), node) as counter:
        installation = FeedInstallation(counter, recorded)
        await installation.receive(recorded.rows_by_subject[digest][0] for digest in recorded.context.editions)
        yield installation
    await node.stop()
    await store.close()
    await vault.close()
