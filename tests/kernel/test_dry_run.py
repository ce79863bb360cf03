"""Dry runs write nothing, and keep working after database outages, cancellations and restarts."""

import asyncio
from collections.abc import AsyncIterator
from uuid import uuid4

import pytest

from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import build_loan_service, open_loan, read_all_events
from tests.support.stores import FixedClock


@pytest.fixture
async def node(store: EventStore, vault: KeyVault) -> AsyncIterator[ServiceNode]:
    node = ServiceNode(build_loan_service(), store, vault, FixedClock())
    yield node
    await node.stop()


async def open_sample_loan(work):
    return await open_loan(work, "abai")


async def test_dry_run_reports_a_change_and_writes_nothing(node):
    assert await node.dry_run_command(open_sample_loan, SYSTEM_ACTOR) is True
    assert await read_all_events(node.store) == []


async def test_dry_run_creates_no_person_keys(node, vault):
    person = uuid4()
    assert await node.dry_run_command(lambda work: work.vault.create_keys([person]), SYSTEM_ACTOR) is True
    assert not (await vault.load_keys([person])).has_key(person)


async def test_dry_run_reconnects_after_first_connection_failed(node, tmp_path):
    real_dsn, node.store.dsn = node.store.dsn, f"postgresql:///nothing?host={tmp_path}"
    with pytest.raises(FileNotFoundError):
        await node.dry_run_command(open_sample_loan, SYSTEM_ACTOR)
    node.store.dsn = real_dsn
    assert await node.dry_run_command(open_sample_loan, SYSTEM_ACTOR) is True


async def test_cancelling_first_dry_run_does_not_affect_the_second(node):
    leaving = asyncio.create_task(node.dry_run_command(open_sample_loan, SYSTEM_ACTOR))
    staying = asyncio.create_task(node.dry_run_command(open_sample_loan, SYSTEM_ACTOR))
    await asyncio.sleep(0.002)
    leaving.cancel()
    assert await staying is True


async def test_dry_run_works_after_node_was_stopped(node):
    await node.dry_run_command(open_sample_loan, SYSTEM_ACTOR)
    await node.stop()
    assert await node.dry_run_command(open_sample_loan, SYSTEM_ACTOR) is True
