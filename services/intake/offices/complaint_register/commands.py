"""Query parameters for filtering and paging the list of complaints."""

from typing import Literal

from pydantic import Field

from services.intake.offices.register.filters import PeriodAndServiceFilters
from shared.pagination import Cursor, PageSize

ComplaintRegisterState = Literal["open", "satisfied", "dismissed", "unconsidered"]


class ComplaintRegisterParameters(PeriodAndServiceFilters):
    """Filters for the list of complaints. `from` and `to` apply to the day on which the complaint was received or decided."""

    state: ComplaintRegisterState | None = Field(None, description="`unconsidered` includes complaints taken back")
    late: bool | None = Field(None, description="Whether it was passed on or answered too late, or is overdue")
    overdue: bool | None = Field(None, description="Whether it is open, and its next deadline has passed")
    cursor: Cursor = None
    limit: PageSize = 50
