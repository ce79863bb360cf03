"""Checks If-Match against a case, whose version is the number of its events."""

from itertools import takewhile

from shared.case.case import Case
from shared.case.routine_events import DELIVERY_REPORT_NAMES, REMINDER_NAMES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import StaleResourceVersion
from shared.web.etag import ETagVersions

HARMLESS_EVENT_NAMES = DELIVERY_REPORT_NAMES | REMINDER_NAMES
"""The system writes these on its own, often a moment after the caller's previous command."""


async def require_expected_case_version(work: UnitOfWork, case: Case, expected: ETagVersions | None) -> None:
    """Raise StaleResourceVersion if anything but deliveries and reminders has arrived since the expected version."""
    current = len(case.events)
    if expected is None or current in expected:
        return
    rows = await work.store.read_integration_events_for_subjects([case.subject])
    newest_first = sorted((row for row in rows if row.id in case.events), key=lambda row: row.position, reverse=True)
    harmless = list(takewhile(lambda row: row.type in HARMLESS_EVENT_NAMES, newest_first))
    if expected.isdisjoint(range(current - len(harmless), current)):
        raise StaleResourceVersion(current=current)
