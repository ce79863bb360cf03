"""Identifies the decisions to stop a case's benefit."""

from datetime import date
from uuid import UUID, uuid5

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.commission import GrantStopped
from shared.contracts.money import BenefitEvent, GrantResumed, StandingChanged

STOP_ID_NAMESPACE = UUID("6f0d3c0e-52b1-4f5e-9a55-0c1f7f6a2d84")


def derive_stop_id(ground: str, since: date) -> UUID:
    """Return the id of a stop that an earlier release stored without one. It reveals the ground, so store it encrypted."""
    return uuid5(STOP_ID_NAMESPACE, f"{ground}:{since}")


def get_stop_id(stopped: GrantStopped) -> UUID:
    return stopped.stop or derive_stop_id(stopped.ground, stopped.since)


def find_active_decision_to_stop_benefit(case: Case) -> CaseEvent | None:
    """Return the latest event that stopped the case's benefit, or None if it was never stopped or has been resumed."""
    events = (event for event in case.events.values() if isinstance(event.body, GrantStopped | GrantResumed))
    latest = max(events, key=lambda event: event.version, default=None)
    return latest if latest and isinstance(latest.body, GrantStopped) else None


def find_stop_for_death(case: Case) -> CaseEvent | None:
    """Return the event that told of the recipient's death, whichever stop is in force, if any.

    Regulations mark a death as a permanent ground to stop a benefit.
    """
    return _find_death_among_stops(case) or find_death_without_stop(case)


def find_death_without_stop(case: Case) -> CaseEvent | None:
    """Return the standing report of a death that came after the benefit's end, or after its one-time sum was paid."""
    reports = (e for e in case.events.values() if isinstance(e.body, StandingChanged) and e.body.has_died is not None)
    latest = max(reports, key=lambda event: event.version, default=None)
    return latest if latest and isinstance(latest.body, StandingChanged) and latest.body.has_died else None


def _find_death_among_stops(case: Case) -> CaseEvent | None:
    gives = case.procedure.gives
    grounds = {ground.code for ground in gives.stops if ground.for_good} if gives else set()
    stop = find_active_decision_to_stop_benefit(case)
    if not (stop and isinstance(stop.body, GrantStopped)):
        return None
    if stop.body.ground in grounds:
        return stop
    first_report = None
    for event in sorted(case.events.values(), key=lambda event: event.version):
        if isinstance(event.body, BenefitEvent) and (standing := event.body.standing):
            is_dead = grounds.intersection((standing.ground, *standing.other_grounds))
            first_report = (first_report or event) if is_dead else None
    return first_report
