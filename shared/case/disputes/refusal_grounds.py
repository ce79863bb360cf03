"""The legal grounds on which a case can be refused: the act's own, and those of the general law.

Some of an act's grounds apply only after a certain outcome of an earlier step.
"""

from datetime import date, datetime

from shared.case.case import Case
from shared.case.competition import list_competition_refusal_grounds
from shared.case.refusals import (
    IncomeNotAboveThreshold,
    RefusalGroundNeedsOtherOutcome,
    RefusalGroundNeedsStep,
    UnknownRefusalGround,
)
from shared.case.reports import collect_reports
from shared.procedure.format import LegalGroundForRefusal, Procedure, StepPrecondition
from shared.procedure.general_law import list_general_refusal_grounds
from shared.refusal import Refused
from shared.texts.languages import Language


def list_refusal_grounds(procedure: Procedure, day: date) -> list[LegalGroundForRefusal]:
    """Return all legal grounds on which an application can be refused on this day.

    They come from the procedure's act, the rules of competitions and the general law.

    An act's own ground replaces any other ground with the same code.
    """
    own_codes = {ground.code for ground in procedure.refusal_grounds}
    return [
        *procedure.refusal_grounds,
        *(ground for ground in list_competition_refusal_grounds(procedure) if ground.code not in own_codes),
        *(ground for ground in list_general_refusal_grounds(day) if ground.code not in own_codes),
    ]


def find_refusal_ground(procedure: Procedure, code: str | None, day: date = date.max) -> LegalGroundForRefusal | None:
    """Return the legal ground for refusal that has this code, or None. By default the latest general law is used."""
    return next((ground for ground in list_refusal_grounds(procedure, day) if ground.code == code), None)


def get_applicable_refusal_grounds(case: Case, at: datetime) -> list[LegalGroundForRefusal]:
    grounds = list_refusal_grounds(case.procedure, case.calendar.to_local_date(at))
    return [ground for ground in grounds if _is_refusal_ground_applicable(case, ground)]


def get_applicable_refusal_ground_titles(case: Case, language: Language, at: datetime) -> dict[str, str]:
    return {ground.code: getattr(ground.title, language) for ground in get_applicable_refusal_grounds(case, at)}


def require_applicable_refusal_ground(case: Case, code: str, at: datetime) -> None:
    """Check that a legal ground for refusal is in force at the time `at`, and that the case's facts support it.

    Raises UnknownRefusalGround, or an error that says which fact is missing.
    """
    ground = find_refusal_ground(case.procedure, code, case.calendar.to_local_date(at))
    if ground is None:
        raise UnknownRefusalGround
    if ground.shown_by and not _is_refusal_ground_applicable(case, ground):
        raise _build_inapplicable_refusal_ground_error(case, ground.shown_by, ground.paragraph)


def _is_refusal_ground_applicable(case: Case, ground: LegalGroundForRefusal) -> bool:
    if ground.shown_by is None:
        return True
    if case.registered.takeover and ground.shown_by.step in case.registered.takeover.passed:
        return True  # Only the paper file tells that step's outcome.
    outcome = _find_current_step_outcome(case, ground.shown_by.step)
    return outcome is not None and ground.shown_by.outcome in (None, outcome)


def _find_current_step_outcome(case: Case, step: str) -> str | None:
    """Return a step's outcome, with the corrections of a report applied, or None if the step was not done."""
    done = collect_reports(case).get(step) or case.progress.get_step_completion(step)
    return done.outcome if done else None


def _build_inapplicable_refusal_ground_error(case: Case, shown_by: StepPrecondition, paragraph: str | None) -> Refused:
    title, outcome = case.get_step_action(shown_by.step).title, _find_current_step_outcome(case, shown_by.step)
    if outcome is None:
        return RefusalGroundNeedsStep(step=title, paragraph=paragraph)
    report = collect_reports(case).get(shown_by.step)
    if report and (income := report.latest.income) and outcome == "positive":
        return IncomeNotAboveThreshold(
            threshold=income.at_most, percent=income.percent, figure=income.figure, paragraph=paragraph
        )
    return RefusalGroundNeedsOtherOutcome(
        step=title,
        needed=_get_step_outcome_title(case, shown_by.outcome),
        outcome=_get_step_outcome_title(case, outcome),
        paragraph=paragraph,
    )


def _get_step_outcome_title(case: Case, outcome: str | None) -> object:
    """Return a step's outcome in the form that an error message shows.

    An office code is replaced with the office's title. Any other outcome is returned unchanged and translated later.
    """
    office = case.edition.act.offices.get(outcome or "")
    return office.title if office else outcome
