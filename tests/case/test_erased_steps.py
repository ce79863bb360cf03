"""An erased case keeps its end, and shows only the skipped steps that its other events show anyway."""

from uuid import uuid4

import pytest

from shared.case.loading import blank_sensitive_fields_if_erased
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.personal import Personal
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import to_published_edition
from shared.procedure.kinds import STEP_KINDS
from tests.notification.case_of_today import PERSON, CaseOfToday
from tests.procedure.builders import build_action, build_procedure
from tests.support.law_today import build_hardship, local_time

DAY = "2026-03-03 10:00"
WHEN = {"when": "received > received", "assumed": True}
PROCEDURE = build_procedure(
    [
        build_action("register", {"kind": "register", "role": "chancellery"}),
        build_action("check", {"kind": "check", "role": "executor", "after": ["register"], **WHEN}),
        build_action("visit", {"code": "visit", "kind": "report", "role": "executor", "after": ["check"]}),
        build_action("doctor", {"code": "doctor", "kind": "report", "role": "executor", "after": ["visit"], **WHEN}),
        build_action("decision", {"kind": "determine", "role": "head", "after": ["doctor"]}),
        build_action("notice", {"kind": "notify", "role": "chancellery", "after": ["determine"]}),
    ]
)


@pytest.mark.parametrize(
    ("steps", "withdrawn_in", "still_shown"),
    [
        (["visit", "determine", "notify"], None, ("check", "doctor")),
        ([], "expertise", ("check",)),
        (["visit"], "commission", ("check", "doctor")),
    ],
)
def test_erasure_forgets_the_skipped_steps_that_the_case_never_reached(steps, withdrawn_in, still_shown):
    story = CaseOfToday(to_published_edition(RegulationEdition(act=build_hardship().edition.act, procedure=PROCEDURE)))
    erased = {"kind": "citizen", "number": Personal(person=PERSON, text=None)}
    changes = {"skipped_steps": ("check", "doctor"), "applicant": story.registered.applicant.model_copy(update=erased)}
    story.registered = story.events[0].body = story.registered.model_copy(update=changes)
    for step in steps:
        story.complete(step, DAY, STEP_KINDS[PROCEDURE.steps[step][1].kind].service)
    if withdrawn_in:
        at, grounds = local_time(DAY), story.case.progress.handover
        withdrawal = {"ends": "withdrawn", "request": uuid4(), "asked_at": at, "rests_on": (grounds.id,)}
        story.add(ApplicationWithdrawn(happened_at=at, **withdrawal), withdrawn_in)
    before, after = story.case.progress, blank_sensitive_fields_if_erased(story.case)
    assert (after.registered.skipped_steps, after.progress.ruled_out) == (still_shown, still_shown)
    assert (after.progress.ended.outcome, after.progress.custodian) == (before.ended.outcome, before.custodian)
