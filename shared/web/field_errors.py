"""What pydantic says of a request, told field by field in the caller's language."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from fastapi.exceptions import RequestValidationError

from shared.refusal import Refused
from shared.texts.commands import invalid_format_message
from shared.texts.languages import Language
from shared.texts.texts import field_error_text, problem_text
from shared.web.problem import FieldProblem


def translate_validation_errors(error: RequestValidationError, language: Language) -> list[FieldProblem]:
    """Every wrong field with its place, what is wrong and how to mend it; values aren't repeated."""
    errors = error.errors()
    return [_translate_error(item, error.body, language) for item in errors if not _is_secondary_error(item, errors)]


def _is_secondary_error(item: Mapping[str, Any], errors: Sequence[Mapping[str, Any]]) -> bool:
    """A list counts as too short when what it holds is wrong: that is told already."""
    location = item["loc"]
    return item["type"] == "too_short" and any(
        other is not item and other["loc"][: len(location)] == location for other in errors
    )


def _translate_error(item: Mapping[str, Any], body: object, language: Language) -> FieldProblem:
    place, *path = item["loc"]
    if item["type"] == "json_invalid":
        path = []
    elif place == "body":
        path = _strip_union_tags(path, body, missing=item["type"] == "missing")
    pointer = "".join("/" + str(step).replace("~", "~0").replace("/", "~1") for step in path)
    params = dict(item.get("ctx", {}))
    reason = params.get("error")
    if isinstance(reason, Refused):
        text = problem_text(reason.code(), language, reason.params)
        return FieldProblem(place=place, pointer=pointer, what=text.title, how=text.fix, code=reason.code())
    if "expected" in params:
        params["expected"] = str(params["expected"]).replace(" or ", ", ")
    is_text_length = item["type"] in ("too_short", "too_long") and isinstance(
        item["input"], str
    )  # of a text, not of a list
    kind = f"string_{item['type']}" if is_text_length else item["type"]
    if any(re.match(r"\d{4}-", str(params.get(bound))) for bound in ("gt", "ge", "lt", "le")):
        kind = f"date_{kind}"  # pydantic calls the bounds of days as those of numbers
    what, how = _get_error_texts(kind, str(path[-1]) if path else "", language, params)
    return FieldProblem(place=place, pointer=pointer, what=what, how=how)


def _strip_union_tags(path: Sequence[str | int], body: object, *, missing: bool) -> list[str | int]:
    """The path as it runs through the body: pydantic also names the members of unions, which no body contains. At its end may be
    a field that is `missing`."""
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
"""What pydantic calls an error of a JSON Schema, and what the rule allows."""


def list_refused_fields(refused: Refused, language: Language) -> list[FieldProblem]:
    """The fields that a rule refuses, and those that are refused with them."""
    schema_problems = [_translate_schema_error(*schema_error, language) for schema_error in refused.schema_violations]
    if refused.field:
        text = problem_text(refused.code(), language, refused.params)
        what = f"{text.title}. {text.detail.rstrip('.')}" if text.detail else text.title
        schema_problems.append(
            FieldProblem(place="body", pointer=refused.field, what=what, how=text.fix, code=refused.code())
        )
    return schema_problems + [
        problem for other in refused.other_refusals for problem in list_refused_fields(other, language)
    ]


def _translate_schema_error(pointer: str, rule: str, allowed: object, language: Language) -> FieldProblem:
    kind, name = PYDANTIC_ERROR_BY_SCHEMA_RULE.get(rule, ("value_error", ""))
    what, how = _get_error_texts(kind, pointer.rsplit("/", 1)[-1], language, {name: allowed})
    return FieldProblem(place="body", pointer=pointer, what=what, how=how)


def _get_error_texts(kind: str, field: str, language: Language, params: Mapping[str, Any]) -> tuple[str, str]:
    """What is wrong and how to mend it. Nobody reads a pattern: a field that has one says itself how it is written."""
    custom_text = invalid_format_message(field, language) if kind == "string_pattern_mismatch" else None
    return (custom_text, custom_text) if custom_text else field_error_text(kind, language, params)
