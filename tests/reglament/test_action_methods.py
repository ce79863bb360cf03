"""Every kind of action that the demo can script or plan has a method that performs it."""

from unittest.mock import MagicMock, patch

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.filling.call_sender import CompetitionActionSender
from reglament.demo.filling.cases import plan_sample_cases
from reglament.demo.filling.dispute_sender import ExampleOfficeActionSender
from reglament.demo.filling.example_office import load_example_office, plan_example_office
from reglament.demo.filling.office import load_demo_office
from reglament.demo.filling.schedule import build_schedule
from reglament.demo.filling.schemas import MAX_SAMPLE_CASE_COUNT
from reglament.demo.filling.sender import ActionSender
from reglament.demo.scripted_case import ScriptedCase
from reglament.examples.format import SCRIPTED_ACTION_KINDS


def test_every_kind_of_scripted_action_has_its_own_method() -> None:
    with patch.object(ScriptedCase, "__post_init__"):  # the lookup needs no applicant
        driver = ExampleCaseDriver(MagicMock(), MagicMock())
    methods = {driver.get_action_method(kind) for kind in SCRIPTED_ACTION_KINDS}
    assert len(methods) == len(SCRIPTED_ACTION_KINDS)


def test_every_kind_of_action_planned_for_the_main_office_has_a_method() -> None:
    office = load_demo_office()
    kinds = {action.kind for day in build_schedule(office, plan_sample_cases(office, 300)) for action in day}
    assert kinds == ActionSender(office, MagicMock(), []).methods_by_action_kind.keys()


def test_every_kind_of_action_planned_for_the_example_office_has_a_method() -> None:
    office, plan = load_example_office().office, plan_example_office(MAX_SAMPLE_CASE_COUNT)
    actions = [action for day in plan.schedule for action in day]
    case_methods = ExampleOfficeActionSender(office, MagicMock(), [], plan=plan).methods_by_action_kind
    competition_methods = CompetitionActionSender(office, MagicMock(), plan).methods_by_action_kind
    assert {action.kind for action in actions if action.step not in plan.calls} <= case_methods.keys()
    assert {action.kind for action in actions if action.step in plan.calls} == competition_methods.keys()
