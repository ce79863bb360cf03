"""Hints for officials that a date of birth in the household differs from the first digits of that person's IIN."""

from datetime import date

from shared.case.answers import collect_case_answers, list_household_row_names
from shared.case.case import Case
from shared.identity.number import begins_with_other_date
from shared.procedure.display_names import get_custom_display_names
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.rules.evaluation import build_answer_path
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code


def find_rows_with_doubtful_birth_date(case: Case) -> set[int]:
    columns = get_custom_display_names(case.edition).compared_with_iin
    # An act's folder may have changed a column's type since this edition.
    rows = case.procedure.form.household_rows
    codes = [column.code for column in rows.fields if column.code in columns and column.type == "date"] if rows else []
    if not codes:
        return set()
    answers = collect_case_answers(case, {})
    numbers = [case.registered.applicant.number.text, *(member.number.text for member in case.household)]
    doubtful = set()
    for row, number in enumerate(numbers, 1):
        for code in codes:
            born = answers.get(build_answer_path(code, HOUSEHOLD_ROWS_CODE, row))
            if number and born and begins_with_other_date(number, date.fromisoformat(born)):
                doubtful.add(row)
    return doubtful


def get_birth_date_hint(language: Language) -> str:
    return get_display_name_for_code("typed-fields", "other-birth-date", language)


def build_birth_date_warning(case: Case, language: Language) -> str | None:
    """The warning names people, so log the access when you show it."""
    if not (rows := find_rows_with_doubtful_birth_date(case)):
        return None
    names = list_household_row_names(case)
    people = ", ".join(names[row - 1] for row in sorted(rows))
    return f"{people}: {get_birth_date_hint(language)}"
