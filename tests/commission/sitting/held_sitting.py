"""A test driver for a sitting whose refusals need a hearing."""

import json
from dataclasses import dataclass
from typing import Any
from uuid import UUID

import pytest

from services.commission.sitting import grounds
from services.commission.sitting.hearings import rules
from shared.case.disputes.hearing import Hearing, find_latest_hearing
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from shared.contracts.personal import Personal
from tests.commission.office import (
    ASEL,
    EXECUTOR,
    FARIDA,
    MEMBERS,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.regions import Region, open_region
from tests.support.law_today import local_time

GROUND = "conditions-not-met"


@dataclass
class HeldSitting:
    """A sitting of 19 March at 12:00, with one application that wins and one that is refused."""

    region: Region
    office: CommissionDriver
    id: str
    winner: UUID
    loser: UUID

    @property
    def path(self) -> str:
        return f"/sittings/{self.id}"

    def move_clock(self, moment: str) -> None:
        self.office.clock.at = local_time(f"2026-03-{moment}")

    async def record_votes(self, **refusal: Any) -> None:
        refusal = {"application": self.loser, "votes": "against", "reasons": "No premises.", "ground": GROUND} | refusal
        rows = [{"application": self.winner, "votes": "for"}, refusal]
        await self.office.post_ok(FARIDA, f"{self.path}/results", present=MEMBERS, items=rows)

    async def record_votes_as_earlier_release(self, **refusal: Any) -> None:
        """It could close a vote against without a ground, and announced nothing."""
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(grounds, "is_refusal_ground_required", lambda *_: False)
            patch.setattr(rules, "is_hearing_required", lambda *_: False)
            await self.record_votes(**refusal)

    async def approve(self, digest: str) -> dict[str, Any]:
        body: dict[str, Any] = (await self.office.post(ASEL, f"{self.path}/protocol/approval", digest=digest)).json()
        return body

    async def load_hearing(self) -> Hearing:
        hearing = find_latest_hearing(await self.office.load_case(self.loser))
        assert hearing
        return hearing

    async def reply(self, event_class: type[ApplicantObjected | HearingWaived], **fields: Any) -> None:
        fields |= {"announcement": (await self.load_hearing()).announcement.id, "handed_in_through": "cabinet"}
        await self.office.deliver_event(
            "intake", str(self.loser), event_class(happened_at=self.office.clock.at, **fields)
        )

    async def object(self) -> UUID:
        await self.reply(ApplicantObjected, text=Personal(person=self.loser, text="I have rented a workshop."))
        return (await self.load_hearing()).objections[-1].id

    async def list_current_tasks(self, account: UUID) -> list[str]:
        await self.office.wait_until_processed()
        tasks = (await self.office.get_json(account, "/current-work"))["sitting_tasks"]
        return [task["title"] for task in tasks if task["sitting"] == str(self.id)]

    async def list_commands(self) -> dict[str, Any]:
        return {c["name"]: c for c in await self.office.get_json(FARIDA, f"{self.path}/commands?item={self.loser}")}


async def hold_sitting(office: CommissionDriver, edition: dict[str, Any], channel: str = "portal") -> HeldSitting:
    region = await open_region(office, edition)
    winner, loser = await region.admit("1000000.00"), await region.admit("2000000.00", channel)
    office.clock.at, starts_at = local_time("2026-03-18 10:00"), local_time("2026-03-19 11:00")
    sitting = await office.post_ok(
        EXECUTOR, "/sittings", body=office.body, starts_at=starts_at, place="3", agenda=[winner, loser]
    )
    office.clock.at = local_time("2026-03-19 12:00")
    return HeldSitting(region, office, sitting, winner, loser)


def build_edition_decided_by_head() -> dict[str, Any]:
    """Return the grant's edition in which the head decides after the commission, and the contract follows at once."""
    edition: dict[str, Any] = json.loads(load_test_edition().text)
    procedure = edition["procedure"]
    for step in (step for action in procedure["actions"] for step in action["steps"] if step.get("automatic")):
        step |= {"automatic": False, "role": "chancellery"}  # no notification service runs here to do it
    notice, contract = procedure["actions"][-2:]
    notice["steps"][0] |= {"code": "determine", "kind": "determine", "role": "head"}
    contract["steps"][0]["after"][1]["step"] = procedure["ends"][1]["after"][0]["step"] = "determine"
    return edition
