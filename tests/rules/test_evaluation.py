"""What expressions mean: exact numbers, dates, unknown answers and the limits."""

from datetime import date
from fractions import Fraction

import pytest

from shared.rules import evaluation
from shared.rules.evaluation import CalculationFailed, Unknown
from shared.rules.parsing import parse_expression
from tests.rules.acts import build_edition, build_plain_edition, create_calculator

TWO_COWS = {"cows": "2", "cows.1.price": "10", "cows.2.price": "32.50", "cows.1.sold": "true"}


def evaluate(text, answers=None, edition=None):
    calculator = create_calculator(edition or build_plain_edition(), answers or {})
    return calculator.evaluate("asked", parse_expression(text)).value


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("ceil((37060 - 300000 / 3 / 3) * 3)", 11180),
        ("0.1 + 0.2 == 0.3", True),
        ("0.12345678901234567890123", Fraction(12345678901234567890123, 10**23)),
        ("10 - 2 - 3 - (4 - 1)", 2),
        ("floor(-1.5) * ceil(-1.5)", 2),
        ("1.5 * mci", Fraction("6487.5")),
        ("month", date(2026, 2, 1)),
        ("add_months(date(2026, 8, 31), 6)", date(2027, 2, 28)),
        ('end_of(received, "quarter")', date(2026, 3, 31)),
        ('end_of(date(2024, 2, 1), "month")', date(2024, 2, 29)),
        ('end_of(date(2026, 12, 31), "year")', date(2026, 12, 31)),
        ("working_day_from(date(2026, 3, 7))", date(2026, 3, 10)),  # Monday is off for 8 March, a Sunday.
        ("years_between(date(2019, 2, 20), date(2026, 2, 19))", 6),
        ("years_between(date(2019, 2, 20), date(2026, 2, 20))", 7),
        ("years_between(date(2024, 2, 29), date(2025, 2, 28))", 1),
        ("years_between(date(2026, 2, 20), month)", 0),
        ("months_between(date(2026, 1, 31), date(2026, 2, 28))", 1),
        ("days_between(received, month)", -9),
        ("year_of(max(received, date(2031, 1, 1)))", 2031),
        ("2 not in [1, 3]", True),
    ],
)
def test_value(text, expected):
    assert evaluate(text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("0 * a", Unknown(("a",))),
        ("a + b > 1 or p", Unknown(("a", "b", "p"))),
        ("not p", Unknown(("p",))),
        ("p and false", False),
        ("p or true", True),
        ("1 if true else a", 1),
        ("a if p else b", Unknown(("p",))),
        ("a < 2 < 1", False),
        ("sum(cows.price)", Unknown(("cows",))),
    ],
)
def test_missing_answer_is_unknown(text, expected):
    assert evaluate(text) == expected


@pytest.mark.parametrize(
    ("text", "answers", "expected"),
    [
        ("sum(cows.price)", TWO_COWS, Fraction("42.5")),
        ("max(cows.price) - min(cows.price)", TWO_COWS, Fraction("22.5")),
        ("any(cows.sold)", TWO_COWS, True),
        ("all(cows.sold)", TWO_COWS, Unknown(("cows.2.sold",))),
        ("count(cows.sold)", TWO_COWS, Unknown(("cows.2.sold",))),
        ("sum(cows.price) == 0 and all(cows.sold) and not any(cows.sold)", {"cows": "0"}, True),
    ],
)
def test_column(text, answers, expected):
    assert evaluate(text, answers) == expected


@pytest.mark.parametrize(
    ("text", "cause"),
    [
        ("1 / (2 - 2)", "division-by-zero"),
        ("date(2026, 2, 30)", "no-such-date"),
        ("add_months(received, 99999999999999999999)", "no-such-date"),
        ("add_months(received, 0.5)", "not-whole"),
        ("min(cows.price)", "no-rows"),
        (f"{'9' * 60} * {'9' * 60}", "too-many-digits"),
    ],
)
def test_failure_names_the_rule(text, cause):
    edition = build_edition(rules=[{"code": "outer", "value": "inner"}, {"code": "inner", "value": text}])
    with pytest.raises(CalculationFailed) as failed:
        evaluate("outer", {"cows": "0"}, edition)
    assert failed.value.params == {"rule": "inner", "cause": cause}


def test_longest_chain_of_deepest_rules_has_a_value():
    rules = [{"code": f"r{n}", "value": "(1 + " * 19 + (f"r{n - 1}" if n else "0") + ")" * 19} for n in range(200)]
    assert evaluate("r199", edition=build_edition(rules=rules)) == 200 * 19


def test_calculation_stops_at_the_limit_of_operations(monkeypatch):
    monkeypatch.setattr(evaluation, "MAX_OPERATIONS", 400)
    with pytest.raises(CalculationFailed) as failed:
        evaluate("sum(cows.price)", {"cows": "500"})
    assert failed.value.params["cause"] == "too-many-operations"


def test_rule_is_evaluated_only_when_needed():
    edition = build_edition(rules="[{code: broken, value: 1 / 0}, {code: safe, value: 2 if true else broken}]")
    assert evaluate("safe", edition=edition) == 2
