"""Builds the histories of cases in memory, for tests of deadlines and legal time."""

from datetime import datetime
from types import SimpleNamespace
from typing import Any, cast
from uuid import UUID
from zoneinfo import ZoneInfo

from shared.case.case import Case
from shared.case.deadlines.limits import list_time_limits
from shared.case.events import CaseEvent
from shared.contracts.intake import ApplicationRegistered
from shared.procedure.editions import load_all_editions
from shared.procedure.kinds import STEP_KINDS
from tests.procedure.builders import EventBuilder

ALMATY = ZoneInfo("Asia/Almaty")
HARDSHIP, GRANT = "sozak-2015/hardship", "karaganda-2019/new-business-ideas"


def build_assigned_case() -> Case:
    """Build a Shymkent case that is registered and assigned.

    Its next step, the check, has a time limit only for a refusal.
    """
    history = EventBuilder()
    registered = history.complete_step("intake", "register")
    history.complete_step("intake", "assign", rests_on=[registered])
    published = load_all_editions()["shymkent-2019/innovation-projects"]
    registration = cast("ApplicationRegistered", None)  # the deadline does not use the registration
    return Case("intake", str(UUID(int=1)), history.events, registration, published)


class History(EventBuilder):
    """A case that was registered on Monday 23 November 2015. Each step rests on the one before."""

    def __init__(self, procedure: str = HARDSHIP, total_due: str | None = None) -> None:
        super().__init__()
        self.procedure, self.total_due = procedure, total_due and at(total_due)
        self.state_moment("intake", "receipt", at("11-23"))
        self.last = self.complete_step("intake", "register", "provider", at=at("11-23"))

    def do(self, step: str, day: str, outcome: str = "done", **fields: Any) -> CaseEvent:
        rests_on = [] if fields.get("undone") else [self.last]
        service = STEP_KINDS[load_all_editions()[self.procedure].edition.procedure.steps[step][1].kind].service
        self.last = self.complete_step(service, step, outcome, rests_on, at=at(day), **fields)
        return self.last

    def build_case(self) -> Case:
        registered: Any = SimpleNamespace(
            provider="provider",
            received_by=None,
            unit="shu",
            moments={"receipt": at("11-23")},
            total_due=self.total_due,
            total_because=(),
        )
        return Case("intake", str(UUID(int=1)), self.events, registered, load_all_editions()[self.procedure])

    def list_missed(self, today: str) -> list[tuple[str, str, str | None]]:
        limits = [
            limit
            for limit in list_time_limits(self.build_case())
            if not limit.is_deadline_met and limit.due < at(today)
        ]
        return [(limit.action, day(limit.due), limit.done_at and day(limit.done_at)) for limit in limits]

    def list_running(self) -> list[tuple[str, str]]:
        return [(limit.action, day(limit.due)) for limit in list_time_limits(self.build_case()) if limit.is_running]


def at(month_and_day: str) -> datetime:
    return datetime.fromisoformat(f"2015-{month_and_day} 10:00").replace(tzinfo=ALMATY)


def visit_home(on: str) -> History:
    history = History()
    history.do("send", "11-23")
    history.do("household", on, "positive")
    return history


def day(instant: datetime) -> str:
    return f"{instant.astimezone(ALMATY):%m-%d}"
