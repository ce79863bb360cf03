"""Reports and demands, with dates and sums worked out by hand. Every history begins on Monday 2 November 2026."""

from dataclasses import dataclass
from decimal import Decimal

import pytest

from tests.simulation.ending import Ending
from tests.simulation.history import replay
from tests.simulation.inspection import verify_installation
from tests.simulation.invariants import audit
from tests.simulation.moves import Move
from tests.simulation.office import COMMISSION, INTAKE, Json, Office
from tests.simulation.player import Player

pytestmark = pytest.mark.server

CONTRACT = {"of": "grant", "number": "firm-1", "iban": "account-7", "kind": "contract", "decided_on": "2026-06-01"}
PAID_CONTRACT = [Move("take-over", enter=CONTRACT | {"sum": "600000", "paid": "600000"}, name="A")]
PAID_BENEFIT = [
    Move("register", at="counter calculated", enter={"applicant.number": "person-1"}, name="A"),
    Move("file-report", at="expertise A"),
    Move("grant-service", at="commission A"),
    Move("notify", at="notification A"),
    Move("draw-pay-list", at="payments"),
]
"""It pays 33,727 tenge a month. Its reviews are due at the end of 2026, and two months after this payment."""


@dataclass
class Grant:
    player: Player

    @classmethod
    async def start(cls, office: Office, moves: list[Move]) -> "Grant":
        history = await replay(office, moves, "moves")
        assert (history.violation, history.moves) == (None, moves)
        return cls(history.player)

    async def attempt(self, command: str, at: str = "intake A", by: str = "official", **enter: object) -> bool:
        return await self.player.play(Move(command, by, at, enter=enter))

    async def do(self, command: str, at: str = "intake A", by: str = "official", **enter: object) -> None:
        assert await self.attempt(command, at, by, **enter), (command, self.player.refusals)

    async def wait(self, days: int) -> None:
        await self.do("wait", "", days=days)

    async def hear_and_decide(self, decision: str = "demand-repayment") -> None:
        assert not await self.attempt(decision)
        await self.do("waive-hearing", by="applicant")
        await self.do(decision)

    async def report(self, misspent: str) -> None:
        await self.do("hand-in-report", by="applicant", **{"answers.misspent": misspent})

    async def read(self, path: str) -> Json:
        world = self.player.world
        return await world.office.find("official", path.format(world.cases["A"].id))

    async def read_reviews(self) -> list[tuple[str, str]]:
        reviews = (await self.read(f"{INTAKE}/applications/{{}}/obligations"))["reviews"]
        return [(review["state"], review["due"][:10]) for review in reviews]

    async def read_next_step(self) -> str:
        return (await self.read("/api/notification/v1/applications/{}"))["next_step"]["action"]

    async def read_tasks(self) -> list[str]:
        return [task["step"] for task in (await self.read("/api/notification/v1/work"))["items"]]

    async def audit_debt(self) -> Decimal:
        [[case]] = await audit(self.player)
        return case.owed


async def test_demands_never_exceed_what_is_kept_and_outlive_a_quashed_revocation(office: Office) -> None:
    grant = await Grant.start(office, PAID_CONTRACT)
    await grant.do("record-voluntary-contract-return", "commission A", sum="50000")
    await grant.do("intend-demand", sum="100000")
    await grant.hear_and_decide()
    assert not await grant.attempt("record-voluntary-contract-return", "commission A")
    assert not await grant.attempt("intend-demand", sum="450000.01")
    await grant.do("intend-demand", sum="200000")
    await grant.hear_and_decide()
    assert await grant.audit_debt() == 300_000
    assert await grant.read_next_step() == "repay"

    await grant.do("intend-revocation")
    await grant.hear_and_decide("revoke-grant")
    assert await grant.audit_debt() == 550_000
    await grant.do("complain", by="applicant", about="revocation")
    await grant.do("satisfy-complaint")
    assert await grant.player.play(Move("reverse-contract-entry", at="commission A", nth=1))  # The voluntary return
    assert grant.player.bank.received["A"] == 600_000
    assert await grant.audit_debt() == 300_000
    demanded = [event for event in grant.player.bank.events if "repayment.demanded" in event["type"]]
    assert [event["data"]["sum"] for event in demanded] == ["100000.00", "200000.00"]
    await Ending(grant.player).finish()


async def test_quashed_demand_is_refunded_after_a_second_official_agrees(office: Office) -> None:
    grant = await Grant.start(office, [*PAID_CONTRACT, Move("policy", enter={"four-eyes": True})])
    await grant.do("intend-demand", sum="100000")
    await grant.hear_and_decide()
    await grant.do("record-contract-repayment", "commission A", sum="40000")
    await grant.do("confirm-request", "request 1", "colleague")
    await grant.do("complain", by="applicant", about="demand")
    await grant.do("satisfy-complaint")
    assert await grant.audit_debt() == 60_000
    assert await grant.read_next_step() != "repay"
    assert not await grant.attempt("confirm-request", "request 1")

    await grant.do("confirm-request", "request 1", "colleague")
    assert await grant.audit_debt() == 0
    await Ending(grant.player).finish()
    assert [transfer.sum for transfer in grant.player.bank.transfers] == [40_000]
    await verify_installation(grant.player.world)


async def test_accepted_reports_end_the_obligation(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.wait(29)
    assert await grant.read_next_step() == "report"
    await grant.report("0")
    assert await grant.read_tasks() == ["review_obligation"]
    assert not await grant.attempt("record-breach")
    await grant.do("accept-report")
    assert not await grant.attempt("hand-in-report", by="applicant")  # The next period has not begun.
    assert not await grant.attempt("extend-obligation", until="2026-12-30")
    await grant.do("extend-obligation", until="2027-02-06")  # A Saturday
    assert await grant.read_reviews() == [("met", "2026-12-31"), ("due", "2027-02-08")]

    await grant.wait(42)
    await grant.do("excuse-obligation")
    await grant.do("reopen-obligation")
    await grant.report("0")
    await grant.do("accept-report")
    assert [state for state, _ in await grant.read_reviews()] == ["met", "met"]
    assert await grant.read_tasks() == []


async def test_breach_stops_a_benefit_until_the_demand_is_withdrawn(office: Office) -> None:
    grant = await Grant.start(office, PAID_BENEFIT)
    await grant.wait(29)
    await grant.report("5000")
    assert not await grant.attempt("accept-report")
    await grant.do("record-breach")
    assert await grant.read_tasks() == ["decide_breach"]
    assert not await grant.attempt("intend-demand-for-breach", sum="5000.01")
    await grant.do("intend-demand-for-breach", sum="5000", stop_since="2026-12-01")
    await grant.hear_and_decide()
    assert await grant.audit_debt() == 5000
    assert await grant.read_reviews() == [("settled", "2026-12-31")]
    assert not await grant.attempt("draw-pay-list", "payments")

    await grant.do("record-return", "benefit A", sum="2000")
    await grant.do("withdraw-demand")
    assert await grant.audit_debt() == 0
    assert Decimal((await grant.read(f"{COMMISSION}/entitlements/{{}}"))["due"]) == 33_727 + 2000
    await Ending(grant.player).finish()
    await verify_installation(grant.player.world)


async def test_report_is_missed_only_after_its_request_was_delivered(office: Office) -> None:
    grant = await Grant.start(office, [*PAID_BENEFIT, Move("policy", enter={"delivery": True})])
    await grant.wait(29)
    await grant.wait(42)
    assert not await grant.attempt("intend-demand-for-breach", sum="5000")
    while await grant.attempt("record-hand-over", "notification A", way="in-person", on="2027-01-12"):
        pass
    await grant.wait(14)  # The tenth working day has not ended.
    assert not await grant.attempt("intend-demand-for-breach", sum="5000")
    await grant.wait(1)
    await grant.do("intend-demand-for-breach", sum="5000")

    await grant.report("0")
    await grant.do("waive-hearing", by="applicant")
    assert not await grant.attempt("demand-repayment")
    await grant.do("drop-revocation")
    assert await grant.audit_debt() == 0
