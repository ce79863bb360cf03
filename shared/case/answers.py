"""The current answers of a case to its procedure's typed fields, and a calculator for them."""

from datetime import date
from functools import partial

from shared.case.case import Case
from shared.procedure.answers import drop_unasked_answers
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE


def collect_case_answers(case: Case, entered: OperatorEnteredReferenceAmounts) -> dict[str, str]:
    """Return everybody's answers by path, after corrections. It is empty after an erasure."""
    form, project = case.procedure.form, case.registered.project
    if not form.fields or case.is_erased:
        return {}
    answers = {**project.model_dump(exclude={"other"}), **project.other}
    answers |= {
        name.removeprefix("project."): text
        for name, text in case.corrected_fields.items()
        if name.startswith("project.")
    }
    answers[HOUSEHOLD_ROWS_CODE] = str(len(case.registered.household) + 1)
    current = {path: text for path, text in answers.items() if text and form.find_field(path)}
    received = case.calendar.to_local_date(case.applied_at)
    return drop_unasked_answers(current, partial(Calculator, case.edition, received=received, entered=entered))


def create_case_calculator(case: Case, decided: date, entered: OperatorEnteredReferenceAmounts) -> Calculator:
    received = case.calendar.to_local_date(case.applied_at)
    return Calculator(case.edition, collect_case_answers(case, entered), received, decided, entered)
