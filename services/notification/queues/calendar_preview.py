"""Shows an operator which running deadlines would change if days off were moved."""

import asyncio
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request
from pydantic import BaseModel, Field

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.deadline.non_step_deadlines import list_complaint_and_payment_deadlines
from shared.calendar.amendments import Amendment, Amendments, assume_amendments
from shared.calendar.rules import load_all_calendar_rules
from shared.case.case import Case
from shared.case.deadlines.limits import get_time_limit_title, list_time_limits
from shared.case.loading import build_case
from shared.case.projections import load_projection_context
from shared.identity.roles import Role
from shared.kernel.calendar_follower import SUBJECT_ID_OF_AMENDMENTS, parse_amendments
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.commands import InputDate
from shared.web.language import RequestLanguage

MAX_CHECKED_CASES = 2_000
MAX_LISTED_DEADLINES = 200
CASES_PER_QUERY = 100
OPEN_CASES_SQL = """select subject, count(*) over () as total from views.queue group by subject
  order by max(came) desc, subject limit $1"""

router = APIRouter(prefix="/api/notification/v1", tags=["calendars"])
Days = Annotated[tuple[InputDate, ...], Query(max_length=30)]
DeadlineKey = tuple[str, UUID | None]
"""An action, and the complaint that it belongs to."""


class MovedDeadline(BaseModel):
    """A running deadline before and after the amendment."""

    application: UUID
    number: str
    title: str
    before: datetime
    after: datetime
    becomes_overdue: bool


class CalendarPreview(BaseModel):
    """The deadlines that an amendment would move. Those that would become overdue come first, then the earliest."""

    items: list[MovedDeadline] = Field(description=f"The first {MAX_LISTED_DEADLINES}")
    count: int = Field(description="The number of moved deadlines in the checked cases")
    checked_cases: int = Field(description=f"At most the newest {MAX_CHECKED_CASES} of the open cases")
    open_cases: int


@router.get(
    "/calendars/{name}/preview",
    summary="The running deadlines that would change if days off were moved",
    dependencies=[Depends(allow_roles(Role.OPERATOR))],
)
async def preview_calendar_amendment(
    name: str, request: Request, language: RequestLanguage, days_off: Days = (), working_days: Days = ()
) -> CalendarPreview:
    if name not in load_all_calendar_rules():
        raise NotFound
    node = get_service_node(request)
    stored = parse_amendments(await node.store.read_integration_events_for_subjects([SUBJECT_ID_OF_AMENDMENTS]))
    calendars = Amendments(stored), Amendments((*stored, Amendment(name, days_off, working_days, None, "")))
    rows = await node.store.pool.fetch(OPEN_CASES_SQL, MAX_CHECKED_CASES)
    # The task has a context of its own, so the cases that it builds with an assumed calendar reach no cache.
    moved = await asyncio.create_task(_find_moved(node, [row["subject"] for row in rows], calendars, language))
    moved.sort(key=lambda one: (not one.becomes_overdue, one.after, one.number))
    return CalendarPreview(
        items=moved[:MAX_LISTED_DEADLINES],
        count=len(moved),
        checked_cases=len(rows),
        open_cases=rows[0]["total"] if rows else 0,
    )


async def _find_moved(
    node: ServiceNode, subjects: Sequence[str], calendars: Sequence[Amendments], language: Language
) -> list[MovedDeadline]:
    BYPASS_CACHE.set(True)
    now, moved = await node.read_clock(), list[MovedDeadline]()
    for start in range(0, len(subjects), CASES_PER_QUERY):
        rows = await node.store.read_integration_events_for_subjects(subjects[start : start + CASES_PER_QUERY])
        context, rows_by_case = await load_projection_context(node.store, node.vault, rows), dict[str, list[EventRow]]()
        for row in rows:
            rows_by_case.setdefault(row["subject"], []).append(row)
        for subject, own in rows_by_case.items():
            await asyncio.sleep(0)  # let requests run in between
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
