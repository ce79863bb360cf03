"""Calculates the running deadlines of cases with two calendars, and finds those that differ."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from uuid import UUID

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.calendar_preview.schemas import MovedDeadline
from services.notification.deadline.non_step_deadlines import list_complaint_and_payment_deadlines
from shared.calendar.amendments import Amendments, assume_amendments
from shared.case.case import Case
from shared.case.deadlines.limits import get_time_limit_title, list_time_limits
from shared.case.loading import build_case
from shared.case.projections import load_projection_context
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.node import ServiceNode
from shared.kernel.runtime.priority import give_way
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language

CASES_PER_QUERY = 100
DeadlineKey = tuple[str, UUID | None]
"""An action, and the complaint that it belongs to."""


async def find_moved_deadlines(
    node: ServiceNode, subjects: Sequence[str], calendars: Sequence[Amendments], language: Language
) -> list[MovedDeadline]:
    """Run this in a task of its own, because it switches the cache off: no other request may get these cases."""
    BYPASS_CACHE.set(True)
    now, moved = await node.read_clock(), list[MovedDeadline]()
    for start in range(0, len(subjects), CASES_PER_QUERY):
        rows = await node.store.read_integration_events_for_subjects(subjects[start : start + CASES_PER_QUERY])
        context, rows_by_case = await load_projection_context(node.store, node.vault, rows), dict[str, list[EventRow]]()
        for row in rows:
            rows_by_case.setdefault(row["subject"], []).append(row)
        for subject, own in rows_by_case.items():
            await give_way()
            deadlines = []
            for amendments in calendars:
                with assume_amendments(amendments):
                    case = build_case(SERVICE_NAME, subject, own, context.keys, context.editions)
                    deadlines.append(_list_running_deadlines(case))
            moved += _compare_deadlines(case, deadlines[0], deadlines[1], now, language)
    return moved


def _list_running_deadlines(case: Case) -> dict[DeadlineKey, datetime]:
    beside_steps = (one for one in list_complaint_and_payment_deadlines(case) if not one.is_held)
    return {
        **{(limit.action, None): limit.due for limit in list_time_limits(case) if limit.stopped_at is None},
        **{(one.action, one.complaint_id): one.due for one in beside_steps},
    }


def _compare_deadlines(
    case: Case,
    before: dict[DeadlineKey, datetime],
    after: dict[DeadlineKey, datetime],
    now: datetime,
    language: Language,
) -> Iterator[MovedDeadline]:
    for key, due in before.items():
        if (new := after.get(key, due)) != due:
            yield MovedDeadline(
                application=case.application,
                number=case.registered.number,
                title=getattr(get_time_limit_title(case.procedure, key[0]), language),
                before=due.astimezone(case.calendar.zone),
                after=new.astimezone(case.calendar.zone),
                becomes_overdue=new < now <= due,
            )
