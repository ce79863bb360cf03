"""The typed questions of an application form (the YAML key `form.fields`)."""

import keyword
from decimal import Decimal
from typing import Annotated, Literal, Self

from pydantic import AfterValidator, BeforeValidator, Field, StringConstraints, model_validator

from shared.procedure.amounts import MULTIPLIER_VALIDATOR
from shared.procedure.basics import Code, Paragraph, RegulationModel, TrilingualName
from shared.procedure.expression_text import ExpressionText, write_scalar_as_text
from shared.rules.parsing import BOOLEAN_BY_NAME
from shared.rules.rule_set import MONTH, RECEIVED
from shared.texts.sentences import translate_message

MAX_ROWS = 500
MAX_FIELDS = 200
MAX_COLUMNS = 30
HOUSEHOLD_ROWS_CODE = "household"
"""Rows with this code add columns to the application's household. The applicant is the first row."""
SNAKE_CASE_NAME_PATTERN = r"^[a-z][a-z0-9]*(_[a-z0-9]+)*$"
NUMBER_TYPES = ("integer", "number", "tenge")

FieldType = Literal["text", "integer", "number", "tenge", "date", "yes-no", "choice", "iin", "rows"]


def _reject_reserved_name(name: str) -> str:
    if keyword.iskeyword(name) or name in (RECEIVED, MONTH, *BOOLEAN_BY_NAME):
        raise ValueError(translate_message("{name} has its own meaning in expressions; choose another code", name=name))
    return name


RuleName = Annotated[
    str, StringConstraints(pattern=SNAKE_CASE_NAME_PATTERN, max_length=64), AfterValidator(_reject_reserved_name)
]
Bound = Annotated[Decimal | None, MULTIPLIER_VALIDATOR, Field(gt=-(10**18), lt=10**18, decimal_places=6)]
DefaultAnswer = Annotated[
    str | None, BeforeValidator(write_scalar_as_text, json_schema_input_type=str | bool | float | None)
]


class FieldOption(RegulationModel):
    """One of the answers to a `choice`."""

    code: Code
    title: TrilingualName


class FormColumn(RegulationModel):
    """A question of the form, or a column of its rows.

    - `min`, `max`: the bounds of a number, or of the number of rows. A sum in tenge is not negative unless `min` is.
    - `past`: a date cannot lie after the day on which it is answered.
    - `default`: the value of an unanswered field. Any other field must be answered, unless it has `required: false`.
    - `when`: the field is asked only if this condition holds.
    - `entered_in`: the `check` or `report` step in which an official answers, or the obligation in whose report the
      field stands. Without it, the field is part of the application.
    - `paragraph`: by default, the form's.
    """

    code: RuleName
    type: FieldType
    title: TrilingualName
    options: tuple[FieldOption, ...] = ()
    min: Bound = None
    max: Bound = None
    past: bool = False
    default: DefaultAnswer = None
    required: bool = True
    when: ExpressionText | None = None
    entered_in: Code | None = None
    paragraph: Paragraph | None = None
    assumed: bool = False

    @model_validator(mode="after")
    def check_keys_suit_type(self) -> Self:
        if (self.type == "choice") != bool(self.options):
            raise ValueError(translate_message("{name}: a choice has options, and no other type has", name=self.code))
        has_bounds = self.min is not None or self.max is not None
        if has_bounds and self.type not in (*NUMBER_TYPES, "rows"):
            raise ValueError(translate_message("{name}: only numbers and rows have min and max", name=self.code))
        if self.min is not None and self.max is not None and self.min > self.max:
            raise ValueError(translate_message("{name}: min is greater than max", name=self.code))
        if self.past and self.type != "date":
            raise ValueError(translate_message("{name}: only a date has past", name=self.code))
        if self.type == "rows" and not isinstance(self, FormField):
            raise ValueError(translate_message("{name}: rows cannot be nested", name=self.code))
        return self

    @property
    def must_be_answered(self) -> bool:
        return self.required and self.default is None

    @property
    def max_rows(self) -> int:
        return MAX_ROWS if self.max is None else int(self.max)


class FormField(FormColumn):
    """A question of the form. If its type is `rows`, `fields` are the columns."""

    fields: tuple[FormColumn, ...] = Field((), max_length=MAX_COLUMNS)

    @model_validator(mode="after")
    def check_rows_have_columns(self) -> Self:
        if (self.type == "rows") != bool(self.fields) or (self.fields and self.default is not None):
            message = "{name}: rows have fields and no default, and no other type has fields"
            raise ValueError(translate_message(message, name=self.code))
        if self.fields and any(bound and (bound % 1 or not 0 < bound <= MAX_ROWS) for bound in (self.min, self.max)):
            message = "{name}: the number of rows is a whole number up to {most}"
            raise ValueError(translate_message(message, name=self.code, most=MAX_ROWS))
        return self
