"""A period's answers and household, in a form in which a change can be repeated in another period."""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import date
from typing import NamedTuple

from shared.case.case import Case
from shared.case.money.recalculations import find_calculation_of_month, find_household_of_month, has_imported_sum
from shared.case.money.reductions import Reduction
from shared.contracts.intake import Relative
from shared.procedure.form import ApplicationFormDefinition
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE

APPLICANT_ROW = "applicant"


class FactKey(NamedTuple):
    """A field, one of its rows, or a cell of that row.

    Rows move, so a member's row is named by the member's pseudonym, and any other row by its first answer.
    """

    field: str
    row: str = ""
    column: str = ""


FactValue = str | Relative
Facts = dict[FactKey, FactValue]
Edits = dict[FactKey, FactValue | None]
"""None removes an answer or a row."""


def collect_facts(
    form: ApplicationFormDefinition, answers: Mapping[str, str], household: tuple[Relative, ...]
) -> Facts:
    """A default counts as no answer: a page sends it and a program may not, which is no change."""
    facts: Facts = {FactKey(HOUSEHOLD_ROWS_CODE, APPLICANT_ROW): APPLICANT_ROW}
    facts |= {FactKey(HOUSEHOLD_ROWS_CODE, member.mark): member for member in household}
    people = [key.row for key in facts]
    for field in (field for field in form.fields if answers.get(field.code) not in (None, field.default)):
        if not field.fields:
            facts[FactKey(field.code)] = answers[field.code]
            continue
        numbers = range(1, int(answers[field.code]) + 1)
        first_answers = [answers.get(f"{field.code}.{number}.{field.fields[0].code}", "") for number in numbers]
        rows = people if field.code == HOUSEHOLD_ROWS_CODE else _name_rows(first_answers)
        for number, row in enumerate(rows, 1):
            facts.setdefault(FactKey(field.code, row), row)
            for column in field.fields:
                if (text := answers.get(f"{field.code}.{number}.{column.code}")) and text != column.default:
                    facts[FactKey(field.code, row, column.code)] = text
    return facts


def collect_facts_of_month(case: Case, month: date) -> Facts:
    answers = find_calculation_of_month(case, month).answers
    return collect_facts(case.procedure.form, answers, find_household_of_month(case, month))


def _name_rows(first_answers: list[str]) -> list[str]:
    seen = Counter[str]()
    names = []
    for answer in first_answers:
        seen[answer] += 1
        names.append(f"{seen[answer]} {answer}")
    return names


def build_answers(form: ApplicationFormDefinition, facts: Facts) -> dict[str, str]:
    answers = {key.field: str(text) for key, text in facts.items() if not key.row}
    for field in (field for field in form.fields if field.fields):
        rows = [key.row for key in facts if key.field == field.code and key.row and not key.column]
        for number, row in enumerate(rows, 1):
            answers[field.code] = str(number)
            for column in field.fields:
                if text := facts.get(FactKey(field.code, row, column.code)):
                    answers[f"{field.code}.{number}.{column.code}"] = str(text)
    return answers


def list_members(facts: Facts) -> tuple[Relative, ...]:
    return tuple(value for value in facts.values() if isinstance(value, Relative))


def find_edits(before: Facts, after: Facts) -> Edits:
    return {key: after.get(key) for key in before | after if before.get(key) != after.get(key)}


def build_removal(members: Iterable[Relative]) -> Edits:
    return {FactKey(HOUSEHOLD_ROWS_CODE, member.mark): None for member in members}


def select_row(facts: Facts, mark: str) -> Edits:
    """Return the edits that add this member back, with their answers."""
    return {key: value for key, value in facts.items() if (key.field, key.row) == (HOUSEHOLD_ROWS_CODE, mark)}


def apply_edits(facts: Facts, edits: Edits) -> Facts:
    """Return the edited facts, without the cells of rows that are gone."""
    edited = {key: value for key, value in {**facts, **edits}.items() if value is not None}
    return {key: value for key, value in edited.items() if key._replace(column="") in edited}


def take_reduction_back(facts: Facts, reduction: Reduction, month: date) -> Facts:
    """Return a month's facts without the reduction's changes. A value that was changed again stays."""
    since = reduction.since
    if has_imported_sum(reduction.before, since):  # There are no earlier answers to go back to.
        return facts
    edits = find_edits(collect_facts_of_month(reduction.before, since), collect_facts_of_month(reduction.after, since))
    before = collect_facts_of_month(reduction.before, month)
    return apply_edits(facts, {key: before.get(key) for key, value in edits.items() if facts.get(key) == value})
