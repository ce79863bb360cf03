"""Translate validation errors into per-field messages in the caller's language."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import Any

from fastapi.exceptions import RequestValidationError

from shared.refusal import Refused
from shared.texts.commands import get_invalid_format_message
from shared.texts.languages import Language
from shared.texts.texts import render_field_error_text, render_problem_text
from shared.web.problem import MAX_REPORTED_FIELD_ERRORS, RequestFieldError


def translate_validation_errors(error: RequestValidationError, language: Language) -> list[RequestFieldError]:
    """Return the location, the error and the fix for the first invalid fields. Submitted values are never echoed."""
    errors = error.errors()[:MAX_REPORTED_FIELD_ERRORS]
    return [
        _translate_error(item, error.body, language)
        for item in errors
        if not _is_caused_by_invalid_list_items(item, errors)
    ]


def list_fields_with_nul(values_by_place: Mapping[str, object], language: Language) -> list[RequestFieldError]:
    """Return errors for the request fields that contain a NUL character, which PostgreSQL cannot store or search for.

    `values_by_place` has the parsed `body`, `query` and `path` of a request.
    """
    errors = (
        _translate_error({"type": "string_with_nul", "loc": location}, values_by_place.get("body"), language)
        for location in _find_texts_with_nul(values_by_place, ())
    )
    return list(islice(errors, MAX_REPORTED_FIELD_ERRORS))


def _find_texts_with_nul(value: object, location: tuple[str | int, ...]) -> Iterator[tuple[str | int, ...]]:
    if isinstance(value, str) and "\0" in value:
        yield location
    elif isinstance(value, Mapping | list):
        for key, inner in value.items() if isinstance(value, Mapping) else enumerate(value):
            yield from _find_texts_with_nul(inner, (*location, key))


def _is_caused_by_invalid_list_items(item: Mapping[str, Any], errors: Sequence[Mapping[str, Any]]) -> bool:
    """Return True if a list is "too short" only because its items are invalid, which is already reported."""
    location = item["loc"]
    return item["type"] == "too_short" and any(
        other is not item and other["loc"][: len(location)] == location for other in errors
    )


def _translate_error(item: Mapping[str, Any], body: object, language: Language) -> RequestFieldError:
    place, *path = item["loc"]
    if item["type"] == "json_invalid":
        path = []
    elif place == "body":
        path = _strip_union_names_from_field_path(path, body, missing=item["type"] == "missing")
    pointer = "".join("/" + str(step).replace("~", "~0").replace("/", "~1") for step in path)
    params = dict(item.get("ctx", {}))
    reason = params.get("error")
    if isinstance(reason, Refused):
        text = render_problem_text(reason.code(), language, reason.params)
        return RequestFieldError(place=place, pointer=pointer, what=text.title, how=text.fix, code=reason.code())
    if "expected" in params:
        params["expected"] = str(params["expected"]).replace(" or ", ", ")
    # the length of a string, not of a list
    is_text_length = item["type"] in ("too_short", "too_long") and isinstance(item["input"], str)
    kind = f"string_{item['type']}" if is_text_length else item["type"]
    if any(re.match(r"\d{4}-", str(params.get(bound))) for bound in ("gt", "ge", "lt", "le")):
        kind = f"date_{kind}"  # pydantic uses the same error types for date bounds as for numbers
    what, how = _get_error_texts(kind, str(path[-1]) if path else "", language, params)
    return RequestFieldError(place=place, pointer=pointer, what=what, how=how)


def _strip_union_names_from_field_path(path: Sequence[str | int], body: object, *, missing: bool) -> list[str | int]:
    """Return a validation error's field path without the union member names that pydantic adds.

    Those names are recognised because they do not appear in the request body. A missing field does not appear there
    either, so pass `missing=True` for such an error to keep the field's name.
    """
    steps: list[str | int] = []
    for index, step in enumerate(path):
        inside = (isinstance(body, Mapping) and step in body) or (isinstance(body, list) and isinstance(step, int))
        if inside:
            body = body[step]  # type: ignore[index]
        if inside or (missing and index == len(path) - 1):
            steps.append(step)
    return steps


PYDANTIC_ERROR_BY_SCHEMA_RULE = {
    "required": ("missing", ""),
    "additionalProperties": ("extra_forbidden", ""),
    "pattern": ("string_pattern_mismatch", "pattern"),
    "minLength": ("string_too_short", "min_length"),
    "maxLength": ("string_too_long", "max_length"),
    "enum": ("enum", "expected"),
    "const": ("enum", "expected"),
}
"""Maps a JSON Schema keyword to the matching pydantic error type and the name of that error's parameter.

For example, `minLength` maps to the error `string_too_short` and its parameter `min_length`.
"""


def list_field_errors_of_refused_request(refused: Refused, language: Language) -> list[RequestFieldError]:
    """Convert a `Refused` exception into per-field errors, at most MAX_REPORTED_FIELD_ERRORS of them.

    The exception may carry further refusals in `other_refusals`. Their field errors are included too.
    """
    return list(islice(_iter_field_errors_of_refused_request(refused, language), MAX_REPORTED_FIELD_ERRORS))


def _iter_field_errors_of_refused_request(refused: Refused, language: Language) -> Iterator[RequestFieldError]:
    for schema_error in refused.schema_violations:
        yield _translate_schema_error(*schema_error, language)
    for pointer, error_type, params in refused.field_faults:
        what, how = render_field_error_text(error_type, language, params)
        yield RequestFieldError(place="body", pointer=pointer, what=what, how=how)
    if refused.field:
        yield describe_refusal_as_field_error(refused, language)
    for other in refused.other_refusals:
        yield from _iter_field_errors_of_refused_request(other, language)


def describe_refusal_as_field_error(refused: Refused, language: Language) -> RequestFieldError:
    """Describe a refusal as an error in the body's field `refused.field`, or in the whole body if that is empty."""
    text = render_problem_text(refused.code(), language, refused.params)
    what = f"{text.title}. {text.detail.rstrip('.')}" if text.detail else text.title
    return RequestFieldError(place="body", pointer=refused.field, what=what, how=text.fix, code=refused.code())


def _translate_schema_error(pointer: str, rule: str, allowed: object, language: Language) -> RequestFieldError:
    kind, name = PYDANTIC_ERROR_BY_SCHEMA_RULE.get(rule, ("value_error", ""))
    what, how = _get_error_texts(kind, pointer.rsplit("/", 1)[-1], language, {name: allowed})
    return RequestFieldError(place="body", pointer=pointer, what=what, how=how)


def _get_error_texts(kind: str, field: str, language: Language, params: Mapping[str, Any]) -> tuple[str, str]:
    """Return two messages for an invalid field: what is wrong, and how to fix it.

    A field with a regex pattern uses its own hint, because users cannot read a regex.
    """
    custom_text = get_invalid_format_message(field, language) if kind == "string_pattern_mismatch" else None
    return (custom_text, custom_text) if custom_text else render_field_error_text(kind, language, params)
