"""Collects all that an official can do now, with one read of each service, and counts it."""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Literal, NamedTuple

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import (
    CurrentCommissionWork,
    CurrentTasksPage,
    WorkGroup,
)
from services.portal.disputes.hearing_deadlines import SittingTask, add_hearing_deadlines
from services.portal.formatting import PageFormatter
from services.portal.outages import none_if_service_down
from services.portal.role_reads import PAYMENT_READER_ROLES, SITTING_READER_ROLES, fetch_if_role_allows
from services.portal.visit import PortalRequestContext

TASKS_PER_PAGE = 30


class QueueTab(NamedTuple):
    """`urgency` is that of the rows which the tab shows: empty for all, and None for only the queue's own."""

    api_part: Literal["all", "late", "today", "colleagues"]
    urgency: str | None


QUEUE_TABS: Mapping[str, QueueTab] = {
    "all": QueueTab("all", ""),
    "overdue": QueueTab("late", "late"),  # The API's `overdue` covers only the open step's deadline.
    "today": QueueTab("today", "soon"),
    "colleagues": QueueTab("colleagues", None),
}


@dataclass(frozen=True)
class CurrentWork:
    """`is_complete` is false if a service did not answer. `queue` is None if that was the notification service."""

    queue: CurrentTasksPage | None
    sitting_tasks: list[SittingTask]
    groups: list[WorkGroup]
    is_complete: bool
    formatter: PageFormatter

    def list_sitting_tasks(self, tab: QueueTab) -> list[SittingTask]:
        return [task for task in self.sitting_tasks if self._is_on_tab(task["due"], tab)]

    def list_groups(self, tab: QueueTab) -> list[WorkGroup]:
        """Return the groups with only the items and the count of this tab."""
        groups: list[WorkGroup] = []
        for group in self.groups:
            counts = {"all": group["count"], "late": group["late"], "today": group["today"]}
            if count := counts.get(tab.api_part):
                items = [item for item in group["items"] if self._is_on_tab(item["due"], tab)]
                groups.append({**group, "count": count, "items": items})
        return groups

    def count(self, tab: QueueTab) -> int:
        in_queue = self.queue["counts"][tab.api_part] if self.queue else 0
        return in_queue + self.count_beside_queue(tab)

    def count_beside_queue(self, tab: QueueTab) -> int:
        return len(self.list_sitting_tasks(tab)) + sum(group["count"] for group in self.list_groups(tab))

    def count_escalated_beside_queue(self) -> int:
        """All of this work is overdue."""
        return sum(group["count"] for group in self.groups if group["is_escalated"])

    def _is_on_tab(self, due: str | None, tab: QueueTab) -> bool:
        return tab.urgency in ("", self.formatter.get_deadline_urgency(due))


async def fetch_current_work(
    visit: PortalRequestContext, tab: QueueTab | None = None, cursor: str | None = None
) -> CurrentWork:
    """Without a tab, fetch only the counts."""
    read, counts_only = visit.api.read, None if tab else "true"

    async def read_queue() -> CurrentTasksPage | Literal[False]:
        page = read(
            "/api/notification/v1/current-work",
            part=tab.api_part if tab else None,
            cursor=cursor,
            limit=TASKS_PER_PAGE,
            counts_only=counts_only,
            after=visit.after,
        )
        return await none_if_forbidden_or_not_found(page) or False

    async def read_commission() -> CurrentCommissionWork:
        part = tab.api_part if tab and tab.urgency else None
        found = read("/api/commission/v1/current-work", part=part, counts_only=counts_only, after=visit.after)
        return await fetch_if_role_allows(visit, SITTING_READER_ROLES, found) or {"sitting_tasks": [], "groups": []}

    async def read_intake() -> list[WorkGroup]:
        found = read("/api/intake/v1/current-work", counts_only=counts_only, after=visit.after)
        return await fetch_if_role_allows(visit, PAYMENT_READER_ROLES, found) or []

    queue, commission, intake = await asyncio.gather(
        none_if_service_down(read_queue()), none_if_service_down(read_commission()), none_if_service_down(read_intake())
    )
    schedules = queue["sitting_schedules"] if queue else {}
    return CurrentWork(
        queue or None,
        [add_hearing_deadlines(task, schedules) for task in (commission["sitting_tasks"] if commission else ())],
        [*(queue["groups"] if queue else ()), *(commission["groups"] if commission else ()), *(intake or ())],
        is_complete=None not in (queue, commission, intake),
        formatter=visit.build_formatter(),
    )
