"""Replaces an official's mistaken decision on an application. This is possible until the applicant is notified.

No legal act provides for this, but without it a benefit granted by a wrong click would be paid. The new decision
replaces the old one in a single commit, so the case is never undecided in between.
"""

from services.commission.decisions.determination.refusals import DecisionNoLongerCorrectable, NoDecisionToCorrect
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.procedure.format import ProcedureStep


def list_official_decisions(case: Case) -> list[ApplicationDetermined]:
    """Return the officials' decisions (determinations) on the application, oldest first. The last one is in force."""
    events = sorted(case.events.values(), key=lambda event: event.version)
    return [event.body for event in events if isinstance(event.body, ApplicationDetermined)]


def copy_case_without_official_decisions(case: Case) -> Case:
    """Return a copy of the case as it was before any official granted or refused the application."""
    other_events = (event for event in case.events.values() if not isinstance(event.body, ApplicationDetermined))
    return Case(case.service, case.subject, other_events, case.registered, case.published)


def get_correctable_official_decision(case: Case, step: ProcedureStep) -> ApplicationDetermined:
    """Return the official's latest decision on the application, if no later step relies on it yet.

    A decision that grants a list of recipients or sends an automatic notice takes effect at once, so it cannot be
    corrected. Raises NoDecisionToCorrect or DecisionNoLongerCorrectable.
    """
    if (latest := case.get_latest_event(ApplicationDetermined)) is None:
        raise NoDecisionToCorrect
    followed = any(after.step == step.code for done in case.progress.done for after in done.step.after)
    takes_effect_at_once = case.procedure.people or any(
        open_step.step.automatic for open_step in case.progress.open_steps
    )
    if followed or takes_effect_at_once or case.progress.ended or not case.is_this_service_responsible:
        raise DecisionNoLongerCorrectable
    return latest
