"""What one history has created so far, and the places at which its people find their commands."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any
from unittest.mock import patch
from uuid import UUID

from reglament.demo.environment import make_fictional_iban
from reglament.demo.people import make_valid_iin_or_bin
from shared.case.case import Case
from shared.case.loading import load_case
from shared.identity.roles import AccountRoleGrant, Role
from tests.simulation.acts import PROVIDER, build_edition
from tests.simulation.office import COMMISSION, INTAKE, SCORING, Json, Office
from tests.support.law_today import ALMATY

PAYMENTS = f"{COMMISSION}/payments/{PROVIDER}"
LAST_DAY = date(2027, 6, 1)
"""Random moves begin no long wait after this day, so that a history ends within its two budget years."""
HORIZON = date(2027, 9, 30)
"""No wait passes this day, even in a story that has begun. A later application's four months would reach into 2028."""
NAME_PATTERN = re.compile(r"(person|firm|account|day)([-+]\d+)")


@dataclass
class KnownCase:
    """`name` is a letter for an application's first case, such as `A`. Its successors are `A2`, `A3` and so on."""

    name: str
    id: str
    kind: str
    applicant: str
    number: str
    sitting: str = ""
    is_granted: bool = False
    is_withdrawn: bool = False
    shares: list[str] = field(default_factory=list)
    """The entitlements of those people on a list who have one of their own."""

    @property
    def chain(self) -> str:
        return self.name[0]


@dataclass
class World:
    office: Office
    cases: dict[str, KnownCase] = field(default_factory=dict)
    days: list[date] = field(default_factory=list)
    audited_events: set[tuple[str, UUID]] = field(default_factory=set)
    _seen_events: int = 0
    _applicant_tokens: dict[str, str] = field(default_factory=dict)

    @property
    def today(self) -> date:
        return self.office.system.clock.at.astimezone(ALMATY).date()

    @property
    def chains(self) -> dict[str, list[KnownCase]]:
        chains: dict[str, list[KnownCase]] = {}
        for case in self.cases.values():
            chains.setdefault(case.chain, []).append(case)
        return chains

    def find_case(self, application: object) -> KnownCase | None:
        return next((case for case in self.cases.values() if case.id == str(application)), None)

    async def load(self, case: KnownCase, service: str = "commission") -> Case:
        return await load_case(await self.office.system.nodes[service].begin_unit_of_work(), case.id)

    def learn_from_events(self, new_case_name: str) -> None:
        """Give names to what the events since the last call have created."""
        published = self.office.system.network.published
        for row in published[self._seen_events :]:
            data = json.loads(row.data)
            if row.type == "ApplicationRegistered":
                self._add_case(row.subject, data, new_case_name)
            elif case := self.find_case(data.get("application", row.subject)):
                case.sitting = data.get("sitting") or case.sitting
                case.is_granted |= row.type == "ApplicationDetermined" and data["step"]["outcome"] == "granted"
                case.is_granted |= row.type == "BenefitTakenOver"
                case.is_withdrawn |= row.type == "ApplicationWithdrawn" and case.name == case.chain
                if row.type == "ShareChanged" and data["entitlement"] not in case.shares:
                    case.shares.append(data["entitlement"])
        self._seen_events = len(published)

    def _add_case(self, application: str, registered: Json, name: str) -> None:
        if earlier := self.find_case(registered.get("anew_of")):
            name = f"{earlier.chain}{len(self.chains[earlier.chain]) + 1}"
        kind = registered["procedure"].partition("/")[0].removeprefix(f"{PROVIDER}-")
        self.cases[name] = KnownCase(name, application, kind, registered["applicant"]["account"], registered["number"])

    async def find_place(self, place: str) -> str | None:
        """Return the path whose `/commands` a place such as `intake A`, `sitting B` or `request 1` stands for."""
        kind, _, name = place.partition(" ")
        if kind in ("payments", "budgets"):
            return f"{COMMISSION}/{kind}/{PROVIDER}"
        if kind == "reviews":
            return f"{COMMISSION}/benefit-reviews"
        if kind == "evaluation":
            return f"{SCORING}/evaluations/{self.office.evaluation}"
        if kind == "counter":
            return f"{INTAKE}/procedures/{build_edition(name).edition.code}"
        if kind == "request":
            waiting = (await self.list_waiting_requests())[int(name) - 1 :]
            return f"{COMMISSION}/confirmations/{waiting[0]['id']}" if waiting else None
        name, _, share = name.partition(" ")
        if (case := self.cases.get(name)) is None:
            return None
        if kind == "sitting":
            return case.sitting and f"{COMMISSION}/sittings/{case.sitting}"
        if kind == "benefit":
            keys = case.shares[int(share) - 1 :] if share else [case.id]
            return f"{COMMISSION}/entitlements/{keys[0]}" if keys else None
        return f"/api/{kind}/v1/applications/{case.id}"

    def name_benefit_place(self, entitlement: str) -> str:
        for case in self.cases.values():
            if entitlement in case.shares:
                return f"benefit {case.name} {case.shares.index(entitlement) + 1}"
        return f"benefit {self.find_case(entitlement).name}"

    async def fetch_state(self, case: KnownCase) -> Json:
        return await self.office.find("official", f"/api/notification/v1/applications/{case.id}")

    async def list_waiting_requests(self) -> list[Json]:
        return (await self.office.find("official", f"{PAYMENTS}/confirmations"))["waiting"]

    def get_token(self, actor: str, place: str) -> str:
        if actor != "applicant":
            return self.office.tokens[actor]
        account = self.cases[place.split()[1]].applicant
        if account not in self._applicant_tokens:
            self._applicant_tokens[account] = self.office.issue_token(account, AccountRoleGrant(role=Role.APPLICANT))
        return self._applicant_tokens[account]

    async def fetch_offers(self, actor: str, place: str, is_wanted: Callable[[str], bool] | None = None) -> list[Json]:
        if not (path := await self.find_place(place)):
            return []
        with patch.object(self.office.system, "is_command_wanted", is_wanted):
            response = await self.office.send(self.get_token(actor, place), "GET", f"{path}/commands")
        return response.json() if response.is_success else []

    def resolve(self, value: Any) -> Any:
        """Replace the names of people, accounts and days with their values."""
        if isinstance(value, dict):
            return {name: self.resolve(inner) for name, inner in value.items()}
        if isinstance(value, list):
            return [self.resolve(inner) for inner in value]
        if value == "sheets":  # An application with the same documents as an open one would be refused.
            return len(self.cases) + 1
        if value == "printed-today":
            return f"{self.today:%d.%m.%Y}"
        if value in ("now", "soon"):
            return (self.office.system.clock.at + timedelta(seconds=30 * (value == "soon"))).isoformat()
        if not (isinstance(value, str) and (named := NAME_PATTERN.fullmatch(value))):
            return value
        kind, number = named[1], int(named[2])
        if kind == "day":
            return (self.today + timedelta(days=number)).isoformat()
        if kind == "account":
            return make_fictional_iban(f"{-number:012d}")
        return make_valid_iin_or_bin(f"{'9005144' if kind == 'person' else '1001400'}{-number:03d}0")
