"""The shortened grant office and example office take every kind of step that the whole ones take."""

import pytest

from reglament.demo.filling.example_office import plan_example_office
from reglament.demo.filling.schemas import MAX_SAMPLE_CASE_COUNT
from reglament.demo.stories.grant_office_plan import GrantOfficePlan, load_grant_office_plan
from tests.browser.demo.sample_stories import build_sample_grant_plan, shorten_stories


def test_sample_projects_take_every_step_with_both_recommendations() -> None:
    def list_steps(plan: GrantOfficePlan) -> set[tuple[str, bool]]:
        return {
            (step, project.is_recommended)
            for round_ in plan.rounds
            for project in round_.projects
            for step in filter(project.takes_step, round_.days)
        }

    assert list_steps(build_sample_grant_plan()) == list_steps(load_grant_office_plan())


def test_sample_of_the_example_office_has_every_kind_of_action(monkeypatch: pytest.MonkeyPatch) -> None:
    def list_actions() -> set[tuple[str, bool]]:
        plan = plan_example_office(MAX_SAMPLE_CASE_COUNT)
        return {(action.kind, action.step in plan.calls) for day in plan.schedule for action in day}

    whole = list_actions()
    shorten_stories(monkeypatch)
    assert list_actions() == whole
