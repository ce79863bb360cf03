"""A test region that gives grants from a budget of its own."""

from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

import httpx

from shared.contracts import intake
from shared.contracts.canonical import canonical
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import parse_edition
from tests.commission.office import (
    FARIDA,
    HEAD,
    MEMBERS,
    PROCEDURE,
    RECEIVED_AT,
    ROLES,
    CommissionDriver,
    build_registration,
)
from tests.documents.pdf_text import extract_pdf_text


@dataclass
class Region:
    """A provider of its own, so that its budget limits no other test. Its ceiling is 2,000 × 2,525 = 5,050,000 tenge."""

    office: CommissionDriver
    code: str
    edition: str

    async def admit(self, amount: str, channel: str = "portal") -> UUID:
        application = uuid4()
        await self.office.vault.create_key(application)
        registered = build_registration(application, channel)
        project = registered.project.model_copy(update={"amount": amount})
        changes = {"provider": self.code, "edition": self.edition, "project": project}
        await self.office.deliver_event("intake", str(application), registered.model_copy(update=changes))
        await self.office.admit(application)
        return application

    async def begin_sitting(self, *applications: UUID) -> str:
        sitting = await self.office.convene_sitting(*applications)
        await self.office.begin_sitting(sitting)
        return sitting

    async def propose(self, sitting: str, application: UUID, **proposal: str) -> httpx.Response:
        return await self.office.post(FARIDA, f"/sittings/{sitting}/items/{application}/proposal", **proposal)

    async def vote(self, sitting: str, application: UUID, amount: str | None = None) -> httpx.Response:
        """Let three members vote for the sum and two against, and return the response to closing the vote."""
        item = f"/sittings/{sitting}/items/{application}"
        await self.office.discuss_item(sitting, application)
        assert amount is None or (await self.propose(sitting, application, sum=amount)).is_success
        for member, choice in zip(MEMBERS, ("for", "for", "for", "against", "against"), strict=True):
            await self.office.post_ok(member, f"{item}/votes", choice=choice)
        return await self.office.post(FARIDA, f"{item}/decision", reasons="feasible plan")

    async def grant(self) -> UUID:
        """Return an application whose contract waits for its signatures."""
        application = await self.admit("3000000.00")
        await self.office.grant_on_paper(application)
        return application

    async def set_budget(self, amount: str) -> httpx.Response:
        return await self.office.put(HEAD, f"/budgets/{self.code}/2019", amount=amount)

    async def get_budget(self) -> tuple[str, str, str]:
        budget = await self.office.get_json(HEAD, f"/budgets/{self.code}/2019")
        return budget["earmarked"], budget["reserved"], budget["left"]

    async def read_pdf(self, path: str) -> str:
        return extract_pdf_text((await self.office.get_ok(HEAD, path)).content)


async def open_region(office: CommissionDriver, edition: dict[str, Any]) -> Region:
    code = f"region-{uuid4().hex[:8]}"
    edition["procedure"]["provider"]["code"] = code
    edition["procedure"]["asks"] = {"mci": "2000", "paragraph": "§5"}
    published = parse_edition(canonical(edition))
    event = intake.EditionPublished(happened_at=RECEIVED_AT, procedure=PROCEDURE, edition=published.text)
    await office.deliver_event("intake", published.digest, event)
    office.grants |= {a: (AccountRoleGrant(role=r, provider=code),) for a, r in ROLES.items() if r != Role.OPERATOR}
    await office.form_body_of(code, "competition-commission", "2019-11-01")
    return Region(office, code, published.digest)
