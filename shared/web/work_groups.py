"""The work of an official that is no step of a procedure. Each service returns its own from `GET /current-work`."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Query, Request
from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.today import end_of_day
from shared.contracts.payment_orders import ContractTask
from shared.identity.tokens import Caller
from shared.kernel.store.event_store import EventRow
from shared.web.command_request import log_data_access

MAX_ITEMS_PER_GROUP = 10
"""Applies to the kinds of work that have a list of their own."""
CountsOnly = Annotated[
    bool, Query(description="Return no items about cases, so that nothing is written to the access log")
]
WorkPart = Literal["all", "late", "today"]
GROUP_SQL_TEMPLATE = f"""with own as ({{rows}}) select * from (
  select count(*) as total, count(*) filter (where due < $1) as late, count(*) filter (where due >= $1 and due < $2) as today
  from own
) counts left join (
  select *, true as is_item from own
  where case $3::text when 'late' then due < $1 when 'today' then due >= $1 and due < $2 else true end
  order by due, {{order}} limit {MAX_ITEMS_PER_GROUP}
) page on true order by due, {{order}}"""
"""Counts all `rows`, and lists the most urgent ones of a part. Its parameters are now, the day's end and the part.

If the part is empty, one row has only the counts.
"""
WorkKind = Literal[
    "hand-over",
    "message",
    "account-code",
    "account-name",
    "import",
    "import-reversal",
    "confirmation",
    "pay-list",
    "pay-list-to-send",
    "goods",
    "contract",
    "review",
    "debt",
]


class WorkItem(BaseModel):
    """One thing to do. Each kind of work fills the fields that it has."""

    id: UUID | None = Field(None, description="Of the notice, the request or the import")
    provider: str | None = None
    application: UUID | None = None
    number: str | None = Field(None, description="Of the case")
    name: str | None = Field(None, description="The applicant, the paying office or the imported file")
    about: str | None = Field(None, description="The title of the project, the notice or the queued command")
    author: str | None = Field(None, description="The official who asks for a confirmation")
    sum: str | None = Field(None, description="In tenge")
    recipients: int | None = None
    pay_list: int | None = Field(None, description="Its number")
    contract_task: ContractTask | None = Field(None, description="Null for a contract that only has to be paid")
    due: AwareDatetime | None = None


class WorkGroup(BaseModel):
    """The caller's work of one kind. The numbers also cover what `items` leaves out."""

    kind: WorkKind
    count: int
    late: int = 0
    today: int = Field(0, description="Due later today")
    items: list[WorkItem] = Field(description="The most urgent or the oldest first")
    is_escalated: bool = Field(False, description="It is the executors' overdue work, and the caller is their head")
    call: str | None = Field(None, description="`act/procedure/call`, if all the contracts come from one call")


def build_work_group(kind: WorkKind, items: list[WorkItem], now: datetime) -> WorkGroup:
    """Return a group that lists all of its work."""
    deadlines = [item.due for item in items if item.due]
    late = sum(due < now for due in deadlines)
    today = sum(now <= due < end_of_day(now) for due in deadlines)
    return WorkGroup(kind=kind, count=len(items), late=late, today=today, items=items)


def build_counted_work_group(kind: WorkKind, rows: Sequence[EventRow], items: list[WorkItem]) -> WorkGroup:
    """`rows` are the result of GROUP_SQL_TEMPLATE."""
    return WorkGroup(kind=kind, count=rows[0]["total"], late=rows[0]["late"], today=rows[0]["today"], items=items)


async def disclose_work_groups(
    request: Request, caller: Caller, groups: Iterable[WorkGroup], *, counts_only: bool
) -> list[WorkGroup]:
    """Return the groups that are not empty, and write the people whom they name to the access log."""
    found = [_drop_items_about_cases(group) if counts_only else group for group in groups if group.count]
    named = {item.application for group in found for item in group.items if item.application and item.name}
    await log_data_access(request, caller, named)
    return found


def _drop_items_about_cases(group: WorkGroup) -> WorkGroup:
    return group.model_copy(update={"items": [item for item in group.items if not item.application]})
