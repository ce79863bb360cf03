"""Fixtures that run the notification service on real PostgreSQL, with a legal clock that tests can move."""

from collections.abc import AsyncIterator

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.notification.main import build
from shared.contracts.intake import ContactGiven, Office, OfficialNamed
from shared.contracts.personal import Personal
from shared.kernel.store.vault import KeyVault
from tests.notification.fake_smtp import FakeSmtpServer
from tests.notification.harness import NotificationHarness
from tests.notification.story import PROVIDER, CaseStory, utc
from tests.support.stores import FixedClock, open_empty_vault
from tests.support.warm_stores import WarmStores


@pytest.fixture(scope="session")
async def vault(postgres: EmbeddedPostgres) -> AsyncIterator[KeyVault]:
    new_vault = await open_empty_vault(postgres)
    yield new_vault
    await new_vault.pool.close()


@pytest.fixture
async def harness(warm_stores: WarmStores, vault: KeyVault) -> AsyncIterator[NotificationHarness]:
    async with warm_stores.lend("notification") as store:
        clock = FixedClock(utc(11, 26, 9, 5))
        node = build(store, vault, clock)
        del node.loops["sweep"], node.loops["remind"]
        await node.start()
        yield NotificationHarness(store, vault, clock, node)
        await node.stop()


@pytest.fixture
async def story(harness: NotificationHarness) -> CaseStory:
    new_story = await harness.new_story()
    await new_story.publish_edition()
    return new_story


@pytest.fixture
async def smtp():
    async with FakeSmtpServer().open() as server:
        yield server


@pytest.fixture
async def add_official(harness, story):
    async def add(account, role, language="ru", email=True, also=()):
        await harness.vault.create_key(account)
        keys, at = await harness.vault.load_keys([account]), utc(11, 25, 3)
        official_named = OfficialNamed(
            happened_at=at,
            called=Personal(person=account, text="–"),
            offices=tuple(Office(role=r, provider=PROVIDER) for r in (role, *also)),
        )
        contact_given = ContactGiven(
            happened_at=at, email=Personal(person=account, text=f"{role}@example.kz"), language=language
        )
        events = [official_named, *([contact_given] if email else [])]
        await story.deliver(
            *(story._build_row("intake", str(account), n, event, keys) for n, event in enumerate(events, 1))
        )

    return add
