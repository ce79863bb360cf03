"""Reference amounts ("figures") that the law sets for a period, such as the monthly calculation index (MCI).

Amounts are exact decimals in tenge, never floats. An event stores the reference amount that it was calculated with, so
a new value does not change past decisions.
"""

import os
from collections.abc import Collection, Mapping
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from functools import cache
from pathlib import Path
from typing import Annotated

from pydantic import BeforeValidator, Field

from shared.operator_files import RegulationFileFault, build_fault_with_line_from_file, load_operator_yaml_file
from shared.procedure.amounts import TENGE_AMOUNT_VALIDATOR
from shared.procedure.basics import Code, RegulationModel, TrilingualName
from shared.procedure.validation_messages import describe_regulation_error
from shared.refusal import Refused
from shared.rules.functions import find_end_of_period
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import translate_message

BUILT_IN_REFERENCE_AMOUNTS_FILE = Path(__file__).parents[1] / "regulations/figures.yaml"
ONE_TIYN_IN_TENGE = Decimal("0.01")


def _expand_to_all_languages(value: object) -> object:
    """Use one plain string for all three languages, because an operator may cite the legal source in only one
    language.
    """
    return dict.fromkeys(LANGUAGES, value) if isinstance(value, str) else value


class ReferenceAmount(RegulationModel):
    """One value of a reference amount set by law (such as the monthly calculation index), in tenge, with its legal
    source.
    """

    tenge: Annotated[Decimal, Field(gt=0, decimal_places=2), TENGE_AMOUNT_VALIDATOR]
    source: Annotated[TrilingualName, BeforeValidator(_expand_to_all_languages)]
    assumed: bool = False


class ReferenceAmountHistory(RegulationModel):
    """The values of one reference amount, such as the monthly calculation index, over time.

    - `since`: the values, keyed by the first day on which each applies.
    - `yearly`, `quarterly`: each value expires at the end of its year, or of its quarter.
    - `elsewhere`: set if this amount applies to one region only. It is the code of the amount that replaces this one
      when the legal act is copied for another region.
    """

    title: TrilingualName
    since: dict[date, ReferenceAmount] = Field(default_factory=dict)
    yearly: bool = False
    quarterly: bool = False
    elsewhere: str | None = None

    def find_last_valid_day(self, since: date) -> date:
        """Return the day after which a value that applies from `since` has expired."""
        period = "quarter" if self.quarterly else "year" if self.yearly else None
        return find_end_of_period(since, period) if period and since.year < date.max.year else date.max


OperatorEnteredReferenceAmounts = Mapping[str, Mapping[date, ReferenceAmount]]
"""The reference amounts (such as the MCI) that the operator entered for a legal act, by code and first valid day."""


class ReferenceAmountNotSet(Refused, code="missing-figure"):
    """A reference amount, such as the monthly calculation index, has no value entered for that day yet."""

    is_temporary = True
    param_names = ("figure", "day")


def get_reference_amount(
    code: str, day: date, entered: OperatorEnteredReferenceAmounts | None = None
) -> ReferenceAmount:
    """Return the value that a reference amount, such as the MCI, had on this day.

    Raise ReferenceAmountNotSet if there is none.
    """
    if (history := load_reference_amounts().get(code)) is None:
        raise ReferenceAmountNotSet(figure=code, day=day)
    latest = find_latest_reference_amount(code, day, entered)
    if latest is None or history.find_last_valid_day(latest[0]) < day:
        raise ReferenceAmountNotSet(figure=history.title, day=day)
    return latest[1]


def find_latest_reference_amount(
    code: str, day: date, entered: OperatorEnteredReferenceAmounts | None
) -> tuple[date, ReferenceAmount] | None:
    """Return the last value that began on or before this day, even if it has expired, with its first day."""
    history = load_reference_amounts().get(code)
    values = {**(history.since if history else {}), **(entered or {}).get(code, {})}
    since = max((first for first in values if first <= day), default=None)
    return None if since is None else (since, values[since])


def find_reference_amount(code: str, day: date, entered: OperatorEnteredReferenceAmounts) -> ReferenceAmount | None:
    """Return the value that a reference amount had on this day, or None if it is not entered."""
    try:
        return get_reference_amount(code, day, entered)
    except ReferenceAmountNotSet:
        return None


def get_reference_amount_title(code: str) -> TrilingualName:
    """Return the title of a reference amount such as the MCI.

    Return its code if the operator's file that defined it no longer exists.
    """
    return (
        load_reference_amounts()[code].title
        if code in load_reference_amounts()
        else TrilingualName(kk=code, ru=code, en=code)
    )


def translate_reference_amount_source(code: str, english_source: str) -> TrilingualName:
    """Return the legal source of a reference amount in all languages, given the English name that events store."""
    values = load_reference_amounts()[code].since.values() if code in load_reference_amounts() else ()
    return next(
        (value.source for value in values if value.source.en == english_source),
        TrilingualName(kk=english_source, ru=english_source, en=english_source),
    )


def load_reference_amounts() -> dict[str, ReferenceAmountHistory]:
    """Return all reference amounts (such as the MCI) by code, built-in and from the operator's file.

    Raise InvalidRegulation if a file is invalid.
    """
    return _load_merged_reference_amounts(os.environ.get("REGLAMENT_FIGURES", ""))


def find_unknown_reference_amounts(used_codes: Collection[str]) -> list[RegulationFileFault]:
    """Return a warning for each code in the operator's file of reference amounts that is neither built in nor in `used_codes`.

    Such a code is probably misspelt, such as `mrp` for `mci`. It is not an error, because an act that uses it may be
    published later.
    """
    if not (operator_file := os.environ.get("REGLAMENT_FIGURES")):
        return []
    path, built_in = Path(operator_file), _load_merged_reference_amounts("")
    message = translate_message(
        "no built-in figure has this code, so it counts only for an act that names it; if you meant one of {known}, correct it",
        known=", ".join(built_in),
    )
    unknown = (code for code in load_reference_amounts() if code not in built_in and code not in used_codes)
    return [build_fault_with_line_from_file(path, (code,), message) for code in unknown]


@cache
def _load_merged_reference_amounts(operator_file: str) -> dict[str, ReferenceAmountHistory]:
    merged = _read_reference_amounts_file(BUILT_IN_REFERENCE_AMOUNTS_FILE)
    for code, override in (_read_reference_amounts_file(Path(operator_file)) if operator_file else {}).items():
        base = merged.get(code, override)
        merged[code] = base.model_copy(update={"title": override.title, "since": base.since | override.since})
    return merged


def _read_reference_amounts_file(path: Path) -> dict[str, ReferenceAmountHistory]:
    return load_operator_yaml_file(path, dict[Code, ReferenceAmountHistory], describe_regulation_error)


def round_to_tiyn(amount: Decimal) -> Decimal:
    """Round an amount to whole tiyn (0.01 tenge), rounding halves up."""
    return amount.quantize(ONE_TIYN_IN_TENGE, ROUND_HALF_UP)
