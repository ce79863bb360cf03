"""Plays Sozak's hardship cases and lists of recipients."""

import json
from dataclasses import replace
from functools import cache
from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ExampleCase, parse_local_time
from reglament.examples.loading import load_example_case
from shared.contracts.canonical import canonical
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import StepwiseDriver
from tests.support.law_today import prepare_case, shorten_hardship

PAYMENTS = "/api/commission/v1/payments/sozak-social"
HARDSHIP_PROCEDURE = "sozak-2015/hardship"
SHORT_PROCEDURE = "sozak-2015/short-hardship"
MEMORIAL_DAYS_PROCEDURE = "sozak-2015/memorial-days"


async def prepare_hardship_case(
    installation: Installation, what: str | None = None, count: str | None = None
) -> ExampleCaseDriver:
    """Return a driver for the example case `granted`, optionally proposing the benefit `what` instead of the original
    one.
    """
    published, example_case = load_example_case(HARDSHIP_PROCEDURE, "granted")
    acts = [
        act.model_copy(update={"what": what, "count": count} if what and act.do == "sit" else {})
        for act in example_case.acts
    ]
    stage = await installation.get_stage(
        HARDSHIP_PROCEDURE, parse_local_time(example_case.acts[0].at, published.edition.act.zone)
    )
    return ExampleCaseDriver(stage, ExampleCase(**{**dict(example_case), "acts": tuple(acts)}))


async def prepare_short_case(
    installation: Installation,
    what: str | None = None,
    count: str | None = None,
    *,
    with_household: bool = False,
    decided_at: str = "2015-12-04 10:00",
) -> StepwiseDriver:
    """Return a driver for a case on the days of the example case `granted`, but without its home visit and sitting."""
    acts = (
        {"do": "register", "at": "2015-11-23 10:20"},
        {"do": "determine", "at": decided_at, "what": what, "count": count},
        {"do": "notify", "at": "2015-12-07 10:00"},
    )
    return await prepare_case(installation, _build_short_edition(with_household), acts)


async def grant_benefit(installation: Installation, what: str) -> ExampleCaseDriver:
    """Grant a benefit under `SHORT_PROCEDURE`."""
    case = await prepare_short_case(installation, what)
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    return case


@cache
def _build_short_edition(with_household: bool) -> PublishedEdition:
    edition = json.loads(load_all_editions()[HARDSHIP_PROCEDURE].text)
    procedure, means = edition["procedure"], edition["procedure"]["means"]
    shorten_hardship(procedure)
    procedure["code"] = SHORT_PROCEDURE.partition("/")[2]
    if with_household:  # Only a procedure with an income test registers the household.
        procedure |= {"code": "short-household-hardship", "means": means}
    return parse_edition(canonical(edition))


async def play_acts(driver: ExampleCaseDriver, until: str | None = None) -> dict[str, Any]:
    """Play the example case's acts, stopping before the first act named `until`, and return the last state."""
    state: dict[str, Any] = {}
    for act in driver.example_case.acts:
        if act.do == until:
            break
        state = await driver.perform_action(act)
    return state


async def propose_list(installation: Installation, *people: tuple[str, str]) -> ExampleCaseDriver:
    published, example_case = load_example_case(MEMORIAL_DAYS_PROCEDURE, "granted")
    case = ExampleCaseDriver(
        await installation.get_stage(
            MEMORIAL_DAYS_PROCEDURE, parse_local_time(example_case.acts[0].at, published.edition.act.zone)
        ),
        example_case,
    )
    case.applicant = replace(case.applicant, people=people)
    await case.perform_action(example_case.acts[0])
    return case


async def approve_list(case: ExampleCaseDriver) -> None:
    for act in case.example_case.acts[1:3]:
        await case.perform_action(act)


async def pay_list(installation: Installation, case: ExampleCaseDriver) -> dict[str, Any]:
    """Pay the list and wait for all services. The cabinet may learn of it before intake, which shows the list."""
    state = await case.perform_action(case.example_case.acts[3])
    for subject in (case.application, f"{case.application}:1"):
        await installation.wait_until_consistent(subject)
    return state
