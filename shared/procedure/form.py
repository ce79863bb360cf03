"""The application form of a procedure (the YAML key `form`)."""

import re
from collections.abc import Mapping
from functools import cached_property
from typing import Any, Literal, NamedTuple

from pydantic import ConfigDict, Field

from shared.contracts.schema_names import published_as
from shared.procedure.basics import RuleWithLegalSource
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE, MAX_FIELDS, MAX_ROWS, FormColumn, FormField
from shared.texts.strict_yaml import YamlKeyPath

_CELL_PATH_PATTERN = re.compile(r"(?P<rows>[a-z0-9_]+)\.(?P<row>[1-9][0-9]{0,2})\.(?P<column>[a-z0-9_]+)")


class PlacedField(NamedTuple):
    """A field, or a column of `rows`, with its place in the file and the step in which it is entered."""

    loc: YamlKeyPath
    field: FormColumn
    rows: str | None
    step: str | None


@published_as("Form")
class ApplicationFormDefinition(RuleWithLegalSource):
    """The form that an applicant fills in to apply.

    - `fields`: typed questions, which expressions can read.
    - `project`: a JSON Schema of plain text fields. Without it, the application has the procedure's title.
    - `standard_annexes`: the numbers of the annexes that define the form, for each way of applying (paper or portal).
      They are annexes of the Standard, the legal document that describes the public service.
    """

    model_config = ConfigDict(json_schema_serialization_defaults_required=True)

    fields: tuple[FormField, ...] = Field((), max_length=MAX_FIELDS)
    project: dict[str, Any] = Field(
        default_factory=lambda: {"type": "object", "properties": {}, "additionalProperties": False}
    )
    standard_annexes: dict[Literal["paper", "portal"], tuple[int, ...]] = Field(default_factory=dict)

    @cached_property
    def fields_with_key_paths(self) -> tuple[PlacedField, ...]:
        """Every typed field in file order, each followed by its columns."""
        placed = []
        for i, field in enumerate(self.fields):
            placed.append(PlacedField(("form", "fields", i), field, None, field.entered_in))
            placed += [
                PlacedField(
                    ("form", "fields", i, "fields", j), column, field.code, column.entered_in or field.entered_in
                )
                for j, column in enumerate(field.fields)
            ]
        return tuple(placed)

    @cached_property
    def fields_by_code(self) -> dict[str, PlacedField]:
        return {placed.field.code: placed for placed in self.fields_with_key_paths}

    @cached_property
    def household_rows(self) -> FormField | None:
        """The rows that add columns to the application's household."""
        return next((field for field in self.fields if field.code == HOUSEHOLD_ROWS_CODE), None)

    def has_fields_entered_in(self, step: str | None) -> bool:
        return any(placed.step == step for placed in self.fields_with_key_paths)

    def is_typed_path(self, path: str) -> bool:
        """Return whether a key among the answers starts with the code of a typed field, even if the rest is wrong."""
        placed = self.fields_by_code.get(path.partition(".")[0])
        return placed is not None and placed.rows is None

    def select_plain_answers(self, stored: Mapping[str, str]) -> dict[str, str]:
        """Leave out the typed answers, and a title that is only the procedure's."""
        plain = {name: text for name, text in stored.items() if not self.is_typed_path(name)}
        return {name: text for name, text in plain.items() if name != "title" or self.has_field(name)}

    def find_field(self, path: str) -> FormColumn | None:
        """Return the typed field that an answer's path names, such as `conditional` or `household.2.born`."""
        cell = _CELL_PATH_PATTERN.fullmatch(path)
        placed = self.fields_by_code.get(cell["column"] if cell else path)
        if placed is None or (cell and int(cell["row"]) > MAX_ROWS):
            return None
        return placed.field if placed.rows == (cell["rows"] if cell else None) else None

    def has_field(self, name: str) -> bool:
        """Return whether the form has this field, as a typed or a plain one."""
        is_plain = any(name in self.project.get(key, ()) for key in ("properties", "required"))
        return is_plain or self.find_field(name) is not None

    def requires_field(self, name: str) -> bool:
        """Return whether every applicant must fill in this field."""
        typed = self.find_field(name)
        return name in self.project.get("required", ()) or bool(typed and typed.must_be_answered and not typed.when)
