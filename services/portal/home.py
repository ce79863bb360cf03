"""The home page: an official's next tasks, or the status of an applicant's applications."""

import asyncio
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Literal

from starlette.responses import Response

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import PageMyApplicationListItem, WorkQueueTaskResponse
from services.portal.cases.delivery.pages import count_notices_to_hand_over
from services.portal.codes import is_new_installation
from services.portal.demonstration.stories import demonstration_page
from services.portal.disputes.hearing_deadlines import SittingTask, add_hearing_deadlines_to_tasks
from services.portal.evaluation.board import board_page
from services.portal.formatting import PageFormatter
from services.portal.identity.account import fetch_login_limits_and_account_notices
from services.portal.identity.warnings import select_account_warnings
from services.portal.offices.imports.waiting import fetch_waiting_imports
from services.portal.offices.operator.audit import audit_page
from services.portal.offices.operator.policies import fetch_recently_switched_off_policies
from services.portal.offices.operator.system import system_status_page
from services.portal.offices.overview.pages import overview_page
from services.portal.offices.selection.actions import STEP_KINDS_WITH_BULK_ACTION
from services.portal.outages import none_if_refused_or_down
from services.portal.payments.benefit_reviews import count_benefit_reviews
from services.portal.regulations.catalogue import catalogue_page
from services.portal.role_reads import (
    CONFIRMING_ROLES,
    PAYMENT_READER_ROLES,
    SITTING_PARTICIPANT_ROLES,
    SITTING_READER_ROLES,
    fetch_if_role_allows,
)
from services.portal.visit import PortalRequestContext

ROWS_PER_PAGE = 30
NO_DEADLINE_SORT_KEY = "9999-01-01T00:00:00Z"
TASK_URGENCY_BY_QUEUE_TAB = {"all": "", "overdue": "late", "today": "soon", "colleagues": None}
"""The tabs of the work queue, each with the urgency of the tasks that it shows."""
API_FILTER_BY_QUEUE_TAB: Mapping[str, Literal["all", "late", "today", "colleagues"]] = {
    "all": "all",
    "overdue": "late",
    "today": "today",
    "colleagues": "colleagues",
}
"""The API's `part` parameter for each tab of the work queue.

The overdue tab uses `late`, which covers every running deadline. The API's `overdue` covers only the open step's
deadline.
"""
WorkQueueRow = WorkQueueTaskResponse | SittingTask
START_PAGES = {
    "overview": overview_page,
    "system": system_status_page,
    "audit": audit_page,
    "evaluations": board_page,
}
"""The start pages of officials who do not start at their work queue."""


async def home_page(visit: PortalRequestContext) -> Response:
    if not visit.roles and not visit.is_demonstration and await is_new_installation(visit):
        return visit.redirect("/operator")
    if not visit.roles:
        return await (demonstration_page(visit) if visit.is_demonstration else catalogue_page(visit))
    if visit.start_page in START_PAGES:
        return await START_PAGES[visit.start_page](visit)
    if visit.has_work_queue:
        return await _render_work_queue(visit)
    applications, received, drafts, incomplete, security = await asyncio.gather(
        _fetch_own_applications(visit),
        visit.api.read("/api/cabinet/v1/received"),
        visit.api.read("/api/intake/v1/drafts"),
        visit.api.read("/api/intake/v1/incomplete-packages/mine"),
        fetch_login_limits_and_account_notices(visit),
    )
    return visit.render_page(
        "mine.html",
        received=received,
        drafts=drafts,
        incomplete=incomplete["items"],
        rows=applications["items"],
        next=applications["next"],
        limited_to=security["limited_to"],
        warnings=select_account_warnings(security, visit.api.now),
    )


async def work_queue_page(visit: PortalRequestContext) -> Response:
    """Show the work queue at `/work`. Heads of offices need this URL, because their start page is the overview."""
    if not visit.roles:
        return visit.redirect("/login", to=visit.request.url.path)
    return await _render_work_queue(visit) if visit.has_work_queue else visit.redirect("/")


async def _render_work_queue(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    part, cursor = query.get("part", ""), query.get("from")
    part = part if part in TASK_URGENCY_BY_QUEUE_TAB else "all"
    page = visit.api.read(
        "/api/notification/v1/work",
        part=API_FILTER_BY_QUEUE_TAB[part],
        cursor=cursor,
        limit=ROWS_PER_PAGE,
        names="true",
        after=visit.after,
    )
    queue, hand_overs, waiting, beside_queue = await asyncio.gather(
        none_if_forbidden_or_not_found(page),
        count_notices_to_hand_over(visit),
        fetch_if_role_allows(visit, SITTING_PARTICIPANT_ROLES, visit.api.read("/api/commission/v1/waiting")),
        _fetch_sections_beside_queue(visit),
    )
    tasks = queue["items"] if queue else []
    sitting_tasks = await add_hearing_deadlines_to_tasks(visit, waiting["items"] if waiting else [])
    at_sittings = group_commission_sitting_tasks_by_tab(visit, sitting_tasks)
    rows: list[WorkQueueRow] = [*tasks, *([] if cursor else at_sittings[part])]
    return visit.render_page(
        "work.html",
        part=part,
        counts={
            tab: (queue["counts"][name] if queue else 0) + len(at_sittings[tab])
            for tab, name in API_FILTER_BY_QUEUE_TAB.items()
        },
        groups=_group_tasks_by_step(row for row in rows if not _is_escalated_to_user(visit, row)),
        escalated_groups=_group_tasks_by_step(row for row in rows if _is_escalated_to_user(visit, row)),
        selectable=_list_cases_selectable_for_bulk_action(visit, tasks),
        next=queue["next"] if queue else None,
        hand_overs=hand_overs,
        **beside_queue,
    )


async def _fetch_sections_beside_queue(visit: PortalRequestContext) -> dict[str, object]:
    read = visit.api.read
    (
        sittings,
        payers,
        applications,
        (counter_requests, imports, reviews),
        switched_off,
        unanswered,
    ) = await asyncio.gather(
        # Sittings are listed latest first, so the first page includes the upcoming ones.
        fetch_if_role_allows(
            visit, SITTING_READER_ROLES, read("/api/commission/v1/sittings", mine="true", unfinished="true")
        ),
        fetch_if_role_allows(visit, PAYMENT_READER_ROLES, read("/api/commission/v1/payments", ordered="true")),
        _fetch_own_applications(visit),
        asyncio.gather(
            fetch_if_role_allows(visit, CONFIRMING_ROLES, read("/api/intake/v1/counter-requests")),
            fetch_waiting_imports(visit),
            count_benefit_reviews(visit),
        ),
        fetch_recently_switched_off_policies(visit),
        _count_cases_with_unanswered_message(visit),
    )
    listed = sittings["items"] if sittings else []
    return {
        "sittings": [sitting for sitting in listed if sitting["state"] in ("scheduled", "begun", "recorded")],
        "unanswered": unanswered,
        "payers": payers or [],
        "counter_requests": counter_requests,
        "imports": imports,
        "reviews": reviews,
        "switched_off": switched_off,
        "applications": applications["items"],
    }


def _is_escalated_to_user(visit: PortalRequestContext, task: WorkQueueRow) -> bool:
    """Return whether this is an overdue task of another role or office that was escalated to the user."""
    return "escalated" in task and task["escalated"] and not visit.holds_role(task["role"], task["office"])


def _group_tasks_by_step(tasks: Iterable[WorkQueueRow]) -> list[tuple[str, list[WorkQueueRow]]]:
    """Group tasks by step, as (step title, tasks) pairs. Both the groups and the tasks in them are sorted by urgency."""
    groups: dict[tuple[str, str], list[WorkQueueRow]] = {}
    for task in sorted(tasks, key=_get_urgency_sort_key):
        groups.setdefault((str(task.get("step_title") or task["title"]), task["kind"]), []).append(task)
    return [(title, group) for (title, _), group in groups.items()]


def _get_urgency_sort_key(task: WorkQueueRow) -> datetime:
    if "applications" in task:  # A task at a sitting has only one deadline.
        return datetime.fromisoformat(task["due"] or NO_DEADLINE_SORT_KEY)
    deadline = None if task.get("held") else PageFormatter.earliest_deadline(task)
    return datetime.fromisoformat(deadline or NO_DEADLINE_SORT_KEY)


def _list_cases_selectable_for_bulk_action(
    visit: PortalRequestContext, tasks: Iterable[WorkQueueTaskResponse]
) -> list[str]:
    """Return the ids of the cases that get a checkbox for a bulk action. The list is empty if there is only one such case.

    Bulk actions exist only for procedure steps. Tasks with a `why` field are not steps, so they are left out. A user who
    manages no cases can tick only the steps that have a bulk action.
    """
    kinds = STEP_KINDS_WITH_BULK_ACTION if visit.handles_cases else ("sign-contract",)
    steps = (task for task in tasks if visit.oversees_cases or task["kind"] in kinds)
    cases = list(dict.fromkeys(task["application"] for task in steps if not task.get("why")))
    return cases if len(cases) > 1 else []


async def _count_cases_with_unanswered_message(visit: PortalRequestContext) -> int:
    """Count the cases in which the applicant's message awaits an answer. Answering is not a step, so the queue omits them."""
    if not visit.oversees_cases and "chancellery" not in visit.roles:
        return 0
    request = visit.api.read("/api/intake/v1/register/counts", unanswered="true")
    counts = await none_if_refused_or_down(request)
    return counts["all"] if counts else 0


async def _fetch_own_applications(visit: PortalRequestContext) -> PageMyApplicationListItem:
    """Fetch one page of the user's own applications."""
    if not visit.is_applicant:
        return {"items": [], "next": None}
    cursor = None if visit.is_official else visit.request.query_params.get("from")
    return await visit.api.read("/api/cabinet/v1/applications", cursor=cursor, limit=ROWS_PER_PAGE, after=visit.after)


def group_commission_sitting_tasks_by_tab(
    visit: PortalRequestContext, waiting: Iterable[SittingTask]
) -> dict[str, list[SittingTask]]:
    """Group the user's tasks at commission sittings by the tab of the work queue on which they appear.

    Contract tasks are left out, because the work queue already lists them.
    """
    formatter = PageFormatter(visit.language, visit.api.now, {})
    with_urgency = [(formatter.get_deadline_urgency(row["due"]), row) for row in waiting if row["sitting"]]
    return {
        name: [row for urgency, row in with_urgency if wanted in ("", urgency)]
        for name, wanted in TASK_URGENCY_BY_QUEUE_TAB.items()
    }
