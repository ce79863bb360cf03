"""Tests of what lint accepts and rejects in example cases with hearings, complaints and points."""

from datetime import UTC, datetime
from typing import Any
from unittest.mock import AsyncMock

import pytest
import yaml

from reglament.demo.competition_actions import split_score_among_criteria
from reglament.demo.seed_data import ensure_subsistence_minimum_is_set
from reglament.examples.checks import find_example_case_errors
from reglament.examples.format import ExampleCase
from reglament.examples.loading import find_example_case_files
from shared.procedure.editions import load_all_editions

EDITIONS = load_all_editions()


def list_faults(procedure: str, name: str, do: str, changes: dict[str, Any]) -> list[str]:
    """Return lint's messages about a bundled case whose first action of the kind `do` is changed."""
    code = f"example-2026/{procedure}"
    data = yaml.safe_load(find_example_case_files(code)[name].read_text())
    next(act for act in data["acts"] if act["do"] == do).update(changes)
    faults = find_example_case_errors(ExampleCase.model_validate(data), EDITIONS[code].edition.procedure)
    return [fault.message for fault in faults]


@pytest.mark.parametrize(
    ("procedure", "name", "do", "changes", "message"),
    [
        ("hardship", "refused", "intend-refusal", {"ground": "too-rich"}, "name the ground of the refusal"),
        ("hardship", "refused", "intend-refusal", {"do": "object"}, "name the ground of the refusal"),
        ("hardship", "complaint", "complain", {"do": "object"}, "decide-complaint waits for a complaint"),
        ("hardship", "complaint", "decide-complaint", {"outcome": "granted"}, "write cancelled or dismissed"),
        ("hardship", "refused", "decide", {"do": "score"}, "not decided by points"),
        ("hardship", "refused", "register", {"amount": 5}, "only if the form asks for one"),
        ("competition", "refused", "register", {"refused_with": "x"}, "nothing is registered yet"),
        ("competition", "granted", "score", {"points": [21, 1, 1]}, "at most 20 points"),
        ("competition", "granted", "score", {"points": [1, 1, 1, 1]}, "3 members can vote"),
        ("competition", "granted", "check", {"at": "2026-03-02 11:00"}, "file them by 2026-03-02 11:00"),
    ],
)
def test_impossible_action_is_reported(
    procedure: str, name: str, do: str, changes: dict[str, Any], message: str
) -> None:
    assert any(message in fault for fault in list_faults(procedure, name, do, changes))


def test_score_can_stand_in_the_place_of_decide() -> None:
    assert list_faults("competition", "granted", "decide", {"do": "score"}) == []


def test_a_members_total_is_split_within_each_criterions_maximum() -> None:
    scores = EDITIONS["example-2026/competition"].edition.procedure.scores
    criteria = [scores.criteria[0].model_copy(update={"most": 3}), scores.criteria[1]]
    for total in range(14):
        points = split_score_among_criteria(total, criteria)
        assert (sum(points.values()), 0 <= points["need"] <= 3, 0 <= points["plan"] <= 10) == (total, True, True)


@pytest.mark.parametrize(("year", "entered"), [(2015, []), (2026, ["2026-01-01", "2027-01-01"])])
async def test_demo_enters_a_minimum_whose_built_in_values_have_run_out(year: int, entered: list[str]) -> None:
    operator, edition = AsyncMock(get=AsyncMock(return_value=[])), EDITIONS["sozak-2015/hardship"].edition
    await ensure_subsistence_minimum_is_set(operator, edition, datetime(year, 6, 1, tzinfo=UTC))
    assert [call.args[1]["since"] for call in operator.command.await_args_list] == entered
