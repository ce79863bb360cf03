"""Tests that the 2022 scoring rules match the annexes of order 47, and that inconsistent rules are rejected."""

import shutil
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest

from services.scoring.sheet.edition import (
    ScoringRulesEditionNotFound,
    SheetPartNotFound,
    create_scoring_rules_edition,
    find_scoring_rules_for_period,
    load_installed_scoring_rules_editions,
    load_scoring_rules_from_folder,
    parse_scoring_rules_edition,
)
from shared.procedure.editions import InvalidRegulation, load_all_editions
from tests.scoring.builders import EVALUATION_ACT_DIR

EDITION = load_scoring_rules_from_folder(EVALUATION_ACT_DIR)
SCALE = EDITION.evaluation.scale


class TestScaleOf2022:
    def test_scale_has_the_criteria_and_points_of_annex_1(self) -> None:
        # Column 3 of annex 1, line by line.
        assert {c.number: [o.points for o in c.outcomes] for c in SCALE.criteria} == {
            "1": [2, 1, 0], "2": [2, 0],
            "3.1": [2, 1, 0], "3.2": [2, 1, 0], "3.3": [2, 1, 0], "3.4": [2, 1, 0], "3.5": [2, 1, 0],
            "4": [2, 0], "5.1": [1, 0], "5.2": [1, 0], "6": [2, 0], "7.1": [2, 0], "7.2": [2, 0],
        }  # fmt: skip

    def test_sheet_has_the_rows_of_annex_2_in_four_parts(self) -> None:
        company = ["1", "2", "3", "3.1", "3.2", "4", "4.1", "4.2", "5", "6", "6.1", "6.2"]
        assert {p.code: [line.number for line in p.rows] for p in EDITION.evaluation.parts} == {
            "state-institutions": ["1", "2", "2.1", "2.2", "2.3", "3"],
            "state-enterprises": ["1", "2", "3", "3.1", "3.2", "3.3", "4", "5", "5.1", "5.2", "6", "7", "7.1", "7.2"],
            "joint-stock-companies": company,
            "llp-interests": company,
        }

    def test_part_maximums_are_the_sums_of_their_rows(self) -> None:
        # 5 rows of 2; 9 of 2 and 2 of 1; 7 of 2 and 2 of 1, twice.
        assert [p.max for p in EDITION.evaluation.parts] == [5 * 2, 9 * 2 + 2, 7 * 2 + 2, 7 * 2 + 2]

    def test_sheet_rows_are_scored_by_their_matching_criteria(self) -> None:
        criteria_by_row = {
            p.code: {r.number: r.criterion.number for r in EDITION.get_scored_rows(p.code)}
            for p in EDITION.evaluation.parts
        }
        company = {
            "1": "1", "2": "2", "3.1": "3.4", "3.2": "3.2", "4.1": "5.1", "4.2": "5.2", "5": "6", "6.1": "7.1", "6.2": "7.2",
        }  # fmt: skip
        enterprise = {
            "1": "1", "2": "2", "3.1": "3.4", "3.2": "3.2", "3.3": "3.5", "4": "4", "5.1": "5.1", "5.2": "5.2", "6": "6",
            "7.1": "7.1", "7.2": "7.2",
        }  # fmt: skip
        assert criteria_by_row == {
            "state-institutions": {"1": "1", "2.1": "3.1", "2.2": "3.2", "2.3": "3.3", "3": "4"},
            "state-enterprises": enterprise,
            "joint-stock-companies": company,
            "llp-interests": company,
        }

    def test_readings_without_a_paragraph_are_marked_as_assumed(self) -> None:
        readings = [r for c in (*SCALE.choices, *SCALE.contradictions) for r in c.readings]
        assert all(r.assumed == (r.paragraph is None) for r in readings)

    def test_evaluation_act_is_not_listed_as_a_procedure(self) -> None:
        assert not [code for code in load_all_editions() if code.startswith("evaluation-2022/")]


class TestScaleEdition:
    def test_edition_round_trips_through_its_canonical_text(self) -> None:
        assert parse_scoring_rules_edition(EDITION.text).evaluation == EDITION.evaluation
        assert (
            create_scoring_rules_edition(parse_scoring_rules_edition(EDITION.text).evaluation).digest == EDITION.digest
        )

    def test_edition_applies_to_periods_that_end_while_it_is_in_force(self) -> None:
        assert find_scoring_rules_for_period(2022).digest == EDITION.digest
        with pytest.raises(ScoringRulesEditionNotFound, match="in force on 2021-12-31"):
            find_scoring_rules_for_period(2021)

    def test_later_edition_added_by_an_operator_takes_over(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        later = Path(shutil.copytree(EVALUATION_ACT_DIR, tmp_path / "evaluation-2030"))
        act_text = (later / "act.yaml").read_text()
        act_text = act_text.replace("code: evaluation-2022", "code: evaluation-2030").replace(
            "2022-07-06", "2030-01-01"
        )
        (later / "act.yaml").write_text(act_text)
        monkeypatch.setenv("REGLAMENT_REGULATIONS", str(later))
        assert len(load_installed_scoring_rules_editions()) == 2
        assert find_scoring_rules_for_period(2029).evaluation.act.code == "evaluation-2022"
        assert find_scoring_rules_for_period(2030).evaluation.act.in_force.since == date(2030, 1, 1)

    def test_unknown_part_error_lists_the_known_parts(self) -> None:
        with pytest.raises(SheetPartNotFound, match="llp-interests"):
            EDITION.get_scored_rows("llp")


def make_file_edit(file: str, old: str, new: str) -> Callable[[Path], Path]:
    def change(folder: Path) -> Path:
        path = folder / "evaluation" / file
        text = path.read_text()
        assert old in text
        path.write_text(text.replace(old, new, 1))
        return path

    return change


INVALID_EDITS = {
    "a rule that nobody knows": (make_file_edit("scale.yaml", "rule: all-or-nothing", "rule: most"), "all-or-nothing"),
    "a question that nobody knows": (make_file_edit("scale.yaml", "asks: solvency", "asks: wealth"), "solvency"),
    "a norm without audits": (
        make_file_edit("scale.yaml", "{asks: objects}", "{asks: objects, norm: cars}"), "a norm is required for",
    ),
    "points that rise": (make_file_edit("scale.yaml", "{code: fewer, points: 1", "{code: fewer, points: 3"), "never rise"),
    "another rule's outcomes": (make_file_edit("scale.yaml", "- {code: fewer,", "- {code: some,"), "none, fewer, not-fewer"),
    "shares that end too early": (make_file_edit("scale.yaml", 'at_most: "1"', 'at_most: "0.5"'), "the last is 1"),
    "a share where there is none": (
        make_file_edit("scale.yaml", "- {code: fewer, ", '- {code: fewer, at_most: "0", '), "allowed only",
    ),
    "a comparison of what has no year": (
        make_file_edit("scale.yaml", "{asks: net-result}", "{asks: solvency}"), "only a net result",
    ),
    "a number twice": (make_file_edit("scale.yaml", 'number: "3.2"', 'number: "3.1"'), "3.1 is used twice"),
    "a number without a heading": (make_file_edit("scale.yaml", '{number: "3",', '{number: "9",'), "no heading above it"),
    "a paragraph of another row": (make_file_edit("scale.yaml", '"annex 1 §7.2"', '"annex 1 §7.1"'), "own number"),
    "a choice that isn't made": (make_file_edit("scale.yaml", "code: given-late", "code: given-early"), "given-late is missing"),
    "an answer that isn't understood": (
        make_file_edit("scale.yaml", "in_use: passporting", "in_use: all-four"), "not one of the readings",
    ),
    "a reading in use that no row follows": (
        make_file_edit("scale.yaml", "in_use: as-3-2", "in_use: without-points"), "is as-3-2",
    ),
    "a contradiction that nothing follows": (make_file_edit("scale.yaml", "{some-and-fewer: compared, ", "{"), "is none"),
    "a reading of what isn't there": (make_file_edit("scale.yaml", "follows: {reached-", "follows: {reach-"), "reach-zero"),
    "a fact without its texts": (make_file_edit("scale.yaml", "  solvency:\n", "  organisations:\n"), "organisations"),
    "a reason that can't be filled in": (make_file_edit("scale.yaml", "{before}", "{last year}"), "invalid placeholder"),
    "a text in two languages": (make_file_edit("scale.yaml", 'en: "Solvency"', 'de: "Solvenz"'), "add it here"),
    "a greatest total that the rows don't have": (
        make_file_edit("parts/llp-interests.yaml", "max: 16", "max: 17"), "add up to 16",
    ),
    "a row by no criterion": (
        make_file_edit("parts/llp-interests.yaml", 'scored_by: "7.2"', 'scored_by: "8"'), "no criterion 8",
    ),
    "a part of another name": (
        make_file_edit("parts/llp-interests.yaml", "code: llp-", "code: llc-"), "must match the file name",
    ),
}  # fmt: skip


@pytest.mark.parametrize(("change", "expected_message"), INVALID_EDITS.values(), ids=INVALID_EDITS)
def test_inconsistent_rules_are_rejected_with_file_line_and_fix(
    change: Callable[[Path], Path], expected_message: str, tmp_path: Path
) -> None:
    folder = Path(shutil.copytree(EVALUATION_ACT_DIR, tmp_path / "evaluation-2022"))
    path = change(folder)
    with pytest.raises(InvalidRegulation, match=expected_message) as refused:
        load_scoring_rules_from_folder(folder)
    assert all(error.path == path and error.line for error in refused.value.errors)
