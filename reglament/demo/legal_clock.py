"""Move the demo's simulated clock, which is used for legal deadlines, forward by an hour, by a day, or to the next
deadline or sitting.
"""

from datetime import datetime, timedelta
from typing import Any, Literal

from pydantic import AwareDatetime, BaseModel, Field

from reglament.client.client import Client
from reglament.demo.action_labels import get_action_title
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language
from shared.web.commands import PlausibleDatetime

CLOCK_PATH = "/api/demonstration/v1/clock"
CLOCK_INCREMENT_BY_NAME = {"hour": timedelta(hours=1), "day": timedelta(days=1)}


@published_as("LegalTime")
class DemoClockTime(BaseModel):
    """The current time on the demo's simulated clock, which is used for legal deadlines.

    The clock keeps running from this value.
    """

    now: PlausibleDatetime


@published_as("Coming")
class NextDeadlineOrSittingResponse(BaseModel):
    """The next scheduled time in the demo: a case's deadline or a commission's sitting.

    A deadline has the case's `application` id and `number`. A sitting has a `sitting` id.
    """

    at: AwareDatetime
    title: str
    application: str | None = None
    number: str | None = Field(None, examples=["KRG/2019/000001"])
    sitting: str | None = None


@published_as("Move")
class AdvanceDemoClock(BaseModel):
    """Request to move the demo's simulated clock forward by an hour, by a day, or to the next deadline or sitting."""

    by: Literal["hour", "day", "next"]


async def find_next_deadline_or_sitting(operator: Client, language: Language) -> NextDeadlineOrSittingResponse | None:
    """Return the next deadline or sitting, whichever is earlier, or None if there is neither."""
    now = datetime.fromisoformat((await operator.get(CLOCK_PATH))["now"])
    found = [
        milestone
        for milestone in (await _find_next_deadline(operator), await _find_next_sitting(operator, now, language))
        if milestone
    ]
    return min(found, key=lambda milestone: milestone.at, default=None)


async def _find_next_deadline(operator: Client) -> NextDeadlineOrSittingResponse | None:
    found = await operator.get("/api/notification/v1/terms/next")
    return found and NextDeadlineOrSittingResponse(at=found.pop("due"), **found)


async def _find_next_sitting(
    operator: Client, now: datetime, language: Language
) -> NextDeadlineOrSittingResponse | None:
    sittings = (await operator.get("/api/commission/v1/sittings"))["items"]
    ahead = [s for s in sittings if s["state"] == "scheduled" and datetime.fromisoformat(s["starts_at"]) > now]
    first = min(ahead, key=lambda s: datetime.fromisoformat(s["starts_at"]), default=None)
    return first and NextDeadlineOrSittingResponse(
        at=first["starts_at"], title=get_action_title("sit", language), sitting=first["id"]
    )


async def move_demo_clock(operator: Client, by: AdvanceDemoClock, language: Language) -> DemoClockTime:
    """Move the demo's simulated clock forward.

    A move to "next" does nothing if there is no future deadline or sitting.
    """
    now = datetime.fromisoformat((await operator.get(CLOCK_PATH))["now"])
    milestone = await find_next_deadline_or_sitting(operator, language) if by.by == "next" else None
    target = milestone.at if milestone else now + CLOCK_INCREMENT_BY_NAME.get(by.by, timedelta())
    return DemoClockTime.model_validate(await operator.put(CLOCK_PATH, {"now": target.isoformat()}))


def are_overdue_steps_escalated(state: dict[str, Any], now: datetime) -> bool:
    """Return True if the case has overdue open steps and all of them have been escalated to the head of the office."""

    def is_overdue(step: dict[str, Any]) -> bool:
        return step["overdue"] or any(datetime.fromisoformat(o["due"]) < now for o in step["by_outcome"])

    escalated = [step["escalated"] for step in state["open"] if is_overdue(step)]
    return bool(escalated) and all(escalated)
