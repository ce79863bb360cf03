"""Tests that every sum in tenge is read by one rule: in requests, form answers, tables and an operator's files."""

from decimal import Decimal
from pathlib import Path

import pytest
from pydantic import ValidationError

from services.commission.benefits.entitlement.commands import SetBudget
from services.expertise.report.commands import ComputeHouseholdIncome
from services.intake.cases.draft.commands import SetDraftFormAnswers
from services.intake.regulations.act.commands import SetStatutoryReferenceAmount
from shared.procedure.benefits import BenefitDefinition
from shared.procedure.editions import InvalidRegulation, read_regulation_file
from shared.procedure.figures import ReferenceAmount
from shared.tables.cells import tenge
from shared.tables.refusals import CellIsNotMoneyAmount

FIGURE = {"figure": "mci", "since": "2026-01-01", "source": "Law"}
READERS = {
    "budget": lambda text: SetBudget(amount=text).amount,
    "income": lambda text: ComputeHouseholdIncome(incomes={"0": text}, findings="None").incomes["0"],
    "figure": lambda text: SetStatutoryReferenceAmount(tenge=text, **FIGURE).tenge,
    "cell": tenge,
}
READABLE = ["150000.50", "150000,5", "150 000,50 тг.", "\u202a150\u202f000.50\u202c ₸", "0150000.50", "150_000.50"]
REFUSED = [
    "150.000",
    "150,000",
    "4000.000",
    "4 000,000",
    "1.500.000",
    "1,500.00",
    "0.100",
    "150.0000",
    "150000 50",
    "NaN",
]


@pytest.mark.parametrize("reader", READERS)
def test_sum_is_read_as_people_write_it(reader: str) -> None:
    assert {READERS[reader](text) for text in READABLE} == {Decimal("150000.50")}


@pytest.mark.parametrize("reader", READERS)
def test_ambiguous_sum_is_refused(reader: str) -> None:
    for text in REFUSED:
        with pytest.raises((ValueError, CellIsNotMoneyAmount)):
            READERS[reader](text)


def test_exponent_is_read_in_a_request_but_not_in_a_table_where_it_means_rounding() -> None:
    assert SetBudget(amount="1.525E7").amount == 15_250_000
    with pytest.raises(CellIsNotMoneyAmount):
        tenge("1,53E+07")
    with pytest.raises(ValidationError):
        SetBudget(amount="1e99")


@pytest.mark.parametrize(("typed", "kept"), [("3 000 000,5 тг", "3000000.50"), ("300", "300"), ("3.000", "3.000")])
def test_amount_in_an_application_form_is_normalised_unless_it_is_ambiguous(typed: str, kept: str) -> None:
    assert SetDraftFormAnswers(project={"amount": typed}).project == {"amount": kept}


def read_benefit(folder: Path, line: str) -> BenefitDefinition:
    path = folder / "benefit.yaml"
    path.write_text(f"code: veterans\nassumed: true\n{line}\ntitle: {{kk: a, ru: b, en: c}}\n")
    return read_regulation_file(path, BenefitDefinition)


@pytest.mark.parametrize(
    "line", [*(f"tenge: {text}" for text in [*REFUSED, '"150.000"', "0x10", "2:30", "yes", ".inf"]), "mci: 1.000"]
)
def test_ambiguous_sum_in_an_act_is_refused_with_its_line(tmp_path: Path, line: str) -> None:
    with pytest.raises(InvalidRegulation) as refused:
        read_benefit(tmp_path, line)
    assert [(error.line, error.key_path) for error in refused.value.errors] == [(3, line.partition(":")[0])]


@pytest.mark.parametrize(
    ("line", "serialised"),
    [
        ("tenge: 150000.50", "150000.5"),
        ('tenge: "150000.50"', "150000.50"),
        ("tenge: 150000.00", "150000.0"),
        ("tenge: 150_000", "150000"),
        ("tenge: 150 000", "150000"),
        ("tenge: 0150", "150"),
        ("tenge: 1e5", "1E+5"),
        ("mci: 1.875", "1.875"),
    ],
)
def test_valid_sum_in_an_act_keeps_the_text_that_its_digest_covers(tmp_path: Path, line: str, serialised: str) -> None:
    assert read_benefit(tmp_path, line).model_dump(mode="json")[line.partition(":")[0]] == serialised


def test_stored_sums_are_read_back_unchecked() -> None:
    stored = '{"code": "a", "assumed": true, "tenge": "150.000", "title": {"kk": "a", "ru": "b", "en": "c"}}'
    assert BenefitDefinition.model_validate_json(stored).tenge == 150
    assert ReferenceAmount.model_validate({"tenge": "4325.000", "source": "Law"}).tenge == 4325
