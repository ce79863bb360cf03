"""The whole system crashes at each kernel failpoint between a cancellation and the successor's payment.

There is one successor, the applicant gets the new sum once, and a budget with no tenge to spare is enough. The
transport's failpoints are reached only over Kafka, and `test_crash_points.py` covers them.
"""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any
from uuid import uuid4

import httpx
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.client.verify import Verification
from reglament.demo.environment import DemoEnvironment
from reglament.storage.home import InstallationHome
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.faults.crashing import IS_CRASH_TARGET, Crash, find_failpoints
from tests.journeys.installation import Installation
from tests.journeys.links import PartitionableSystem
from tests.journeys.successors import COMMISSION, INTAKE, Chain
from tests.support.confirming import list_waiting_ids
from tests.support.law_today import HARDSHIP_ACTS, build_short_hardship, local_time, prepare_case
from tests.support.variations import variations

pytestmark = [pytest.mark.own_installation, pytest.mark.server]

PAY_LISTS = f"{COMMISSION}/payments/sozak-short-crash/pay-lists"


@dataclass
class CrashingInstallation:
    """Crashes all services together when one of them reaches the armed failpoint."""

    installation: Installation
    transport: httpx.ASGITransport
    armed: str = ""
    crashed: asyncio.Event = field(default_factory=asyncio.Event)

    def reached(self, point: str) -> None:
        if IS_CRASH_TARGET.get() and point == self.armed:
            self.armed = ""
            self.crashed.set()
            raise Crash(point)

    async def send_with_crash(self, point: str, chain: Chain, official: str, path: str, **body: Any) -> None:
        """Send a command, crash at the failpoint, restart, and send it again as a client would."""
        client, key = await chain.driver.stage.get_client(official), str(uuid4())
        self.armed = point
        first_attempt = asyncio.ensure_future(client.command(path, body, key=key))
        async with asyncio.timeout(30):
            await self.crashed.wait()
        await self._restart(first_attempt)
        await client.command(path, body, key=key)
        await self.installation.wait_until_consistent(chain.application)

    async def _restart(self, request: asyncio.Task[Any]) -> None:
        system = self.installation.system
        for node in system.nodes.values():
            node.store.pool.terminate()
        await cancel_and_wait(request)
        await system.stop()
        self.crashed.clear()
        self.installation.system = PartitionableSystem(system.home, system.postgres)
        self.transport.app = await self.installation.system.start()


@pytest.fixture
async def crashing(
    own_postgres: EmbeddedPostgres, monkeypatch: pytest.MonkeyPatch
) -> AsyncIterator[CrashingInstallation]:
    home = InstallationHome.open(own_postgres.home, demonstration=True)
    system, token = PartitionableSystem(home, own_postgres), IS_CRASH_TARGET.set(True)
    transport = httpx.ASGITransport(await system.start())
    async with httpx.AsyncClient(base_url="http://house", transport=transport, timeout=60) as http:
        stage = DemoEnvironment(http, Client(http, home.issue_operator_token()), build_short_hardship("crash"))
        running = CrashingInstallation(Installation("embedded", "", home, system, http, stage), transport)
        monkeypatch.setattr(failpoints, "trigger_test_failpoint", running.reached)
        try:
            yield running
        finally:
            IS_CRASH_TARGET.reset(token)
            await running.installation.system.stop()


async def pay_first_grant(installation: Installation) -> Chain:
    registration = HARDSHIP_ACTS[0]
    chain = Chain(installation, await prepare_case(installation, build_short_hardship("crash"), [registration]))
    await chain.play(registration)
    await chain.leave_in_budget(Decimal(432_500))
    decision = {"do": "determine", "at": "2026-03-11 10:00", "what": "living-alone", "count": "60"}
    await chain.play(decision, {"do": "notify", "at": "2026-03-11 11:00"})
    assert await chain.pay() == "259500.00"
    return chain


@pytest.mark.parametrize("point", variations(find_failpoints("kernel"), always=["append: committed"]))
async def test_crash_leaves_one_successor_and_one_payment(crashing: CrashingInstallation, point: str) -> None:
    """60 MCI, 259,500, were paid. The successor grants 100 MCI, 432,500, so another 173,000 are paid."""
    IS_CRASH_TARGET.set(True)
    chain = await pay_first_grant(crashing.installation)
    await chain.driver.stage.move_demo_clock(local_time("2026-05-13 11:00"))
    applicant, complaints = (
        await chain.driver.get_applicant_client(),
        f"{INTAKE}/applications/{chain.application}/complaints",
    )
    complaint = (await applicant.command(complaints, {"about": "decision", "text": "-"}))["id"]
    await crashing.send_with_crash(point, chain, "head", f"{complaints}/{complaint}/satisfaction", reasons="-")
    await chain.move_to_successor()
    grant = f"{COMMISSION}/determinations/{chain.application}/grant"
    await crashing.send_with_crash(point, chain, "head", grant, what="living-alone", count="100")
    notices = f"/api/notification/v1/applications/{chain.application}/notices"
    await crashing.send_with_crash(point, chain, "clerk", notices, channel="paper")
    await crashing.send_with_crash(point, chain, "executor", PAY_LISTS)
    [request] = await list_waiting_ids(await chain.driver.stage.get_client("head"), chain.driver.stage.provider_code)
    await crashing.send_with_crash(point, chain, "head", f"{COMMISSION}/confirmations/{request}/approval")

    cases = (await applicant.get("/api/cabinet/v1/applications"))["items"]
    states = [await applicant.get(f"/api/cabinet/v1/applications/{case['id']}") for case in cases]
    assert [[payment["sum"] for payment in state["given"]["payments"]] for state in states] == [
        ["173000.00"],
        ["259500.00"],
    ]
    assert await chain.send_refused("executor", PAY_LISTS) == "nothing-due"
    assert (await chain.get("head", chain.budget_path))["left"] == "0.00"
    assert (await Verification(crashing.installation.operator, lambda _: None, 30).run())["differences"] == []
