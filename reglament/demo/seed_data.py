"""Seed data for a demo: user accounts, commissions and councils, budgets, and legal reference amounts such as the
subsistence minimum.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from time import monotonic
from typing import Any
from uuid import uuid4

from reglament.client.client import PATIENCE, PENDING_EVENTS_RETRY_SECONDS, Answered, Client
from reglament.demo.login import log_in_demo_user
from reglament.demo.people import DEMO_OFFICIALS, DEMO_PASSWORD, DEMO_USERS, DemoUser
from reglament.examples.format import COMMISSION_MEMBER_USERNAMES, ExampleCase
from shared.procedure.act import RegulationEdition
from shared.procedure.figures import find_reference_amount
from shared.procedure.format import Procedure

DEMO_BUDGET_TENGE = "50000000.00"
DEMO_SUBSISTENCE_MINIMUM_TENGE = "40000.00"
DEMO_REFERENCE_AMOUNT_SOURCE = "Demonstration"
LEGAL_ACTS_API_PATH = "/api/intake/v1/acts"
UNKNOWN_PROCEDURE_ERROR_CODES = ("unknown-provider", "unknown-kind-of-body")
DEMO_NAME_BY_USERNAME = {person.handle: person.name for person in DEMO_OFFICIALS}
COMMISSION_SEAT_BY_USERNAME = {"chair": "chair", "deputy": "deputy", "secretary": "secretary"}


async def create_accounts(operator: Client, people: Sequence[DemoUser], providers: Iterable[str]) -> dict[str, str]:
    """Create or update the demo users' accounts, and return the account ids by username.

    Each user gets their roles at the given service providers (government offices).

    Setting a password ends the user's current sessions, so passwords are set only when needed. If the last user in the
    list can already log in, all users are assumed to have their passwords.
    """
    password = {} if await _can_log_in(operator, people[-1]) else {"password": DEMO_PASSWORD}
    accounts, providers = {}, list(providers)
    for person in people:
        account = {
            "number": person.number,
            "name": person.name,
            "grants": person.build_role_grants(providers),
            **password,
        }
        accounts[person.handle] = str(
            (await operator.command("/api/intake/v1/accounts", account | {"same_person": True}))["id"]
        )
    return accounts


def list_provider_codes(edition: RegulationEdition) -> list[str]:
    """Return the codes of the service provider (government office) and of all its village offices.

    A demo user may apply at any of them.
    """
    return [edition.procedure.provider.code, *edition.act.list_role_scopes_of_offices()]


async def ensure_demo_budgets_exist(operator: Client, edition: RegulationEdition, day: datetime) -> None:
    """Set the service provider's budget for the given year and for the following year, unless it is already set."""
    if edition.procedure.gives is None or edition.procedure.gives.budget is None:
        return
    head = await log_in_demo_user(operator, DEMO_USERS["head"].number)
    for year in (day.year, day.year + 1):
        budget = f"/api/commission/v1/budgets/{edition.procedure.provider.code}/{year}"
        try:
            is_set = (await head.get(budget))["amount"] != "0.00"  # An import opens a budget at zero.
        except Answered as error:
            if error.status != 404:
                raise
            is_set = False
        if not is_set:
            await head.command(budget, {"amount": DEMO_BUDGET_TENGE}, method="PUT")


async def ensure_subsistence_minimum_is_set(operator: Client, edition: RegulationEdition, day: datetime) -> None:
    """Enter a fictional subsistence minimum for the region, if the procedure needs this amount and the installation
    does not have it for this day.
    """
    means = edition.procedure.means
    if means is None or find_reference_amount(means.at_most.of, day.date(), {}):
        return
    entered = [
        figure
        for act in await operator.get(LEGAL_ACTS_API_PATH)
        if act["code"] == edition.act.code
        for figure in act["figures"]
    ]
    if not any(figure["code"] == means.at_most.of and figure["tenge"] for figure in entered):
        for year in (day.year, day.year + 1):
            figure_entry = {
                "figure": means.at_most.of,
                "tenge": DEMO_SUBSISTENCE_MINIMUM_TENGE,
                "since": f"{year}-01-01",
                "source": DEMO_REFERENCE_AMOUNT_SOURCE,
                "change_confirmed": True,
            }
            await operator.command(f"{LEGAL_ACTS_API_PATH}/{edition.act.code}/figures", figure_entry)


async def enter_figures_of_example_case(
    operator: Client, edition: RegulationEdition, example_case: ExampleCase
) -> None:
    for entered in example_case.figures:
        entry = entered.model_dump(mode="json") | {"source": DEMO_REFERENCE_AMOUNT_SOURCE, "change_confirmed": True}
        await operator.command(f"{LEGAL_ACTS_API_PATH}/{edition.act.code}/figures", entry)


async def ensure_call_for_applications_is_empty(
    operator: Client, clerk: Client, procedure: str, day: datetime, move_clock: Callable[[datetime], Awaitable[None]]
) -> None:
    """If the call for applications that is open on this day has applications, replace it with an empty copy.

    All applications of a call are ranked together and share its money, so playing an example twice in one call would
    give another result. A call can be replaced only before it opens, so the demo clock is briefly moved back.
    """
    path = f"/api/intake/v1/procedures/{procedure}"
    calls = (await operator.get(path))["calls"] or ()
    if (call := next((c for c in calls if datetime.fromisoformat(c["opens"]) <= day), None)) is None:
        return
    period = {"from": call["opens"][:10], "to": call["closes"][:10]}
    if applications := (await clerk.get("/api/intake/v1/register/counts", procedure=procedure, **period))["all"]:
        renewed = {"opens": call["opens"], "closes": call["closes"], "instead": call["code"]}
        await move_clock(datetime.fromisoformat(call["opens"]) - timedelta(days=1))
        await operator.command(f"{path}/calls", renewed | {"code": f"{period['from']}-{applications}"})
        await move_clock(day)


async def _can_log_in(operator: Client, person: DemoUser) -> bool:
    try:
        await log_in_demo_user(operator, person.number)
    except Answered as error:
        if error.status != 401:
            raise
        return False
    return True


async def ensure_commission_or_council_exists(
    operator: Client,
    accounts: dict[str, str],
    procedure: Procedure,
    day: datetime,
    members: Sequence[str] = COMMISSION_MEMBER_USERNAMES,
    names: Mapping[str, str] = DEMO_NAME_BY_USERNAME,
) -> str:
    """Return the id of a commission or council whose members on that day are exactly the demo users. Create it if
    needed.

    The members are compared because users of the demo may have formed other commissions for the same procedures.
    """
    kind, provider = procedure.deciding_body.kind, procedure.provider.code
    seats = _get_demo_commission_seats(accounts, members)
    candidates = [
        b for b in await operator.get("/api/commission/v1/bodies") if (b["kind"], b["provider"]) == (kind, provider)
    ]
    if existing_id := next(
        (b["id"] for b in candidates if _get_commission_seats_on_day(b, day.date().isoformat()) == seats.items()), None
    ):
        return str(existing_id)
    created = await _create_deciding_body(operator, kind, provider)
    since = (day - timedelta(days=365)).date().isoformat()
    handles = {account: handle for handle, account in accounts.items()}
    for account, seat in seats.items():
        path = f"/api/commission/v1/bodies/{created['id']}/appointments"
        appointment = {"account": account, "seat": seat, "since": since, "name": names[handles[account]]}
        await operator.command(path, appointment)
    return str(created["id"])


async def _create_deciding_body(operator: Client, kind: str, provider: str) -> dict[str, Any]:
    """Retry while the commission service has not received the procedure, which may have been published a moment ago."""
    deadline, key = monotonic() + PATIENCE, str(uuid4())
    while True:
        try:
            return await operator.command("/api/commission/v1/bodies", {"kind": kind, "provider": provider}, key=key)
        except Answered as error:
            if error.problem.get("code") not in UNKNOWN_PROCEDURE_ERROR_CODES or monotonic() > deadline:
                raise
        await asyncio.sleep(PENDING_EVENTS_RETRY_SECONDS)


def _get_demo_commission_seats(accounts: dict[str, str], members: Sequence[str]) -> dict[str, str]:
    """Return each demo user's position in a commission or council (chair, deputy, secretary or member), by account
    id.
    """
    return {accounts[handle]: COMMISSION_SEAT_BY_USERNAME.get(handle, "member") for handle in (*members, "secretary")}


def _get_commission_seats_on_day(body: dict[str, Any], day: str) -> set[tuple[str, str]]:
    """Return who held which position in a commission or council on the given day, as (account, seat) pairs."""
    return {
        (membership["account"], membership["seat"])
        for membership in body["seats"]
        if membership["since"] <= day and (membership["until"] is None or day < membership["until"])
    }
