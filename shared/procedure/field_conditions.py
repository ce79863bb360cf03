"""Works out, before a form is filled in, when each of its conditional fields is asked."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from shared.procedure.act import RegulationEdition
from shared.procedure.calculator import Calculator
from shared.procedure.form import PlacedField
from shared.procedure.form_fields import FormColumn
from shared.rules.evaluation import build_answer_path
from shared.rules.parsing import parse_expression
from shared.rules.rule_set import Formula


class AskedIf(NamedTuple):
    """The field is asked if another `field` of the form, in the same row if it is a column, has one of these values."""

    field: FormColumn
    values: list[str]


class DependsOn(NamedTuple):
    """Only the answers themselves can tell. `names` are the fields, figures and dates that the condition reads."""

    names: list[str]


def list_possible_answers(question: FormColumn) -> list[str]:
    return ["true", "false"] if question.type == "yes-no" else [option.code for option in question.options]


@dataclass
class FieldConditions:
    """The conditions in the form for the fields that are entered in `steps`, where None stands for the applicant.

    `earlier` are the answers of other steps. `received` is None while the application has not been filed.
    """

    edition: RegulationEdition
    steps: Collection[str | None]
    earlier: Mapping[str, str] = field(default_factory=dict)
    received: date | None = None
    _calculators: dict[tuple[str | None, str], Calculator] = field(default_factory=dict)

    def resolve(self, when: str | None, row: int | None = None) -> bool | AskedIf | DependsOn:
        if when is None:
            return True
        fields, rule_set = self.edition.procedure.form.fields_by_code, self.edition.procedure.rule_set
        names = sorted(rule_set.find_inputs(Formula.of("when", parse_expression(when))))
        is_open_ended = any(rule_set.is_figure(n) or (n not in fields and self.received is None) for n in names)
        reads_all_rows = any(name in fields and fields[name].field.type == "rows" for name in names)
        own = [fields[name] for name in names if name in fields and fields[name].step in self.steps]
        if not (is_open_ended or own):
            holds = self._assume(None, "").check_condition(when, row)
            return DependsOn(names) if holds is None else holds
        if is_open_ended or reads_all_rows or len(own) > 1 or not (values := list_possible_answers(own[0].field)):
            return DependsOn(names)
        results = {value: self._assume(own[0], value).check_condition(when, row) for value in values}
        if None in results.values():
            return DependsOn(names)
        chosen = [value for value in values if results[value]]
        return AskedIf(own[0].field, chosen) if 0 < len(chosen) < len(values) else bool(chosen)

    def _assume(self, placed: PlacedField | None, value: str) -> Calculator:
        """Return a calculator for which the field has this value, in every row. Rows that are still to come are one."""
        key = (placed.field.code if placed else None, value)
        if key not in self._calculators:
            form = self.edition.procedure.form
            answers = {rows.code: "1" for rows in form.fields if rows.fields and rows.entered_in in self.steps}
            answers |= self.earlier
            if placed and placed.rows:
                numbers = range(1, int(answers.get(placed.rows, 0)) + 1)
                answers |= {build_answer_path(placed.field.code, placed.rows, row): value for row in numbers}
            elif placed:
                answers[placed.field.code] = value
            received = self.received or self.edition.act.in_force.since
            self._calculators[key] = Calculator(self.edition, answers, received)
        return self._calculators[key]
