"""A test provider for any procedure, with its own officials, body and budget."""

import json
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID, uuid4
from zoneinfo import ZoneInfo

from shared.contracts.canonical import canonical
from shared.contracts.expertise import Income, PapersPassedOn, ReportFiled
from shared.contracts.personal import Personal
from shared.identity.roles import AccountRoleGrant, Role
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from tests.commission.office import ASEL, EXECUTOR, FARIDA, HEAD, MEMBERS, ROLES, CommissionDriver

HARDSHIP = "sozak-2015/hardship"


@dataclass
class Provider:
    """Its cases are registered, and its sittings start, at the time of the office's clock."""

    office: CommissionDriver
    published: PublishedEdition

    @property
    def code(self) -> str:
        return self.published.edition.procedure.provider.code

    def set_clock(self, moment: str) -> None:
        """Set the clock to a local time such as `2015-12-02 10:00`."""
        self.office.clock.at = datetime.fromisoformat(moment).replace(tzinfo=ZoneInfo(self.published.edition.act.zone))

    def move_officials_here(self) -> None:
        for account, role in ROLES.items():
            if role != Role.OPERATOR:
                self.office.grants[account] = (AccountRoleGrant(role=role, provider=self.code),)

    async def register(self, **options: Any) -> UUID:
        return await self.office.deliver_registration(self.published, **options)

    async def file_report(self, application: UUID, step: str, **fields: Any) -> None:
        findings = Personal(person=application, text="-")
        await self.office.deliver_step(
            "expertise", application, step, ReportFiled, "positive", findings=findings, **fields
        )

    async def register_poor_household(self, **options: Any) -> UUID:
        """Deliver a hardship case that waits for a sitting. Its income is below 60 % of 21,364 tenge."""
        application = await self.register(**options)
        await self.office.deliver_step("expertise", application, "send", PapersPassedOn)
        await self.file_report(application, "household")
        await self.office.deliver_step("expertise", application, "inquire", PapersPassedOn, "complete")
        income = Income(
            members=1,
            months=3,
            per_head=Personal(person=application, text="10000.00"),
            at_most="12818.40",
            percent=60,
            of="minimum-south-kazakhstan",
            figure="21364.00",
            source="-",
        )
        await self.file_report(application, "income", income=income)
        return application

    async def convene(self, *applications: UUID) -> str:
        """Convene a sitting that starts in a minute, move the clock to its start, and return the sitting's path."""
        office, starts_at = self.office, self.office.clock.at + timedelta(minutes=1)
        sitting = await office.post_ok(
            EXECUTOR, "/sittings", body=office.body, starts_at=starts_at, place="3", agenda=applications
        )
        office.clock.at = starts_at
        return f"/sittings/{sitting}"

    async def record_results(self, sitting: str, *rows: dict[str, Any]) -> None:
        await self.office.post_ok(FARIDA, f"{sitting}/results", present=MEMBERS, items=rows)

    async def sign_protocol(self, sitting: str) -> None:
        """Draft the protocol, have every signer sign it, and have the chair approve it if the procedure says so."""
        office, path = self.office, f"{sitting}/protocol"
        await office.post_ok(FARIDA, path)
        protocol = await office.get_json(FARIDA, path)
        for signer in protocol["signers"]:
            await office.post_ok(UUID(signer["member"]), f"{path}/signatures", digest=protocol["digest"])
        if "approve-protocol" in self.published.edition.procedure.steps:
            await office.post_ok(ASEL, f"{path}/approval", digest=protocol["digest"])

    async def list_commands(self, account: UUID, path: str) -> dict[str, Any]:
        return {command["name"]: command for command in await self.office.get_json(account, f"{path}/commands")}


def copy_edition(code: str) -> dict[str, Any]:
    """Return a bundled edition as JSON data."""
    edition: dict[str, Any] = json.loads(load_all_editions()[code].text)
    return edition


async def open_provider(office: CommissionDriver, edition: dict[str, Any], moment: str) -> Provider:
    """Give the edition a new provider, move the office's officials there, and set the clock to this local time."""
    code = f"provider-{uuid4().hex[:8]}"
    edition["procedure"]["provider"]["code"] = code
    provider = Provider(office, parse_edition(canonical(edition)))
    provider.set_clock(moment)
    await office.deliver_edition(provider.published)
    provider.move_officials_here()
    procedure, year = provider.published.edition.procedure, office.clock.at.year
    if procedure.body:
        await office.form_body_of(code, procedure.deciding_body.kind, f"{year}-01-01")
    if procedure.gives and procedure.gives.budget:
        (await office.put(HEAD, f"/budgets/{code}/{year}", amount="10000000")).raise_for_status()
    return provider
