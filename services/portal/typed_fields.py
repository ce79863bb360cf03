"""The parts of a form that ask for a procedure's typed fields: their rows, their conditions, and the answers to send.

An input is named after its answer's path, as in `project.household.2.born`. A hidden input holds the number of rows.
"""

import re
from collections.abc import Iterator

from services.portal.form_types import FormValues, JsonSchema, SubmittedForm
from services.portal.forms import (
    FormField,
    build_form_fields,
    build_request_body,
    fetch_no_options,
    list_all_fields,
    restore_submitted_values,
)
from services.portal.visit import PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number
from shared.texts.pasted_signs import replace_microsoft_word_symbols

ADD_ROW_BUTTON, REMOVE_ROW_BUTTON = "add-row", "remove-row"
ROW_BUTTON_NAMES = frozenset({ADD_ROW_BUTTON, REMOVE_ROW_BUTTON})
FIRST_RELATIVES_ROW = 2
"""The applicant has the first row of the household, and the field of the other people counts from zero."""


async def lay_out_typed_fields(visit: PortalRequestContext, fields: list[FormField], submitted: SubmittedForm) -> None:
    """Give the rows their cells, and link each condition to the input that it reads. The other fields must be filled."""
    for group in (field for field in fields if field.schema.get("ordered")):
        by_code = {_get_code(field): field for field in group.inner}
        for rows in (field for field in group.inner if field.kind == "rows"):
            if people := next((field for field in fields if field.name == rows.schema.get("people")), None):
                people.schema, rows.people = {**people.schema, "part_of": rows.name}, people
            await _build_rows(visit, rows, submitted)
            for row in rows.inner:
                _link_conditions(row.inner, by_code | {_get_code(cell): cell for cell in row.inner})
        _link_conditions(group.inner, by_code)


def _get_code(field: FormField) -> str:
    return field.name.rpartition(".")[2]


def _link_conditions(fields: list[FormField], by_code: dict[str, FormField]) -> None:
    for field in fields:
        field.depends_on = by_code.get(field.schema.get("asked_if", {}).get("field"))


async def _build_rows(visit: PortalRequestContext, rows: FormField, submitted: SubmittedForm) -> None:
    stored = {} if submitted else rows.schema.get("default", {})
    schemas = rows.schema.get("existing_rows") or [rows.schema["columns"]] * _count_rows(rows, stored, submitted)
    rows.kind, rows.value = "group", None
    rows.schema = {keyword: value for keyword, value in rows.schema.items() if keyword != "default"}
    is_household = _get_code(rows) == "household"
    for number, schema in enumerate(schemas, 1):
        name = f"{rows.name}.{number}"
        columns = {
            code: column | ({"default": stored[f"{number}.{code}"]} if f"{number}.{code}" in stored else {})
            for code, column in schema["properties"].items()
        }
        cells = await build_form_fields({**schema, "properties": columns}, fetch_no_options, f"{name}.", rows.required)
        restore_submitted_values([cell for cell in cells if cell.name in submitted], submitted)
        word = "row-n" if not is_household else "applicant" if number == 1 else "household-member-n"
        title = schema.get("title") or visit.translate(word).format(number)
        can_remove = len(schemas) > rows.schema.get("min_rows", len(schemas)) and word != "applicant"
        row_schema = {"number": number, "can_remove": can_remove}
        rows.inner.append(FormField(name, "group", title, schema.get("description"), False, row_schema, inner=cells))
    if submitted.get(ADD_ROW_BUTTON) == [rows.name] and rows.inner:
        rows.inner[-1].schema["has_focus"] = True
    rows.schema["has_focus"] = _get_text(submitted, REMOVE_ROW_BUTTON).startswith(f"{rows.name}.")


def _count_rows(rows: FormField, stored: FormValues, submitted: SubmittedForm) -> int:
    prefix = f"{rows.name}."
    cells = [*stored, *(name.removeprefix(prefix) for name in submitted if name.startswith(prefix))]
    numbers = [_parse_row_number(text) for text in (*cells, stored.get("", ""), _get_text(submitted, rows.name))]
    people = (rows.people and rows.people.value) or {}
    numbers += [_parse_row_number(part) + FIRST_RELATIVES_ROW for part, text in people.items() if text]
    least = rows.schema["min_rows"] if rows.required or rows.people or "asked_if" in rows.schema else 0
    # One row beyond the limit stays, so that the API refuses the form instead of getting a part of it.
    return int(min(max(least, *numbers), rows.schema["max_rows"] + 1))


def _parse_row_number(text: str) -> int:
    digits = re.match(r"[0-9]{1,4}", text)
    return int(digits[0]) if digits else 0


def _get_text(submitted: SubmittedForm, name: str) -> str:
    return next((value.strip() for value in submitted.get(name, ()) if isinstance(value, str)), "")


def apply_row_button(fields: list[FormField], submitted: SubmittedForm) -> SubmittedForm:
    """Return the input after the pressed button has added or removed a row."""
    changed, removed = dict(submitted), _get_text(submitted, REMOVE_ROW_BUTTON)
    for rows in (field for field in list_all_fields(fields) if "columns" in field.schema):
        if _get_text(submitted, ADD_ROW_BUTTON) == rows.name:
            changed[rows.name] = [str(len(rows.inner) + 1)]
        for row in (row for row in rows.inner if row.name == removed and row.schema["can_remove"]):
            changed = _close_gap(changed, rows.name, row.schema["number"]) | {rows.name: [str(len(rows.inner) - 1)]}
            if rows.people:
                changed = _close_gap(changed, rows.people.name, row.schema["number"] - FIRST_RELATIVES_ROW)
    return changed


def _close_gap(submitted: FormValues, rows: str, removed: int) -> FormValues:
    """Drop the inputs of a row, and move those of the later rows up."""
    pattern, moved = re.compile(rf"{re.escape(rows)}\.([0-9]{{1,4}})\.(.+)"), {}
    for name, values in submitted.items():
        cell = pattern.fullmatch(name)
        if cell is None or int(cell[1]) < removed:
            moved[name] = values
        elif int(cell[1]) > removed:
            moved[f"{rows}.{int(cell[1]) - 1}.{cell[2]}"] = values
    return moved


def build_body_with_typed_answers(
    schema: JsonSchema, fields: list[FormField], submitted: SubmittedForm, zone: str | None
) -> FormValues:
    """Return the body with the typed answers by path. One that is not asked is sent as empty, which removes a stored one."""
    body = build_request_body(schema, fields, submitted, zone)
    for group in (field for field in fields if field.schema.get("ordered")):
        typed = [field for field in group.inner if field.schema.get("typed")]
        codes = set(map(_get_code, typed))
        plain = {name: text for name, text in body.get(group.name, {}).items() if name not in codes}
        answers = (answer for field in typed for answer in _iter_answers(field, submitted))
        body[group.name] = plain | {name.removeprefix(f"{group.name}."): text for name, text in answers}
        body |= {rows.people.name: _list_people(rows, rows.people, submitted) for rows in typed if rows.people}
    return body


def _iter_answers(field: FormField, submitted: SubmittedForm) -> Iterator[tuple[str, str]]:
    if field.kind != "group":
        yield field.name, replace_microsoft_word_symbols(_get_asked_text(field, submitted))
        return
    rows = field.inner if _is_asked(field, submitted) else []
    if "columns" in field.schema:
        yield field.name, str(len(rows)) if rows else ""
    yield from (answer for row in rows for cell in row.inner for answer in _iter_answers(cell, submitted))


def _get_asked_text(field: FormField, submitted: SubmittedForm) -> str:
    return _get_text(submitted, field.name) if _is_asked(field, submitted) else ""


def _is_asked(field: FormField, submitted: SubmittedForm) -> bool:
    if field.depends_on is None:
        return True
    answer = _get_asked_text(field.depends_on, submitted) or field.depends_on.schema.get("assumed")
    return answer in field.schema["asked_if"]["values"]


def _list_people(rows: FormField, people: FormField, submitted: SubmittedForm) -> list[dict[str, str]]:
    """Keep an empty person too, or the next one would get this row's answers."""
    prefixes = (f"{people.name}.{index}" for index in range(len(rows.inner) - 1))
    return [
        {
            "number": remove_separators_from_pasted_number(_get_text(submitted, f"{prefix}.number")),
            "name": _get_text(submitted, f"{prefix}.name"),
        }
        for prefix in prefixes
    ]
