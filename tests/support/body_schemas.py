"""Checks a request's body against the schema that its available command offers."""

from typing import Any

from jsonschema import Draft202012Validator, FormatChecker

FORMAT_CHECKER = FormatChecker(["date", "uuid"])
"""`date-time` is left out, because the routes also accept a time without seconds, as a form's default has it."""


def find_body_violations(command: dict[str, Any], body: object) -> list[str]:
    validator = Draft202012Validator(command["body_schema"], format_checker=FORMAT_CHECKER)
    return [f"{error.json_path}: {error.message[:300]}" for error in validator.iter_errors(body)]
