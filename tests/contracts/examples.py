"""Load an integration event's example, and validate an event against its schema."""

import json
from typing import Any

from jsonschema import Draft202012Validator

from shared.contracts.common import PublicFact
from shared.contracts.schema import EXAMPLES, file_name
from tests.contracts.compatibility import Schema


def load_example(event: type[PublicFact]) -> dict[str, Any]:
    parsed: dict[str, Any] = json.loads((EXAMPLES / file_name(event)).read_text())
    return parsed


def validate(instance: object, against: Schema) -> None:
    Draft202012Validator(against, format_checker=Draft202012Validator.FORMAT_CHECKER).validate(instance)
