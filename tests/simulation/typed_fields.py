"""Fills in a form's typed fields. A move's `enter` names a column without its row."""

from random import Random

from tests.simulation.office import Json

VARIATIONS = {
    "income": ("0", "20000", "50000.50", "100000", "400000"),
    "born": ("1984-03-12", "2019-12-20", "2020-01-20", "2025-12-15"),
}
PLAIN_ANSWER_BY_FORMAT = {"date": "1984-03-12", "money": "10000"}
PLAIN_ANSWER_BY_CODE = {
    **dict.fromkeys(("project_months", "jobs", "jobs_created"), "1"),
    "item": "Text",
    "from_grant": "1000000",
    "own_funds": "250000",
}


def has_typed_fields(schema: Json) -> bool:
    return any(field.get("typed") for field in schema.get("properties", {}).values()) and "ordered" in schema


def choose_typed_answers(random: Random, path: str) -> Json:
    return {f"{path}.{name}": random.choice(values) for name, values in VARIATIONS.items() if random.random() < 0.6}


def fill_typed_fields(group: Json, enter: Json, path: str) -> Json:
    """Return the answers by path. The entered ones go to the last row."""
    entered = {name.removeprefix(f"{path}."): value for name, value in enter.items() if name.startswith(f"{path}.")}
    fields = {code: field for code, field in group["properties"].items() if field.get("typed")}
    answers = _fill_row({code: field for code, field in fields.items() if field.get("format") != "rows"}, entered)
    for code, field in fields.items():
        if field.get("format") == "rows":
            stored = field.get("default", {})
            count = len(enter["household"]) + 1 if "household" in enter else int(stored.get("") or 1)
            rows = field.get("existing_rows") or [field["columns"]] * count
            for number, row in enumerate(rows, 1):
                known = {column: stored.get(f"{number}.{column}") for column in row["properties"]}
                cells = _fill_row(row["properties"], known | (entered if number == len(rows) else {}))
                answers |= {f"{code}.{number}.{column}": text for column, text in cells.items()}
    return answers


def _fill_row(fields: Json, known: Json) -> Json:
    answers: Json = {}
    for code, field in fields.items():
        if (condition := field.get("asked_if")) is None or answers.get(condition["field"]) in condition["values"]:
            answers[code] = known.get(code) or field.get("default") or _get_plain_answer(code, field)
    return answers


def _get_plain_answer(code: str, field: Json) -> str:
    if "oneOf" in field:
        return field["oneOf"][0]["const"]
    return PLAIN_ANSWER_BY_CODE.get(code) or PLAIN_ANSWER_BY_FORMAT[field["format"]]
