"""The type of a YAML key that holds an expression. It refuses numbers and dates that would be read as something else.

The checks apply only to a file that a person wrote. A published edition is read back as it was stored.
"""

import re
from datetime import date
from typing import Annotated

from pydantic import BeforeValidator, ValidationInfo

from shared.procedure.amounts import reject_ambiguous_multiplier
from shared.rules.parsing import MAX_EXPRESSION_LENGTH
from shared.texts.sentences import translate_message
from shared.texts.strict_yaml import HANDWRITTEN_FILE_VALIDATION_CONTEXT, YamlFloat

_DATE_PATTERN = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9]{1,2}\.[0-9]{1,2}\.[0-9]{4}")
_TOKEN_PATTERN = re.compile(
    r""""[^"]*"|'[^']*'|(?P<opens>\bdate *\(|[(\[])|(?P<closes>[)\]])"""
    rf"|(?P<number>{_DATE_PATTERN.pattern}|[0-9][0-9.]*(,[0-9][0-9.]*)*)|\w+"
)


def write_scalar_as_text(value: object) -> object:
    """Return a number, a date or a yes-no value that stood in YAML without quotes as text."""
    if isinstance(value, YamlFloat):
        return value.written
    return str(value).lower() if isinstance(value, bool | int | date) else value


def _read_expression(value: object, info: ValidationInfo) -> object:
    if info.context is not HANDWRITTEN_FILE_VALIDATION_CONTEXT:
        return value
    text = write_scalar_as_text(value)
    if isinstance(text, str):
        _check_numbers(text[:MAX_EXPRESSION_LENGTH], info)
    return text


def _check_numbers(text: str, info: ValidationInfo) -> None:
    """`min(pay, 150,000)` would be zero, and `2026-10-10` would be 2006. A list or `date` needs no spaces."""
    brackets = ["("]
    for token in _TOKEN_PATTERN.finditer(text):
        if token["opens"]:
            brackets.append(token["opens"])
        elif token["closes"] and len(brackets) > 1:
            brackets.pop()
        elif written := token["number"]:
            if _DATE_PATTERN.fullmatch(written):
                message = "'{written}' is not a date in an expression; write it as date(year, month, day)"
                raise ValueError(translate_message(message, written=written))
            if "," in written and brackets[-1] == "(":
                message = "'{written}' is ambiguous: write a number as 1.5 or 150000, and a space after a comma between values"
                raise ValueError(translate_message(message, written=written))
            for number in written.split(","):
                reject_ambiguous_multiplier(number, info)


ExpressionText = Annotated[str, BeforeValidator(_read_expression, json_schema_input_type=str | bool | float)]
