"""Fills in any command's form from its JSON Schema, either plainly or with random variations."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from random import Random
from typing import Any

from tests.simulation.office import Json
from tests.simulation.typed_fields import choose_typed_answers, fill_typed_fields, has_typed_fields

PEOPLE = ("person-1", "person-2", "person-3")
RELATIVES = ("person-2", "person-3", "person-4")
"""Families share these members, two of whom also apply."""
SUMS = ("1000", "20000", "200000", "600000", "1000000")
SMALLEST_SUM = "0.01"
COUNTS = ("10", "40", "70", "100")
LARGEST_GRANT = {"what": "hardship", "count": "300"}
"""After the MCI was lowered, a successor may need more than any of `COUNTS` to reach its old sum."""
STATED_SUMS = [{"departure_sum": str(tenge)} for tenge in range(10_000, 200_000, 10_000)]
"""Between a successor's old sum and what the budget has left, there may be none of `SUMS`."""
EXTENSIONS = [{"until": f"day+{days}"} for days in (300, 900)]
"""An obligation's new day must follow its present one, which is later than any day of the history."""
NEVER_FILLED = {"signature", "at", "same_person", "same_people", "happened_on", "cash"}
CONFIRMED_SUMS = {"difference_confirmed", "total_confirmed"}
UUID_PATTERN = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
PLAIN_VALUE_BY_FIELD = {
    "project.amount": "600000",
    "amount": "20000000",
    "count": "40",
    "starts_at": "soon",
    "beyond_calculation": False,
}
MAX_INTEGER = 10
MAX_NAMED_EXPERTS = 2
"""The others can replace those who declare a conflict of interest. Nobody is hired during a history."""
VARIATION_CHANCE = 0.75
OPTIONAL_FIELD_CHANCE = 0.3


def list_choices(schema: Json) -> list[Any]:
    return [option["const"] for option in schema.get("oneOf", ())]


def fill_plainly(schema: Json, enter: Json, path: str = "") -> Any:
    """Return what an official would most likely enter, except where `enter` has a value.

    The result still holds names such as `person-1`, `account-2`, `day-3` or `scan`.
    """
    if path == "household" and path in enter:
        return [{"number": person, "name": "Text"} for person in enter[path]]
    if path in enter:
        return _find_choice(schema, enter[path])
    if "const" in schema or "default" in schema:
        return schema.get("const", schema.get("default"))
    if schema.get("format") == "documents":
        return _fill_documents(schema)
    if choices := list_choices(schema):
        return PLAIN_VALUE_BY_FIELD.get(path, choices[0])
    if has_typed_fields(schema):
        untyped = {name: inner for name, inner in schema["properties"].items() if not inner.get("typed")}
        return fill_plainly(schema | {"properties": untyped}, enter, path) | fill_typed_fields(schema, enter, path)
    if "properties" in schema:
        return {
            name: fill_plainly(inner, enter, inner_path)
            for name, inner, inner_path in _iter_fields(schema, path)
            if _is_required(schema, name)
            or name in CONFIRMED_SUMS
            or any(f"{given}.".startswith(f"{inner_path}.") for given in enter)
        }
    if schema.get("type") == "array":
        return _fill_list(schema, path)
    return PLAIN_VALUE_BY_FIELD.get(path) or _fill_single_value(schema, path.rpartition(".")[2])


def _iter_fields(schema: Json, path: str) -> Iterator[tuple[str, Json, str]]:
    return ((name, inner, f"{path}.{name}".lstrip(".")) for name, inner in schema["properties"].items())


def _is_required(schema: Json, name: str) -> bool:
    is_account = name == "iban" and "cash" in schema["properties"]
    is_family = name == "household" and "answers" in schema["properties"]
    return name in schema.get("required", ()) or "const" in schema["properties"][name] or is_account or is_family


def _find_choice(schema: Json, value: Any) -> Any:
    """`#2` means the third choice. It stands for an id, which another run of the history may not have."""
    if isinstance(value, list):
        return [_find_choice(schema.get("items", {}), entry) for entry in value]
    choices = list_choices(schema)
    return choices[int(value[1:]) % len(choices)] if choices and str(value).startswith("#") else value


def _fill_documents(schema: Json) -> Any:
    options = schema["items"]["oneOf"]
    codes = [option["const"] for option in options if option["needed"]] or [options[0]["const"]]
    if schema["type"] == "object":
        return dict.fromkeys(codes, "uploaded-scan")
    if schema.get("digests"):
        return ["uploaded-scan"]
    return [
        {"code": code} | ({"sheets": "sheets"} if schema.get("paper", True) else {"digest": "uploaded-scan"})
        for code in codes
    ]


def _fill_list(schema: Json, path: str) -> list[Any]:
    if schema.get("format") == "people":
        return []
    if path == "experts":
        return list_choices(schema["items"])[:MAX_NAMED_EXPERTS]
    return list_choices(schema["items"]) or [fill_plainly(schema["items"], {}, path)]


def _fill_single_value(schema: Json, name: str) -> Any:
    if schema.get("type") == "boolean":
        return True
    if schema.get("type") == "integer":
        return min(schema.get("maximum", 1), MAX_INTEGER)
    if schema.get("format") == "file":
        return "table" if ".csv" in schema.get("accept", ()) else "scan"
    if name in ("iban", "account"):
        return "account-1"
    by_format = {
        "date": "day+0",
        "date-time": "now",
        "digits": "person-1",
        "money": "1000",
        "tel": "+77015550123",
        "email": "aliya@example.kz",
    }
    return by_format.get(schema.get("format", ""), "Text")


@dataclass
class Variations:
    """Chooses inputs that differ from the plain ones. `days` holds the offsets of the days on which something happened."""

    random: Random
    days: list[int]

    def choose(self, schema: Json, path: str = "") -> Json:
        """Return the `enter` of a move."""
        if "const" in schema or schema.get("format") in ("documents", "people", "file"):
            return {}
        if has_typed_fields(schema):
            return choose_typed_answers(self.random, path)
        if "properties" not in schema:
            value = self._choose_value(schema, path.rpartition(".")[2])
            return {} if value is None else {path: value}
        enter: Json = {}
        for name, inner, inner_path in _iter_fields(schema, path):
            if name in NEVER_FILLED or "const" in inner:
                continue
            if _is_required(schema, name):
                enter |= self.choose(inner, inner_path) if self.random.random() < VARIATION_CHANCE else {}
            elif self.random.random() < OPTIONAL_FIELD_CHANCE:
                enter |= self.choose(inner, inner_path) or {inner_path: fill_plainly(inner, {}, inner_path)}
        return enter

    def _choose_value(self, schema: Json, name: str) -> Any:
        choose = self.random.choice
        if choices := _name_choices(schema):
            return choose(choices)
        if schema.get("type") == "array":
            choices = _name_choices(schema["items"])
            most = MAX_NAMED_EXPERTS if name == "experts" else len(choices)
            return self.random.sample(choices, self.random.randint(1, most)) if choices else None
        if schema.get("type") == "boolean":
            return choose((True, False))
        if schema.get("type") == "integer":
            return self.random.randint(schema.get("minimum", 0), min(schema.get("maximum", 5), MAX_INTEGER))
        if schema.get("format") == "date":
            return f"day{choose(self.days) + choose((-30, -1, -1, 0, 0, 0, 1)):+d}"
        if schema.get("format") == "digits":
            return choose(PEOPLE)
        if name in ("iban", "account"):
            return f"account-{self.random.randint(2, 9)}"
        if name == "reference":
            return f"PP-{self.random.randint(1, 9)}"
        if name == "count":
            return choose(COUNTS)
        return choose((SMALLEST_SUM, *SUMS)) if name == "amount" or schema.get("format") == "money" else None


def _name_choices(schema: Json) -> list[Any]:
    choices = list_choices(schema)
    return [f"#{index}" if UUID_PATTERN.search(str(choice)) else choice for index, choice in enumerate(choices)]
