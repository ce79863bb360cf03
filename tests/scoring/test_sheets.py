"""Tests against sheets calculated by hand from order 47: outcomes, points, deciding organisations and missing facts."""

import pytest

from services.scoring.sheet.compute import score_sheet_part
from services.scoring.sheet.edition import find_scoring_rules_for_period
from services.scoring.sheet.result import ComputedSheetPart
from tests.scoring.worked_sheets import WorkedSheet as Worked
from tests.scoring.worked_sheets import load_worked_sheets

EDITION = find_scoring_rules_for_period(2022)
WORKED_SHEETS = list(load_worked_sheets())


def score_worked_sheet(worked: Worked) -> ComputedSheetPart:
    return score_sheet_part(EDITION, worked.part, worked.facts)


@pytest.mark.parametrize("worked", WORKED_SHEETS, ids=str)
class TestWorkedSheet:
    def test_worked_sheet_has_the_expected_outcomes_points_and_organisations(self, worked: Worked) -> None:
        actual = {r.number: (r.outcome, r.points, list(r.named)) for r in score_worked_sheet(worked).rows if r.outcome}
        assert actual == worked.rows

    def test_worked_sheet_has_the_expected_total(self, worked: Worked) -> None:
        assert score_worked_sheet(worked).total == worked.total

    def test_worked_sheet_lists_exactly_the_missing_facts(self, worked: Worked) -> None:
        assert [(m.row, m.organisation, m.fact, m.why) for m in score_worked_sheet(worked).missing] == worked.missing

    def test_worked_sheet_marks_the_rows_with_assumed_facts(self, worked: Worked) -> None:
        assert {r.number: r.assumed for r in score_worked_sheet(worked).rows if r.assumed} == worked.assumed


class TestWorkedSheetCoverage:
    def test_worked_sheets_cover_every_outcome_of_every_row(self) -> None:
        covered = {(w.part, number, row[0]) for w in WORKED_SHEETS for number, row in w.rows.items()}
        parts = [part.code for part in EDITION.evaluation.parts]
        all_outcomes = {
            (p, row.number, o.code) for p in parts for row in EDITION.get_scored_rows(p) for o in row.criterion.outcomes
        }
        assert covered == all_outcomes

    def test_worked_sheets_cover_every_kind_of_missing_fact(self) -> None:
        missing = {m[2].split(":")[0] for w in WORKED_SHEETS for m in w.missing}
        assert missing == set(EDITION.evaluation.scale.facts)


class TestRowExplanation:
    def test_row_explanation_has_outcome_paragraph_and_counts_in_three_languages(self) -> None:
        worst = next(w for w in WORKED_SHEETS if str(w) == "state-enterprises: everything at its worst")
        row = next(r for r in score_worked_sheet(worst).rows if r.number == "3.1")
        assert row.paragraph == "annex 1 §3.4"
        assert row.because.en == "There are violations (annex 1 §3.4). With violations: 1; without: 1; not audited: 0"
        assert row.because.kk.startswith("Бұзушылықтардың болуы (1-қосымша, §3.4)")
        assert row.because.ru.startswith("Нарушения есть (приложение 1, §3.4)")

    def test_row_explanation_corrects_the_misprinted_key_indicator_outcome(self) -> None:
        worst = next(w for w in WORKED_SHEETS if str(w) == "state-enterprises: everything at its worst")
        row = next(r for r in score_worked_sheet(worst).rows if r.number == "7.1")
        assert "that didn't reach the key indicators" in row.because.en
        assert "орындамаған" in row.because.kk

    def test_unscored_row_says_how_many_organisations_lack_facts(self) -> None:
        incomplete = next(w for w in WORKED_SHEETS if str(w) == "state-institutions: facts that nobody reported")
        sheet = score_worked_sheet(incomplete)
        row = next(r for r in sheet.rows if r.number == "3")
        assert (row.outcome, row.points, row.named) == (None, None, ())
        assert (
            row.because.en
            == "Not enough data (annex 1 §4). Organisations without the facts needed: 2; organisations: 2"
        )
        missing = next(m for m in sheet.missing if m.fact == "audits:cars")
        assert missing.whom.en == "the state financial control body"

    def test_year_comparison_counts_organisations_that_lack_either_year(self) -> None:
        incomplete = next(w for w in WORKED_SHEETS if str(w) == "state-institutions: a loss, last year unknown")
        row = score_worked_sheet(incomplete).rows[0]
        assert (
            row.because.en
            == "Not enough data (annex 1 §1). Organisations without the facts needed: 1; organisations: 2"
        )

    def test_row_explanation_shows_a_dash_for_an_unknown_last_year(self) -> None:
        unknown = next(w for w in WORKED_SHEETS if str(w) == "state-institutions: nobody negative, last year unknown")
        assert "the year before: –;" in score_worked_sheet(unknown).rows[0].because.en
