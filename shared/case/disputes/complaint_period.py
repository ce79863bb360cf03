"""Calculates the deadline for an applicant's complaint against a decision, including a decision to stop a benefit."""

from datetime import datetime
from typing import NamedTuple

from shared.calendar.deadline import compute_applicant_deadline
from shared.calendar.term import Term
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined, GrantStopped
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ApplicantNotified
from shared.contracts.result import ResultIssued, ResultPrepared
from shared.contracts.takeover import ContractTakenOver
from shared.procedure.general_law import find_complaint_time_limits
from shared.procedure.kinds import DECISION_OUTCOMES

DOCUMENT_KINDS_THAT_STATE_DECISION = frozenset({"refusal", "decision", "notice", "extract"})
"""The kinds of document that state a decision. Each must explain how to file a complaint against the decision."""


class ContestableDecision(NamedTuple):
    """A decision against which the applicant can file a complaint: a grant, a refusal, or the stopping of a benefit.

    - `at`: when it was decided. The law of that day applies.
    - `told_at`: when the applicant was told, or None if they have not been told yet.
    - `explains_complaint`: whether each of its documents said how to complain.
    """

    at: datetime
    told_at: datetime | None
    explains_complaint: bool


def find_decision_event(case: Case) -> CaseEvent | None:
    """Return the event that recorded the case's current decision to grant or refuse the application.

    If a commission voted and an official then decided, the official's decision is returned.
    """
    ended = case.progress.ended
    if ended and isinstance(ended.ending_event.body, ApplicationRefused):
        return ended.ending_event
    events = _list_events_of_completed_steps(case)
    for kind in (ApplicationDetermined, ApplicationRefused, ApplicationDecided, ContractTakenOver):
        if event := max((e for e in events if isinstance(e.body, kind)), key=lambda e: e.version, default=None):
            return event
    return None


def is_notice_of_decision(event: CaseEvent) -> bool:
    """A refusal for an unpaid fee ends the case at once, so it is its own notice."""
    if isinstance(event.body, ApplicationRefused):
        return event.body.ends is not None
    is_notice = isinstance(event.body, ApplicantNotified | ResultIssued)
    return is_notice and event.step is not None and event.step.outcome in DECISION_OUTCOMES


def find_contestable_decision(case: Case) -> ContestableDecision | None:
    """Return the decision to grant or refuse against which the applicant can complain, or None if the case is undecided.

    A commission's vote that only advises an official does not count as a decision.
    """
    decided, ended = find_decision_event(case), case.progress.ended
    if decided is None:
        return None
    later = [
        event
        for event in _list_events_of_completed_steps(case)
        if event.at >= decided.at and event.step and event.step.outcome in DECISION_OUTCOMES
    ]
    told = [event.at for event in later if isinstance(event.body, ApplicantNotified | ResultIssued)]
    if ended and (ended.ending_event is decided or ended.ending_event.body.ends is None):
        told.append(ended.at)
    if isinstance(decided.body, ApplicationDecided) and case.get_steps_of_kind("determine") and not told:
        return None
    explained = [
        flag for event in (decided, *later) if (flag := _do_documents_explain_how_to_complain(event)) is not None
    ]
    return ContestableDecision(decided.at, min(told, default=None), bool(explained) and all(explained))


def find_contestable_decision_to_stop_benefit(case: Case) -> ContestableDecision | None:
    """Return the latest decision to stop the case's benefit, or None. The applicant can file a complaint against it.

    The applicant counts as told at the time of the stop, because the message about it is sent at once.
    """
    stop = case.get_latest_event(GrantStopped)
    return ContestableDecision(stop.happened_at, stop.happened_at, stop.explains_complaint) if stop else None


def find_complaint_time_limit(case: Case, decision: ContestableDecision) -> Term | None:
    """Return the time limit for filing a complaint against a decision.

    Return None if no rule on complaints is known for the date of the decision.
    """
    rule = find_complaint_time_limits(case.calendar.to_local_date(decision.at))
    if rule is None:
        return None
    return rule.within if decision.explains_complaint else rule.within_if_untold or rule.within


def calculate_complaint_deadline(case: Case, decision: ContestableDecision) -> datetime | None:
    """Return the deadline for filing a complaint against a decision.

    Return None if the applicant has not been told of the decision, or if no rule on complaints is known for its date.
    """
    term = find_complaint_time_limit(case, decision)
    return compute_applicant_deadline(decision.told_at, term, case.calendar).at if term and decision.told_at else None


def _list_events_of_completed_steps(case: Case) -> list[CaseEvent]:
    return [event for done in case.progress.done for event in done.events]


def _do_documents_explain_how_to_complain(event: CaseEvent) -> bool | None:
    """Return whether the decision documents issued with this event explain how to complain, or None if it has none."""
    body = event.body
    if isinstance(body, ResultPrepared):
        return body.explains_complaint if DOCUMENT_KINDS_THAT_STATE_DECISION & body.papers.keys() else None
    if isinstance(body, ApplicationRefused | ApplicationDetermined | ApplicantNotified):
        return body.explains_complaint
    return None
