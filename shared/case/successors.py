"""Derives from a case's events whether its decision was cancelled, and what a successor inherits.

A *successor* is the case in which a cancelled decision is made again. With its predecessors it forms a *chain*. Every
function here reads a single case, because a successor's registration repeats what it needs of the earlier ones.
"""

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined, CaseClosed
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.intake import ApplicationRefused
from shared.contracts.successors import DecisionCancelled, GrantReinstated, GrantReplaced

FIRST_DECISION_MOMENT = "first-decision"
DECISION_EVENT_TYPES = (ApplicationDetermined, ApplicationRefused, ApplicationDecided)


def find_cancellation(case: Case) -> DecisionCancelled | None:
    """Return the cancellation of the case's decision, which names the successor. A case has at most one."""
    return case.get_latest_event(DecisionCancelled)


def find_awaited_cancellation(case: Case) -> ComplaintDecided | None:
    """Return the decision on a complaint that has cancelled the case's decision, if the case has no successor yet.

    That lasts until the case ends, which only the service with custody can make it do.
    """
    decisions = (e.body for e in case.events.values() if isinstance(e.body, ComplaintDecided))
    decided = next((d for d in decisions if (d.about, d.outcome) == ("decision", "cancelled")), None)
    return None if decided is None or find_cancellation(case) else decided


def is_closed_for_successor(case: Case) -> bool:
    """Return whether the case's unsigned contract was closed because a complaint succeeded."""
    ending = case.progress.ended and case.progress.ended.ending_event.body
    return isinstance(ending, CaseClosed) and ending.complaint is not None


def get_first_application(case: Case) -> UUID:
    """Return the id of the first case of the chain. For a case that is no successor, that is its own id."""
    predecessors = case.registered.predecessors
    return predecessors[0].application if predecessors else case.application


def get_chain_applications(case: Case) -> set[UUID]:
    """Return the ids of the case and its predecessors."""
    return {case.application, *(predecessor.application for predecessor in case.registered.predecessors)}


def find_last_decision(case: Case) -> CaseEvent | None:
    """Return the latest event in effect that grants or refuses the application."""
    decisions = (e for e in case.progress.effective_events if isinstance(e.body, DECISION_EVENT_TYPES))
    return max(decisions, key=get_event_time_sort_key, default=None)


def get_claim_year(case: Case, decided_at: datetime) -> int:
    """Return the year for which a grant that is decided at this time counts.

    A successor's grant counts for the year of the chain's first decision, so that nobody loses a year by being right.
    No text says so; it is assumed.
    """
    return case.calendar.to_local_date(case.registered.moments.get(FIRST_DECISION_MOMENT, decided_at)).year


def find_grant_replacement(case: Case) -> GrantReplaced | None:
    """Return the event with which a successor's benefit replaced this case's, unless that was taken back."""
    events = (e for e in case.events.values() if isinstance(e.body, GrantReplaced | GrantReinstated))
    latest = max(events, key=lambda event: event.version, default=None)
    return latest.body if latest and isinstance(latest.body, GrantReplaced) else None


def get_contract_sum(case: Case) -> str:
    """Return the sum of the case's own contract in tenge: the grant, without what earlier contracts of the chain cover."""
    return case.awarded and calculate_added_sum(case, case.awarded)


def calculate_added_sum(case: Case, granted: str) -> str:
    """Return the part of the case's granted sum that no predecessor had granted already, in tenge.

    Adding this up over the granted cases of a chain counts the chain's money once.
    """
    held = case.registered.held
    earlier = held and (held.contracted if case.procedure.awards_sum else held.sum)
    return f"{max(Decimal(granted) - Decimal(earlier), Decimal(0)):.2f}" if earlier else granted
