"""Corrects the applicant's answers to typed fields, and the household whose members they describe."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from pydantic_core import to_json

from services.intake.cases.application.commands import CorrectRegistration
from services.intake.cases.application.domain import Application
from services.intake.cases.application.refusals import (
    AnswersLockedAfterDecision,
    CorrectionChangesSteps,
    RegistrationFieldNotFound,
    RowsAlreadyExamined,
)
from services.intake.cases.application.typed_answers import ApplicantAnswers
from shared.case.answers import (
    can_enter_imported_household,
    collect_answers_by_step,
    is_household_unknown,
    is_past_last_decision,
    move_household_answers,
)
from shared.case.case import Case
from shared.case.entered_answers import AnswersNotValid, load_figures_for_answers, require_answers_fit_event
from shared.contracts.intake import CORRECTED_ANSWERS_FIELD, CORRECTED_HOUSEHOLD_FIELD
from shared.identity.digests import compute_person_pseudonym
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.form_fields import HOUSEHOLD_ROWS_CODE
from shared.refusal import raise_combined_request_errors
from shared.web.household import HouseholdMemberInput, check_household

MAX_ANSWERS_PER_EVENT = 1000
"""An event has the old and the new texts, so a correction of very many answers takes several events."""


def select_answers_fixed_at_handover(case: Case, changes: Mapping[str, str]) -> dict[str, str]:
    """Return the changes to plain fields and to the requested sum, which other services act on before the decision."""
    form = case.procedure.form
    return {name: text for name, text in changes.items() if name == "amount" or not form.is_typed_path(name)}


async def correct_typed_answers(
    work: UnitOfWork, secret: bytes, case: Case, application: Application, command: CorrectRegistration, at: datetime
) -> None:
    """Raise AnswersNotValid, AnswersLockedAfterDecision, RowsAlreadyExamined or CorrectionChangesSteps."""
    form = case.procedure.form
    changes = {path: text for path, text in (command.project or {}).items() if form.is_typed_path(path)}
    if not changes and command.household is None:
        return
    members = _check_members(case, command.household)
    old_numbers, numbers = [m.number.text or "" for m in case.household], [m.number for m in members]
    by_step, figures = collect_answers_by_step(case), await load_figures_for_answers(work, case.edition)
    stored = by_step.pop(None, {})
    before = ApplicantAnswers(case.edition, stored, len(old_numbers), case.applied_at, figures)
    kept = move_household_answers(stored, old_numbers, numbers) if form.household_rows else stored
    after = _apply_changes(replace(before, written=kept, relatives=len(numbers)), changes)
    corrected = after.typed.answers
    changed = [path for path in corrected | stored if stored.get(path) != corrected.get(path)]
    household = _write_household(secret, members)
    old_household = _write_household(secret, _check_members(case, None))
    if (changed or household != old_household) and is_past_last_decision(case):
        raise AnswersLockedAfterDecision
    of_officials = {path: text for answers in by_step.values() for path, text in answers.items()}
    is_reordered = not do_members_keep_their_rows(old_numbers, numbers)
    _require_examined_rows_stay(stored, corrected, of_officials, is_household_reordered=is_reordered)
    _require_same_steps(case, before, after)
    require_answers_fit_event(corrected | of_officials)
    is_first_entry = form.household_rows and command.household is not None and is_household_unknown(case)
    if household != old_household or is_first_entry:
        application.record_correction(CORRECTED_HOUSEHOLD_FIELD, old_household, household, command.reason, at)
    for start in range(0, len(changed), MAX_ANSWERS_PER_EVENT):
        paths = changed[start : start + MAX_ANSWERS_PER_EVENT]
        was, now = (to_json({path: texts.get(path, "") for path in paths}).decode() for texts in (stored, corrected))
        application.record_correction(CORRECTED_ANSWERS_FIELD, was, now, command.reason, at)


def do_members_keep_their_rows(old: Sequence[str], new: Sequence[str]) -> bool:
    """An IIN may be retyped in its place, but not while people are added, because it could then be another person's."""
    is_retyping = len(old) == len(new)
    return all(new.index(number) == row if number in new else is_retyping for row, number in enumerate(old))


def _check_members(case: Case, given: Sequence[HouseholdMemberInput] | None) -> Sequence[HouseholdMemberInput]:
    """Return the given members, or else the present ones."""
    if given is None:
        return [
            HouseholdMemberInput.model_construct(number=m.number.text or "", name=m.name.text or "")
            for m in case.household
        ]
    if case.procedure.form.household_rows is None and not can_enter_imported_household(case):
        raise RegistrationFieldNotFound
    raise_combined_request_errors(check_household(given, case.registered.applicant.number.text or "", case.procedure))
    return given


def _write_household(secret: bytes, members: Sequence[HouseholdMemberInput]) -> str:
    entries = [
        {"number": m.number, "name": m.name, "mark": compute_person_pseudonym(secret, m.number)} for m in members
    ]
    return to_json(entries).decode()


def _apply_changes(before: ApplicantAnswers, changes: Mapping[str, str]) -> ApplicantAnswers:
    """Drop the stored answers that the changes make needless: those no longer asked, and those of removed rows."""
    emptied = {path for path, text in changes.items() if not text and path != HOUSEHOLD_ROWS_CODE}
    written = {path: text for path, text in before.written.items() if path.partition(".")[0] not in emptied} | {
        **changes
    }
    for path in changes:
        rows, _, cell = path.partition(".")
        if rows not in changes and changes[path] and before.edition.procedure.form.find_field(path) and cell:
            written[rows] = str(max(int(written.get(rows) or 0), int(cell.partition(".")[0])))
    while True:
        after = replace(before, written=written)
        faults = after.typed.faults
        needless = {f.path for f in faults if f.error_type in ("not_asked", "extra_forbidden")} - changes.keys()
        if not needless:
            break
        written = {path: text for path, text in written.items() if path not in needless}
    if faults:
        raise AnswersNotValid.from_faults("/project", faults)
    return after


def _require_examined_rows_stay(
    stored: Mapping[str, str],
    corrected: Mapping[str, str],
    of_officials: Mapping[str, str],
    *,
    is_household_reordered: bool,
) -> None:
    """Officials' answers name a row by its number, so they would pass to another row."""
    for rows in {path.partition(".")[0] for path in of_officials if "." in path} & stored.keys():
        is_shorter = int(corrected.get(rows, 0)) < int(stored[rows])
        if is_shorter or (rows == HOUSEHOLD_ROWS_CODE and is_household_reordered):
            raise RowsAlreadyExamined


def _require_same_steps(case: Case, before: ApplicantAnswers, after: ApplicantAnswers) -> None:
    """A figure that was entered after the registration may change the steps by itself, which is no fault of the clerk."""
    skipped = after.list_skipped_steps()
    if not case.registered.takeover and skipped not in (case.registered.skipped_steps, before.list_skipped_steps()):
        codes = sorted(set(skipped) ^ set(case.registered.skipped_steps))
        raise CorrectionChangesSteps(steps=list(dict.fromkeys(case.get_step_action(code).title for code in codes)))
