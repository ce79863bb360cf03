"""Shortens the demo's stories for `make test-system`. `make test-all` fills them whole."""

from typing import NamedTuple

import pytest

from reglament.demo.filling.example_office import load_example_office
from reglament.demo.stories.evaluation.story import load_evaluation_story
from reglament.demo.stories.grant_office_plan import GrantOfficePlan, load_grant_office_plan

GRANT_PROJECT_PLACES_BY_ROUND = ((0, 3), (0,), (0,), (0,), (0,), (0, 4), (), (6,), (0,))
"""The positions of the projects to keep in each round of `grant_office.yaml`."""
EXAMPLE_OFFICE_STORY_PLACES = (1, 2, 6, 7, 8)
"""Four disputes, of which one waits for the head, and a call with four projects."""


class StorySizes(NamedTuple):
    """What the filled stories contain."""

    agenda_items: int
    grants_by_outcome: dict[str, int]
    evaluated_bodies: int
    example_office_applications: int


WHOLE_SIZES = StorySizes(5, {"running": 24, "granted": 3, "refused": 2, "withdrawn": 1}, 10, 23)
SAMPLE_SIZES = StorySizes(2, {"running": 6, "granted": 1, "refused": 2, "withdrawn": 1}, 2, 8)


def shorten_stories(patch: pytest.MonkeyPatch) -> None:
    patch.setattr("reglament.demo.stories.grant_office.load_grant_office_plan", build_sample_grant_plan)
    evaluation = load_evaluation_story()
    two_bodies = evaluation.model_copy(update={"bodies": evaluation.bodies[:2]})
    patch.setattr("reglament.demo.stories.evaluation.filling.load_evaluation_story", lambda: two_bodies)
    stories = [load_example_office().stories[place] for place in EXAMPLE_OFFICE_STORY_PLACES]
    patch.setattr("reglament.demo.filling.example_office.choose_sample_cases_and_competitions", lambda _: stories)


def build_sample_grant_plan() -> GrantOfficePlan:
    plan = load_grant_office_plan()
    rounds = tuple(
        round_.model_copy(update={"projects": tuple(round_.projects[place] for place in places)})
        for round_, places in zip(plan.rounds, GRANT_PROJECT_PLACES_BY_ROUND, strict=True)
        if places
    )
    return plan.model_copy(update={"rounds": rounds})
