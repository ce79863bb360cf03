"""Validates the amounts in an operator's files: sums in tenge, and multiples of the monthly calculation index.

The checks apply only with the validation context `HANDWRITTEN_FILE_VALIDATION_CONTEXT`. A published edition is read
back as it was stored.
"""

import re
from decimal import Decimal

from pydantic import BeforeValidator, ValidationInfo

from shared.refusal import Refused
from shared.texts.amounts import InvalidAmount, ThousandsMarkInAmount, parse_tenge
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import HANDWRITTEN_FILE_VALIDATION_CONTEXT, YamlFloat

AMBIGUOUS_MULTIPLIER_PATTERN = re.compile(r"\+?[1-9][0-9_]*\.[0-9]{2}0")
"""Matches an ambiguous number such as `1.500`, which may mean 1.5 or 1500. It does not match `1.875`."""


class UnitDoesNotFit(Refused):
    """A number is written with another unit than that of its benefit or rule, such as tenge for a number of MCI."""

    status = 422
    field = "/count"


def _get_number_as_written_in_yaml(value: object) -> object:
    return value.written if isinstance(value, YamlFloat) else value


def _parse_tenge_amount(value: object, info: ValidationInfo) -> object:
    if value is None or info.context is not HANDWRITTEN_FILE_VALIDATION_CONTEXT:
        return value
    written = _get_number_as_written_in_yaml(value)
    try:
        amount = parse_tenge(written)
    except ThousandsMarkInAmount:
        message = "'{written}' is ambiguous: put no point or comma between the thousands, as in 150000 or 150000.50"
        raise ValueError(translate_message(message, written=written)) from None
    except InvalidAmount:
        message = "write a sum in tenge, with at most two digits after the point, such as 150000 or 150000.50"
        raise ValueError(translate_message(message)) from None
    # An edition's digest depends on trailing zeros, and those of a YAML float have never been part of it.
    return Decimal(repr(value)) if isinstance(value, float) else amount


def reject_ambiguous_multiplier(value: object, info: ValidationInfo) -> object:
    written = str(_get_number_as_written_in_yaml(value)).strip()
    if info.context is HANDWRITTEN_FILE_VALIDATION_CONTEXT and AMBIGUOUS_MULTIPLIER_PATTERN.fullmatch(written):
        message = "'{written}' is ambiguous: write {whole} or {fraction}"
        whole, fraction = written.replace(".", ""), written.rstrip("0").rstrip(".")
        raise ValueError(translate_message(message, written=written, whole=whole, fraction=fraction))
    return value


TENGE_AMOUNT_VALIDATOR = BeforeValidator(_parse_tenge_amount)
MULTIPLIER_VALIDATOR = BeforeValidator(reject_ambiguous_multiplier)
