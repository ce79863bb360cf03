"""Officials see how far the granting of a benefit to a list of people has got."""

import asyncio
from typing import Any

import pytest

from services.commission.benefits.recipient_list import granting
from tests.commission.district import District, wait_for_last_batch
from tests.commission.office import HEAD, CommissionDriver


async def test_progress_counts_the_people_of_the_granted_batches(
    shared_office: CommissionDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    grant_batch, is_at_last_batch, may_finish = (
        granting._grant_benefit_to_batch_of_recipients,
        asyncio.Event(),
        asyncio.Event(),
    )

    async def pause_before_last_batch(work: Any, application: Any, part: int, so_far: int) -> None:
        if part == 3:
            is_at_last_batch.set()
            await may_finish.wait()
        await grant_batch(work, application, part, so_far)

    async def read_progress() -> tuple[object, ...]:
        return tuple((await shared_office.get_json(HEAD, f"/lists/{listed}/granting")).values())

    monkeypatch.setattr(granting, "_grant_benefit_to_batch_of_recipients", pause_before_last_batch)
    shared_office.grants.clear()
    listed = await (await District(shared_office).set_up()).propose_list([0, 1, 2], [3], [4, 5])
    assert await read_progress() == (False, 0, 0)
    try:
        await shared_office.post_ok(HEAD, f"/determinations/{listed}/grant")
        await asyncio.wait_for(is_at_last_batch.wait(), 30)
        assert await read_progress() == (True, 6, 4)
    finally:
        may_finish.set()
    await wait_for_last_batch(shared_office, listed, "PeopleGranted")
    assert await read_progress() == (False, 6, 6)
