"""The template values with which a contract states its deal: the applicant's answers, their totals and the obligations."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from fractions import Fraction
from typing import Any

from shared.documents.typed_answers import build_typed_answers_values
from shared.documents.values import BilingualText, format_date_in_kazakh_and_russian, to_bilingual_text
from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.display_names import format_time_limit
from shared.procedure.explanation import format_decimal
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.procedure.obligations import GrantFacts, Obligation
from shared.rules.evaluation import CalculationFailed
from shared.rules.expression import Call, Expression, Name
from shared.rules.numbers import round_half_up
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula
from shared.texts.amounts import TENGE_DECIMAL_PLACES


def build_deal_values(
    edition: RegulationEdition, answers: Mapping[str, str], received: date, amount: str
) -> dict[str, Any]:
    """`answers` are the applicant's. Those about the household are left out, because other parties read the contract."""
    procedure = edition.procedure
    shown = {path: text for path, text in answers.items() if path.partition(".")[0] != HOUSEHOLD_ROWS_CODE}
    typed = {path: text for path, text in shown.items() if path != "amount" and procedure.form.is_typed_path(path)}
    calculator = Calculator(edition, shown, received, grant=GrantFacts(Fraction(amount) if amount else None))
    obligations = (_describe_obligation(calculator, obligation) for obligation in procedure.obligations)
    return {
        "answers": shown,
        **build_typed_answers_values(procedure, typed, ()),
        "totals": _describe_totals(calculator),
        "obligations": list(filter(None, obligations)),
    }


def _describe_totals(calculator: Calculator) -> dict[str, dict[str, BilingualText]]:
    """Return the numbers that the rules work out from the answers alone, by code."""
    procedure = calculator.procedure
    totals = {}
    for rule in (rule for rule in procedure.rules if not rule.rows):
        inputs = procedure.rule_set.find_inputs(Formula.of(rule.code, Name(rule.code)))
        if inputs & procedure.form.fields_by_code.keys() and isinstance(
            value := _evaluate(calculator, Name(rule.code)), Fraction
        ):
            number = format_decimal(round_half_up(value, TENGE_DECIMAL_PLACES), "ru")
            totals[rule.code] = {"title": to_bilingual_text(rule.title), "value": {"kk": number, "ru": number}}
    return totals


def _describe_obligation(calculator: Calculator, obligation: Obligation) -> dict[str, Any] | None:
    """Its last day is a date (`day`), or so many `months` `after` the signing or the payment, or else left to the act."""
    applies = _evaluate(calculator, parse_expression(obligation.when)) if obligation.when else True
    if applies is False:
        return None
    values: dict[str, Any] = {
        "title": to_bilingual_text(obligation.title),
        "is_conditional": applies is not True,
        "every": obligation.every,
        "repay_within": obligation.repay_within and to_bilingual_text(format_time_limit(obligation.repay_within)),
    }
    until = parse_expression(obligation.until)
    if isinstance(day := _evaluate(calculator, until), date):
        return values | {"day": format_date_in_kazakh_and_russian(day)}
    match until:
        case Call("add_months", (Name("signed" | "paid" as start), count)):
            if isinstance(months := _evaluate(calculator, count), Fraction):
                return values | {"months": int(months), "after": start}
    return values


def _evaluate(calculator: Calculator, expression: Expression) -> object:
    """Return None for a value that needs a figure, because an operator can correct that after the signing."""
    rules = calculator.procedure.rule_set
    if not any(map(rules.is_figure, rules.find_inputs(Formula.of("deal", expression)))):
        with suppress(CalculationFailed):
            return calculator.evaluate("deal", expression).value
    return None
