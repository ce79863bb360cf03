"""Infers which steps an erased case has skipped. The stored list can hint at an answer, so it goes with the answers."""

from collections.abc import Sequence

from shared.case.events import CaseEvent
from shared.case.progress import calculate_progress
from shared.contracts.intake import AnyRegistered
from shared.procedure.format import Procedure


def infer_skipped_steps(procedure: Procedure, events: Sequence[CaseEvent]) -> tuple[str, ...]:
    """Return only what the case's other events show anyway.

    A step with a `when` was skipped if it has no event, and a later step has one. An erased case has ended, so as few
    further steps are added as explain that end.
    """
    performed = {event.step.step for event in events if event.step}
    unperformed = [code for code, (_, step) in procedure.steps.items() if step.when and code not in performed]
    passed = [code for code in unperformed if any(code in procedure.preceding_steps[later] for later in performed)]
    further = [code for code in unperformed if code not in passed]
    if not further:
        return tuple(passed)
    candidates = ((*passed, *further[:count]) for count in range(len(further) + 1))
    return min(candidates, key=lambda steps: _measure_misfit(procedure, set_skipped_steps(events, steps)))


def set_skipped_steps(events: Sequence[CaseEvent], steps: tuple[str, ...]) -> list[CaseEvent]:
    return [
        CaseEvent(e.id, e.source, e.version, e.name, e.body.model_copy(update={"skipped_steps": steps}))
        if isinstance(e.body, AnyRegistered)
        else e
        for e in events
    ]


def _measure_misfit(procedure: Procedure, events: Sequence[CaseEvent]) -> tuple[bool, int, bool]:
    """A withdrawal is recorded by the service that has custody, which shows how far the case had come."""
    progress = calculate_progress(procedure, events)
    ending = progress.ended.ending_event if progress.ended else None
    is_ended_elsewhere = bool(ending and ending.body.ends and ending.source != progress.custodian)
    return ending is None, len(progress.late_events), is_ended_elsewhere
