"""Two bundled procedures, taken over as acts that are in force from 2021 on, for tests of the general law.

Each has its own provider. A test that needs a provider that no other
test uses passes its own `name`. The zone is Asia/Almaty: +06:00 until February 2024, and +05:00 since.

In process, return `{published.edition.code: published}` from the `procedures` fixture. In a journey, call
`prepare_case(installation, published, HARDSHIP_ACTS)` and then `play_until("sign-protocol")` on the driver.
"""

import json
from collections.abc import Iterable
from datetime import datetime
from functools import cache
from hashlib import sha256
from string import ascii_uppercase
from typing import Any
from zoneinfo import ZoneInfo

from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import ExampleCase, ExpectedCaseResult, ScriptedCaseAction
from services.intake.main import publish_editions
from shared.contracts.canonical import canonical
from shared.procedure.editions import (
    BUILT_IN_LEGAL_ACTS_DIR,
    PublishedEdition,
    load_all_editions,
    load_legal_act_display_names,
    parse_edition,
)
from tests.journeys.installation import Installation
from tests.journeys.other_procedures import PLACEHOLDER_TITLE, StepwiseDriver

ALMATY = ZoneInfo("Asia/Almaty")
HARDSHIP_ACTS: tuple[dict[str, Any], ...] = (
    {"do": "register", "receipt": "2026-03-02 10:00", "at": "2026-03-02 10:10"},
    {"do": "pass-on", "step": "send", "at": "2026-03-02 11:00"},
    {"do": "report", "step": "household", "at": "2026-03-03 10:00", "outcome": "positive"},
    {"do": "inquire", "at": "2026-03-03 11:00", "outcome": "complete"},
    {"do": "compute-income", "at": "2026-03-03 12:00", "outcome": "positive"},
    {"do": "convene", "at": "2026-03-03 15:00", "sitting": "2026-03-04 10:00"},
    {"do": "sit", "at": "2026-03-04 10:00", "what": "low-income"},
    {"do": "decide", "at": "2026-03-04 10:40", "in_favour": 5},
    {"do": "draw-protocol", "at": "2026-03-04 11:00"},
    {"do": "sign-protocol", "at": "2026-03-04 12:00"},
)
"""A hardship case up to the head's decision. The commission is in favour of 15 MCI."""


def local_time(moment: str) -> datetime:
    """Parse a local time such as `2026-03-02 10:00`."""
    return datetime.fromisoformat(moment).replace(tzinfo=ALMATY)


@cache
def build_hardship(name: str = "today") -> PublishedEdition:
    """Return Sozak's hardship assistance as `sozak-NAME/hardship`, of the provider `sozak-NAME`.

    Its threshold of income is 60 % of `regional-minimum`, which `prepare_stage` enters for its year and the next.
    """
    edition = take_over_procedure("sozak-2015/hardship", f"sozak-{name}")
    edition["procedure"]["means"]["at_most"]["of"] = "regional-minimum"
    return parse_edition(canonical(edition))


@cache
def build_short_hardship(name: str = "today") -> PublishedEdition:
    """Return `sozak-short-NAME/hardship`, in which the head decides right after the registration.

    A case takes three commands instead of twenty. Its benefits and the deadline of its decision are Sozak's.
    """
    edition = take_over_procedure("sozak-2015/hardship", f"sozak-short-{name}")
    del edition["act"]["units"], edition["act"]["offices"]
    shorten_hardship(edition["procedure"])
    return parse_edition(canonical(edition))


def shorten_hardship(procedure: dict[str, Any]) -> None:
    """Remove the home visit, the income test and the sitting from the JSON data of Sozak's procedure."""
    register, *_, decision, notice = procedure["actions"]
    del register["steps"][0]["office"], decision["other_terms"]
    del procedure["body"], procedure["means"], procedure["contradictions"]
    decision["steps"][0]["after"] = ["register"]
    procedure["actions"] = [register, decision, notice]
    procedure["refusal_grounds"] = [ground for ground in procedure["refusal_grounds"] if "shown_by" not in ground]


def remove_examination(published: PublishedEdition) -> PublishedEdition:
    """Return a hardship procedure whose commission sits right after the registration, without home visit or income test."""
    edition = json.loads(published.text)
    procedure = edition["procedure"]
    register, *_, sitting, decision, notice = procedure["actions"]
    del register["steps"][0]["office"], decision["other_terms"], procedure["means"], procedure["contradictions"]
    sitting["steps"][0]["after"] = ["register"]
    sitting |= {"term": decision["term"], "from": decision["from"]}
    procedure |= {"code": "unexamined-hardship", "actions": [register, sitting, decision, notice]}
    procedure["refusal_grounds"] = [ground for ground in procedure["refusal_grounds"] if "shown_by" not in ground]
    return parse_edition(canonical(edition))


@cache
def build_grant(name: str = "today", procedure: str = "new-business-ideas") -> PublishedEdition:
    """Return Karaganda's grant as `karaganda-NAME/PROCEDURE`, of the provider `karaganda-NAME`."""
    return parse_edition(canonical(take_over_procedure(f"karaganda-2019/{procedure}", f"karaganda-{name}")))


@cache
def build_competition(name: str) -> PublishedEdition:
    """Return the example act's competition as `example-NAME/competition`, of the provider `example-NAME`."""
    return parse_edition(canonical(take_over_procedure("example-2026/competition", f"example-{name}")))


async def prepare_stage(
    installation: Installation, published: PublishedEdition, day: str = "2026-03-02 09:00"
) -> DemoEnvironment:
    """Publish the edition on first use, with officials, a body and budgets from `day` on. Move the clock to `day`."""
    code = published.edition.code
    if code not in installation.stages:
        await publish_editions(installation.system.nodes["intake"], [published])
        await installation.wait_until_consistent(published.digest)
        stage = DemoEnvironment(installation.http, installation.operator, published)
        installation.stages[code] = await stage.prepare_demo_data(local_time(day))
        for other in (installation.stage, *installation.stages.values()):
            other._clients.clear()  # the same people have new roles, which only a new token has
    await installation.stages[code].move_demo_clock(local_time(day))
    return installation.stages[code]


async def prepare_case(
    installation: Installation, published: PublishedEdition, acts: Iterable[dict[str, Any]]
) -> StepwiseDriver:
    """Return a driver for a new application on paper. `acts` are those of a worked case."""
    scripted = tuple(map(ScriptedCaseAction.model_validate, acts))
    expected = ExpectedCaseResult(outcome="-", actions=())
    example_case = ExampleCase(title=PLACEHOLDER_TITLE, channel="paper", acts=scripted, expect=expected)
    return StepwiseDriver(await prepare_stage(installation, published, scripted[0].at), example_case)


def take_over_procedure(procedure_code: str, code: str) -> dict[str, Any]:
    """Return a bundled edition as JSON data, with `code` as the code of its act and of its provider."""
    edition: dict[str, Any] = json.loads(load_all_editions()[procedure_code].text)
    act, procedure = edition["act"], edition["procedure"]
    words = load_legal_act_display_names(BUILT_IN_LEGAL_ACTS_DIR / act["code"])
    edition["words"] = words.model_dump(mode="json", by_alias=True, exclude_unset=True, exclude={"providers"})
    act.pop("repealed_by", None)
    act |= {"code": code, "in_force": {"since": "2021-01-01", "assumed": True}}
    act["sections"] = [section for section in act.get("sections", ()) if section["procedure"] == procedure["code"]]
    prefix = "".join(ascii_uppercase[byte % 26] for byte in sha256(code.encode()).digest()[:5])
    procedure["provider"] |= {"code": code, "number_prefix": prefix}
    procedure["demonstration"] = {"starts_on": "2026-03-02"}
    return edition
