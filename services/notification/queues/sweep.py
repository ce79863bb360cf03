"""The escalation loop: it escalates overdue actions, unless events from another service are delayed."""

from collections.abc import Sequence
from datetime import timedelta

from services.notification.deadline.domain import find_new_escalations
from services.notification.deadline.rules import load_escalation_rules
from services.notification.queues.projections import (
    FIRST_PAGE_KEY,
    WORK_QUEUE_PROJECTION,
    count_overdue_steps,
    fetch_missed_deadlines_to_escalate,
)
from shared.case.loading import load_case
from shared.contracts.topics import READERS
from shared.kernel.checks.delays import have_events_arrived
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.kernel.store.event_store import OWN_INTEGRATION_EVENTS_FILTER, START_POSITION, Conflict, EventStorePosition
from shared.kernel.subscriptions.notify import sleep_after_round
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS, find_checkpoint
from shared.telemetry.log import log_failure
from shared.telemetry.metrics import OVERDUE_STEPS
from shared.telemetry.spans import start_span

POLL_SECONDS = 1.0
IDLE_POLL_SECONDS = 5.0
"""The interval while no event is stored. A demo does not slow down, because its clock can jump."""


async def run_escalation_loop(node: ServiceNode) -> None:
    """Escalate overdue actions forever.

    After escalating, wait until the queue read model includes the new events, so that no case is examined twice.
    """
    written_position: EventStorePosition | None = None
    while True:
        async with sleep_after_round(node.store, POLL_SECONDS, 0 if node.is_demonstration else IDLE_POLL_SECONDS):
            if written_position is None or await _has_work_queue_projection_caught_up(node, written_position):
                written_position = (
                    await node.store.get_head_position(OWN_INTEGRATION_EVENTS_FILTER)
                    if node.store.duties.has_main_duty and await escalate_overdue_actions(node)
                    else None
                )


async def _has_work_queue_projection_caught_up(node: ServiceNode, written_position: EventStorePosition) -> bool:
    return (await find_checkpoint(node.store, WORK_QUEUE_PROJECTION.name) or START_POSITION) >= written_position


async def escalate_overdue_actions(node: ServiceNode) -> int:
    """Escalate all overdue actions and return the number of events written.

    Do nothing while another service's events are delayed, because they may show that an action was on time.
    """
    if not await have_other_services_events_arrived(node, load_escalation_rules().grace_period):
        return 0
    now, written, last = await node.clock.now(), 0, FIRST_PAGE_KEY[:2]
    if isinstance(node.clock, DemonstrationClock) and (since := node.clock.find_end_of_past_periods(now)):
        last = since, ""
    before = now - load_escalation_rules().grace_period
    while page := await fetch_missed_deadlines_to_escalate(node.store, before, last):
        applications = sorted({application for _, application in page})
        with start_span("escalate", subjects=applications):
            written += await escalate_cases(node, applications)
        last = page[-1]
    return written


async def have_other_services_events_arrived(node: ServiceNode, grace: timedelta) -> bool:
    sources = [source for source, readers in READERS.items() if node.service.name in readers]
    return await have_events_arrived(node.store, sources, grace)


async def escalate_cases(node: ServiceNode, applications: Sequence[str]) -> int:
    """Escalate the overdue actions of these cases in one commit, and return the number of events written. It is idempotent.

    If the commit fails, retry each case separately. A case with a version conflict is left for the next round, and
    other failures are logged.
    """
    try:
        return await _escalate_in_one_commit(node, applications)
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        if len(applications) > 1:
            return sum([await escalate_cases(node, [application]) for application in applications])
        if not isinstance(error, Conflict):
            log_failure("escalation-failed", error, application=applications[0])
        return 0


async def _escalate_in_one_commit(node: ServiceNode, applications: Sequence[str]) -> int:
    work = await node.begin_unit_of_work()
    async for chunk in iter_releasing_chunks(work, applications):
        await work.prefetch_events(chunk)
        for application in chunk:
            await _escalate_case(work, application)
    await work.commit()
    return len(work.pending_rows)


async def _escalate_case(work: UnitOfWork, application: str) -> None:
    """Record the escalations of one case. Log and skip a case that fails, so that it does not block the others."""
    try:
        case = await load_case(work, application)
        new_escalations = list(find_new_escalations(case, work.now, load_escalation_rules()))
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        log_failure("escalation-failed", error, application=application)
        return
    for event in new_escalations:
        work.record_integration_event(application, event)


async def update_overdue_steps_metric(node: ServiceNode) -> None:
    """Update the metric of overdue open steps, split into escalated and not yet escalated."""
    escalated, unescalated = await count_overdue_steps(node.store, await node.clock.now())
    OVERDUE_STEPS.labels(node.service.name, "true").set(escalated)
    OVERDUE_STEPS.labels(node.service.name, "false").set(unescalated)
