"""Response schemas for the search index."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.offices.search.projections import NO_DEADLINE, ApplicationCounts, SortOrder
from shared.case.loading import load_regulation_editions
from shared.case.people.officials import Official, load_names_of_officials
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.contracts.schema_names import published_as
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page, encode_cursor
from shared.procedure.display_names import get_display_names
from shared.procedure.editions import PublishedEdition
from shared.texts.languages import Language
from shared.texts.texts import load_display_names
from shared.web.codes import CaseRunningOrFinalStatusCode


@published_as("Line")
class ApplicationListItem(BaseModel):
    """A summary of one application in a list or search result.

    `state` is "running" or the final outcome of the case. `open` lists the steps that can be done now.
    """

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    procedure: str
    provider: str
    received_at: AwareDatetime
    total_due: AwareDatetime | None
    state: CaseRunningOrFinalStatusCode
    open: list[str]
    state_name: str = Field(examples=["Under consideration"])
    service: str = Field(description="Short name of the procedure", examples=["Grant for a new business idea"])
    about: str | None = Field(description="Title of the project; null for an operator", examples=["Наубайхана"])
    doing: str | None = Field(description="The action that is due next", examples=["Checking the documents"])
    due: AwareDatetime | None = Field(description="Deadline of the action that is due next")
    overdue: bool
    executor: Official | None
    applicant: str | None = Field(None, description="Applicant's name; only in search results, which are logged")


@published_as("Counted")
class ApplicationCountsResponse(BaseModel):
    """Counts of matching applications. Counting stops at 1000, so that value means "1000 or more"."""

    all: int
    overdue: int = Field(description="Applications whose next deadline has passed")
    today: int = Field(description="Applications whose next deadline is later today")


async def build_page_response(
    work: UnitOfWork,
    reader: Caller,
    rows: Sequence[EventRow],
    limit: int,
    order: SortOrder,
    language: Language,
    *,
    with_names: bool = False,
) -> Page[ApplicationListItem]:
    """Build one page of the list of applications. `rows` has one extra row if another page follows.

    `with_names` adds the applicants' names.
    """
    edition_by_digest = await load_regulation_editions(work.store, {row["edition"] for row in rows})
    officials = await load_names_of_officials(work, {UUID(row["executor"]) for row in rows if row["executor"]})
    items = [
        _build_application_summary(row, edition_by_digest[row["edition"]], officials, language, work.now, reader)
        for row in rows[:limit]
    ]
    if with_names:
        items = [i.model_copy(update={"applicant": row["applicant"]}) for i, row in zip(items, rows, strict=False)]
    last = rows[limit - 1] if len(rows) > limit else None
    return Page(items=items, next=encode_cursor(last[order.column], last["subject"]) if last else None)


def build_counts_response(counts: ApplicationCounts) -> ApplicationCountsResponse:
    return ApplicationCountsResponse(all=counts.total, overdue=counts.overdue, today=counts.today)


def _build_application_summary(
    row: EventRow,
    published: PublishedEdition,
    officials: Mapping[UUID, Official],
    language: Language,
    now: datetime,
    reader: Caller,
) -> ApplicationListItem:
    edition, statuses = published.edition, load_display_names("statuses")
    due = row["due"] if row["due"] and row["due"] < NO_DEADLINE else None
    next_action = edition.procedure.steps[row["doing"]][0].title if row["doing"] else None
    return ApplicationListItem(
        **{
            name: row[name] for name in ("number", "procedure", "provider", "received_at", "total_due", "state", "open")
        },
        id=row["subject"],
        state_name=getattr(statuses[row["status"]], language) if row["status"] in statuses else row["state"],
        service=getattr(get_display_names(edition).short, language),
        about=row["about"]
        if can_read_case_part(reader, CasePart.SUMMARY, CaseAccessScope(row["provider"], [row["office"]]))
        else None,
        doing=next_action and getattr(next_action, language),
        due=due and due.astimezone(edition.provider_calendar.zone),
        overdue=due is not None and due < now,
        executor=officials[UUID(row["executor"])] if row["executor"] else None,
    )
