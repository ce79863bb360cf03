"""The response schema of a pending task, with the same fields as a work queue entry."""

from datetime import datetime
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.projections import CommissionCaseEntry
from services.commission.sitting.projections import SittingSummary
from services.commission.sitting.tasks import SittingTask
from shared.contracts.schema_names import published_as
from shared.texts.commands import get_command_text
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.codes import RoleCode
from shared.web.work_groups import WorkGroup


class Procedure(BaseModel):
    code: str
    title: str


@published_as("Waiting")
class PendingCommissionTask(BaseModel):
    """A pending task of the caller, such as voting or signing. One task covers all of its `applications`.

    It has the same fields as an entry of the notification service's work queue (`queues/{role}`), and the same task can
    appear in both lists. A queue entry is a duplicate if it has the same `kind` and `part`, and its application is in
    `applications`.
    """

    application: UUID = Field(description="The most urgent of `applications`; `number` and `about` describe it")
    applications: list[UUID]
    number: str = Field(examples=["KRG/2019/000001"])
    about: str | None = Field(description="The project's title", examples=["Наубайхана"])
    procedure: Procedure
    action: str
    title: str = Field(description="What there is to do", examples=["Дауыс беру"])
    step: str
    kind: str
    part: str | None = Field(description="The party or the account whose turn it is")
    role: RoleCode
    role_name: str
    paragraph: str | None
    since: AwareDatetime | None
    due: AwareDatetime | None = Field(
        description="The start of the sitting that the caller must attend, otherwise the deadline"
    )
    overdue: bool
    sitting: UUID | None
    place: str | None = Field(description="Of the sitting", examples=["3-кабинет"])
    href: str = Field(description="Address of the sitting or the contract")


class CurrentCommissionWork(BaseModel):
    """The caller's tasks at sittings, and their work on money and reviews."""

    sitting_tasks: list[PendingCommissionTask]
    groups: list[WorkGroup]


def build_task_response(
    task: SittingTask,
    entries: list[CommissionCaseEntry],
    now: datetime,
    language: Language,
    sitting: SittingSummary | None = None,
) -> PendingCommissionTask:
    """Build the response for a pending task. `entries` are the cases that it concerns, most urgent first."""
    first = entries[0].summary
    step = first["steps"].get(task.kind) or next(iter(first["steps"].values()))  # the docket may lag
    due = task.at or (datetime.fromisoformat(step["due"]) if step["due"] else None)
    return PendingCommissionTask(
        application=entries[0].application,
        applications=[e.application for e in entries],
        number=first["number"],
        about=first["about"],
        procedure=Procedure(code=first["procedure"]["code"], title=first["procedure"]["title"][language]),
        action=step["action"],
        title=get_command_text(task.command, language).title if task.command else step["title"][language],
        step=step["step"],
        kind=task.kind,
        part=task.part,
        role=task.role,
        role_name=get_display_name_for_code("roles", task.role, language),
        paragraph=step["paragraph"],
        since=step["since"],
        due=due,
        overdue=due is not None and due < now,
        sitting=sitting.sitting if sitting else None,
        place=sitting.place if sitting else None,
        href=f"{COMMISSION_API_PREFIX}/sittings/{sitting.sitting}"
        if sitting
        else f"{COMMISSION_API_PREFIX}/contracts/{entries[0].application}",
    )
