"""Find the reference amounts that a legal act uses, such as the monthly calculation index, the years that lack a
value, and values that may be mistyped.
"""

from collections.abc import Iterable
from datetime import date, timedelta
from decimal import Decimal
from functools import cache
from pathlib import Path

from services.intake.regulations.act.refusals import LargeChangeOfFigure
from shared.procedure.act import LegalAct, RegulationEdition
from shared.procedure.expression_places import list_figure_codes
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    find_reference_amount,
    load_reference_amounts,
)
from shared.texts.bundled_yaml import load_bundled_yaml

NEXT_YEAR_AMOUNT_REMINDER_PERIOD = timedelta(days=21)
"""How long before New Year the operator is asked to enter next year's reference amounts, such as the MCI.

The budget law that sets them is published by then.
"""


def list_reference_amount_codes(editions: Iterable[RegulationEdition]) -> list[str]:
    return sorted({code for edition in editions for code in list_figure_codes(edition.procedure)})


def is_figure_quarterly(code: str) -> bool:
    return code in load_reference_amounts() and load_reference_amounts()[code].quarterly


def find_missing_reference_amount_date(
    act: LegalAct, code: str, today: date, entered: OperatorEnteredReferenceAmounts
) -> date | None:
    """Return the first day of the year or quarter that lacks a value for this figure, or None.

    Only the current period is checked, and the next one shortly before it begins.
    """
    needed = (day for day in (today, today + NEXT_YEAR_AMOUNT_REMINDER_PERIOD) if act.in_force.includes_day(day))
    day = next((day for day in needed if not find_reference_amount(code, day, entered)), None)
    return day and date(day.year, day.month - (day.month - 1) % (3 if is_figure_quarterly(code) else 12), 1)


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
