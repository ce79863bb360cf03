"""Derives whether a case's decision was cancelled, and what the new case that decides the application again inherits.

A *successor* is the case in which a cancelled decision is made again. With its predecessors it forms a *chain*. Every
function here reads a single case, because a successor's registration repeats what it needs of the earlier ones.
"""

from datetime import datetime
from decimal import Decimal
from uuid import UUID

from shared.case.case import Case
from shared.case.events import CaseEvent, get_event_time_sort_key
from shared.case.money.payment_status import list_payment_months
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined, CaseClosed, Giving
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.intake import AnyRegistered, ApplicationRefused
from shared.contracts.successors import DecisionCancelled, GrantReinstated, GrantReplaced
from shared.contracts.takeover import ContractTakenOver

FIRST_DECISION_TIME_KEY = "first-decision"
DECISION_EVENT_TYPES = (ApplicationDetermined, ApplicationRefused, ApplicationDecided, ContractTakenOver)


def find_decision_cancelled_event(case: Case) -> DecisionCancelled | None:
    """Return the event that cancelled the case's decision, or None. A case has at most one.

    The event names the new case in which the application is decided again.
    """
    return case.get_latest_event(DecisionCancelled)


def find_pending_decision_cancellation(case: Case) -> ComplaintDecided | None:
    """Return the ruling on a complaint that cancels the case's decision, if it has not been carried out yet.

    A ruling is carried out by opening a new case, in which the application is decided again.

    The new case has to wait until the responsible service has ended this one. A quashed revocation needs a new case too,
    if it closed an unsigned contract.
    """
    satisfied = [
        (e.version, e.body)
        for e in case.events.values()
        if isinstance(e.body, ComplaintDecided) and e.body.outcome == "cancelled"
    ]
    if not satisfied or find_decision_cancelled_event(case):
        return None
    revocation = find_revocation_that_closed_contract(case)
    return next(
        (
            decided
            for version, decided in satisfied
            if decided.about == "decision"
            or (decided.about == "revocation" and revocation and version > revocation.version)
        ),
        None,
    )


def find_revocation_that_closed_contract(case: Case) -> CaseEvent | None:
    closed = case.get_latest_event(CaseClosed)
    return case.events.get(closed.revocation) if closed and closed.revocation else None


def is_closed_after_successful_complaint(case: Case) -> bool:
    """Return whether the case's unsigned contract was closed because a complaint succeeded."""
    ending = case.progress.ended and case.progress.ended.ending_event.body
    return isinstance(ending, CaseClosed) and ending.complaint is not None


def get_original_application_id(case: Case) -> UUID:
    """Return the id of the application's first case, before any cancelled decision led to a new case.

    It differs from this case's id only after a cancelled decision.
    """
    return get_original_id_from_registration(case.application, case.registered)


def get_original_id_from_registration(application: UUID, registered: AnyRegistered) -> UUID:
    return registered.predecessors[0].application if registered.predecessors else application


def get_ids_of_case_and_predecessors(case: Case) -> set[UUID]:
    """Return the ids of this case and of the application's earlier cases, whose decisions were cancelled."""
    return {case.application, *(predecessor.application for predecessor in case.registered.predecessors)}


def find_last_decision(case: Case) -> CaseEvent | None:
    """Return the latest event in effect that grants or refuses the application."""
    decisions = (e for e in case.progress.effective_events if isinstance(e.body, DECISION_EVENT_TYPES))
    return max(decisions, key=get_event_time_sort_key, default=None)


def get_year_that_grant_counts_for(case: Case, decided_at: datetime, benefit: Giving | None = None) -> int:
    """Return the calendar year that a benefit granted at this time counts towards, for limits such as "once a year".

    A successor keeps the year of the grant that it replaces, or else of the first decision, so that a successful
    complaint does not use up the next year's claim. For the same reason, a benefit that runs to the end of the year of
    a commission's vote counts for that year. No legal text says so; both are assumed.

    `benefit` defaults to the one that the case has granted.
    """
    if (held := case.registered.held) and held.year:
        return held.year
    if first_decision_at := case.registered.moments.get(FIRST_DECISION_TIME_KEY):
        return case.calendar.to_local_date(first_decision_at).year
    determined, gives = case.get_latest_event(ApplicationDetermined), case.procedure.gives
    benefit = benefit or (determined.gives if determined else None)
    if gives and benefit and benefit.payments and gives.get_benefit(benefit.what).ends_with_year:
        return list_payment_months(benefit)[-1].year
    return case.calendar.to_local_date(decided_at).year


def find_grant_replaced_event(case: Case) -> GrantReplaced | None:
    """Return the event that replaced this case's benefit with a later case's benefit, unless that was undone."""
    events = (e for e in case.events.values() if isinstance(e.body, GrantReplaced | GrantReinstated))
    latest = max(events, key=lambda event: event.version, default=None)
    return latest.body if latest and isinstance(latest.body, GrantReplaced) else None


def get_contract_sum(case: Case) -> str:
    """Return the sum of the case's contract in tenge.

    It is the granted sum, minus the contracts that were signed under the application's cancelled decisions.
    """
    return case.awarded and calculate_increase_over_earlier_grants(case, case.awarded)


def calculate_increase_over_earlier_grants(case: Case, granted: str) -> str:
    """Return by how many tenge `granted` exceeds what the application's earlier, cancelled decisions had granted.

    Totals use this value, so that money that was granted again after a complaint is counted once.
    """
    held = case.registered.held
    earlier = held and (held.contracted if case.procedure.awards_sum else held.sum)
    return f"{max(Decimal(granted) - Decimal(earlier), Decimal(0)):.2f}" if earlier else granted


def calculate_guaranteed_increase(case: Case) -> Decimal:
    """Return the part of the sum that a successor must get which no signed contract covers."""
    held = case.registered.held
    return Decimal(calculate_increase_over_earlier_grants(case, held.sum) if held and held.sum else 0)
