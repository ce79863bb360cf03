"""The office from which every history starts: its acts, officials, commissions, budgets, treasury and evaluation."""

from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import httpx

from reglament.client.client import Client
from reglament.demo.people import make_valid_iin_or_bin
from services.intake.main import publish_editions
from shared.identity.digests import compute_iin_or_bin_digest
from shared.identity.roles import AccountRoleGrant, Role
from shared.identity.tokens import issue_token
from shared.web.idempotency import DRY_RUN_HEADER
from tests.scoring.harness import HEALTH_DEPARTMENT, complete_facts
from tests.simulation.acts import PROVIDER, SOURCE_BY_KIND, build_edition
from tests.simulation.system import TOKEN_LIFETIME, SimulatedSystem
from tests.simulation.violations import Violation
from tests.support.agencies import AddedAgency, add_agency

Json = dict[str, Any]
INTAKE, COMMISSION, SCORING = "/api/intake/v1", "/api/commission/v1", "/api/scoring/v1"
OFFICE_ROLES = (Role.CHANCELLERY, Role.EXECUTOR, Role.HEAD)
EXPERTS = ("expert", "second-expert", "third-expert", "fourth-expert")
ROLES_BY_OFFICIAL = {
    "official": (*OFFICE_ROLES, Role.SECRETARY),
    "colleague": OFFICE_ROLES,
    "substitute": OFFICE_ROLES,
    "chair": (Role.MEMBER, Role.CHAIR),
    "deputy": (Role.MEMBER, Role.CHAIR),
    "member": (Role.MEMBER,),
    "institute": (Role.INSTITUTE_HEAD,),
    **dict.fromkeys(EXPERTS, (Role.INSTITUTE_EXPERT,)),
    "auditor": (Role.AUDITOR,),
    "head": (Role.HEAD,),
}
"""Three hold all the office's roles, so one request finds all its work. The substitute acts if the others are barred.

The head neither checks nor pays, and so may decide every case.
"""
SEAT_BY_OFFICIAL = {"chair": "chair", "deputy": "deputy", "member": "member", "official": "secretary"}
BUDGET_TENGE = "20000000"
BUDGET_YEARS = (2026, 2027)
FIGURES_OF_2027 = {"mci": "4600", "subsistence-minimum": "54000"}
"""These are invented."""
POVERTY_LINES = ("37060", "36000", "39000.50")
CORRECTED_MCIS = ("4500", "4700")


@dataclass
class Office:
    """`accounts` and `tokens` are keyed by the officials' names."""

    system: SimulatedSystem
    accounts: dict[str, str] = field(default_factory=dict)
    tokens: dict[str, str] = field(default_factory=dict)
    treasury: AddedAgency = field(init=False)
    evaluation: str = field(init=False)

    async def restore_state(self) -> None:
        """Return to the state in which the office was opened. New ids then repeat too."""
        await self.system.restore_state()
        self.tokens["treasury"] = (await self.treasury.log_in()).token

    def issue_token(self, account: str, *grants: AccountRoleGrant, number: str = "") -> str:
        home = self.system.home
        key, holder = home.private_key, compute_iin_or_bin_digest(home.secret, number) if number else None
        return issue_token(
            key, account=UUID(account), grants=grants, language="en", lifetime=TOKEN_LIFETIME, holder=holder
        )

    async def send(
        self, token: str, method: str, path: str, is_dry_run: bool = False, **options: Any
    ) -> httpx.Response:
        """Send one request, and repeat it if it met the failpoint. Raises Violation for a server error."""
        headers = {"Authorization": f"Bearer {token}", "Accept-Language": "en", "Idempotency-Key": str(uuid4())}
        headers |= {DRY_RUN_HEADER: "1"} if is_dry_run else {}
        may_crash = self.system.failpoint is not None
        response = await self.system.http.request(method, path, headers=headers, **options)
        if response.status_code == 503 and may_crash and self.system.failpoint is None:
            response = await self.system.http.request(method, path, headers=headers, **options)
        if response.is_server_error:
            cause = "; ".join(self.system.logged_errors)
            raise Violation("server-error", f"{method} {path} answered {response.status_code}: {cause}")
        return response

    async def find(self, actor: str, path: str, **params: Any) -> Any:
        """Return what the official reads at `path`, or None if there is nothing."""
        response = await self.send(self.tokens[actor], "GET", path, params=params or None)
        return None if response.status_code == 404 else response.raise_for_status().json()

    async def open_page(self, token: str, path: str, form: dict[str, str] | None = None) -> httpx.Response:
        """Get or post a page of the portal. `token` may also be an official's name."""
        headers = {"Cookie": f"session={self.tokens.get(token, token)}", "Accept-Language": "en"}
        response = await self.system.http.request("POST" if form else "GET", path, data=form, headers=headers)
        self.system.http.cookies.clear()
        return response

    async def enter_poverty_line(self, day: date, tenge: str = POVERTY_LINES[0]) -> None:
        """Enter or correct the line of this day's quarter."""
        since = day.replace(month=day.month - (day.month - 1) % 3, day=1)
        entry = {"figure": "poverty-line", "tenge": tenge, "since": since.isoformat(), "source": "Simulation"}
        await self.command(
            "operator",
            f"{INTAKE}/acts/{build_edition('calculated').edition.act.code}/figures",
            entry | {"change_confirmed": True},
        )

    async def correct_mci(self, kind: str, tenge: str) -> None:
        entry = {"figure": "mci", "tenge": tenge, "since": "2027-01-01", "source": "Simulation"}
        await self.command(
            "operator",
            f"{INTAKE}/acts/{build_edition(kind).edition.act.code}/figures",
            entry | {"change_confirmed": True},
        )

    async def command(self, actor: str, path: str, body: Json, method: str = "POST") -> Json:
        """Send a command that must be accepted."""
        response = await self.send(self.tokens[actor], method, path, json=body)
        assert response.is_success, f"{path}: {response.text}"
        return response.json()


async def open_office(system: SimulatedSystem) -> Office:
    """Set the office up, and save that state for `restore_state`."""
    office = Office(system)
    office.tokens["operator"] = office.issue_token(str(uuid4()), AccountRoleGrant(role=Role.OPERATOR))
    office.tokens["server"] = system.home.issue_operator_token(TOKEN_LIFETIME)
    editions = [build_edition(kind) for kind in SOURCE_BY_KIND]
    await publish_editions(system.nodes["intake"], editions)
    await system.settle()
    await _appoint_officials(office)
    await system.settle()
    for kind in ("special-commission", "competition-commission"):
        await _form_body(office, kind)
    for year in BUDGET_YEARS:
        await office.command("official", f"{COMMISSION}/budgets/{PROVIDER}/{year}", {"amount": BUDGET_TENGE}, "PUT")
    await _enter_figures_of_2027(office)
    await office.enter_poverty_line(system.clock.at.date())
    await _open_evaluation(office)
    operator, codes = Client(system.http, office.tokens["operator"]), [e.edition.code for e in editions]
    office.treasury = await add_agency(operator, "cases", "money", "pay", procedures=codes)
    system.start_feed()
    await system.save_state()
    return office


async def _appoint_officials(office: Office) -> None:
    settlements = build_edition("benefit").edition.act.list_role_scopes_of_offices()
    for index, (name, roles) in enumerate(ROLES_BY_OFFICIAL.items()):
        grants = [
            AccountRoleGrant(role=role, provider=None if role == Role.AUDITOR else provider)
            for role in roles
            for provider in (PROVIDER, *(settlements if role in OFFICE_ROLES else ()))
        ]
        account = {
            "number": make_valid_iin_or_bin(f"80010130{index:02d}0"),
            "name": name.title(),
            "grants": [grant.model_dump(mode="json", exclude_none=True) for grant in grants],
        }
        office.accounts[name] = (await office.command("operator", f"{INTAKE}/accounts", account))["id"]
        office.tokens[name] = office.issue_token(office.accounts[name], *grants, number=account["number"])


async def _enter_figures_of_2027(office: Office) -> None:
    for act in await office.find("operator", f"{INTAKE}/acts"):
        for figure in {figure["code"] for figure in act["figures"]} & FIGURES_OF_2027.keys():
            entry = {"figure": figure, "tenge": FIGURES_OF_2027[figure], "since": "2027-01-01", "source": "Simulation"}
            await office.command("operator", f"{INTAKE}/acts/{act['code']}/figures", entry | {"change_confirmed": True})


async def _form_body(office: Office, kind: str) -> None:
    body = (await office.command("operator", f"{COMMISSION}/bodies", {"kind": kind, "provider": PROVIDER}))["id"]
    for name, seat in SEAT_BY_OFFICIAL.items():
        appointment = {"account": office.accounts[name], "seat": seat, "since": "2026-01-01", "name": name.title()}
        await office.command("operator", f"{COMMISSION}/bodies/{body}/appointments", appointment)


async def _open_evaluation(office: Office) -> None:
    office.tokens["evaluator"] = office.issue_token(str(uuid4()), AccountRoleGrant(role=Role.EVALUATOR))
    registration = {"bin": "990140000384", "name": HEALTH_DEPARTMENT, "kind": "local-executive-body"}
    body = (await office.command("evaluator", f"{SCORING}/bodies", registration))["id"]
    grant = AccountRoleGrant(role=Role.EVALUATED_BODY, body=UUID(body))
    office.tokens["evaluated-body"] = office.issue_token(str(uuid4()), grant)
    opening = {"body": body, "period": 2022, "part": "state-institutions"}
    office.evaluation = (await office.command("evaluator", f"{SCORING}/evaluations", opening))["id"]
    clinic = {"name": "Clinic", "kind": "state-institution", "region": "KZ-35", "facts": complete_facts()}
    await office.command("evaluator", f"{SCORING}/evaluations/{office.evaluation}/organisations/050140000011", clinic)
