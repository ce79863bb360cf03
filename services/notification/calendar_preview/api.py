"""The route that previews an amendment of the calendar."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.notification.calendar_preview.comparison import find_moved_deadlines
from services.notification.calendar_preview.schemas import MAX_CHECKED_CASES, MAX_LISTED_DEADLINES, CalendarPreview
from services.notification.queues.projections import fetch_newest_open_cases
from shared.calendar.amendments import Amendment, Amendments
from shared.calendar.rules import load_all_calendar_rules
from shared.identity.roles import Role
from shared.kernel.calendar_follower import SUBJECT_ID_OF_AMENDMENTS, parse_amendments
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.commands import InputDate
from shared.web.language import RequestLanguage

router = APIRouter(prefix="/api/notification/v1", tags=["calendars"])
Days = Annotated[tuple[InputDate, ...], Query(max_length=30)]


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
    rows = await fetch_newest_open_cases(node.store, MAX_CHECKED_CASES)
    moved = await asyncio.create_task(find_moved_deadlines(node, [row["subject"] for row in rows], calendars, language))
    moved.sort(key=lambda one: (not one.becomes_overdue, one.after, one.number))
    return CalendarPreview(
        items=moved[:MAX_LISTED_DEADLINES],
        count=len(moved),
        checked_cases=len(rows),
        open_cases=rows[0]["total"] if rows else 0,
    )
