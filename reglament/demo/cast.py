"""The people of a demonstration at an installation: their accounts, and the bodies in which they decide."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import Any

from reglament.client.client import Answered, Client
from reglament.demo.people import MEMBERS, OFFICIALS, PASSWORD, PEOPLE, Person
from shared.procedure.act import Edition
from shared.procedure.figures import figures
from shared.procedure.format import Procedure

BUDGET, MINIMUM, INVENTED = "50000000.00", "40000.00", "Demonstration"
ACTS = "/api/intake/v1/acts"
SEATS = {"chair": "chair", "deputy": "deputy", "secretary": "secretary"}


async def engage(operator: Client, people: Sequence[Person], providers: Iterable[str]) -> dict[str, str]:
    """Their accounts by handle, with their roles for these providers.

    Where the last of them can log in, all have their passwords: a new one would end the sessions of who acts as them now.
    """
    password = {} if await _logs_in(operator, people[-1]) else {"password": PASSWORD}
    accounts, providers = {}, list(providers)
    for person in people:
        account = {"number": person.number, "name": person.name, "grants": person.grants(providers), **password}
        accounts[person.handle] = str((await operator.command("/api/intake/v1/accounts", account))["id"])
    return accounts


def where_they_act(edition: Edition) -> list[str]:
    """The provider, and the offices of every settlement: whoever tries it takes any."""
    return [edition.procedure.provider.code, *edition.act.all_offices()]


async def fund(operator: Client, edition: Edition, day: datetime) -> None:
    """What the provider can give in that year and the next, where nobody has said so."""
    if edition.procedure.gives is None or edition.procedure.gives.budget is None:
        return
    head = await operator.log_in(PEOPLE["head"].number, PASSWORD)
    for year in (day.year, day.year + 1):
        budget = f"/api/commission/v1/budgets/{edition.procedure.provider.code}/{year}"
        try:
            await head.get(budget)
        except Answered as answered:
            if answered.status != 404:
                raise
            await head.command(budget, {"amount": BUDGET}, method="PUT")


async def invent_figures(operator: Client, edition: Edition, day: datetime) -> None:
    """A region's own subsistence minimum, which the product doesn't know, where nobody has entered it."""
    means = edition.procedure.means
    if means is None or figures()[means.at_most.of].since:
        return
    known = [one for act in await operator.get(ACTS) if act["code"] == edition.act.code for one in act["figures"]]
    if not any(one["code"] == means.at_most.of and one["tenge"] for one in known):
        for year in (day.year, day.year + 1):
            said = {"figure": means.at_most.of, "tenge": MINIMUM, "since": f"{year}-01-01", "source": INVENTED}
            await operator.command(f"{ACTS}/{edition.act.code}/figures", said)


async def _logs_in(operator: Client, person: Person) -> bool:
    try:
        await operator.log_in(person.number, PASSWORD)
    except Answered as answered:
        if answered.status != 401:
            raise
        return False
    return True


async def body_of(operator: Client, accounts: dict[str, str], procedure: Procedure, day: datetime) -> str:
    """Where exactly our people sit on that day; somebody may have formed others for the same procedures."""
    kind, provider, seats = procedure.sitting_body.kind, procedure.provider.code, _seats(accounts)
    alike = [
        b for b in await operator.get("/api/commission/v1/bodies") if (b["kind"], b["provider"]) == (kind, provider)
    ]
    if known := next((b["id"] for b in alike if _held(b, day.date().isoformat()) == seats.items()), None):
        return str(known)
    done = await operator.command("/api/commission/v1/bodies", {"kind": kind, "provider": provider})
    since = (day - timedelta(days=365)).date().isoformat()
    names = {accounts[person.handle]: person.name for person in OFFICIALS}
    for account, seat in seats.items():
        path = f"/api/commission/v1/bodies/{done['id']}/appointments"
        given = {"account": account, "seat": seat, "since": since, "name": names[account]}
        await operator.command(path, given)
    return str(done["id"])


def _seats(accounts: dict[str, str]) -> dict[str, str]:
    """What each of our people in the body is there, by account."""
    return {accounts[handle]: SEATS.get(handle, "member") for handle in (*MEMBERS, "secretary")}


def _held(body: dict[str, Any], day: str) -> set[tuple[str, str]]:
    """Accounts and their seats in a body on that day."""
    return {
        (held["account"], held["seat"])
        for held in body["seats"]
        if held["since"] <= day and (held["until"] is None or day < held["until"])
    }
