"""Adds hearing deadlines to the commission's tasks in the work queue.

A hearing is the applicant's chance to object before a refusal. The commission service lists its tasks without these
deadlines, and the notification service gives them by application.
"""

from collections.abc import Mapping
from typing import final

from services.portal.api_types import PendingCommissionTask, RefusalScheduleResponse


@final
class SittingTask(PendingCommissionTask):
    refusal_schedule: RefusalScheduleResponse | None


def add_hearing_deadlines(task: PendingCommissionTask, schedules: Mapping[str, RefusalScheduleResponse]) -> SittingTask:
    found = [schedules[application] for application in task["applications"] if application in schedules]
    return {**task, "refusal_schedule": _combine_hearing_schedules(found)}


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
