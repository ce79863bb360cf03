"""Compares the numbers in a report with what the recipient has promised."""

from collections.abc import Mapping
from contextlib import suppress
from decimal import Decimal
from fractions import Fraction

from services.intake.cases.obligation.schemas import PromisedNumber
from shared.case.case import Case
from shared.case.obligations.grant import collect_answers_of_grant, create_obligation_calculator
from shared.procedure.answer_tables import format_answer
from shared.procedure.calculation import CALCULATION_FAILURES
from shared.procedure.calculator import Calculator
from shared.procedure.display_names import get_custom_display_names
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.form_fields import NUMBER_TYPES
from shared.rules.expression import Name
from shared.rules.numbers import round_half_up
from shared.texts.amounts import TENGE_DECIMAL_PLACES
from shared.texts.languages import Language


def compare_with_promises(
    case: Case, reported: Mapping[str, str], figures: OperatorEnteredReferenceAmounts, language: Language
) -> dict[str, PromisedNumber]:
    """Return the promises by the code of the report's field."""
    names = get_custom_display_names(case.edition).promised
    calculator = create_obligation_calculator(case, collect_answers_of_grant(case), figures)
    promises = {}
    for field in case.procedure.form.fields:
        is_compared = field.code in names and field.type in NUMBER_TYPES and reported.get(field.code)
        if is_compared and (value := _find_number(calculator, names[field.code])) is not None:
            promised = round_half_up(value, 0 if field.type == "integer" else TENGE_DECIMAL_PLACES)
            promises[field.code] = PromisedNumber(
                value=format_answer(field, f"{promised:f}", language),
                is_missed=Decimal(reported[field.code]) < promised,
            )
    return promises


def _find_number(calculator: Calculator, name: str) -> Fraction | None:
    """A copy of a template may keep a name in its `words.yaml` that its procedure no longer has."""
    procedure = calculator.procedure
    known = {"granted", *(one.code for one in procedure.form.fields), *(r.code for r in procedure.rules if not r.rows)}
    with suppress(*CALCULATION_FAILURES):
        if name in known and isinstance(value := calculator.evaluate(name, Name(name)).value, Fraction):
            return value
    return None
