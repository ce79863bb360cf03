"""The named formulas of a procedure (the YAML key `rules`)."""

import re
from decimal import Decimal
from typing import Self

from pydantic import Field, model_validator

from shared.procedure.basics import Paragraph, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.procedure.expression_text import ExpressionText
from shared.procedure.form_fields import RuleName
from shared.texts.sentences import translate_message

MAX_RULES = 200
MAX_CASES = 100


class RuleCase(RegulationModel):
    """One case of a rule. Without a `paragraph`, it has the rule's."""

    when: ExpressionText | None = None
    value: ExpressionText
    paragraph: Paragraph | None = None


class NumberRange(RegulationModel):
    """The values that a rule's plain number may be given, from `min` to `max`. With `whole`, it has no fraction."""

    min: int = 0
    max: int
    whole: bool = False


class CalculationRule(RuleWithLegalSource):
    """A named formula, which other expressions read by its code.

    - `value`: an expression. Give either this or `cases`.
    - `cases`: the first whose `when` holds is used. The last has no `when`.
    - `for`: the code of rows. The rule is then a calculated column, and reads the other columns by their bare names.
    - `range`: for a plain number, the values that make sense. It stops a mistyped amendment.
    """

    code: RuleName
    title: TrilingualName
    rows: str | None = Field(None, alias="for")
    value: ExpressionText | None = None
    cases: tuple[RuleCase, ...] = Field((), max_length=MAX_CASES)
    range: NumberRange | None = None

    @model_validator(mode="after")
    def check_has_one_value(self) -> Self:
        if (self.value is None) != bool(self.cases):
            raise ValueError(translate_message("{name}: give either value or cases", name=self.code))
        if self.cases and [case.when is None for case in self.cases] != [False] * (len(self.cases) - 1) + [True]:
            raise ValueError(translate_message("{name}: every case but the last has when", name=self.code))
        return self

    @model_validator(mode="after")
    def check_number_is_in_range(self) -> Self:
        if (allowed := self.range) is None:
            return self
        if not self.is_plain_number:
            raise ValueError(translate_message("only a rule whose value is a plain number has a range"))
        number = Decimal(self.value or 0)
        if allowed.min <= number <= allowed.max and not (allowed.whole and number % 1):
            return self
        message = "write a number from {least} to {most}"
        if allowed.whole:
            message = "write a whole number from {least} to {most}"
        raise ValueError(translate_message(message, least=allowed.min, most=allowed.max))

    @property
    def is_plain_number(self) -> bool:
        return bool(self.value and re.fullmatch(r"[0-9]{1,12}(\.[0-9]{1,6})?", self.value))
