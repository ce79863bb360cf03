"""The loop that reminds whoever is to act before a long term ends."""

import asyncio

from services.notification.deadline.reminders import find_due_reminders
from services.notification.queues.projections import fetch_due_reminders
from shared.case.loading import load_case
from shared.kernel.node import Node
from shared.kernel.store.event_store import Conflict
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from shared.telemetry.log import log_failure
from shared.telemetry.spans import start_span

POLL_SECONDS = 5.0


async def run_reminder_loop(node: Node) -> None:
    """The loop of the node."""
    while True:
        await send_due_reminders(node)
        await asyncio.sleep(POLL_SECONDS)


async def send_due_reminders(node: Node) -> int:
    """Remind where it is time by legal time; returns how many reminders were written."""
    now, last, written = await node.clock.now(), "", 0
    while applications := await fetch_due_reminders(node.store, now, last):
        for application in applications:
            with start_span("remind"):
                written += await _remind_case(node, application)
        last = applications[-1]
    return written


async def _remind_case(node: Node, application: str) -> int:
    """By the case's facts, so that a second round changes nothing. A case that fails is left to the log."""
    work = await node.begin_work()
    try:
        case = await load_case(work, application)
        for event in list(find_due_reminders(case, work.now)):
            work.record(application, event)
        await work.commit()
    except Conflict:
        return 0  # somebody wrote about the case: the next round looks again
    except TRANSIENT_ERRORS:
        raise
    except Exception as error:
        log_failure("reminding-failed", error, application=application)
        return 0
    return len(work.pending_rows)
