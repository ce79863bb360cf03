"""The deadline of the decision that an applicant is told at registration, if the act sets none for the whole case."""

from datetime import datetime

from shared.case.case import Case
from shared.case.deadlines.limits import find_deadline_for_step_outcome
from shared.contracts.intake import AnyRegistered


def find_decision_deadline_at_registration(case: Case) -> datetime | None:
    """Later events are ignored, so that a receipt keeps its text. A receipt of the first form names no such day."""
    registered = case.registered
    steps = case.get_steps_of_kind("determine")
    if registered.total_due or registered.takeover or registered.receipt_form == 1 or not steps:
        return None
    new = case.copy_with_events(event for event in case.events.values() if isinstance(event.body, AnyRegistered))
    return find_deadline_for_step_outcome(new, steps[0], "granted")
