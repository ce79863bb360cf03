"""Tests that the rules alone, without any service, reproduce the hand-calculated example cases of each procedure."""

import pytest

from reglament.examples.format import ExampleCase
from reglament.examples.loading import find_example_case_files, read_example_case
from shared.case.deadlines.completed_steps import list_completed_actions
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, PublishedEdition, load_all_editions
from tests.procedure.simulation import SimulatedCase

EDITIONS = {
    code: p
    for code, p in load_all_editions().items()
    if (BUILT_IN_LEGAL_ACTS_DIR / code.split("/")[0]).is_dir() and not p.edition.act.example
}
"""The example act's cases have hearings and complaints, which only the services can play."""
CASES = {
    (code, name): read_example_case(path, EDITIONS[code].edition.procedure)
    for code in sorted(EDITIONS)
    for name, path in find_example_case_files(code).items()
}


def load_example_case(code: str, name: str) -> tuple[PublishedEdition, ExampleCase]:
    return EDITIONS[code], CASES[code, name]


@pytest.mark.parametrize(("code", "name"), CASES, ids="/".join)
class TestExampleCases:
    def test_example_case_ends_with_the_expected_outcome(self, code: str, name: str) -> None:
        published, example_case = load_example_case(code, name)
        ended = SimulatedCase(published, example_case).case.progress.ended
        assert ended
        assert ended.outcome == example_case.expect.outcome

    def test_example_case_has_the_hand_calculated_deadlines(self, code: str, name: str) -> None:
        published, example_case = load_example_case(code, name)
        simulated = SimulatedCase(published, example_case)
        actual = [
            (a.action.code, a.started_at, a.due_at, a.completed_at)
            for a in list_completed_actions(published.edition.procedure, simulated.events, simulated.case.progress)
        ]
        assert actual == [
            (e.code, *(simulated.parse_instant(at) for at in (e.started_at, e.due_at, e.completed_at)))
            for e in example_case.expect.actions
        ]


@pytest.mark.parametrize("code", sorted(EDITIONS))
class TestExampleCaseCoverage:
    def test_procedure_has_granted_refused_withdrawn_and_late_examples(self, code: str) -> None:
        assert {"granted", "refused", "withdrawn", "late"} <= find_example_case_files(code).keys()

    def test_procedure_has_an_example_for_each_channel(self, code: str) -> None:
        assert {load_example_case(code, name)[1].channel for name in find_example_case_files(code)} == set(
            EDITIONS[code].edition.procedure.channels
        )

    def test_procedure_has_an_example_for_every_end(self, code: str) -> None:
        ends = set()
        for name in find_example_case_files(code):
            ended = SimulatedCase(*load_example_case(code, name)).case.progress.ended
            ends |= {(ended.outcome, ended.ending_event.step.step)} if ended and ended.ending_event.step else set()
        assert ends == {(e.outcome, a.step) for e in EDITIONS[code].edition.procedure.ends for a in e.after}

    def test_only_examples_named_late_have_late_actions(self, code: str) -> None:
        for name in find_example_case_files(code):
            late = [a.code for a in load_example_case(code, name)[1].expect.actions if a.completed_at > a.due_at]
            assert bool(late) == name.startswith("late"), (name, late)
