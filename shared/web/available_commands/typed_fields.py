"""Describes a procedure's typed fields in a command's `form`, and in its `body_schema`.

The keywords are listed in docs/integration/typed-answers.md.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from shared.calendar.deadline import add_months
from shared.case.answers import collect_case_answers, list_household_row_names
from shared.case.birth_dates import find_rows_with_doubtful_birth_date, get_birth_date_hint
from shared.case.case import Case
from shared.case.obligations.grant import collect_answers_of_grant, list_names_of_grant
from shared.procedure.answer_tables import format_answer
from shared.procedure.answer_values import MAX_ANSWER_LENGTH
from shared.procedure.display_names import get_custom_display_names
from shared.procedure.explanation import describe_answer_path, format_decimal
from shared.procedure.field_conditions import AskedIf, DependsOn, FieldConditions, list_possible_answers
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE, NUMBER_TYPES, FormColumn, FormField
from shared.texts.languages import Language
from shared.texts.texts import format_month, load_display_names
from shared.web.available_commands.fields import amend_field, group_field, text_field
from shared.web.available_commands.form import JsonSchemaDict
from shared.web.available_commands.offer import CandidateCommand

KEYWORDS_BY_FIELD_TYPE: Mapping[str, JsonSchemaDict] = {
    "text": {"maxLength": MAX_ANSWER_LENGTH},
    "integer": {"format": "decimal", "examples": ["12"]},
    "number": {"format": "decimal", "examples": ["1.5"]},
    "tenge": {"format": "money", "examples": ["90000.00"]},
    "date": {"format": "date", "examples": ["2026-02-10"]},
    "iin": {"format": "digits", "examples": ["900101300017"]},
    "rows": {"format": "rows", "examples": ["1"]},
}


def describe_typed_field(field: FormColumn, language: Language) -> JsonSchemaDict:
    """Return the field's title and the kind of its answer, without its condition."""
    schema = text_field(title=getattr(field.title, language), typed=True)
    if not (values := list_possible_answers(field)):
        return schema | KEYWORDS_BY_FIELD_TYPE[field.type]
    titles = [format_answer(field, value, language) for value in values]
    options = [{"const": v, "title": title[:1].upper() + title[1:]} for v, title in zip(values, titles, strict=True)]
    return schema | {"oneOf": options}


@dataclass(frozen=True)
class TypedForm:
    """The part of a form that asks for typed answers.

    `names` are those of the household, if it is known. With `only`, the other fields and columns are left out.
    `estimated_on` stands for the day of the application in hints. `doubtful_rows` get the hint about a date of birth.
    """

    conditions: FieldConditions
    language: Language
    names: Sequence[str] = ()
    only: Collection[str] | None = None
    estimated_on: date | None = None
    doubtful_rows: Collection[int] = ()

    def build_group(self, heading: str) -> JsonSchemaDict:
        fields = self.conditions.edition.procedure.form.fields
        described = {f.code: self._describe_rows(f) if f.fields else self._describe(f) for f in fields}
        return amend_field(_build_object_schema(described), title=self._say(heading), typed=True)

    def _is_in_form(self, field: FormColumn) -> bool:
        step = self.conditions.edition.procedure.form.fields_by_code[field.code].step
        return step in self.conditions.steps and (self.only is None or field.code in self.only)

    def _describe(self, field: FormColumn, row: int | None = None) -> JsonSchemaDict | None:
        """Return None if the field is not asked. Only a field that is certainly asked is `needed`."""
        if not self._is_in_form(field) or (asked := self.conditions.resolve(field.when, row)) is False:
            return None
        schema = describe_typed_field(field, self.language) | {"send_blank": True}
        if isinstance(asked, AskedIf):
            schema["asked_if"] = {"field": asked.field.code, "values": asked.values}
        if isinstance(asked, DependsOn) or not (field.required or field.default):
            schema["may_be_empty"] = True
        elif field.default is not None:
            schema["default"] = field.default
        if field.default is not None:
            schema["assumed"] = field.default
        if hint := " ".join(self._list_hints(field, asked)):
            schema["description"] = hint
        return schema | {"needed": asked is True and field.must_be_answered}

    def _list_hints(self, field: FormColumn, asked: bool | AskedIf | DependsOn) -> list[str]:
        hints, procedure = [], self.conditions.edition.procedure
        if isinstance(asked, AskedIf):
            values = ", ".join(format_answer(asked.field, value, self.language) for value in asked.values)
            hints.append(self._say("only-if", field=getattr(asked.field.title, self.language), values=values))
        elif isinstance(asked, DependsOn):
            titles = "; ".join(describe_answer_path(procedure, name, self.language) for name in asked.names)
            hints.append(self._say("depends-on", fields=titles))
        if field.code in get_custom_display_names(self.conditions.edition).totals:
            hints.append(self._describe_previous_quarter())
        hints += [self._say("tenge")] if field.type == "tenge" else []
        for word, bound in (("at-least", field.min), ("at-most", field.max)) if field.type in NUMBER_TYPES else ():
            hints += [self._say(word, bound=format_decimal(bound, self.language))] if bound else []
        return hints if field.required else [*hints, self._say("optional")]

    def _describe_previous_quarter(self) -> str:
        if not (day := self.conditions.received or self.estimated_on):
            return self._say("total-of-unknown-quarter")
        quarter_start = date(day.year, day.month - (day.month - 1) % 3, 1)
        months = [format_month(add_months(quarter_start, offset), self.language) for offset in (-3, -2, -1)]
        return self._say("total-of-quarter", months=", ".join(months))

    def _describe_rows(self, rows: FormField) -> JsonSchemaDict | None:
        if rows.code in self.conditions.earlier:
            return self._describe_existing_rows(rows)
        if (schema := self._describe(rows)) is None:
            return None
        columns = _build_object_schema({column.code: self._describe(column, 1) for column in rows.fields})
        least = max(int(rows.min or 0), int(rows.code == HOUSEHOLD_ROWS_CODE))
        return schema | {"min_rows": least, "max_rows": rows.max_rows, "columns": columns}

    def _describe_existing_rows(self, rows: FormField) -> JsonSchemaDict | None:
        numbers = range(1, int(self.conditions.earlier[rows.code]) + 1)
        existing = [self._describe_existing_row(rows, number) for number in numbers]
        if not any(row["properties"] for row in existing):
            return None
        return describe_typed_field(rows, self.language) | {"needed": True, "existing_rows": existing}

    def _describe_existing_row(self, rows: FormField, number: int) -> JsonSchemaDict:
        """Its description has the earlier answers, by which an official tells the rows apart."""
        stored = (
            (column, self.conditions.earlier.get(f"{rows.code}.{number}.{column.code}")) for column in rows.fields
        )
        known = [
            f"{getattr(c.title, self.language)}: {format_answer(c, text, self.language)}" for c, text in stored if text
        ]
        is_named = rows.code == HOUSEHOLD_ROWS_CODE and number <= len(self.names)
        if is_named and number in self.doubtful_rows:
            known.append(get_birth_date_hint(self.language))
        return amend_field(
            _build_object_schema({column.code: self._describe(column, number) for column in rows.fields}),
            title=self.names[number - 1] if is_named else None,
            description=" · ".join(known) or None,
        )

    def _say(self, code: str, **params: object) -> str:
        return load_display_names("typed-fields")[code].render(self.language, params)


def _build_object_schema(described: Mapping[str, JsonSchemaDict | None]) -> JsonSchemaDict:
    properties = {code: schema for code, schema in described.items() if schema}
    required = [code for code, schema in properties.items() if schema.pop("needed")]
    return group_field(properties, required=required) | {"ordered": True}


def add_answers_of_step(
    offer: CandidateCommand,
    case: Case,
    step: str,
    language: Language,
    name: str = "answers",
    *,
    may_be_missing: bool = False,
) -> CandidateCommand:
    """Return the command with the step's typed fields in its field `name`, or without that field if none is asked."""
    if (group := _build_form_of_step(case, step, language)) is None:
        return replace(offer, omitted_fields=(*offer.omitted_fields, name))
    rules = {**offer.body_rules.get("properties", {}), name: build_typed_answers_rules(group)}
    return replace(
        offer,
        schema={**offer.schema, name: group | ({"may_be_missing": True} if may_be_missing else {})},
        body_rules={**offer.body_rules, "properties": rules},
    )


def _build_form_of_step(case: Case, step: str, language: Language) -> JsonSchemaDict | None:
    """Return the group of the fields that an official answers in a check or a report, or None if none is asked."""
    form = case.procedure.form
    if not form.has_fields_entered_in(step):
        return None
    if step in case.procedure.obligations_by_code:
        return _build_form_of_obligation(case, step, language)
    answers = collect_case_answers(case, {})
    earlier = {
        path: text for path, text in answers.items() if form.fields_by_code[path.rpartition(".")[2]].step != step
    }
    conditions = FieldConditions(case.edition, {step}, earlier, case.calendar.to_local_date(case.applied_at))
    doubtful_rows = find_rows_with_doubtful_birth_date(case)
    typed = TypedForm(conditions, language, list_household_row_names(case), doubtful_rows=doubtful_rows)
    group = typed.build_group("heading-of-step")
    return group if group["properties"] else None


def _build_form_of_obligation(case: Case, obligation: str, language: Language) -> JsonSchemaDict | None:
    received = case.calendar.to_local_date(case.applied_at)
    conditions = FieldConditions(case.edition, {obligation}, collect_answers_of_grant(case), received)
    group = TypedForm(conditions, language, list_names_of_grant(case)).build_group("heading-of-obligation")
    return group if group["properties"] else None


def shows_earlier_answers(form: Mapping[str, Any]) -> bool:
    """Return whether a command's form has an official's typed fields, beside which it may show personal data."""
    return any(field.get("typed") for field in form["properties"].values())


def build_typed_answers_rules(group: Mapping[str, Any]) -> JsonSchemaDict:
    """Return standard keywords for a group's typed fields. They refuse no text, because answers are read leniently."""
    properties, patterns = {}, {}
    for code, field in group["properties"].items():
        if field.get("typed") and "existing_rows" not in field:
            properties[code] = _build_answer_rules(field)
        for row in field.get("existing_rows") or filter(None, [field.get("columns")]):
            for column, schema in row["properties"].items():
                patterns[f"^{code}\\.[1-9][0-9]*\\.{column}$"] = _build_answer_rules(schema)
    return {"properties": properties, **({"patternProperties": patterns} if patterns else {})}


def _build_answer_rules(field: Mapping[str, Any]) -> JsonSchemaDict:
    choices = {"examples": [option["const"] for option in field["oneOf"]]} if "oneOf" in field else {}
    return {key: field[key] for key in ("type", "title", "description", "examples") if key in field} | choices
