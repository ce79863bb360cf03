"""A test driver for the money of a competition's contract of 600,000 tenge."""

from dataclasses import dataclass
from typing import Any
from uuid import UUID

from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails
from shared.contracts.personal import Personal
from tests.commission.competitions import Competition, open_competition
from tests.commission.office import CLERK, EXECUTOR, HEAD, CommissionDriver
from tests.commission.treasury import IBAN, Treasury

OTHER_IBAN = "KZ75125KZT2069100100"


@dataclass
class Grant:
    competition: Competition
    application: UUID

    @property
    def office(self) -> CommissionDriver:
        return self.competition.office

    @property
    def path(self) -> str:
        return f"/contracts/{self.application}"

    @property
    def payments_path(self) -> str:
        return f"/payments/{self.competition.provider}"

    @property
    def treasury(self) -> Treasury:
        return Treasury(self.office, (self.competition.procedure,))

    def name_order(self, number: int) -> str:
        return f"/orders{self.path}" + (f"/repeats/{number}" if number > 1 else "")

    async def read_order(self, number: int = 1) -> tuple[str | None, bool]:
        """Return the order's account, and whether a treasury may pay it."""
        [line] = await self.treasury.read(self.name_order(number))
        return line["iban"], not (line.get("sent_back") or line.get("outcome"))

    async def report(self, outcome: str, number: int = 1, **fields: str) -> None:
        assert await self.treasury.report(self.name_order(number), (1, outcome), **fields) == []

    async def record(self, what: str, **fields: Any) -> str | None:
        """Send an executor's command, and return its error code or None."""
        document = (
            {"on": str(self.office.clock.at.date()), "reference": "PP-1"}
            if what not in ("reversals", "write-offs")
            else {}
        )
        response = await self.office.post(EXECUTOR, f"{self.path}/{what}", **document | fields)
        return None if response.is_success else str(response.json()["code"])

    async def set_account(self, iban: str) -> None:
        (await self.office.put(EXECUTOR, f"{self.path}/account", iban=iban)).raise_for_status()

    async def give_account(self, iban: str, *, is_correction: bool = False) -> None:
        case = await self.office.load_case(self.application)
        payment, clerk = PaymentDetails(iban=Personal(person=case.person, text=iban)), CLERK if is_correction else None
        given = ApplicantDetailsGiven(
            happened_at=self.office.clock.at, payment=payment, corrected_by=clerk, covers_contract=is_correction
        )
        await self.office.deliver_event("intake", str(self.application), given, case.person)
        await self.office.wait_until_processed()

    async def sign(self) -> None:
        await self.competition.sign_contract(self.application)

    async def get_money(self, *names: str) -> tuple[Any, ...]:
        money = await self.office.get_json(HEAD, f"{self.path}/money")
        return tuple(money[name] for name in names)

    async def list_tasks(self) -> list[str]:
        await self.office.wait_until_processed()
        return [one["task"] for one in (await self.office.get_json(HEAD, f"{self.payments_path}/contracts"))["items"]]

    async def list_commands(self) -> set[str]:
        commands = await self.office.get_json(EXECUTOR, f"/applications/{self.application}/commands")
        return {command["name"] for command in commands if not command["blocked"]}

    async def hold_requests(self) -> None:
        await self.office.hold_requests(self.competition.provider)

    async def confirm(self) -> list[str]:
        """Let the head confirm the only waiting request, and return the values that the head saw."""
        [request] = (await self.office.get_json(HEAD, f"{self.payments_path}/confirmations"))["waiting"]
        shown = await self.office.get_json(HEAD, f"/confirmations/{request['id']}")
        await self.office.post_ok(HEAD, f"/confirmations/{request['id']}/approval")
        return [line["value"] for line in shown["says"]]

    async def set_budget(self, amount: str, year: int = 2026) -> None:
        (await self.office.put(HEAD, f"/budgets/{self.competition.provider}/{year}", amount=amount)).raise_for_status()

    async def get_reserved(self, year: int = 2026) -> str:
        return str((await self.office.get_json(HEAD, f"/budgets/{self.competition.provider}/{year}"))["reserved"])


async def win_grant(office: CommissionDriver, channel: str = "portal", *, has_account: bool = True) -> Grant:
    """Return a grant whose contract waits for its signatures. The budget of 2026 is 1,000,000."""
    competition = await open_competition(office)
    grant = Grant(competition, await competition.admit(await competition.register("600000.00", channel=channel)))
    await grant.set_budget("1000000")
    if has_account:
        await grant.give_account(IBAN)
    await competition.finish(await competition.rank({grant.application: (15, 15, 15)}))
    return grant
