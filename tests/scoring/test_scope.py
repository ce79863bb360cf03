"""Organisations that were closed or sold, and companies that the state does not control (annex 1 §1, Rules §5)."""

import shutil
from pathlib import Path
from typing import Any

import pytest

from services.scoring.evaluation import handlers
from services.scoring.sheet.compute import score_sheet_part
from services.scoring.sheet.edition import (
    ScoringRulesEdition,
    find_scoring_rules_for_period,
    load_scoring_rules_from_folder,
)
from services.scoring.sheet.result import ComputedSheetPart
from services.scoring.table.form_row import parse_organisation_form
from tests.scoring.builders import EVALUATION_ACT_DIR, REPORT_METADATA, build_organisation_json, nth_bin, parse_facts
from tests.scoring.harness import complete_facts, make_fact, net_result_fact, start_scoring
from tests.support.warm_stores import WarmStores

PART = "joint-stock-companies"
RELEASED_DIGEST = "63e6fafb2c9dac3fd3917f96fb6980cdd0269b898100fa6c3a082167748c2520"
LOSSES = [{"fact": "net-result", "year": year, "amount": "-1"} for year in (2022, 2021)]
SOLD, NOT_CONTROLLED = {"fact": "departure", "closed_or_sold": True}, {"fact": "state-control", "controlled": False}


def score_beside_a_loss_maker(*facts: dict[str, Any], part: str = PART) -> ComputedSheetPart:
    """Score an organisation with a loss in both years, and a second one that has only these facts."""
    other = build_organisation_json(1, part) | {"facts": [REPORT_METADATA | fact for fact in facts]}
    reported = parse_facts(build_organisation_json(0, part, instead=LOSSES), other)
    return score_sheet_part(find_scoring_rules_for_period(2022), part, reported)


@pytest.fixture
def first_edition(tmp_path: Path) -> ScoringRulesEdition:
    shutil.copytree(EVALUATION_ACT_DIR, tmp_path / EVALUATION_ACT_DIR.name, ignore=shutil.ignore_patterns("scope.yaml"))
    return load_scoring_rules_from_folder(tmp_path / EVALUATION_ACT_DIR.name)


def test_first_edition_keeps_its_digest(first_edition: ScoringRulesEdition) -> None:
    assert first_edition.digest == RELEASED_DIGEST != find_scoring_rules_for_period(2022).digest


def test_sold_loss_maker_counts_in_last_years_number_only() -> None:
    sheet = score_beside_a_loss_maker(SOLD, *LOSSES, {"fact": "solvency", "solvent": False})
    assert (sheet.rows[0].outcome, sheet.rows[0].named, sheet.total) == ("fewer", (nth_bin(0), nth_bin(1)), 15)
    assert "Negative results: 1; the year before: 2; organisations: 1; not counted" in sheet.rows[0].because.en
    assert [(gap.row, gap.fact) for gap in score_beside_a_loss_maker(SOLD).missing] == [("1", "net-result:2021")]


def test_company_without_state_control_counts_in_neither_year() -> None:
    sheet = score_beside_a_loss_maker(NOT_CONTROLLED, SOLD, *LOSSES)
    assert (sheet.rows[0].outcome, sheet.total) == ("not-fewer", 14)
    assert score_beside_a_loss_maker(NOT_CONTROLLED, part="state-enterprises").total is None


def test_contradictory_answers_block_every_row() -> None:
    sheet = score_beside_a_loss_maker(SOLD, SOLD | {"closed_or_sold": False}, LOSSES[1])
    assert {(gap.fact, gap.why) for gap in sheet.missing} == {("departure", "contradictory")}
    assert {row.points for row in sheet.rows} == {None}


def test_part_in_which_nobody_counts_earns_no_points() -> None:
    reported = parse_facts(build_organisation_json(0, PART, also=[SOLD]))
    assert score_sheet_part(find_scoring_rules_for_period(2022), PART, reported).total is None


def test_table_row_answers_both_questions() -> None:
    cells = {"bin": nth_bin(0), "name": "A", "kind": "тоо", "region": "KAR", "date": "2023-02-01", "reporter": "-"}
    cells |= {"source": "реестр: 5", "state-controlled": "жоқ", "closed-or-sold": "да"}
    facts = parse_organisation_form(cells, 2022).facts
    assert [fact.model_dump(exclude={*REPORT_METADATA, "assumed"}) for fact in facts] == [NOT_CONTROLLED, SOLD]


async def test_stored_sheet_counts_a_departure_unless_its_edition_is_the_first(
    warm_stores: WarmStores, first_edition: ScoringRulesEdition, monkeypatch: pytest.MonkeyPatch
) -> None:
    sold = make_fact("departure", closed_or_sold=True)
    async with start_scoring(warm_stores) as scoring:
        await scoring.open_evaluation()
        await scoring.report(nth_bin(0), *complete_facts("-1", "-1"))
        await scoring.report(nth_bin(1), sold, net_result_fact(2021, "-1"))
        sheet = await scoring.get_sheet()
        assert (sheet["rows"][0]["points"], sheet["total"], sheet["organisations"]) == (1, 9, 1)
        assert [o["outside"] for o in (await scoring.get(scoring.path("organisations")))["items"]] == [False, True]

        monkeypatch.setattr(handlers, "get_installed_scoring_rules_editions", lambda: [first_edition])
        await scoring.open_evaluation("state-enterprises")
        report = {"name": "A", "kind": "state-enterprise", "region": "KZ-35", "facts": [sold]}
        path = scoring.path("organisations", nth_bin(1))
        await scoring.expect_refusal(scoring.evaluator_token, path, report, code="scope-not-in-edition")
