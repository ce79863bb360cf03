"""The route that gives an official all that they can do now, as far as this service knows it."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from fastapi import APIRouter, Depends, Request
from pydantic_core import from_json

from services.notification.deadline.refusal_schedule import RefusalScheduleResponse, build_refusal_schedule_response
from services.notification.delivery.projections import fetch_group_of_hand_overs
from services.notification.queues.access import build_work_queue_filter
from services.notification.queues.api import CallerWithWorkQueue
from services.notification.queues.my_work import END_OF_TIME, TaskListFilter, build_tasks_page, fetch_task_list
from services.notification.queues.projections import (
    FIRST_PAGE_KEY,
    MAX_TASKS_TO_COUNT,
    fetch_open_tasks,
)
from services.notification.queues.schemas import CurrentTasksPage
from shared.case.holding_grounds import GroundFacts, calculate_holding_grounds
from shared.case.people.parties import load_ids_that_make_official_a_party
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.access_log import share_reads
from shared.kernel.store.event_store import EventRow
from shared.pagination import Cursor, PageSize
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites
from shared.web.work_groups import (
    CountsOnly,
    WorkGroup,
    WorkItem,
    WorkPart,
    build_counted_work_group,
    disclose_work_groups,
)

REFUSING_STEP_KINDS = ("check", "determine")
ROLES_THAT_PLAN_SITTINGS = (Role.SECRETARY, Role.CHAIR)

router = APIRouter(prefix="/api/notification/v1", tags=["queues"])


@router.get(
    "/current-work",
    summary="The steps and hand-overs that I can do now",
    dependencies=[Depends(ReadYourWrites("queue")), Depends(ReadYourWrites("undelivered"))],
)
async def list_current_work(
    request: Request,
    caller: CallerWithWorkQueue,
    language: RequestLanguage,
    part: TaskListFilter = "all",
    limit: PageSize = 50,
    cursor: Cursor = None,
    counts_only: CountsOnly = False,
) -> CurrentTasksPage:
    """Unlike `/work`, leave out a step whose time has not begun, and whatever waits for the applicant's turn to end.

    Payments are left to the commission service, unless they wait for an account. `about` is null if the procedure's
    form asks for no title.

    The last day to announce a refusal is given only to somebody who can refuse, if a ground holds or at most one
    working day is left before it.
    """
    async with share_reads(get_service_node(request).store.pool):
        work = await begin_unit_of_work_for_reading(request, caller)
        tasks = await fetch_task_list(work, caller, part, cursor, limit, only_current=True)
        if counts_only:
            tasks = tasks._replace(rows=[], next=None)
        page = await build_tasks_page(work, tasks, language, with_names=True)
        grounds = await _describe_grounds(work, tasks.rows, language)
        for row, task in zip(tasks.rows, page.items, strict=True):
            task.about = task.about if row["has_own_title"] else None
            can_refuse = task.kind in REFUSING_STEP_KINDS and caller.has_role(Role(task.role), provider=task.office)
            if not _is_schedule_shown(row, work.now, can_refuse=can_refuse, has_ground=task.application in grounds):
                task.refusal_schedule = None
        await log_data_access(request, caller, {task.application for task in page.items if task.applicant})
        of_groups: WorkPart = "today" if part == "today" else "late" if part in ("late", "overdue") else "all"
        hand_overs = await _load_hand_overs(get_service_node(request), work, caller, of_groups, language)
        return CurrentTasksPage(
            **dict(page),
            groups=await disclose_work_groups(request, caller, hand_overs, counts_only=counts_only),
            grounds=grounds,
            negative_reports=_describe_negative_reports(tasks.rows, language),
            sitting_schedules={} if counts_only else await _load_sitting_schedules(work, caller),
        )


async def _describe_grounds(work: UnitOfWork, rows: Sequence[EventRow], language: Language) -> dict[UUID, list[str]]:
    cases = {
        UUID(row["subject"]): GroundFacts.model_validate_json(row["ground_facts"])
        for row in rows
        if row["ground_facts"]
    }
    grounds = await calculate_holding_grounds(work, list(cases.values()), language)
    return {application: list(found.values()) for application, found in zip(cases, grounds, strict=True) if found}


def _describe_negative_reports(rows: Sequence[EventRow], language: Language) -> dict[UUID, list[str]]:
    return {
        UUID(row["subject"]): [title[language] for title in from_json(row["negative_reports"])]
        for row in rows
        if row["negative_reports"]
    }


def _is_schedule_shown(row: EventRow, now: datetime, *, can_refuse: bool, has_ground: bool = False) -> bool:
    """The dates of a hearing that has begun concern everybody who has a task in the case."""
    soon_at = row["announce_soon_at"]
    return soon_at is None or (can_refuse and (has_ground or soon_at <= now))


async def _load_sitting_schedules(work: UnitOfWork, caller: Caller) -> dict[UUID, RefusalScheduleResponse]:
    if not any(map(caller.has_role, ROLES_THAT_PLAN_SITTINGS)):
        return {}
    party_keys = await load_ids_that_make_official_a_party(work, caller.account)
    scope = build_work_queue_filter(
        caller.account, caller.grants, (), party_keys, ROLES_THAT_PLAN_SITTINGS, at_sitting=(True,)
    )
    rows = await fetch_open_tasks(work.store.pool, scope, FIRST_PAGE_KEY, END_OF_TIME, work.now, MAX_TASKS_TO_COUNT)
    schedules = {}
    for row in rows:
        stored = from_json(row["shown"]).get("refusal_schedule")
        schedule = build_refusal_schedule_response(stored, work.now)
        if schedule and _is_schedule_shown(row, work.now, can_refuse=True):
            schedules[UUID(row["subject"])] = schedule
    return schedules


async def _load_hand_overs(
    node: ServiceNode, work: UnitOfWork, caller: Caller, part: WorkPart, language: Language
) -> list[WorkGroup]:
    """Any official may record a hand-over, but it is the chancellery's work."""
    if not (
        offices := {grant.provider for grant in caller.grants if grant.provider and grant.role == Role.CHANCELLERY}
    ):
        return []
    party_keys = await load_ids_that_make_official_a_party(work, caller.account)
    rows = await fetch_group_of_hand_overs(node, offices, party_keys, part)
    notices = [from_json(row["item"]) for row in rows if row["is_item"]]
    items = [
        WorkItem(
            id=notice["id"],
            application=notice["application"],
            number=notice["number"],
            name=notice["applicant"],
            about=get_display_name_for_code("notices", notice["kind"], language),
            due=notice["deliver_by"],
        )
        for notice in notices
    ]
    return [build_counted_work_group("hand-over", rows, items)]
