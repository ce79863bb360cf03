"""Works out which of the services is currently responsible for a case (has custody of it).

Only one service is responsible at a time. A service hands the case over when it completes a step and the next step
belongs to another service. If the next step waits for several steps, the handover happens when the last of them is
completed.

After a handover, the first service may write to the case again only when the case has been handed back. Its new event
must depend on the event that handed the case back. Any other event from that service is reported as late and ignored,
even an event that ends the case.
"""

from collections.abc import Mapping

from shared.case.events import CaseEvent, CaseEventSet
from shared.contracts.common import Decision
from shared.procedure.basics import StepPrecondition
from shared.procedure.format import Procedure, ProcedureStep
from shared.procedure.kinds import NOTIFICATION_SERVICE_NAME, get_service_responsible_for_step_kind


def get_service_to_hand_case_over_to(procedure: Procedure, events: CaseEventSet, event: CaseEvent) -> str | None:
    """Return the service to which this event hands the case over, or None if the event is not a handover."""
    done = event.step
    return (
        None
        if done is None or done.undone
        else _find_next_responsible_service(procedure, events, event, done.step, done.outcome)
    )


def _find_next_responsible_service(
    procedure: Procedure, events: CaseEventSet, event: CaseEvent, step: str, outcome: str | None
) -> str | None:
    """Return the service that gets the case after this step, looking past steps that the case skips.

    An `outcome` of None means that this step was skipped too.
    """
    for awaited_outcome, service, other_prerequisites, next_step in procedure.next_responsible_services.get(step, ()):
        if awaited_outcome not in (None, outcome) or not all(
            _is_prerequisite_done_or_skipped(procedure, events, a, event) for a in other_prerequisites
        ):
            continue
        if _is_step_skipped(events, next_step, event):
            if custodian := _find_next_responsible_service(procedure, events, event, next_step.code, None):
                return custodian
        elif service != event.source:
            return service
    return None


def _is_prerequisite_done_or_skipped(
    procedure: Procedure, events: CaseEventSet, after: StepPrecondition, event: CaseEvent
) -> bool:
    """Return whether the prerequisite step `after` was already done or skipped when `event` was written.

    Only a completion by the service that wrote `event` counts.
    """
    if _was_prerequisite_completed(events, after, event, event.source):
        return True
    return after.outcome is None and _is_step_skipped(events, procedure.steps[after.step][1], event)


def _is_step_skipped(events: CaseEventSet, step: ProcedureStep, event: CaseEvent) -> bool:
    return any(not _was_prerequisite_completed(events, a, event) for a in step.only)


def _was_prerequisite_completed(
    events: CaseEventSet, after: StepPrecondition, event: CaseEvent, source: str | None = None
) -> bool:
    """Return whether the prerequisite `after` was complete, as far as the service that wrote the event knew.

    If `source` is given, only completions by that service count.
    """
    step_events = (e for e in events.get_events_for_step(after.step) if source in (None, e.source))
    completions = [e.step for e in step_events if e.source != event.source or e.version <= event.version]
    newest = completions[-1] if completions else None
    return newest is not None and not newest.undone and after.outcome in (None, newest.outcome)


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
    for handover in handovers:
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
    first = procedure.actions[0].steps[0]
    holder = get_service_responsible_for_step_kind(first.kind) or "intake"
    handover: CaseEvent | None = None
    while True:
        own_handovers = [h for h in handovers if h in effective_events and h.source == holder]
        own_handovers = [h for h in own_handovers if handover is None or events.depends_on(h, handover)]
        if not own_handovers:
            return holder, handover
        handover = max(own_handovers, key=lambda h: h.version)
        holder = handovers[handover]


def _must_come_from_responsible_service(event: CaseEvent) -> bool:
    is_decisive = event.step is not None or event.body.ends is not None or isinstance(event.body, Decision)
    return event.source != NOTIFICATION_SERVICE_NAME and is_decisive


def _is_event_written_after_case_handover(event: CaseEvent, handover: CaseEvent) -> bool:
    return event.source == handover.source and event.version > handover.version
