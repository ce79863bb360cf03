"""The named formulas of a procedure (the YAML key `rules`)."""

import re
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


class CalculationRule(RuleWithLegalSource):
    """A named formula, which other expressions read by its code.

    - `value`: an expression. Give either this or `cases`.
    - `cases`: the first whose `when` holds is used. The last has no `when`.
    - `for`: the code of rows. The rule is then a calculated column, and reads the other columns by their bare names.
    """

    code: RuleName
    title: TrilingualName
    rows: str | None = Field(None, alias="for")
    value: ExpressionText | None = None
    cases: tuple[RuleCase, ...] = Field((), max_length=MAX_CASES)

    @model_validator(mode="after")
    def check_has_one_value(self) -> Self:
        if (self.value is None) != bool(self.cases):
            raise ValueError(translate_message("{name}: give either value or cases", name=self.code))
        if self.cases and [case.when is None for case in self.cases] != [False] * (len(self.cases) - 1) + [True]:
            raise ValueError(translate_message("{name}: every case but the last has when", name=self.code))
        return self

    @property
    def is_plain_number(self) -> bool:
        return bool(self.value and re.fullmatch(r"[0-9]{1,12}(\.[0-9]{1,6})?", self.value))
