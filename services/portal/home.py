"""The home page: an official's next tasks, or the status of an applicant's applications."""

import asyncio
from collections.abc import Iterable
from datetime import datetime

from starlette.responses import Response

from services.portal.api_types import PageMyApplicationListItem, WorkGroup, WorkQueueTaskResponse
from services.portal.codes import is_new_installation
from services.portal.current_work import QUEUE_TABS, fetch_current_work
from services.portal.demonstration.stories import demonstration_page
from services.portal.disputes.hearing_deadlines import SittingTask
from services.portal.evaluation.board import board_page
from services.portal.formatting import PageFormatter
from services.portal.identity.account import fetch_login_limits_and_account_notices
from services.portal.identity.warnings import select_account_warnings
from services.portal.offices.operator.audit import audit_page
from services.portal.offices.operator.system import system_status_page
from services.portal.offices.overview.pages import overview_page
from services.portal.offices.selection.actions import STEP_KINDS_WITH_BULK_ACTION
from services.portal.regulations.catalogue import catalogue_page
from services.portal.visit import PortalRequestContext

ROWS_PER_PAGE = 30
NO_DEADLINE_SORT_KEY = "9999-01-01T00:00:00Z"
WorkQueueRow = WorkQueueTaskResponse | SittingTask
StepGroup = tuple[str, list[WorkQueueRow]]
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
    part = part if part in QUEUE_TABS else "all"
    tab = QUEUE_TABS[part]
    work, applications = await asyncio.gather(fetch_current_work(visit, tab, cursor), _fetch_own_applications(visit))
    tasks = work.queue["items"] if work.queue else []
    rows: list[WorkQueueRow] = [*tasks, *([] if cursor else work.list_sitting_tasks(tab))]
    groups: list[StepGroup | WorkGroup] = [
        *_group_tasks_by_step(row for row in rows if not _is_escalated_to_user(visit, row)),
        *([] if cursor else work.list_groups(tab)),
    ]
    return visit.render_page(
        "work.html",
        part=part,
        counts={name: work.count(one) if work.is_complete else None for name, one in QUEUE_TABS.items()},
        groups=sorted(groups, key=lambda group: _get_group_sort_key(group, visit.api.now)),
        escalated_groups=_group_tasks_by_step(row for row in rows if _is_escalated_to_user(visit, row)),
        grounds=work.queue["grounds"] if work.queue else {},
        negative_reports=work.queue["negative_reports"] if work.queue else {},
        names_services=len({task["procedure"]["code"] for task in tasks}) > 1,
        selectable=_list_cases_selectable_for_bulk_action(visit, tasks),
        next=work.queue["next"] if work.queue else None,
        is_complete=work.is_complete,
        applications=applications["items"],
    )


def _is_escalated_to_user(visit: PortalRequestContext, task: WorkQueueRow) -> bool:
    """Return whether this is an overdue task of another role or office that was escalated to the user."""
    return "escalated" in task and task["escalated"] and not visit.holds_role(task["role"], task["office"])


def _group_tasks_by_step(tasks: Iterable[WorkQueueRow]) -> list[StepGroup]:
    """Group tasks by step, as (step title, tasks) pairs. Both the groups and the tasks in them are sorted by urgency."""
    groups: dict[tuple[str, str], list[WorkQueueRow]] = {}
    for task in sorted(tasks, key=_get_urgency_sort_key):
        groups.setdefault((str(task.get("step_title") or task["title"]), task["kind"]), []).append(task)
    return [(title, group) for (title, _), group in groups.items()]


def _get_group_sort_key(group: StepGroup | WorkGroup, now: str | None) -> datetime:
    """Work that is no step and has no deadline follows what is overdue, so that a page of steps does not bury it."""
    if isinstance(group, tuple):
        return _get_urgency_sort_key(group[1][0])
    due = next((item["due"] for item in group["items"]), None)
    return datetime.fromisoformat(due or now or NO_DEADLINE_SORT_KEY)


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


async def _fetch_own_applications(visit: PortalRequestContext) -> PageMyApplicationListItem:
    """Fetch one page of the user's own applications."""
    if not visit.is_applicant:
        return {"items": [], "next": None}
    cursor = None if visit.is_official else visit.request.query_params.get("from")
    return await visit.api.read("/api/cabinet/v1/applications", cursor=cursor, limit=ROWS_PER_PAGE, after=visit.after)
