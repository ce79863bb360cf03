"""A household's income is compared with its threshold, exact to the tiyn."""

from datetime import date
from decimal import Decimal
from pathlib import Path
from uuid import uuid4

import pytest

from services.expertise.report.income import build_income_report
from shared.operator_files import InvalidRegulation
from shared.procedure.benefits import HouseholdIncomeTest
from shared.procedure.calculator import Calculator
from shared.procedure.editions import BUILT_IN_LEGAL_ACTS_DIR, load_procedure_file
from shared.procedure.figures import (
    ReferenceAmount,
    ReferenceAmountNotSet,
    get_reference_amount,
    load_reference_amounts,
)

MEANS = HouseholdIncomeTest.model_validate({"months": 3, "at_most": {"percent": 60, "of": "minimum"}, "assumed": True})
DAY = date(2031, 3, 3)
FIGURES_YAML = """
minimum:
  title: {kk: Ең төмен деңгей, ru: Минимум, en: Minimum}
  since: {2031-01-01: {tenge: "19000", source: an invented law}}
"""


@pytest.fixture(autouse=True)
def use_invented_figures(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    figures_file = tmp_path / "figures.yaml"
    figures_file.write_text(FIGURES_YAML)
    monkeypatch.setenv("REGLAMENT_FIGURES", str(figures_file))


def report_income(total):
    calculator = Calculator(
        load_procedure_file(BUILT_IN_LEGAL_ACTS_DIR / "example-2026/hardship.yaml").edition, {}, DAY
    )
    return build_income_report(calculator, MEANS, [Decimal(total), *[Decimal(0)] * 4], uuid4())


def test_income_threshold_is_exact_to_the_tiyn() -> None:
    """60 % of 19 000 is 11 400, which makes 171 000.00 for 5 members and 3 months.

    Both incomes round to 11 400.00 a head.
    """
    reports = [report_income(total) for total in ("171000.00", "171000.01")]
    assert [(outcome, details.per_head.text) for outcome, details in reports] == [
        ("positive", "11400.00"),
        ("negative", "11400.00"),
    ]


def test_income_details_include_the_threshold_and_its_source() -> None:
    _, details = report_income("171000.00")
    assert (details.at_most, details.percent, details.figure) == ("11400.00", 60, "19000.00")
    assert details.source == "an invented law"


def test_missing_figure_is_refused_with_its_title() -> None:
    with pytest.raises(ReferenceAmountNotSet) as refused:
        get_reference_amount("minimum", date(2030, 12, 31))
    assert refused.value.params["figure"] == load_reference_amounts()["minimum"].title


def test_a_yearly_figure_ends_with_its_year_unless_the_next_is_entered() -> None:
    code, new_year = "minimum-south-kazakhstan", date(2019, 1, 1)
    assert get_reference_amount(code, date(2018, 12, 31)).tenge == 28284
    with pytest.raises(ReferenceAmountNotSet):
        get_reference_amount(code, new_year)
    entered = {code: {new_year: ReferenceAmount.model_validate({"tenge": "30000", "source": "statistics"})}}
    assert [get_reference_amount(code, day, entered).tenge for day in (date(2018, 12, 31), new_year)] == [28284, 30000]


def test_invalid_figures_file_is_named_in_the_error(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    invalid_file = tmp_path / "wrong.yaml"
    invalid_file.write_text(FIGURES_YAML.replace('"19000"', '"-1"'))
    monkeypatch.setenv("REGLAMENT_FIGURES", str(invalid_file))
    with pytest.raises(InvalidRegulation, match=r"wrong\.yaml:\d+: minimum\.since"):
        load_reference_amounts()
