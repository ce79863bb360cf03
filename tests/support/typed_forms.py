"""Fills in the typed fields of a command's `form`, as a frontend would read them."""

from typing import Any

Json = dict[str, Any]
SAMPLE_BY_FORMAT = {"date": "2020-01-15", "money": "30000", "decimal": "1", "digits": "900101300017"}


def fill_typed_fields(group: Json, prefix: str = "", outer: Json | None = None) -> dict[str, str]:
    """Return answers by path: the prefilled ones, and a sample for each other field that is asked."""
    answers, known = dict[str, str](), dict(outer or {})
    for code, field in group["properties"].items():
        condition = field.get("asked_if")
        if not field.get("typed") or (condition and known.get(condition["field"]) not in condition["values"]):
            continue
        if field.get("format") == "rows":
            answers |= _fill_rows(code, field, known)
        elif "default" in field or not field.get("may_be_empty"):
            sample = (
                field["oneOf"][0]["const"] if "oneOf" in field else SAMPLE_BY_FORMAT.get(field.get("format"), "Text")
            )
            answers[prefix + code] = known[code] = field.get("default", sample)
    return answers


def _fill_rows(code: str, field: Json, known: Json) -> dict[str, str]:
    stored, answers = field.get("default", {}), dict[str, str]()
    rows = field.get("existing_rows") or [field["columns"]] * int(stored.get("", field["min_rows"]))
    for number, row in enumerate(rows, 1):
        columns = {
            name: column | ({"default": stored[f"{number}.{name}"]} if f"{number}.{name}" in stored else {})
            for name, column in row["properties"].items()
        }
        answers |= fill_typed_fields({"properties": columns}, f"{code}.{number}.", known)
    return answers
