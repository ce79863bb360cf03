"""The commission service crashes at each kernel failpoint while it grants, stops and pays benefits.

Everyone is paid once.
"""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from itertools import count
from typing import Any
from uuid import UUID, uuid4

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from services.commission.main import app, build
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.store.event_store import EventStore
from tests.commission.confirmations import get_waiting_paths, hold_requests
from tests.commission.district import IINS, District
from tests.commission.office import EXECUTOR, HEAD, SECRET, TOKEN_SIGNING_KEY, CommissionDriver
from tests.commission.successors import create_successor
from tests.faults.crashing import IS_CRASH_TARGET, Crash, find_failpoints
from tests.support.stores import FixedClock, open_empty_store, open_empty_vault
from tests.support.variations import variations


@dataclass
class CrashingOffice:
    """Crashes the commission service at a failpoint.

    `passes_left` counts the safe passes; if negative, it never crashes.
    """

    office: CommissionDriver
    app: Any
    point: str = ""
    passes_left: int = -1
    crash_count: int = 0
    crashed: asyncio.Event = field(default_factory=asyncio.Event)

    def reached(self, point: str) -> None:
        if IS_CRASH_TARGET.get() and point == self.point:
            self.passes_left -= 1
            if self.passes_left == -1:
                self.crashed.set()
                raise Crash(point)

    async def send_with_crashes(self, account: UUID, path: str, **body: Any) -> None:
        """Send a command and wait for all its effects, resending after each crash.

        Each restart passes the failpoint once more.
        """
        key = str(uuid4())

        async def send_and_settle() -> None:
            await self.office.post_ok(account, path, key=key, **body)
            await self.office.wait_until_processed()

        for self.passes_left in count():
            command_task, crash_signal = (
                asyncio.ensure_future(send_and_settle()),
                asyncio.ensure_future(self.crashed.wait()),
            )
            await asyncio.wait({command_task, crash_signal}, return_when=asyncio.FIRST_COMPLETED)
            self.passes_left = -1
            if not self.crashed.is_set():
                await cancel_and_wait(crash_signal)
                return command_task.result()
            await self._restart(command_task)
        raise AssertionError

    async def _restart(self, command_task: asyncio.Task[None]) -> None:
        office = self.office
        office.node.store.pool.terminate()
        await cancel_and_wait(command_task)
        await office.node.stop()
        self.crash_count += 1
        self.crashed.clear()
        store = await EventStore("commission", office.store.dsn, pool_size=4).open()
        office.node = self.app.state.node = build(store, office.vault, office.clock)
        await office.node.start()


@asynccontextmanager
async def open_crashing_office(
    postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[CrashingOffice]:
    store, vault, context_token = (
        await open_empty_store(postgres, "commission"),
        await open_empty_vault(postgres),
        IS_CRASH_TARGET.set(True),
    )
    node = build(await EventStore("commission", store.dsn, pool_size=4).open(), vault, FixedClock())
    await node.start()
    service_app = app(node, TOKEN_SIGNING_KEY.public_key(), SECRET)
    async with httpx.AsyncClient(transport=httpx.ASGITransport(service_app), base_url="http://commission") as client:
        crashing_office = CrashingOffice(CommissionDriver(store, vault, node, client), service_app)
        monkeypatch.setattr(failpoints, "trigger_test_failpoint", crashing_office.reached)
        try:
            yield crashing_office
        finally:
            IS_CRASH_TARGET.reset(context_token)
            await crashing_office.office.node.stop()
            for opened in (crashing_office.office.node.store, store, vault.pool):
                await opened.close()


@pytest.mark.parametrize("point", variations(find_failpoints("kernel"), always=["append: committed"]))
async def test_crash_pays_everybody_once(
    point: str, postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with open_crashing_office(postgres, monkeypatch) as crashing_office:
        crashing_office.point = point
        await play_one_month(crashing_office, await District(crashing_office.office).set_up())
        assert crashing_office.crash_count


async def test_crash_pays_a_successor_once(postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch) -> None:
    async with open_crashing_office(postgres, monkeypatch) as crashing_office:
        crashing_office.point = "append: committed"
        await play_successor(crashing_office, await District(crashing_office.office).set_up())
        assert crashing_office.crash_count


async def pay_with_crashes(crashing_office: CrashingOffice, district: District, path: str) -> None:
    await hold_requests(district)
    await crashing_office.send_with_crashes(EXECUTOR, path)
    [request] = await get_waiting_paths(district)
    await crashing_office.send_with_crashes(HEAD, f"{request}/approval")
    await hold_requests(district, on=False)


async def play_successor(crashing_office: CrashingOffice, district: District) -> None:
    """Replace 5,000 that were paid with 9 × 1,000, in a budget of 9,000. By October, another 2,000 are due."""
    await district.set_budget("9000.00")
    cancelled = await district.create_grant(0, "once")
    assert await district.issue_pay_list() == [(0, "5000.00")]
    district.set_date(10, 20)
    successor = await create_successor(district, cancelled)
    await crashing_office.send_with_crashes(HEAD, f"/determinations/{successor}/grant", what="monthly")
    await pay_with_crashes(crashing_office, district, f"{district.payments_path}/pay-lists")
    assert await district.read_paid_sums(f"{district.payments_path}/pay-lists/2") == [(0, "2000.00")]
    assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("9000.00", "0.00"))


async def play_one_month(crashing_office: CrashingOffice, district: District) -> None:
    """Pay a list of six people, of whom one dies and one is paid by another list, and one individual applicant.

    The two lists cost 5 × 10 605 = 53 025, and the applicant gets 9 × 1 000.
    """
    await district.create_approved_list([2])
    listed, own = await district.propose_list([0, 1], [2, 3], [4, 5]), await district.create_application(0)
    await crashing_office.send_with_crashes(HEAD, f"/determinations/{listed}/grant")
    await crashing_office.send_with_crashes(HEAD, f"/determinations/{own}/grant", what="monthly")
    await crashing_office.send_with_crashes(
        EXECUTOR, f"{district.payments_path}/circumstances", number=IINS[4], ground="death", since="2016-04-17"
    )
    await pay_with_crashes(crashing_office, district, f"/lists/{listed}/payment")
    await pay_with_crashes(crashing_office, district, f"{district.payments_path}/pay-lists")
    assert await district.read_paid_sums(f"/lists/{listed}/pay-list.xlsx") == [
        (who, "10605.00") for who in (0, 1, 3, 5)
    ]
    assert await district.read_paid_sums(f"{district.payments_path}/pay-lists/1") == [(0, "1000.00")]
    assert (await district.issue_pay_list(), await district.get_reserved_and_owed()) == ([], ("62025.00", "0.00"))
