"""The work of an official that is no step of a procedure. Each service returns its own from `GET /current-work`."""

from collections.abc import Iterable
from typing import Annotated, Literal
from uuid import UUID

from fastapi import Query, Request
from pydantic import AwareDatetime, BaseModel, Field

from shared.contracts.payment_orders import ContractTask
from shared.identity.tokens import Caller
from shared.web.command_request import log_data_access

MAX_ITEMS_PER_GROUP = 10
"""Applies to the kinds of work that have a list of their own."""
CountsOnly = Annotated[
    bool, Query(description="Return no items about cases, so that nothing is written to the access log")
]
WorkKind = Literal[
    "hand-over",
    "message",
    "account-code",
    "account-name",
    "import",
    "import-reversal",
    "confirmation",
    "pay-list",
    "goods",
    "contract",
    "review",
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
    contract_task: ContractTask | None = Field(None, description="Null for a contract that only has to be paid")
    due: AwareDatetime | None = None


class WorkGroup(BaseModel):
    """The caller's work of one kind. The numbers also cover what `items` leaves out."""

    kind: WorkKind
    count: int
    late: int = 0
    today: int = Field(0, description="Due later today")
    items: list[WorkItem] = Field(description="The most urgent or the oldest first")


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
