"""Four of Sozak's cases, all registered on 23 November 2015, that the tests of the register share."""

from dataclasses import replace

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ExampleCase, ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import hold_sittings_on_paper

HARDSHIP = "sozak-2015/hardship"
SENT = [{"do": "register", "at": "11-23 10:20"}, {"do": "pass-on", "step": "send", "at": "11-23 11:00"}]
VISIT = {"do": "report", "step": "household", "outcome": "positive", "at": "11-24 12:00"}
SCRIPTS = {
    "overdue": ("Әбдіров Серік", "көмірге", [*SENT, VISIT | {"at": "12-10 10:00"}]),
    "granted": (
        "Петрова Нина",
        "=1+1",
        [
            *SENT,
            VISIT,
            {"do": "inquire", "outcome": "complete", "at": "11-25 10:00"},
            {"do": "compute-income", "outcome": "positive", "at": "11-25 11:00"},
            {"do": "convene", "sitting": "2015-11-27 10:00", "at": "11-25 12:00"},
            {"do": "sit", "what": "sanatorium", "at": "11-27 10:00"},
            {"do": "decide", "in_favour": 5, "at": "11-27 10:40"},
            {"do": "draw-protocol", "at": "11-27 11:00"},
            {"do": "sign-protocol", "at": "11-27 12:00"},
            {"do": "determine", "outcome": "granted", "at": "12-07 10:00"},
            {"do": "notify", "at": "12-07 11:00"},
        ],
    ),
    "asked": (
        "Қасымова Зейнеп",
        "на лечение",
        [*SENT, VISIT, {"do": "inquire", "outcome": "asked", "at": "11-25 10:00"}],
    ),
    "asked-late": (
        "Бекова Дана",
        "на уголь",
        [*SENT, VISIT, {"do": "inquire", "outcome": "asked", "at": "12-07 12:00"}],
    ),
}


async def play_register_cases(installation: Installation) -> dict[str, ExampleCaseDriver]:
    """Play the cases side by side, because they share one clock. It is left at 10 December."""
    published, example = load_example_case(HARDSHIP, "granted")
    stage = await installation.get_stage(HARDSHIP, parse_local_time("2015-11-23 09:00", published.edition.act.zone))
    cases = {}
    for key, (name, title, script) in SCRIPTS.items():
        acts = tuple(ScriptedCaseAction.model_validate(act | {"at": f"2015-{act['at']}"}) for act in script)
        case = cases[key] = ExampleCaseDriver(stage, ExampleCase(**{**dict(example), "acts": acts}))
        hold_sittings_on_paper(case)
        case.applicant = replace(case.applicant, name=name, project={"title": title})
    steps = [(act, case) for case in cases.values() for act in case.example_case.acts]
    for act, case in sorted(steps, key=lambda step: step[0].at):
        await case.perform_action(act)
    for case in cases.values():
        await installation.wait_until_consistent(case.application)
    return cases
