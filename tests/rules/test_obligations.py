"""An obligation's days, and what a breach asks back."""

import json
from contextlib import nullcontext
from datetime import date
from fractions import Fraction

import pytest
import typer

from reglament.law.calculate import calculate_and_print
from shared.procedure.calculator import Calculator
from shared.procedure.format import Procedure
from shared.procedure.obligation_calculation import calculate_last_day, check_breach, list_review_days
from shared.procedure.obligation_checks import check_obligations
from shared.procedure.obligations import GrantFacts
from shared.procedure.rule_checks import check_fields_and_rules
from tests.rules.acts import RECEIVED, build_edition, build_procedure_data

SIGNED = date(2026, 3, 31)
FIELDS = "[{code: sold, type: integer, entered_in: keep}]"
KEEP = {
    "code": "keep",
    "until": "add_months(paid, 6)",
    "every": "quarter",
    "breach": "sold > 0",
    "repay": "granted * sold / 3",
}


@pytest.fixture(scope="module")
def edition():
    return build_edition(fields=FIELDS, obligations=[KEEP])


def test_days_count_from_the_payment_and_skip_the_day_of_signing(edition):
    [keep] = edition.procedure.obligations
    unpaid = GrantFacts(Fraction(1000), SIGNED)
    assert calculate_last_day(Calculator(edition, {}, RECEIVED, grant=unpaid), keep) is None
    paid = unpaid._replace(paid=date(2026, 5, 31))
    last_day = calculate_last_day(Calculator(edition, {}, RECEIVED, grant=paid), keep)
    assert list_review_days(keep, SIGNED, last_day) == [date(2026, 6, 30), date(2026, 9, 30), date(2026, 11, 30)]


@pytest.mark.parametrize(
    ("answers", "finding"),
    [({}, (None, None)), ({"sold": "0"}, (False, None)), ({"sold": "2"}, (True, 600)), ({"sold": "4"}, (True, 900))],
)
def test_breach_asks_back_no_more_than_the_grant(edition, answers, finding):
    calculator = Calculator(edition, answers, RECEIVED, grant=GrantFacts(Fraction(900), SIGNED))
    assert check_breach(calculator, edition.procedure.obligations[0]) == finding


def test_decision_cannot_read_what_follows_it():
    data = build_procedure_data(FIELDS, grounds="[{code: large, when: granted > 1}]", obligations=[KEEP])
    [fault] = check_fields_and_rules(Procedure.model_validate(data))
    assert "granted is known only after the grant" in fault.message


@pytest.mark.parametrize(("key", "value"), [("code", "income"), ("stop", "sold-out")])
def test_obligation_needs_its_own_code_and_a_known_stop(key, value):
    procedure = Procedure.model_validate(build_procedure_data(obligations=[KEEP | {key: value}]))
    assert [fault.loc for fault in check_obligations(procedure)] == [("obligations", 0, key)]


@pytest.mark.parametrize(
    ("amount", "repay"), [(None, "300000.00"), ("900 000", "200000.00"), ("1000001", None), ("1 млн", None)]
)
def test_command_calculates_the_repayment_only_from_a_possible_grant(tmp_path, capsys, amount, repay):
    budget = [{"item": "Жабдық", "from_grant": 1_000_000, "own_funds": 500_000}]
    answers = {"project_months": 6, "budget": budget, "spent": 700_000} | ({"amount": amount} if amount else {})
    (path := tmp_path / "case.json").write_text(json.dumps({"received": "2026-04-06", "answers": answers}))
    with nullcontext() if repay else pytest.raises(typer.Exit):
        calculate_and_print("example-grants-2026/innovation", path, "en", as_json=True)
    assert (f'"{repay}"' if repay else "does not exceed") in "".join(capsys.readouterr())
