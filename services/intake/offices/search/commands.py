"""Request models for listing and searching applications. Filters are sent in the URL, but search text never is."""

from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from services.intake.offices.search.projections import (
    AFTER_ALL_DATES,
    MOST_URGENT_FIRST,
    NEWEST_FIRST,
    ApplicationListQuery,
)
from shared.calendar.today import end_of_day
from shared.contracts.schema_names import published_as
from shared.pagination import Cursor, PageSize, decode_cursor
from shared.web.codes import CASE_RUNNING_CODE, CaseRunningOrFinalStatusCode
from shared.web.commands import STORABLE_TEXT_PATTERN, FilterText

SearchText = Annotated[
    str,
    Field(
        min_length=1,
        max_length=4000,
        pattern=STORABLE_TEXT_PATTERN,
        description="Any text with an application's or complaint's number, the IIN or BIN of the applicant or of somebody on"
        " the list, or words of the applicant's name or of the title",
        examples=["Серікқызы наубайхана"],
    ),
]


class ApplicationFilters(BaseModel):
    """Filters on the applications that the caller may see. An omitted filter matches everything."""

    state: CaseRunningOrFinalStatusCode | None = None
    procedure: FilterText | None = Field(None, examples=["karaganda-2019/new-business-ideas"])
    executor: UUID | None = Field(None, description="The assigned executor, or else the last one who acted")
    term: Literal["overdue", "today"] | None = Field(None, description="Filter by the next deadline")
    sort: Literal["received", "due"] = Field(
        "received",
        description="Newest first, or running cases by deadline. With `term`, always by deadline",
    )
    cursor: Cursor = None
    limit: PageSize = 50

    def to_application_query(self, offices: list[str], now: datetime) -> ApplicationListQuery:
        """Convert the filters to a query on the search index. Raise InvalidPaginationCursor if the cursor is invalid.

        `now` is the current time on the clock used for legal deadlines.
        """
        state = self.state or (CASE_RUNNING_CODE if self.sort == "due" else None)
        order = MOST_URGENT_FIRST if self.term or (self.sort, state) == ("due", CASE_RUNNING_CODE) else NEWEST_FIRST
        first = now if self.term == "today" else order.start_value
        until = {"overdue": now, "today": end_of_day(now), None: AFTER_ALL_DATES}[self.term]
        after = decode_cursor(self.cursor, tuple[AwareDatetime, str]) if self.cursor else (first, "")
        executor = str(self.executor) if self.executor else None
        return ApplicationListQuery(offices, self.procedure, state, executor, order, after, until)


class ApplicationListParameters(ApplicationFilters):
    """The query parameters for listing applications: the filters and an optional application number."""

    number: str | None = Field(None, examples=["KRG/2019/000001"])


@published_as("Search")
class SearchApplications(ApplicationFilters):
    """A request to search applications.

    It is sent in the request body, because it may name a person and URLs are logged.
    """

    model_config = ConfigDict(extra="forbid")

    sought: SearchText
