"""Helpers for journeys in which it matters which person an official is, and not only which role they hold."""

from collections.abc import Iterable
from dataclasses import dataclass

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import DEMO_PASSWORD
from reglament.demo.seed_data import list_provider_codes
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from tests.journeys.filing import INTAKE
from tests.journeys.installation import Installation

HARDSHIP, MEMORIAL_DAYS = "sozak-2015/hardship", "sozak-2015/memorial-days"


@dataclass(frozen=True)
class Person:
    """An official with an account of their own, logged in as `client`."""

    number: str
    account: str
    client: Client


async def hire_official(
    installation: Installation, roles: Iterable[str], offices: Iterable[str | None], number: str = ""
) -> Person:
    """Give a person these roles at these offices, and log them in."""
    number = number or installation.new_iin()
    grants = [{"role": r, "provider": None if r in ("auditor", "operator") else o} for o in offices for r in roles]
    request = {"number": number, "name": "Самат Оспанов", "grants": grants, "password": DEMO_PASSWORD}
    request |= {"same_person": True}
    account = (await installation.send_ok(installation.operator, f"{INTAKE}/accounts", request))["id"]
    await installation.wait_until_consistent(account)
    return Person(number, account, await installation.operator.log_in(number, DEMO_PASSWORD))


async def hire_for_case(installation: Installation, case: ExampleCaseDriver, number: str, *roles: str) -> Person:
    """Give a person these roles at every office that an example case passes through."""
    edition = case.stage.published.edition
    unit = next(iter(edition.act.units), "")
    offices = [code for code in list_provider_codes(edition) if code.partition("/")[2] in ("", unit)]
    return await hire_official(installation, roles, offices, number)


async def prepare_example_case(installation: Installation, procedure: str, name: str = "granted") -> ExampleCaseDriver:
    published, example = load_example_case(procedure, name)
    day = parse_local_time(example.acts[0].at, published.edition.act.zone)
    return ExampleCaseDriver(await installation.get_stage(procedure, day), example)


async def play_between(case: ExampleCaseDriver, first: str, stop: str | None = None) -> None:
    """Play the example's acts from the one named `first`, and stop at the time of the one named `stop`."""
    acts = case.example_case.acts
    names = [act.do for act in acts]
    for act in acts[names.index(first) : names.index(stop) if stop else None]:
        await case.perform_action(act)
    if stop:
        await case.stage.move_demo_clock(case.parse_local_time(acts[names.index(stop)].at))
