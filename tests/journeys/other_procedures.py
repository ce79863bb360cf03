"""Scripts for two more procedures: one with an expert examination, and one whose council issues a protocol extract.

The demo driver plays both from hand-written acts. A test stops at the act that it wants to inspect.
"""

from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ExampleCase, ExpectedCaseResult, ScriptedCaseAction, parse_local_time
from shared.procedure.editions import load_all_editions
from shared.procedure.format import TrilingualName
from tests.journeys.installation import Installation, Json

EXTRACT_PROCEDURE = "karaganda-2019/infrastructure"
INNOVATION_PROCEDURE = "shymkent-2019/innovation-projects"
PLACEHOLDER_TITLE = TrilingualName(kk="-", ru="-", en="-")

EXTRACT_ACTS = (
    {"do": "register", "receipt": "2019-11-25 10:00", "at": "2019-11-25 10:10"},
    {"do": "check", "at": "2019-11-26 15:00", "outcome": "admitted"},
    {"do": "convene", "at": "2019-11-27 11:00", "sitting": "2019-11-28 10:00"},
    {"do": "sit", "at": "2019-11-28 10:30"},
    {"do": "decide", "at": "2019-11-28 11:00", "in_favour": 5},
    {"do": "draw-protocol", "at": "2019-11-28 15:00"},
    {"do": "sign-protocol", "at": "2019-11-29 10:00"},
    {"do": "approve-protocol", "at": "2019-11-29 11:00"},
    {"do": "prepare-result", "at": "2019-11-29 12:00"},
    {"do": "sign-result", "at": "2019-11-29 16:00"},
    {"do": "register-result", "at": "2019-12-03 10:00"},
    {"do": "issue", "at": "2019-12-03 11:00"},
)
INNOVATION_ACTS = (
    {"do": "register", "receipt": "2019-11-11 10:00", "at": "2019-11-11 10:10"},
    {"do": "assign", "at": "2019-11-11 10:40"},
    {"do": "check", "at": "2019-11-12 15:00", "outcome": "admitted"},
    {"do": "send", "at": "2019-11-13 11:00"},
    {"do": "examine", "at": "2020-02-03 11:00"},
    {"do": "convene", "at": "2020-02-04 11:00", "sitting": "2020-02-11 10:00"},
    {"do": "sit", "at": "2020-02-11 10:30"},
    {"do": "decide", "at": "2020-02-11 11:00", "in_favour": 5},
    {"do": "draw-protocol", "at": "2020-02-12 10:00"},
    {"do": "sign-protocol", "at": "2020-02-12 11:00"},
    {"do": "approve-protocol", "at": "2020-02-12 12:00"},
    {"do": "notify", "at": "2020-02-13 10:00"},
    {"do": "sign-contract", "at": "2020-02-14 10:00", "party": "financial-agency"},
    {"do": "sign-contract", "at": "2020-02-14 11:00", "party": "applicant"},
    {"do": "sign-contract", "at": "2020-02-14 12:00", "party": "provider"},
)


class StepwiseDriver(ExampleCaseDriver):
    """Plays a case up to a chosen act, so that a test can inspect it and then continue."""

    async def play_until(self, act: str) -> Json:
        """Play all remaining acts up to and including this one, and return the case's state."""
        names = [a.do for a in self.example_case.acts]
        played, original = self.example_case.acts[: names.index(act) + 1], self.example_case
        self.example_case = original.model_copy(update={"acts": played})
        state = await self.play_all_actions()
        self.example_case = original.model_copy(update={"acts": original.acts[len(played) :]})
        return state


async def prepare_case(
    installation: Installation, code: str, acts: tuple[dict[str, Any], ...], **changed: dict[str, Any]
) -> StepwiseDriver:
    """Return a driver for a new application. `changed` overrides the details of acts by name, with `_` for `-`."""
    published = load_all_editions()[code]
    overrides = {name.replace("_", "-"): details for name, details in changed.items()}
    case_acts = tuple(ScriptedCaseAction.model_validate({**act, **overrides.get(act["do"], {})}) for act in acts)
    example_case = ExampleCase(
        title=PLACEHOLDER_TITLE, channel="paper", acts=case_acts, expect=ExpectedCaseResult(outcome="-", actions=())
    )
    stage = await installation.get_stage(
        code, parse_local_time(case_acts[0].receipt or case_acts[0].at, published.edition.act.zone)
    )
    return StepwiseDriver(stage, example_case)
