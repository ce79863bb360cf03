"""A test driver for the example act's competition, at a provider of its own."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES
from services.intake.main import publish_editions
from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, parse_edition
from tests.journeys.installation import Installation
from tests.journeys.successors import COMMISSION, Chain, get_state
from tests.support.hearing import waive_hearing
from tests.support.law_today import local_time, prepare_case, prepare_stage


def replace_call_money(published: PublishedEdition, tenge: str) -> PublishedEdition:
    edition = json.loads(published.text)
    edition["procedure"]["calls"]["announced"][0]["tenge"] = tenge
    return parse_edition(canonical(edition))


@dataclass
class Call:
    installation: Installation
    stage: DemoEnvironment

    @classmethod
    async def open(cls, installation: Installation, published: PublishedEdition) -> Call:
        return cls(installation, await prepare_stage(installation, published))

    async def apply(self, day: int = 2, **project: str) -> Chain:
        """Register and admit an application on this day of March."""
        at = f"2026-03-{day:02} 10:00"
        register = {"do": "register", "at": at}
        chain = Chain(self.installation, await prepare_case(self.installation, self.stage.published, [register]))
        chain.driver.applicant = replace(chain.driver.applicant, project=chain.driver.applicant.project | project)
        await chain.play(register, {"do": "check", "at": at, "outcome": "admitted"})
        return chain

    async def close_ranking(
        self, day: str, totals: Mapping[str, int], *chains: Chain, first_sum: str | None = None
    ) -> list[tuple[str, str | None]]:
        """Hold a sitting up to its closed ranking. Return each one's points, and sum or ground.

        `totals` is what every member gives, by application. Successors are admitted first, and keep their points.
        `first_sum` is what the secretary proposes for the first application.
        """
        for chain in chains:
            if chain.application not in totals:
                await chain.play({"do": "check", "at": f"{day} 09:00", "outcome": "admitted"})
        first = chains[0]
        await self.stage.move_demo_clock(local_time(f"{day} 09:30"))
        agenda = {"body": self.stage.body, "place": "-", "agenda": [chain.application for chain in chains]}
        convened = await first.send(
            "executor", f"{COMMISSION}/sittings", starts_at=local_time(f"{day} 10:00").isoformat(), **agenda
        )
        first.driver.sitting, first.driver.present = convened["id"], COMMISSION_MEMBER_USERNAMES
        await self.stage.move_demo_clock(local_time(f"{day} 10:00"))
        await self._score_and_close(first, totals, first_sum)
        return [await self._get_result(chain) for chain in chains]

    async def rank(
        self, day: str, totals: Mapping[str, int], *chains: Chain, first_sum: str | None = None
    ) -> list[tuple[str, str | None]]:
        """Like `close_ranking`, but also approve the protocol and tell the applicants. The losers waive their hearing."""
        await self.close_ranking(day, totals, *chains, first_sum=first_sum)
        for chain in chains:
            if ((await get_state(chain))["hearing"] or {}).get("state") == "open":
                await waive_hearing(self.installation, chain.driver)
        steps = ("draw-protocol", "sign-protocol", "approve-protocol")
        await chains[0].play(*({"do": do, "at": f"{day} 1{hour}:00"} for hour, do in enumerate(steps, 1)))
        for chain in chains:
            await self.installation.wait_until_consistent(chain.application)
            await chain.play({"do": "notify", "at": f"{day} 15:00"})
        return [await self._get_result(chain) for chain in chains]

    async def _get_result(self, chain: Chain) -> tuple[str, str | None]:
        vote = (await self.installation.load_case("commission", chain.application)).standing_vote
        assert vote
        return str(vote.points), vote.sum or vote.ground

    async def _score_and_close(self, chain: Chain, totals: Mapping[str, int], proposed: str | None) -> None:
        path, members = f"{COMMISSION}/sittings/{chain.driver.sitting}", COMMISSION_MEMBER_USERNAMES
        await chain.send("secretary", f"{path}/roll-call", present=[self.stage.accounts[m] for m in members])
        rows = [
            {"application": a, "member": self.stage.accounts[m], "points": {"need": n // 2, "plan": n - n // 2}}
            for a, n in totals.items()
            for m in members
        ]
        if proposed:
            await chain.send("secretary", f"{path}/items/{chain.application}/proposal", sum=proposed)
        if rows:
            await chain.send("secretary", f"{path}/points", rows=rows)
        await chain.send("secretary", f"{path}/ranking")

    async def publish_money(self, tenge: str) -> None:
        published = replace_call_money(self.stage.published, tenge)
        await publish_editions(self.installation.system.nodes["intake"], [published])
        await self.installation.wait_until_consistent(published.digest)

    async def get_money(self) -> Any:
        path = f"{COMMISSION}/calls/{self.stage.published.edition.code}/spring"
        return await (await self.stage.get_client("head")).get(path)
