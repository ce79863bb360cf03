"""Find the reference amounts that a legal act uses, such as the monthly calculation index, the years that lack a
value, and values that may be mistyped.
"""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from decimal import Decimal
from functools import cache
from pathlib import Path

from services.intake.regulations.act.refusals import LargeChangeOfFigure
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    find_reference_amount,
    load_reference_amounts,
)
from shared.procedure.format import Procedure
from shared.texts.bundled_yaml import load_bundled_yaml

NEXT_YEAR_AMOUNT_REMINDER_PERIOD = timedelta(days=21)
"""How long before New Year the operator is asked to enter next year's reference amounts, such as the MCI.

The budget law that sets them is published by then.
"""


def list_reference_amount_codes(editions: Iterable[RegulationEdition]) -> list[str]:
    return sorted({code for edition in editions for code in _iter_reference_amount_codes(edition.procedure)})


def _iter_reference_amount_codes(procedure: Procedure) -> Iterator[str]:
    if procedure.gives and any(benefit.mci for benefit in procedure.gives.what):
        yield MONTHLY_CALCULATION_INDEX_CODE
    if any(amount and amount.mci for amount in (procedure.asks, procedure.fee)):
        yield MONTHLY_CALCULATION_INDEX_CODE
    if procedure.means:
        yield procedure.means.at_most.of


def find_missing_reference_amount_date(
    act: LegalAct, code: str, today: date, entered: OperatorEnteredReferenceAmounts
) -> date | None:
    """Return 1 January of the year that lacks a value for this reference amount (such as the MCI), or None.

    Only the current year is checked, and the next year shortly before it begins.
    """
    needed = (day for day in (today, today + NEXT_YEAR_AMOUNT_REMINDER_PERIOD) if act.in_force.includes_day(day))
    return next((date(day.year, 1, 1) for day in needed if not find_reference_amount(code, day, entered)), None)


def find_previous_value(code: str, day: date, entered: OperatorEnteredReferenceAmounts) -> Decimal | None:
    """Return the value in tenge that a new one from this day would follow or replace, even if it has expired.

    For a day before the first known value, return that value.
    """
    history = load_reference_amounts().get(code)
    values = {**(history.since if history else {}), **entered.get(code, {})}
    since = max((first for first in values if first <= day), default=min(values, default=None))
    return values[since].tenge if since else None


def require_small_change(previous: Decimal | None, tenge: Decimal) -> None:
    if previous and abs(tenge - previous) * 100 > previous * _load_largest_unconfirmed_change_percent():
        raise LargeChangeOfFigure(previous=f"{previous:.2f}", tenge=f"{tenge:.2f}")


@cache
def _load_largest_unconfirmed_change_percent() -> int:
    return int(load_bundled_yaml(Path(__file__).with_suffix(".yaml"))["largest_unconfirmed_change_percent"]["value"])
