"""The current answers of a case to its procedure's typed fields, and a calculator for them."""

from collections.abc import Mapping, Sequence
from datetime import date
from functools import partial

from shared.case.case import Case
from shared.case.reports import collect_reports, does_outcome_affect_later_steps
from shared.contracts.answers import unpack_answers
from shared.contracts.intake import ApplicationAdmitted, ApplicationRefused
from shared.procedure.answers import CalculatorFactory, drop_unasked_answers
from shared.procedure.calculator import Calculator
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE


def collect_case_answers(case: Case, entered: OperatorEnteredReferenceAmounts) -> dict[str, str]:
    """Return everybody's answers by path, after corrections. It is empty after an erasure."""
    answers = {path: text for of_step in collect_answers_by_step(case).values() for path, text in of_step.items()}
    return drop_unasked_answers(answers, create_calculator_factory(case, entered)) if answers else {}


def collect_answers_by_step(case: Case) -> dict[str | None, dict[str, str]]:
    """Return the applicant's answers under None, and those of the checks and reports that are still in effect.

    Some may not be asked any more. A successor copies the applicant's answers, and its officials answer again.
    """
    if not case.procedure.form.fields or case.is_erased:
        return {}
    by_step: dict[str | None, dict[str, str]] = {None: _collect_applicants_answers(case)}
    for event in (event for done in case.progress.done for event in done.events):
        if event.step and isinstance(event.body, ApplicationAdmitted):
            by_step[event.step.step] = unpack_answers(event.body.answers)
        elif event.step and isinstance(event.body, ApplicationRefused):
            by_step[event.step.step] = unpack_answers(event.body.field_answers)
    by_step.update((step, unpack_answers(report.latest.answers)) for step, report in collect_reports(case).items())
    return by_step


def _collect_applicants_answers(case: Case) -> dict[str, str]:
    return {path: text for path, text in collect_form_answers(case).items() if case.procedure.form.find_field(path)}


def collect_form_answers(case: Case) -> dict[str, str]:
    """Return the applicant's plain and typed answers, after corrections."""
    project = case.registered.project
    answers = {**project.model_dump(exclude={"other"}), **project.other}
    answers |= {
        name.removeprefix("project."): text
        for name, text in case.corrected_fields.items()
        if name.startswith("project.")
    }
    answers[HOUSEHOLD_ROWS_CODE] = str(len(case.household) + 1)
    return {path: text for path, text in answers.items() if text}


def is_household_unknown(case: Case) -> bool:
    """Return whether an imported case, or its successor, has a family that neither its row nor an official has given."""
    registered = case.registered
    if not case.procedure.form.household_rows:
        return can_enter_imported_household(case) and not (case.household or _is_income_computed(case))
    if not (registered.takeover or registered.anew_of):
        return False
    paths = (*registered.project.other, *(name.removeprefix("project.") for name in case.corrected_fields))
    return not (
        case.household or case.is_erased or any(path.partition(".")[0] == HOUSEHOLD_ROWS_CODE for path in paths)
    )


def can_enter_imported_household(case: Case) -> bool:
    """An income test otherwise takes its household at registration. Members whose income was counted stay."""
    if not (case.procedure.means and case.imported_at) or case.is_erased or is_past_last_decision(case):
        return False
    steps = case.get_steps_of_kind("compute-income")
    is_outcome_final = len(steps) > 1 or any(does_outcome_affect_later_steps(case.procedure, step) for step in steps)
    return not ((case.household or is_outcome_final) and _is_income_computed(case))


def _is_income_computed(case: Case) -> bool:
    return any(case.progress.get_step_completion(step.code) for step in case.get_steps_of_kind("compute-income"))


def is_past_last_decision(case: Case) -> bool:
    """Return whether the official has decided or, if no official decides, the commission. Nothing is corrected then."""
    steps = case.get_steps_of_kind("determine") or case.get_steps_of_kind("decide")
    return any(case.progress.get_step_completion(step.code) for step in steps)


def list_household_row_names(case: Case) -> list[str]:
    """Return the name of the person in each row of the household. The applicant is the first."""
    applicant = case.corrected_fields.get("applicant.name") or case.registered.applicant.name.text
    return [name or "–" for name in (applicant, *(member.name.text for member in case.household))]


def move_household_answers(answers: Mapping[str, str], old: Sequence[str], new: Sequence[str]) -> dict[str, str]:
    """Return the answers with each member's row at the member's new place. `old` and `new` are the members' IINs.

    A member whose IIN alone was replaced keeps their row.
    """
    row_by_old_row = {"1": "1"}
    for index, number in enumerate(old):
        is_retyped = len(old) == len(new) and new[index] not in old
        if number in new or is_retyped:
            row_by_old_row[str(index + 2)] = str((new.index(number) if number in new else index) + 2)
    moved = {}
    for path, text in answers.items():
        rows, _, cell = path.partition(".")
        row, _, column = cell.partition(".")
        if rows != HOUSEHOLD_ROWS_CODE:
            moved[path] = text
        elif row in row_by_old_row:
            moved[f"{rows}.{row_by_old_row[row]}.{column}"] = text
    return moved


def create_calculator_factory(case: Case, entered: OperatorEnteredReferenceAmounts) -> CalculatorFactory:
    """Its calculators say which fields are asked, so they use the figures of the application's day."""
    return partial(Calculator, case.edition, received=case.calendar.to_local_date(case.applied_at), entered=entered)


def create_case_calculator(
    case: Case, decided: date, entered: OperatorEnteredReferenceAmounts, pending: Mapping[str, str] | None = None
) -> Calculator:
    """`pending` are the answers that the running command is about to store."""
    answers = {**collect_case_answers(case, entered), **(pending or {})}
    received = case.calendar.to_local_date(case.applied_at)
    return Calculator(case.edition, drop_unknown_household(case, answers), received, decided, entered)


def drop_unknown_household(case: Case, answers: dict[str, str]) -> dict[str, str]:
    """A family that nobody has entered must not be calculated as one person."""
    if not is_household_unknown(case):
        return answers
    return {path: text for path, text in answers.items() if path.partition(".")[0] != HOUSEHOLD_ROWS_CODE}
