"""Turns pydantic validation errors in an operator's files into translated messages for the file's author."""

import re
from collections.abc import Callable, Iterator
from datetime import date

from pydantic import ValidationError
from pydantic_core import ErrorDetails

from shared.refusal import Refused
from shared.texts.languages import LANGUAGES
from shared.texts.sentences import TranslatedMessage, translate_message
from shared.texts.strict_yaml import YamlKeyPath
from shared.texts.texts import render_problem_text

FIX_HINTS_BY_ERROR_TYPE = {
    "extra_forbidden": "unknown key; correct its spelling or remove it",
    "missing": "add it here",
    "invalid_key": "a comma inside braces starts a new key; write a number without commas, and put a text in quotes",
}
"""Advice for some pydantic error types.

It is appended to the English message, and shown alone in the other languages.
"""
OUT_OF_RANGE_MESSAGE = "the value is too short, too long or out of range"
MESSAGES_BY_ERROR_TYPE = {
    "literal_error": "write one of: {expected}",
    "enum": "write one of: {expected}",
    "string_type": "write a text here, in quotes if it begins with a digit",
    **dict.fromkeys(("date_type", "date_parsing", "date_from_datetime_parsing"), "write a date, such as 2031-02-01"),
    **dict.fromkeys(("datetime_type", "datetime_parsing"), "write a date and time, such as 2031-02-01 09:00:00"),
    **dict.fromkeys(("model_type", "dict_type"), "write a mapping with its own fields here"),
    **dict.fromkeys(("tuple_type", "list_type"), "write a list here"),
    **dict.fromkeys(("int_type", "int_parsing", "int_from_float"), "write a whole number here"),
    **dict.fromkeys(("decimal_type", "decimal_parsing"), "write a number here, a fraction with a point: 21.5"),
    "date_from_datetime_inexact": "write a date, such as 2031-02-01",
    **dict.fromkeys(("too_short", "too_long", "string_too_short", "string_too_long"), OUT_OF_RANGE_MESSAGE),
    **dict.fromkeys(("greater_than", "greater_than_equal", "less_than", "less_than_equal"), OUT_OF_RANGE_MESSAGE),
}
"""Messages that replace pydantic's English ones in Kazakh and Russian, by pydantic error type."""
ERROR_TYPES_WITH_UNHELPFUL_PYDANTIC_MESSAGE = (
    "date_type",
    "date_parsing",
    "date_from_datetime_parsing",
    "date_from_datetime_inexact",
    "invalid_key",
    "model_type",
    "dict_type",
)
"""The pydantic error types whose messages are replaced even in English, because they suggest no fix."""
ErrorDescriber = Callable[[ErrorDetails], TranslatedMessage | None]
"""A function that returns a custom message for a validation error, or None to use the default message."""


def describe_validation_errors(
    error: ValidationError, describe: ErrorDescriber | None
) -> Iterator[tuple[YamlKeyPath, TranslatedMessage]]:
    """Yield the key path and the message of each validation error.

    Skip a "list too short" error if an item of that list is invalid, because that item is the cause.
    """
    errors = error.errors()
    for e in errors:
        other_locs = (other["loc"] for other in errors if other is not e)
        if e["type"] != "too_short" or not any(loc[: len(e["loc"])] == e["loc"] for loc in other_locs):
            key_path = tuple(_format_yaml_key(step) for step in e["loc"] if step != "[key]")
            yield key_path, (describe(e) if describe else None) or _describe_validation_error(e)


def _format_yaml_key(step: str | int) -> str | int:
    """Return a YAML key as the author wrote it, turning pydantic's `datetime.date(...)` text back into an ISO date."""
    match = re.fullmatch(r"datetime\.date\((\d+), (\d+), (\d+)\)", str(step))
    return date(*map(int, match.groups())).isoformat() if match else step


def _describe_validation_error(e: ErrorDetails) -> TranslatedMessage:
    context = e.get("ctx", {})
    if isinstance(refused := context.get("error"), Refused):
        texts = {language: render_problem_text(refused.code(), language, refused.params) for language in LANGUAGES}
        return TranslatedMessage(**{language: f"{text.title}. {text.fix}" for language, text in texts.items()})
    custom_message = context.get("what") or next(iter(getattr(refused, "args", ())), None)
    if isinstance(custom_message, TranslatedMessage):
        return custom_message
    hint = FIX_HINTS_BY_ERROR_TYPE.get(e["type"])
    translated = translate_message(
        hint or MESSAGES_BY_ERROR_TYPE.get(e["type"], "this value has the wrong format"),
        **_extract_allowed_values(context),
    )
    if e["type"] in ERROR_TYPES_WITH_UNHELPFUL_PYDANTIC_MESSAGE:
        return translated
    return TranslatedMessage(
        e["msg"].removeprefix("Value error, ") + (f": {hint}" if hint else ""), translated.kk, translated.ru
    )


def _extract_allowed_values(context: dict[str, object]) -> dict[str, object]:
    """Extract the allowed values from pydantic's English error text, for use in a translated error message."""
    return {"expected": str(context["expected"]).replace(" or ", ", ")} if "expected" in context else {}
