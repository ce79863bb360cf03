"""Request models for filtering, searching and paging the list of complaints."""

from typing import Literal

from pydantic import ConfigDict, Field

from services.intake.offices.register.filters import PeriodAndServiceFilters
from services.intake.offices.search.commands import SearchText
from shared.pagination import Cursor, PageSize

ComplaintRegisterState = Literal["open", "satisfied", "dismissed", "unconsidered"]


class ComplaintRegisterParameters(PeriodAndServiceFilters):
    """Filters for the list of complaints. `from` and `to` apply to the day on which the complaint was received or decided."""

    state: ComplaintRegisterState | None = Field(None, description="`unconsidered` includes complaints taken back")
    late: bool | None = Field(None, description="Whether it was passed on or answered too late, or is overdue")
    overdue: bool | None = Field(None, description="Whether it is open, and its next deadline has passed")
    cursor: Cursor = None
    limit: PageSize = 50


class SearchComplaints(ComplaintRegisterParameters):
    """A search for the complaints in the matching cases. It is sent in the request body, because it may name a person."""

    model_config = ConfigDict(extra="forbid")

    sought: SearchText
