"""Outcomes, payments and their explanation. The MCI is 4,325 in 2026, and the poverty line 37,060 in its first quarter."""

from datetime import date

import pytest

from shared.contracts.calculation import Calculation
from shared.procedure.calculation import calculate_grant
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file
from shared.procedure.explanation import render_explanation
from shared.procedure.explanation_lines import MAX_EXPLANATION_BYTES
from shared.procedure.figures import ReferenceAmountNotSet
from shared.rules.evaluation import CalculationFailed
from shared.texts.languages import LANGUAGES
from shared.texts.paragraphs import format_paragraph_reference, parse_article_reference
from tests.rules.acts import build_edition, create_calculator, load_template

FAMILY = {
    "household": "4",
    "household.1.born": "1980-07-01",
    "household.1.income": "300000",
    "household.2.born": "1982-01-15",
    "household.2.income": "0",
    "household.3.born": "2019-02-14",
    "household.3.income": "0",
    "household.4.born": "2005-12-01",
    "household.4.away": "conscript",
}


def calculate(edition, answers, what=None, **days):
    return calculate_grant(create_calculator(edition, answers, **days), what)


def list_payments(calculation):
    return [(f"{p.month:%Y-%m}", p.sum + "?" * p.provisional) for p in calculation.payments]


class TestTargetedAssistance:
    def test_supplement_ends_when_the_child_has_turned_seven(self):
        """3 × 37,060 − 300,000 / 3 = 11,180, and February adds 1.5 × 4,325, rounded up to 6,488."""
        calculation = calculate(load_template(), FAMILY)
        assert list_payments(calculation) == [("2026-02", "17668.00"), ("2026-03", "11180.00")]
        assert calculation.total == "28848.00"

    @pytest.mark.parametrize(("income", "grounds"), [("333540", ()), ("333540.01", ("above-poverty-line",))])
    def test_income_on_the_line_does_not_exceed_it(self, income, grounds):
        """37,060 × 3 people × 3 months = 333,540."""
        assert calculate(load_template(), FAMILY | {"household.1.income": income}).grounds == grounds

    def test_month_without_a_sum_is_left_out(self):
        calculation = calculate(load_template(), FAMILY | {"household.1.income": "333540"})
        assert list_payments(calculation) == [("2026-02", "6488.00")]

    @pytest.mark.parametrize("fact", ["refused_work", "broke_contract", "gave_false_data"])
    def test_fault_bars_for_six_months(self, fact):
        answers = [FAMILY | {fact: "true", f"{fact}_on": day} for day in ("2025-08-10", "2025-08-09")]
        assert [calculate(load_template(), given).outcome for given in answers] == ["refuse", "grant"]

    def test_missing_income_is_not_zero(self):
        calculation = calculate(load_template(), FAMILY | {"household.2.income": ""})
        assert (calculation.outcome, calculation.missing, calculation.payments) == (
            "incomplete",
            ("household.2.income",),
            (),
        )

    def test_ground_that_holds_outweighs_missing_answers(self):
        calculation = calculate(load_template(), {"refused_work": "true", "refused_work_on": "2026-01-01"})
        assert (calculation.outcome, calculation.missing) == ("refuse", ())

    def test_poverty_line_expires_with_its_quarter(self):
        with pytest.raises(ReferenceAmountNotSet):
            calculate(load_template(), FAMILY, received=date(2026, 4, 1))

    def test_stored_explanation_shows_each_step_with_its_paragraph(self):
        stored = Calculation.model_validate_json(calculate(load_template(), FAMILY).model_dump_json())
        shown = {
            language: [
                " | ".join(line).replace("\xa0", " ")
                for line in render_explanation(load_template().procedure, stored, language)
            ]
            for language in LANGUAGES
        }
        assert set(shown["en"]) >= {
            "Counts as a member (person 4) | no | Where the person is: A conscript | article 120, paragraph 5",
            "Monthly income per person | 33 333.33… | 300 000 ÷ 3 ÷ 3 | article 127, paragraph 2",
            "Targeted social assistance (February 2026) | 17 668 | 11 180 + 6 488 | article 123, paragraph 3",
            "Ground of refusal: The income per person is above the poverty line | does not apply"
            " | Members of the family 3 > 0; Monthly income per person 33 333.33… ≤ Poverty line 37 060 | article 128, item 1",
        }
        assert "Среднедушевой доход в месяц | 33 333,33… | 300 000 ÷ 3 ÷ 3 | статья 127, пункт 2" in shown["ru"]
        assert "Отбасы мүшелерінің саны | 3 | саны (Отбасы құрамына кіреді) | 120-бап, 5-тармақ" in shown["kk"]


@pytest.mark.parametrize("paragraph", ["article §126", "article §126.1", "article §128.4)", "article §120.5.2)"])
def test_printed_article_can_be_typed_in_again(paragraph):
    assert {parse_article_reference(format_paragraph_reference(paragraph, language)) for language in LANGUAGES} == {
        paragraph
    }


@pytest.mark.parametrize(
    ("benefit", "payments"),
    [
        ("amount: 1 / 200", [("2026-01", "0.01")]),
        ("amount: 1 / 201", []),
        ("mci: 1, every: month, times: 2", [("2025-12", "4325.00"), ("2026-01", "4325.00")]),
        ("mci: 1, every: month, times: 2, indexed: true", [("2025-12", "3932.00"), ("2026-01", "4325.00")]),
        (
            "amount: mci, every: half-year, until: 'date(2027, 6, 1)', indexed: true",
            [("2025-12", "3932.00"), ("2026-06", "4325.00"), ("2026-12", "4325.00"), ("2027-06", "4325.00?")],
        ),
        (
            "amount: year_of(month), every: half-year",
            [("2025-12", "2025.00"), ("2026-06", "2026.00"), ("2026-12", "2026.00")],
        ),
        ("tenge: 5, every: month, until: 'date(2025, 11, 30)'", []),
    ],
)
def test_payments_of_december_application_decided_in_january(benefit, payments):
    """The MCI was 3,932 in 2025, and that of 2027 is not bundled."""
    edition = build_edition(what=f"[{{code: help, {benefit}}}]")
    assert list_payments(calculate(edition, {}, received=date(2025, 12, 20), decided=date(2026, 1, 9))) == payments


@pytest.mark.parametrize(
    ("benefit", "cause"),
    [
        ("amount: '-0.001'", "negative-amount"),
        ("tenge: 1, every: month, until: 'add_months(received, 300)'", "too-many-payments"),
    ],
)
def test_impossible_payments_are_an_error(benefit, cause):
    with pytest.raises(CalculationFailed) as failed:
        calculate(build_edition(what=f"[{{code: help, {benefit}}}]"), {})
    assert failed.value.params == {"rule": "help", "cause": cause}


@pytest.mark.parametrize(
    ("answers", "what", "expected"),
    [
        ({"p": "false", "q": "true"}, None, ("grant", "second", "2.00")),
        ({"q": "true"}, None, ("incomplete", None, "0.00")),
        ({"q": "true"}, "second", ("grant", "second", "2.00")),
        ({"p": "false", "q": "false"}, None, ("refuse", None, "0.00")),
    ],
)
def test_first_benefit_that_applies_is_calculated(answers, what, expected):
    edition = build_edition(what="[{code: first, tenge: 1, when: p}, {code: second, tenge: 2, when: q}]")
    calculation = calculate(edition, answers, what)
    assert (calculation.outcome, calculation.what, calculation.total) == expected


def test_shorthands_of_a_released_act_are_calculated_too():
    edition = load_procedure_file(BUILT_IN_LEGAL_ACTS_DIR / "example-2026/hardship.yaml").edition
    assert calculate(edition, {}, "taught-at-home").total == "47575.00"  # 4,325 from February to December


SUBSIDY = build_edition(
    rules="""
    - code: rate
      for: cows
      paragraph: "annex 1 §2"
      cases: [{when: sold, value: "260000", paragraph: "annex 1 §2.1"}, {value: "525000"}]
    - {code: subsidy, for: cows, value: "min(rate, price / 2)"}
    - {code: label, for: cows, value: tag}
    - {code: tagged, for: cows, value: 'label != "none"'}
    """,
    what="[{code: help, amount: sum(cows.subsidy), when: all(cows.tagged)}]",
)


def build_herd(prices):
    cells = [{"price": str(price), "sold": str(n == 1).lower(), "tag": "{secret}"} for n, price in enumerate(prices, 1)]
    return {"cows": str(len(prices))} | {f"cows.{n}.{k}": v for n, row in enumerate(cells, 1) for k, v in row.items()}


def test_each_row_has_its_own_case_and_paragraph():
    calculation = calculate(SUBSIDY, build_herd([480000, 1300000]))
    assert calculation.total == "765000.00"  # Half of the first price, and the rate for the second.
    assert [(line.rows, line.paragraph) for line in calculation.lines if line.code == "rate"] == [
        ((1,), "annex 1 §2.1"),
        ((2,), "annex 1 §2"),
    ]
    assert "secret" not in repr(calculation.lines)


def test_long_explanation_leaves_out_rows_and_keeps_the_result(monkeypatch):
    monkeypatch.setattr("shared.procedure.explanation_lines.MAX_EXPLANATION_BYTES", MAX_EXPLANATION_BYTES // 100)
    calculation = calculate(SUBSIDY, build_herd(range(100, 150)))
    shown = render_explanation(SUBSIDY.procedure, calculation, "en")
    assert [line.title for line in shown[-2:]] == ["Help (February 2026)", "Lines that were not kept"]
    assert 0 < calculation.omitted_lines < 50
