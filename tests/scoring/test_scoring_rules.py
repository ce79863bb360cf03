"""Tests for the scoring rules under alternative interpretations, and for tallies, verdicts and what-if changes."""

import json
import shutil
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from services.scoring.organisation.projections import ORGANISATIONS_PROJECTION
from services.scoring.sheet import questions
from services.scoring.sheet.compute import (
    assess_organisations,
    build_evaluation_sheet,
    count_verdicts_by_row,
    score_sheet_part,
)
from services.scoring.sheet.edition import (
    EvaluationRules,
    ScoredRowDefinition,
    ScoringRulesEdition,
    create_scoring_rules_edition,
    find_scoring_rules_for_period,
)
from services.scoring.sheet.effect import (
    SimulatedRowScoreChange,
    find_sheet_rows_with_changed_score,
    replace_reported_fact,
)
from services.scoring.sheet.facts import StateBodyReportedData
from services.scoring.sheet.questions import assess_organisation
from services.scoring.sheet.rules import decide_row_outcome
from services.scoring.sheet.rules_version import compute_rules_version
from services.scoring.sheet.tally import (
    CriterionResult,
    CriterionResultCount,
    MissingOrConflictingReportedFact,
    OrganisationVerdict,
    RowResultCounts,
)
from tests.scoring.builders import build_organisation, build_organisation_json, nth_bin, parse_facts

EDITION = find_scoring_rules_for_period(2022)
ENTERPRISES = "state-enterprises"


def edition_with_choices(**answers: str) -> ScoringRulesEdition:
    """Return the 2022 edition with different answers to its questions of interpretation."""
    data = json.loads(EDITION.text)
    for choice in data["scale"]["choices"]:
        choice["in_use"] = answers.get(choice["code"].replace("-", "_"), choice["in_use"])
    return create_scoring_rules_edition(EvaluationRules.model_validate(data))


def get_row(number: str, part: str = ENTERPRISES, edition: ScoringRulesEdition = EDITION) -> ScoredRowDefinition:
    return next(r for r in edition.get_scored_rows(part) if r.number == number)


def make_tally(**standings: int) -> RowResultCounts:
    """Return a tally of this year's standings only, such as `against=2, kept=3`."""
    names: dict[str, CriterionResult] = {"kept": "for", "against": "against", "apart": "apart", "missing": "missing"}
    return RowResultCounts.from_counts(CriterionResultCount(names[name], None, n) for name, n in standings.items())


def get_outcome_code(part_row: ScoredRowDefinition, tally: RowResultCounts) -> str | None:
    row_outcome = decide_row_outcome(part_row, tally)
    return None if row_outcome is None else row_outcome.code


class TestAlternativeInterpretations:
    def test_choice_can_score_a_body_without_organisations(self) -> None:
        sheet = score_sheet_part(edition_with_choices(no_organisation="as-counted"), ENTERPRISES, parse_facts())
        # Nobody failed: 2+2+2+1+1+2+2+2 = 14; nobody was audited: 1+1+1.
        assert sheet.total == 14 + 3

    def test_choice_can_treat_an_unknown_last_year_as_not_negative(self) -> None:
        other = get_row("1", edition=edition_with_choices(last_year_unknown="as-not-negative"))
        loss = {"fact": "net-result", "year": 2022, "amount": "-1"}
        lossy = build_organisation(0, ENTERPRISES, instead=[loss], without=["net-result:2021"])
        assert assess_organisation(other, lossy, 2022) == OrganisationVerdict("against", "for")

    def test_choice_can_treat_partly_audited_as_not_audited(self) -> None:
        other = get_row("3.1", edition=edition_with_choices(some_audited="not-audited"))
        assert get_outcome_code(other, make_tally(kept=1, apart=1)) == "not-audited"
        assert get_outcome_code(other, make_tally(kept=2)) == "none"

    @pytest.mark.parametrize("kind", ["inventory", "revaluation"])
    def test_choice_can_count_all_three_kinds_of_objects(self, kind: str) -> None:
        objects = {"fact": "objects", "inventory": 0, "passporting": 0, "revaluation": 0} | {kind: 1}
        body = build_organisation(0, ENTERPRISES, instead=[objects])
        assert (
            assess_organisation(
                get_row("4", edition=edition_with_choices(objects_counted="all-three")), body, 2022
            ).standing
            == "against"
        )
        assert assess_organisation(get_row("4"), body, 2022).standing == "for"

    def test_choice_can_treat_late_submission_as_not_submitted(self) -> None:
        other = get_row("5.1", edition=edition_with_choices(given_late="not-given"))
        for given_on, standing in (("2022-02-01", "for"), ("2022-02-02", "against")):
            plans = {"fact": "plans", "submissions": [{"due_by": "2022-02-01", "given_on": given_on}]}
            assert (
                assess_organisation(other, build_organisation(0, ENTERPRISES, instead=[plans]), 2022).standing
                == standing
            )

    @pytest.mark.parametrize(("number", "fact"), [("2", "transfer"), ("5.1", "plans"), ("7.1", "indicators")])
    def test_choice_can_treat_nothing_due_as_not_enough_data(self, number: str, fact: str) -> None:
        other = edition_with_choices(nothing_due="not-enough-data")
        idle = make_tally(apart=2)
        assert get_outcome_code(get_row(number, edition=other), idle) is None
        assert get_outcome_code(get_row(number, edition=other), make_tally(apart=1, kept=1)) == get_outcome_code(
            get_row(number), idle
        )
        sheet = build_evaluation_sheet(other, ENTERPRISES, 2022, {number: idle}, lambda *_: (), lambda _: ())
        assert [(m.organisation, m.fact) for m in sheet.missing if m.row == number] == [(None, fact)]

    def test_choice_can_treat_equally_many_losses_as_fewer(self) -> None:
        as_many = RowResultCounts.from_counts(
            [CriterionResultCount("against", "against", 2), CriterionResultCount("for", "for", 1)]
        )
        assert get_outcome_code(get_row("1", edition=edition_with_choices(equal_counts="fewer")), as_many) == "fewer"
        assert get_outcome_code(get_row("1"), as_many) == "not-fewer"

    def test_more_losses_than_last_year_are_never_fewer(self) -> None:
        more = RowResultCounts.from_counts(
            [CriterionResultCount("against", "against", 2), CriterionResultCount("against", "for", 1)]
        )
        assert get_outcome_code(get_row("1", edition=edition_with_choices(equal_counts="fewer")), more) == "not-fewer"


class TestShareRule:
    def make_graded_row(self) -> ScoredRowDefinition:
        """Return the solvency row, changed to give full points while at most a tenth of the organisations fail."""
        data = json.loads(EDITION.text)
        solvency = next(c for c in data["scale"]["criteria"] if c["number"] == "7.2")
        solvency["outcomes"][0]["at_most"] = "0.1"
        return get_row("7.2", edition=create_scoring_rules_edition(EvaluationRules.model_validate(data)))

    @pytest.mark.parametrize(
        ("against", "kept", "row_outcome"), [(0, 9, "none"), (1, 9, "none"), (2, 17, "some"), (1, 8, "some")]
    )
    def test_share_rule_picks_the_first_outcome_whose_limit_is_met(
        self, against: int, kept: int, row_outcome: str
    ) -> None:
        # 1 of 10 is a tenth; 2 of 19 and 1 of 9 are more.
        assert get_outcome_code(self.make_graded_row(), make_tally(against=against, kept=kept)) == row_outcome

    def test_share_rule_ignores_organisations_that_the_row_does_not_apply_to(self) -> None:
        # 1 of the 2 concerned, not 1 of 20.
        assert get_outcome_code(self.make_graded_row(), make_tally(against=1, kept=1, apart=18)) == "some"


class TestTally:
    def test_sheet_from_tallies_equals_the_sheet_from_organisations(self) -> None:
        loss = {"fact": "net-result", "year": 2022, "amount": "-1"}
        before = {"fact": "net-result", "year": 2021, "amount": "-1"}
        bodies = [({}), {"instead": [loss, before]}, {"instead": [before]}]
        data = parse_facts(*(build_organisation_json(i, ENTERPRISES, **changes) for i, changes in enumerate(bodies)))
        in_memory = score_sheet_part(EDITION, ENTERPRISES, data)
        everyone = RowResultCounts.from_counts(
            [CriterionResultCount("for", None, 2), CriterionResultCount("for", None, 1)]
        )
        lines = [
            CriterionResultCount("for", "for", 1),
            CriterionResultCount("against", "against", 1),
            CriterionResultCount("for", "against", 1),
        ]
        tallies = {r.number: everyone for r in EDITION.get_scored_rows(ENTERPRISES)} | {
            "1": RowResultCounts.from_counts(lines)
        }

        def list_deciding(row: ScoredRowDefinition, _: object) -> list[str]:
            return [nth_bin(i) for i in ((1, 2) if row.number == "1" else (0, 1, 2))]

        assert build_evaluation_sheet(EDITION, ENTERPRISES, 2022, tallies, list_deciding, lambda _: ()) == in_memory
        assert in_memory.total == 19  # 1 now, 2 the year before: fewer 1 instead of 2

    def test_missing_tally_counts_as_empty(self) -> None:
        sheet = build_evaluation_sheet(EDITION, ENTERPRISES, 2022, {}, lambda *_: (), lambda _: ())
        assert sheet.total is None
        assert {m.fact for m in sheet.missing} == {"organisation"}


class TestVerdict:
    def test_verdict_lists_each_missing_fact_with_its_year(self) -> None:
        nothing = build_organisation(0, ENTERPRISES, without=["net-result:2022", "net-result:2021"])
        lacks = (
            MissingOrConflictingReportedFact("net-result:2022", "not-reported"),
            MissingOrConflictingReportedFact("net-result:2021", "not-reported", before=True),
        )
        assert assess_organisation(get_row("1"), nothing, 2022) == OrganisationVerdict("missing", "missing", lacks)

    def test_verdict_lists_the_assumed_facts_it_used(self) -> None:
        assumed = {"fact": "solvency", "solvent": True, "assumed": "No accounts yet", "source": None}
        assert assess_organisation(
            get_row("7.2"), build_organisation(0, ENTERPRISES, instead=[assumed]), 2022
        ).assumed == ("solvency",)


class TestWhatIfChange:
    LOSS: dict[str, Any] = {"fact": "net-result", "year": 2022, "amount": "-1"}

    def build_body(self, *changes: dict[str, Any]) -> StateBodyReportedData:
        return parse_facts(*(build_organisation_json(i, ENTERPRISES, **change) for i, change in enumerate(changes)))

    def test_what_if_lists_the_rows_that_would_change(self) -> None:
        data = self.build_body({}, {})
        new = build_organisation(1, ENTERPRISES, instead=[self.LOSS])
        tallies = count_verdicts_by_row(assess_organisations(EDITION, ENTERPRISES, data))
        changes = find_sheet_rows_with_changed_score(EDITION, ENTERPRISES, 2022, tallies, data.organisations[1], new)
        assert changes == (SimulatedRowScoreChange("1", ("none", 2), ("not-fewer", 0)),)

    def test_what_if_lists_nothing_when_no_outcome_changes(self) -> None:
        data = self.build_body({"instead": [self.LOSS]}, {})
        new = build_organisation(1, ENTERPRISES, instead=[self.LOSS])
        tallies = count_verdicts_by_row(assess_organisations(EDITION, ENTERPRISES, data))
        assert find_sheet_rows_with_changed_score(EDITION, ENTERPRISES, 2022, tallies, data.organisations[1], new) == ()

    def test_what_if_fact_replaces_all_reports_of_that_fact(self) -> None:
        contradictory = build_organisation(0, ENTERPRISES, also=[self.LOSS])
        (gain,) = (f for f in build_organisation(0, ENTERPRISES).facts if f.key == "net-result:2022")
        assert assess_organisation(get_row("1"), contradictory, 2022).standing == "missing"
        assert assess_organisation(get_row("1"), replace_reported_fact(contradictory, gain), 2022).standing == "for"


class TestRulesVersion:
    def test_changing_the_rules_source_changes_the_read_models_version(self, tmp_path: Path) -> None:
        copy = Path(shutil.copytree(Path(questions.__file__).parent, tmp_path / "sheet"))
        folded = replace(ORGANISATIONS_PROJECTION, inputs_version=lambda: compute_rules_version(copy))
        assert folded.definition_fingerprint == ORGANISATIONS_PROJECTION.definition_fingerprint
        source = copy / "questions.py"
        source.write_text(source.read_text().replace("fact.amount < 0", "fact.amount <= 0"))
        compute_rules_version.cache_clear()
        assert folded.definition_fingerprint != ORGANISATIONS_PROJECTION.definition_fingerprint
