"""Works out which of the services is currently responsible for a case (has custody of it).

Only one service is responsible at a time. A service hands the case over when it completes a step and the next step
belongs to another service. If a step has several parts, such as signatures, the handover happens with the last part. If
the next step waits for several steps, it happens when the last of them is completed. If the next step waits only for a
notice to the applicant, the notice passes the case on.

After a handover, the first service may write to the case again only when the case has been handed back. Its new event
must depend on the event that handed the case back. Any other event from that service is reported as late and ignored,
even an event that ends the case.
"""

from collections.abc import Mapping

from shared.case.events import CaseEvent, CaseEventSet, combine_step_outcomes
from shared.contracts.common import Decision
from shared.procedure.basics import StepPrecondition
from shared.procedure.format import Procedure, ProcedureStep
from shared.procedure.kinds import NOTIFICATION_SERVICE_NAME, get_service_responsible_for_step_kind


def get_service_to_hand_case_over_to(procedure: Procedure, events: CaseEventSet, event: CaseEvent) -> str | None:
    """Return the service to which this event hands the case over, or None if the event is not a handover."""
    done = event.step
    if done is None or done.undone:
        return None
    if events.takeover and event is events.takeover[0]:
        reached = events.takeover[1].reached
        service = get_service_responsible_for_step_kind(procedure.steps[reached][1].kind) if reached else "commission"
        return None if service == event.source else service
    outcome = done.outcome if done.part is None else _find_step_outcome_as_of_event(procedure, events, done.step, event)
    return _find_next_responsible_service(procedure, events, event, done.step, outcome) if outcome else None


def _find_next_responsible_service(
    procedure: Procedure, events: CaseEventSet, event: CaseEvent, step: str, outcome: str | None
) -> str | None:
    """Return the service that becomes responsible for the case after this step, ignoring steps that need no human action.

    An `outcome` of None means that this step was skipped too.
    """
    for awaited_outcome, service, other_prerequisites, next_step in procedure.services_responsible_after_step.get(
        step, ()
    ):
        if awaited_outcome not in (None, outcome) or not all(
            _is_prerequisite_met(procedure, events, a, event) for a in other_prerequisites
        ):
            continue
        if _is_step_skipped(procedure, events, next_step, event):
            custodian = _find_next_responsible_service(procedure, events, event, next_step.code, None)
        elif next_step.parts_from and _list_step_parts_as_of_event(events, next_step, event) == ():
            custodian = _find_next_responsible_service(procedure, events, event, next_step.code, "done")
        else:
            custodian = None if service in (event.source, NOTIFICATION_SERVICE_NAME) else service
        if custodian:
            return custodian
    return None


def _is_prerequisite_met(procedure: Procedure, events: CaseEventSet, after: StepPrecondition, event: CaseEvent) -> bool:
    """Return whether the prerequisite step `after` was done or skipped when `event` was written.

    A step that sends a notice always counts as done. The notification service cannot be responsible for a case, so
    waiting for the notice would leave the case without a responsible service.
    """
    step = procedure.steps[after.step][1]
    if get_service_responsible_for_step_kind(step.kind) is None:
        return True
    if outcome := _find_step_outcome_as_of_event(procedure, events, after.step, event):
        return after.outcome in (None, outcome)
    return (
        after.outcome is None
        and _is_step_skipped(procedure, events, step, event)
        and all(_is_prerequisite_met(procedure, events, a, event) for a in step.after)
    )


def _is_step_skipped(procedure: Procedure, events: CaseEventSet, step: ProcedureStep, event: CaseEvent) -> bool:
    if step.when and step.code in events.skipped_steps:
        return True
    return any(_find_step_outcome_as_of_event(procedure, events, a.step, event) != a.outcome for a in step.only)


def _find_step_outcome_as_of_event(
    procedure: Procedure, events: CaseEventSet, code: str, event: CaseEvent
) -> str | None:
    """Return the outcome that a step had when `event` was written, or None if the step was not complete.

    A step with several parts, such as signatures, is complete only if all parts belong to the same round. For example,
    a new protocol must be signed again by everybody.
    """
    if events.takeover and code in events.takeover[1].passed:
        is_skipped = _is_step_skipped(procedure, events, procedure.steps[code][1], event)
        return None if is_skipped else events.takeover[1].passed[code]
    step_events = _list_step_events_as_of_event(events, code, event)
    newest = step_events[-1] if step_events else None
    if newest is None or newest.step is None or newest.step.undone:
        return None
    if newest.step.part is None:
        return newest.step.outcome
    this_round = {e.step.part: e for e in step_events if e.step and e.step.rests_on == newest.step.rests_on}
    parts = _list_step_parts_as_of_event(events, procedure.steps[code][1], newest)
    return combine_step_outcomes(this_round.values()) if parts is not None and this_round.keys() >= {*parts} else None


def _list_step_parts_as_of_event(events: CaseEventSet, step: ProcedureStep, event: CaseEvent) -> tuple[str, ...] | None:
    """Return a step's parts (such as one per signer) as they were when `event` was written, or None if not yet known."""
    if step.parts_from is None:
        return step.parts
    listings = _list_step_events_as_of_event(events, step.parts_from, event)
    return listings[-1].step.parts.get(step.code) if listings and listings[-1].step else None


def _list_step_events_as_of_event(events: CaseEventSet, code: str, event: CaseEvent) -> list[CaseEvent]:
    """Return a step's events, leaving out those that the service which wrote `event` wrote after it."""
    return [e for e in events.get_events_for_step(code) if e.source != event.source or e.version <= event.version]


def find_case_handover_events(procedure: Procedure, events: CaseEventSet) -> dict[CaseEvent, str]:
    """Return the events that hand the case over to another service, each mapped to the receiving service."""
    return {e: service for e in events.ordered if (service := get_service_to_hand_case_over_to(procedure, events, e))}


def find_events_written_after_handover(
    events: CaseEventSet, handovers: Mapping[CaseEvent, str]
) -> frozenset[CaseEvent]:
    """Return the events that a service wrote after it had handed the case over to another service.

    Events of the notification service are never included, because it may write without being responsible for the case.
    """
    late_events: set[CaseEvent] = set()
    for handover in sorted(handovers, key=lambda h: h.position):
        if handover in late_events:  # it hands nothing over, so the case never comes back from it
            continue
        after = [
            e
            for e in events.ordered
            if _must_come_from_responsible_service(e) and _is_event_written_after_case_handover(e, handover)
        ]
        replies = (
            [g for g in events.ordered if g.source != handover.source and events.depends_on(g, handover)]
            if after
            else []
        )
        late_events.update(e for e in after if not any(events.depends_on(e, g) for g in replies))
    return frozenset(late_events)


def find_service_responsible_for_case(
    procedure: Procedure,
    events: CaseEventSet,
    handovers: Mapping[CaseEvent, str],
    effective_events: frozenset[CaseEvent],
) -> tuple[str, CaseEvent | None]:
    """Return the service that is now responsible for the case, and the event that handed the case to it.

    The event is None for the first service.
    """
    steps = [step for _, step in procedure.steps.values()]
    first = next((step for step in steps if not step.after), steps[0])
    holder = get_service_responsible_for_step_kind(first.kind) or "intake"
    handover: CaseEvent | None = None
    while True:
        later = [h for h in handovers if h in effective_events and (not handover or events.depends_on(h, handover))]
        own = [h for h in later if h.source == holder]
        notices = [h for h in later if h.source == NOTIFICATION_SERVICE_NAME and handovers[h] != holder]
        if not (own or notices):
            return holder, handover
        handover = max(own or notices, key=lambda h: h.version)
        holder = handovers[handover]


def _must_come_from_responsible_service(event: CaseEvent) -> bool:
    is_decisive = event.step is not None or event.body.ends is not None or isinstance(event.body, Decision)
    return event.source != NOTIFICATION_SERVICE_NAME and is_decisive


def _is_event_written_after_case_handover(event: CaseEvent, handover: CaseEvent) -> bool:
    return event.source == handover.source and event.version > handover.version
