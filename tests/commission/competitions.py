"""A test driver for a competition under the commission service, with a provider and a call of its own."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4

import httpx

from shared.case.case import Case
from shared.case.competition import find_competition_lot
from shared.case.money.held_grant import find_grant_already_awarded_to_applicant
from shared.contracts import intake
from shared.contracts.canonical import canonical
from shared.contracts.commission import ApplicationDecided
from shared.contracts.complaints import ComplaintDecided, ComplaintOutcome, ComplaintRegistered
from shared.contracts.successors import DecisionCancelled, Predecessor
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import parse_edition
from tests.commission.office import (
    AGENCY,
    ASEL,
    EXECUTOR,
    FARIDA,
    HEAD,
    MEMBERS,
    OPERATOR,
    ROLES,
    CommissionDriver,
    build_registration,
    load_test_edition,
)

JURY = MEMBERS[:3]
"""Asel is the chair."""
CALL_OPENS = datetime.fromisoformat("2026-03-02T09:00:00+05:00")
CALL_CLOSES = datetime.fromisoformat("2026-03-13T18:00:00+05:00")
TITLE = {"kk": "Өлшемшарт", "ru": "Критерий", "en": "Criterion"}
SCORES = {
    "paragraph": "§14",
    "criteria": [{"code": "need", "most": 10, "title": TITLE}, {"code": "plan", "most": 10, "title": TITLE}],
    "at_least": 10,
    "tie": "earlier",
    "winners": {"within": "call"},
}


def split_total(total: int) -> dict[str, int]:
    return {"need": total // 2, "plan": total - total // 2}


@dataclass
class Competition:
    office: CommissionDriver
    edition: dict[str, Any]
    digest: str = ""
    numbers: dict[UUID, str] = field(default_factory=dict)

    @property
    def provider(self) -> str:
        return str(self.edition["act"]["code"])

    @property
    def procedure(self) -> str:
        return f"{self.provider}/new-business-ideas"

    async def publish(self, **call: str) -> None:
        """Publish an edition in which the call has these values."""
        self.edition["procedure"]["calls"]["announced"][0] |= call
        published = parse_edition(canonical(self.edition))
        event = intake.EditionPublished(happened_at=CALL_OPENS, procedure=self.procedure, edition=published.text)
        await self.office.deliver_event("intake", published.digest, event)
        self.digest = published.digest

    async def register(self, amount: str | None, day: int = 0, lot: str = "", **changes: Any) -> UUID:
        """Register an application on this day of the call."""
        application, at = uuid4(), changes.pop("at", CALL_OPENS + timedelta(days=day, hours=1))
        self.numbers[application] = f"CMP/2026/{len(self.numbers) + 1:06}"
        await self.office.vault.create_key(application)
        template = build_registration(application, "portal")
        assert template.step
        registered = intake.AnyRegistered.model_validate(
            dict(template)
            | {
                "happened_at": at,
                "step": template.step.model_copy(update={"happened_at": at, "since": at, "due": at}),
                "moments": {"receipt": at},
                "number": self.numbers[application],
                "edition": self.digest,
                "procedure": self.procedure,
                "provider": self.provider,
                "project": {"title": "Bakery", "amount": amount, "other": {"lot": lot} if lot else {}},
            }
            | changes
        )
        await self.office.deliver_event("intake", str(application), registered)
        return application

    async def admit(self, application: UUID) -> UUID:
        def build_admission(case: Case) -> intake.ApplicationAdmitted:
            at = case.registered.happened_at
            step = case.build_step_completion_data("check", outcome="admitted", at=at)
            return intake.ApplicationAdmitted(happened_at=at, step=step)

        await self.office.deliver_case_event("intake", application, build_admission)
        return application

    async def apply(self, amount: str | None, day: int = 0, lot: str = "") -> UUID:
        return await self.admit(await self.register(amount, day, lot))

    async def cancel_decision(self, application: UUID, *, after_complaint: bool = False, amount: str = "") -> UUID:
        """Register and admit the successor, as intake does when a decision is cancelled."""
        case, now = await self.office.load_case(application), self.office.clock.at
        successor = await self.register(
            amount or case.requested_amount,
            lot=find_competition_lot(case) or "",
            at=now,
            held=find_grant_already_awarded_to_applicant(case),
            moments={"receipt": now, "applied": case.applied_at},
            anew_of=application,
            predecessors=(
                *case.registered.predecessors,
                Predecessor(application=application, number=self.numbers[application]),
            ),
            after_complaint=after_complaint,
        )
        cancelled = DecisionCancelled(happened_at=now, successor=successor, number=self.numbers[successor])
        await self.office.deliver_event("intake", str(application), cancelled)
        return await self.admit(successor)

    async def complain(self, application: UUID) -> UUID:
        complaint, now = uuid4(), self.office.clock.at
        dates: dict[str, Any] = dict.fromkeys(("happened_at", "received_at", "pass_on_by", "answer_by"), now)
        event = ComplaintRegistered(
            complaint=complaint, number="C1", about="decision", handed_in_through="cabinet", **dates
        )
        await self.office.deliver_event("intake", str(application), event)
        return complaint

    async def end_complaint(self, application: UUID, complaint: UUID, outcome: ComplaintOutcome) -> None:
        decided = ComplaintDecided(
            happened_at=self.office.clock.at,
            complaint=complaint,
            about="decision",
            outcome=outcome,
            decided_by="applicant" if outcome == "unconsidered" else "provider",
        )
        await self.office.deliver_event("intake", str(application), decided)
        await self.office.wait_until_processed()

    async def satisfy_complaint(self, application: UUID) -> UUID:
        """Cancel the decision on the applicant's complaint, and return the admitted successor."""
        await self.end_complaint(application, await self.complain(application), "cancelled")
        return await self.cancel_decision(application, after_complaint=True)

    async def sign_contract(self, application: UUID) -> None:
        digest = await self.office.complete_contract(application)
        for account, party in ((application, "applicant"), (HEAD, "provider"), (AGENCY, "financial-agency")):
            await self.office.post_ok(account, f"/contracts/{application}/signatures", party=party, digest=digest)

    async def begin_sitting(self, *applications: UUID, present: Sequence[UUID] = JURY) -> str:
        office = self.office
        starts_at = office.clock.at + timedelta(hours=1)
        sitting = await office.post_ok(
            EXECUTOR, "/sittings", body=office.body, starts_at=starts_at, place="room 3", agenda=applications
        )
        office.clock.at = starts_at
        await office.post_ok(FARIDA, f"/sittings/{sitting}/roll-call", present=present)
        return sitting

    async def enter_points(self, sitting: str, totals: dict[UUID, Sequence[int]]) -> None:
        """Enter from paper the totals of the first members of the jury."""
        rows = [
            {"application": application, "member": member, "points": split_total(total)}
            for application, own in totals.items()
            for member, total in zip(JURY, own, strict=False)
        ]
        await self.office.post_ok(FARIDA, f"/sittings/{sitting}/points", rows=rows)

    async def close(self, sitting: str, **body: Any) -> httpx.Response:
        return await self.office.post(FARIDA, f"/sittings/{sitting}/ranking", **body)

    async def rank(self, totals: dict[UUID, Sequence[int]]) -> str:
        """Hold a sitting up to its closed ranking. An application without totals keeps its earlier points."""
        sitting = await self.begin_sitting(*totals)
        if any(totals.values()):
            await self.enter_points(sitting, totals)
        closed = await self.close(sitting)
        assert closed.is_success, closed.text
        return sitting

    async def approve_protocol(self, sitting: str) -> None:
        items = (await self.office.get_json(FARIDA, f"/sittings/{sitting}"))["items"]
        await self.office.waive_hearings(*(UUID(item["application"]) for item in items))
        digest = await self.office.draft_protocol(sitting)
        for member in JURY[1:]:
            await self.office.post_ok(member, f"/sittings/{sitting}/protocol/signatures", digest=digest)
        await self.office.post_ok(ASEL, f"/sittings/{sitting}/protocol/approval", digest=digest)

    async def finish(self, sitting: str) -> None:
        """Sign and approve the protocol, and tell every applicant."""
        await self.approve_protocol(sitting)
        for row in (await self.get_ranking(sitting))["rows"]:
            await self.office.notify_applicant(UUID(row["application"]), row["outcome"])

    async def get_ranking(self, sitting: str, account: UUID = FARIDA) -> Any:
        return await self.office.get_json(account, f"/sittings/{sitting}/ranking")

    async def get_call(self) -> Any:
        return await self.office.get_json(HEAD, f"/calls/{self.procedure}/spring")

    async def get_decision(self, application: UUID) -> ApplicationDecided:
        decided = (await self.office.load_case(application)).standing_vote
        assert decided
        return decided

    async def get_results(self, *applications: UUID) -> list[tuple[str | None, int | None, str | None]]:
        """Return the published points, place, and the sum granted or the ground of refusal."""
        decisions = [await self.get_decision(application) for application in applications]
        return [(decided.points, decided.place, decided.sum or decided.ground) for decided in decisions]


async def open_competition(office: CommissionDriver, **scores: Any) -> Competition:
    """Publish a competition with a call of 3,000,000 tenge, form its body, and set the clock to after the call."""
    code, edition = f"contest-{uuid4().hex[:8]}", json.loads(load_test_edition().text)
    edition["act"] |= {"code": code, "in_force": {"since": "2026-01-01"}}
    procedure = edition["procedure"]
    procedure["provider"]["code"] = code
    procedure["asks"] = {"mci": "300", "paragraph": "§5"}
    procedure["body"] |= {"kind": "jury", "scores": SCORES | scores}
    procedure["body"]["rules"] |= {"quorum": {"at_least": "2/3"}, "recused_count_for_quorum": False}
    call = {"code": "spring", "opens": "2026-03-02T09:00:00", "closes": "2026-03-13T18:00:00", "tenge": "3000000"}
    procedure["calls"] = {"assumed": True, "announced": [call]}
    competition = Competition(office, edition)
    await competition.publish()
    office.clock.at = CALL_CLOSES + timedelta(days=2, hours=16)
    office.grants |= {a: (AccountRoleGrant(role=r, provider=code),) for a, r in ROLES.items() if r != Role.OPERATOR}
    office.body = await office.post_ok(OPERATOR, "/bodies", kind="jury", provider=code)
    for account, seat in zip((*JURY, FARIDA), ("chair", "deputy", "member", "secretary"), strict=True):
        await office.appoint(account, seat, since="2026-01-01")
    return competition
