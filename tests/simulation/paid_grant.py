"""A paid grant in the simulated office, and the commands that follow its payment."""

from dataclasses import dataclass
from decimal import Decimal

from tests.documents.pdf_text import extract_pdf_text
from tests.simulation.history import load_history, replay
from tests.simulation.inspection import verify_installation
from tests.simulation.invariants import audit
from tests.simulation.moves import Move
from tests.simulation.office import INTAKE, Json, Office
from tests.simulation.player import Player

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
PAID_INNOVATION = load_history("misused-grant-is-partly-returned")[:25]
"""It pays 600,000 tenge on 9 November."""


@dataclass
class Grant:
    player: Player

    @classmethod
    async def start(cls, office: Office, moves: list[Move]) -> Grant:
        history = await replay(office, moves, "moves")
        assert (history.violation, history.moves) == (None, moves)
        return cls(history.player)

    async def attempt(self, command: str, at: str = "intake A", by: str = "", **enter: object) -> bool:
        return await self.player.play(Move(command, by, at, enter=enter))

    async def do(self, command: str, at: str = "intake A", by: str = "", **enter: object) -> None:
        assert await self.attempt(command, at, by, **enter), (command, self.player.refusals)

    async def wait(self, days: int) -> None:
        await self.do("wait", "", days=days)

    async def hear_and_decide(self, decision: str = "demand-repayment") -> None:
        assert not await self.attempt(decision)
        await self.do("waive-hearing", by="applicant")
        await self.do(decision)

    async def report(self, misspent: str) -> None:
        await self.do("hand-in-report", by="applicant", **{"answers.misspent": misspent})

    async def report_spending(self, spent: str, at: str = "intake A", **enter: object) -> None:
        await self.do("hand-in-report", at, "applicant", **{"answers.spent": spent}, **enter)

    async def win_complaint(self) -> None:
        await self.do("complain", by="applicant", about="decision")
        await self.do("satisfy-complaint")

    async def erase(self) -> None:
        world = self.player.world
        await self.wait(2200)
        await world.office.command("operator", f"{INTAKE}/persons/{world.cases['A'].applicant}/erasure", {})
        await world.office.system.settle()
        await verify_installation(world)

    async def read(self, path: str, case: str = "A") -> Json:
        world = self.player.world
        return await world.office.find("official", path.format(world.cases[case].id))

    async def read_reviews(self, case: str = "A") -> list[tuple[str, str]]:
        reviews = (await self.read(f"{INTAKE}/applications/{{}}/obligations", case))["reviews"]
        return [(review["state"], review["due"][:10]) for review in reviews]

    async def read_review(self) -> Json:
        return (await self.read(f"{INTAKE}/applications/{{}}/obligations"))["reviews"][-1]

    async def send_plain_breach(self) -> str:
        """Record a breach without `beyond_calculation`, whatever the form offers. Return the refusal's code."""
        world = self.player.world
        path = f"{INTAKE}/applications/{world.cases['A'].id}/obligations/1-1/breach"
        response = await world.office.send(
            world.get_token("official", "intake A"), "POST", path, json={"reason": "Text"}
        )
        return response.json()["code"]

    async def read_latest_paper(self, kind: str) -> str:
        world = self.player.world
        papers = await self.read(f"{INTAKE}/applications/{{}}/papers")
        *_, href = (paper["href"] for paper in papers if paper["kind"] == kind)
        return extract_pdf_text((await world.office.send(world.get_token("official", "intake A"), "GET", href)).content)

    async def read_next_step(self) -> str:
        return (await self.read("/api/notification/v1/applications/{}"))["next_step"]["action"]

    async def read_tasks(self) -> list[str]:
        return [task["step"] for task in (await self.read("/api/notification/v1/work"))["items"]]

    async def read_current_tasks(self) -> list[tuple[str, bool]]:
        """Return each task that can be done now, and whether it is overdue."""
        tasks = (await self.read("/api/notification/v1/current-work"))["items"]
        return [(task["step"], task["overdue"]) for task in tasks]

    async def audit_debt(self) -> Decimal:
        [[case]] = await audit(self.player)
        return case.owed
