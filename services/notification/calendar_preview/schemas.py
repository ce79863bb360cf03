"""The response that previews an amendment of the calendar."""

from datetime import datetime
from uuid import UUID

from pydantic import BaseModel, Field

MAX_CHECKED_CASES = 2_000
MAX_LISTED_DEADLINES = 200


class MovedDeadline(BaseModel):
    """A running deadline before and after the amendment."""

    application: UUID
    number: str
    title: str
    before: datetime
    after: datetime
    becomes_overdue: bool


class CalendarPreview(BaseModel):
    """The deadlines that an amendment would move. Those that would become overdue come first, then the earliest."""

    items: list[MovedDeadline] = Field(description=f"The first {MAX_LISTED_DEADLINES}")
    count: int = Field(description="The number of moved deadlines in the checked cases")
    checked_cases: int = Field(description=f"At most the newest {MAX_CHECKED_CASES} of the open cases")
    open_cases: int
