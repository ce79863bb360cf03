"""The loop that reminds the responsible role before a deadline, and a recipient of a report or of their benefit's end."""

import asyncio
from collections.abc import Callable, Iterator
from datetime import datetime

from services.notification.deadline.benefit_end import find_due_end_reminders
from services.notification.deadline.obligations import find_due_obligation_reminders
from services.notification.deadline.reminders import find_due_reminders
from services.notification.expiring.projections import fetch_recipients_due_for_reminder
from services.notification.queues.projections import (
    fetch_applications_due_for_reminder,
    fetch_obligations_due_for_reminder,
)
from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.common import CaseFact
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import Conflict
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure
from shared.telemetry.spans import start_span

POLL_SECONDS = 5.0
ReminderFinder = Callable[[Case, datetime], Iterator[CaseFact]]
REMINDER_SOURCES = (
    (fetch_applications_due_for_reminder, find_due_reminders),
    (fetch_recipients_due_for_reminder, find_due_end_reminders),
    (fetch_obligations_due_for_reminder, find_due_obligation_reminders),
)


async def run_reminder_loop(node: ServiceNode) -> None:
    """Send due reminders forever."""
    while True:
        if node.store.duties.has_main_duty:
            await send_due_reminders(node)
        await asyncio.sleep(POLL_SECONDS)


async def send_due_reminders(node: ServiceNode) -> int:
    """Record all deadline reminders that are due on the clock used for legal deadlines, and return how many were
    recorded.
    """
    now, written = await node.clock.now(), 0
    for fetch_applications, find_reminders in REMINDER_SOURCES:
        last = ""
        while applications := await fetch_applications(node.store, now, last):
            for application in applications:
                with start_span("remind", subjects=[application]):
                    written += await _record_due_reminders_for_case(node, application, find_reminders)
            last = applications[-1]
    return written


async def _record_due_reminders_for_case(node: ServiceNode, application: str, find_reminders: ReminderFinder) -> int:
    """Record the due reminders of one case and return their number. Log and skip a case that fails.

    The decision is based on the case's events, so repeating it records nothing new.
    """
    work = await node.begin_unit_of_work()
    try:
        case = await load_case(work, application)
        for event in list(find_reminders(case, work.now)):
            work.record_integration_event(application, event)
        await work.commit()
    except Conflict:
        return 0  # A concurrent write changed the case. The next round checks it again.
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        log_failure("reminding-failed", error, application=application)
        return 0
    return len(work.pending_rows)
