"""Loads one page of an official's open tasks across all their roles, with the total counts."""

from dataclasses import replace
from datetime import datetime
from typing import Literal, NamedTuple

from pydantic import AwareDatetime

from services.notification.deputies.projections import fetch_absent_officials_covered_by_deputy
from services.notification.queues.access import (
    build_deputy_task_filter,
    build_work_queue_filter,
)
from services.notification.queues.projections import (
    FIRST_PAGE_KEY,
    DeadlineColumn,
    TaskCounts,
    WorkQueueFilter,
    count_tasks,
    fetch_open_tasks,
)
from services.notification.queues.schemas import (
    MyOpenTasksPage,
    OpenTaskCountsResponse,
    OwnTaskCounts,
    build_next_page_cursor,
    build_task_responses,
)
from services.notification.queues.tasks import FAR_FUTURE_DEADLINE
from shared.calendar.today import end_of_day
from shared.case.people.parties import load_ids_that_make_official_a_party
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventRow
from shared.pagination import decode_cursor
from shared.texts.languages import Language

TaskListFilter = Literal["all", "overdue", "late", "today", "colleagues"]
FIRST_PAGE_SIZE = 50
END_OF_TIME = datetime.max.replace(tzinfo=FAR_FUTURE_DEADLINE.tzinfo)


class TaskList(NamedTuple):
    """One page of rows, and the counts of the whole queue."""

    rows: list[EventRow]
    next: str | None
    counts: OpenTaskCountsResponse
    own: OwnTaskCounts


async def fetch_task_list(
    work: UnitOfWork,
    caller: Caller,
    part: TaskListFilter = "all",
    cursor: str | None = None,
    limit: int = FIRST_PAGE_SIZE,
    *,
    only_current: bool = False,
) -> TaskList:
    """Return one page of the caller's open tasks. Raise InvalidPaginationCursor for an invalid cursor.

    Tasks that are done at sittings are excluded, because the commission service lists them.
    """
    now, day_ends = work.now, end_of_day(work.now)
    colleagues = await fetch_absent_officials_covered_by_deputy(work.store, caller.account, now)
    party_keys = await load_ids_that_make_official_a_party(work, caller.account)
    scope = build_work_queue_filter(caller.account, caller.grants, colleagues, party_keys, at_sitting=(False,))
    scope = replace(scope, only_current=only_current)
    deputy_scope = replace(build_deputy_task_filter(caller.grants, colleagues, party_keys), only_current=only_current)
    requested_scope = deputy_scope if part == "colleagues" else scope
    after = decode_cursor(cursor, tuple[AwareDatetime, str, str, str]) if cursor else None
    first = (now, "", "", "") if part == "today" else FIRST_PAGE_KEY
    until = {"overdue": now, "late": now, "today": day_ends}.get(part, END_OF_TIME)
    deadline: DeadlineColumn = "earliest" if part == "late" else "first"
    async with (
        work.store.pool.acquire() as connection,
        connection.transaction(isolation="repeatable_read", readonly=True),
    ):
        counts, own = await _count_all_and_own_tasks(connection, scope, now, day_ends)
        colleagues_count = (await count_tasks(connection, deputy_scope, now, day_ends)).total if colleagues else 0
        rows = await fetch_open_tasks(connection, requested_scope, after or first, until, now, limit + 1, deadline)
    return TaskList(
        rows=rows[:limit],
        next=build_next_page_cursor(rows[limit - 1]) if len(rows) > limit else None,
        counts=OpenTaskCountsResponse(
            all=counts.total, overdue=counts.overdue, late=counts.late, today=counts.today, colleagues=colleagues_count
        ),
        own=own,
    )


async def build_tasks_page(
    work: UnitOfWork, tasks: TaskList, language: Language, *, with_names: bool = False
) -> MyOpenTasksPage:
    items = await build_task_responses(work, tasks.rows, language, with_names=with_names)
    return MyOpenTasksPage(items=items, next=tasks.next, counts=tasks.counts, own=tasks.own)


async def _count_all_and_own_tasks(
    connection: DbConnection, scope: WorkQueueFilter, now: datetime, day_ends: datetime
) -> tuple[TaskCounts, OwnTaskCounts]:
    own = counts = await count_tasks(connection, scope, now, day_ends)
    if scope.escalation_providers and counts.total:
        own = await count_tasks(connection, replace(scope, escalation_providers=()), now, day_ends)
    return counts, OwnTaskCounts(all=own.total, late=own.late, today=own.today)
