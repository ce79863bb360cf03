"""Lets an applicant leave out the requested sum if its ceiling follows from their own answers, such as a budget's total.

The application then asks for that ceiling.
"""

from contextlib import suppress
from typing import Any

from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.figures import ReferenceAmountNotSet
from shared.procedure.stated_amounts import find_amount_in_tenge
from shared.rules.evaluation import CalculationFailed, Unknown
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


def has_default_sum(edition: RegulationEdition) -> bool:
    """An optional sum has no default, because leaving it out means that no money is asked for."""
    asks = edition.procedure.asks
    if asks and asks.amount and "amount" in edition.procedure.form.project.get("required", ()):
        with suppress(CalculationFailed, ReferenceAmountNotSet):
            without_answers = Calculator(edition, {}, edition.act.in_force.since)
            return isinstance(without_answers.calculate_tenge("asks", asks), Unknown)
    return False


def calculate_default_sum(calculator: Calculator) -> str | None:
    """Return the sum as an answer of the form, or None if the calculator's answers give none."""
    most = find_amount_in_tenge(calculator, calculator.procedure.asks)
    return f"{most:.2f}".removesuffix(".00") if most else None


def make_sum_optional(form: dict[str, Any], edition: RegulationEdition, language: Language) -> dict[str, Any]:
    """Return the application's form with the sum last, after the answers from which its default follows."""
    if not has_default_sum(edition):
        return form
    properties = dict(form["properties"])
    amount = properties.pop("amount")
    hint = f"{get_display_name_for_code('giving', 'sum-may-be-empty', language)} {amount.get('description', '')}"
    return form | {
        "required": [name for name in form["required"] if name != "amount"],
        "properties": properties | {"amount": amount | {"description": hint.strip()}},
    }
