"""Finds a case's competition data: its call for applications, its lot and the possible grounds for refusal."""

from enum import StrEnum

from shared.case.case import Case
from shared.procedure.basics import StepPrecondition
from shared.procedure.calls import Call
from shared.procedure.display_names import get_built_in_title
from shared.procedure.format import LegalGroundForRefusal, Procedure


class CompetitionLossReason(StrEnum):
    """Why an application does not win a competition.

    If the act has a ground for refusal with the same code, the act's wording replaces the built-in one.
    """

    BELOW_THRESHOLD = "below-threshold"
    MONEY_RAN_OUT = "money-ran-out"
    LOT_WON_BY_ANOTHER = "lot-won-by-another"
    TOO_FEW_COMPETITORS = "too-few-competitors"


def find_call_for_applications(case: Case) -> Call | None:
    """Return the call for applications (announced filing period) that was open when the applicant first applied."""
    calls = case.procedure.calls
    return calls.find_open_application_period(case.applied_at, case.edition.act.zone) if calls else None


def find_competition_lot(case: Case) -> str | None:
    """Return the lot (the item on offer) that the application competes for, if the competition has one winner per lot."""
    field = case.procedure.scores.winners.one_for if case.procedure.scores else None
    if field is None:
        return None
    project = case.registered.project
    answers = project.model_dump(exclude={"other"}) | project.other
    return case.corrected_fields.get(f"project.{field}") or answers.get(field) or ""


def list_competition_refusal_grounds(procedure: Procedure) -> list[LegalGroundForRefusal]:
    """Return the grounds for refusal that follow from a competition's rules, such as too few points.

    They apply only to an application that has lost in the ranking.
    """
    if (scores := procedure.scores) is None:
        return []
    ranking = next(step.code for _, step in procedure.steps.values() if step.kind == "decide")
    return [
        LegalGroundForRefusal(
            code=ground.value,
            title=get_built_in_title("ranking-grounds", ground),
            shown_by=StepPrecondition(step=ranking, outcome="refused"),
            paragraph=scores.paragraph,
            assumed=scores.assumed,
        )
        for ground in CompetitionLossReason
    ]
