"""Adds hearing deadlines to the commission's tasks in the work queue.

A hearing is the applicant's chance to object before a refusal. The commission service lists its tasks without these
deadlines, so they are fetched from the notification service.
"""

import asyncio
from typing import Final, final

from services.portal.api_client import MAX_ITEMS_PER_PAGE, fetch_all_pages, none_if_forbidden_or_not_found
from services.portal.api_types import PendingCommissionTask, RefusalScheduleResponse, WorkQueueTaskResponse
from services.portal.visit import PortalRequestContext

ROLES_THAT_PLAN_SITTINGS = ("secretary", "chair")
MAX_APPLICATIONS_PER_REQUEST = 50


@final
class SittingTask(PendingCommissionTask):
    refusal_schedule: RefusalScheduleResponse | None


async def add_hearing_deadlines_to_tasks(
    visit: PortalRequestContext, tasks: list[PendingCommissionTask]
) -> list[SittingTask]:
    """Return the tasks with a `refusal_schedule` added: the deadlines for announcing a refusal and hearing the applicant.

    A task at a sitting covers several cases, so their schedules are combined. The API is called only if the user is a
    secretary or chair and has such a task.
    """
    roles = [role for role in ROLES_THAT_PLAN_SITTINGS if role in visit.roles]
    applications = sorted({application for task in tasks if task["sitting"] for application in task["applications"]})
    if not roles or not applications:
        return [{**task, "refusal_schedule": None} for task in tasks]
    requests = (
        _fetch_tasks(visit, role, applications[start : start + MAX_APPLICATIONS_PER_REQUEST])
        for role in roles
        for start in range(0, len(applications), MAX_APPLICATIONS_PER_REQUEST)
    )
    schedules = {
        row["application"]: schedule
        for queue in await asyncio.gather(*map(none_if_forbidden_or_not_found, requests))
        for row in queue or ()
        if (schedule := row.get("refusal_schedule"))
    }
    return [
        {
            **task,
            "refusal_schedule": _combine_hearing_schedules(
                [schedules[a] for a in task["applications"] if a in schedules]
            ),
        }
        for task in tasks
    ]


async def _fetch_tasks(visit: PortalRequestContext, role: str, applications: list[str]) -> list[WorkQueueTaskResponse]:
    route: Final = "/api/notification/v1/queues/{role}"
    return await fetch_all_pages(
        lambda cursor: visit.api.read(
            route, role=role, limit=MAX_ITEMS_PER_PAGE, cursor=cursor, application=applications
        )
    )


def _combine_hearing_schedules(schedules: list[RefusalScheduleResponse]) -> RefusalScheduleResponse | None:
    """Combine the hearing schedules of a sitting's cases into the one that the work queue shows.

    If some refusals are not announced yet, return the schedule with the earliest deadline for announcing. Otherwise
    return the hearing that ends last, because the sitting's protocol must wait for all of its cases.
    """
    if unannounced := [schedule for schedule in schedules if schedule["announce_by"]]:
        return min(unannounced, key=lambda schedule: schedule["announce_by"] or "")
    if not schedules:
        return None
    last = max(schedules, key=lambda one: (not one["heard_from"], not one["waived"], one["heard_from"] or ""))
    return last | {"objections": sum(schedule["objections"] for schedule in schedules)}
