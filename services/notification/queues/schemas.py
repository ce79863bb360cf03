"""Response schemas of officials' work queues, and of the route that tells an operator the next deadline of any case."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from pydantic import AwareDatetime, BaseModel, Field
from pydantic_core import from_json

from services.notification.cabinet.renderer import LocalisedValueRenderer
from services.notification.cabinet.schemas import PublicServiceTitleResponse
from services.notification.deadline.refusal_schedule import RefusalScheduleResponse, build_refusal_schedule_response
from services.notification.queues.tasks import UNASSIGNED_ACCOUNT_ID
from shared.case.deadlines.outcome_deadlines import StepOutcomeDeadline
from shared.case.people.officials import Official, load_names_of_officials
from shared.contracts.schema_names import published_as
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page, encode_cursor
from shared.texts.languages import Language
from shared.web.codes import RoleCode, TaskKindCode
from shared.web.work_groups import WorkGroup


class OtherCaseDeadline(BaseModel):
    """A time limit of the case other than the task's own, such as that of the decision or of the whole service."""

    action: str = Field(description="The action's code, or `total` for the whole service", examples=["decision"])
    title: str
    due: AwareDatetime


class TaskComplaintReference(BaseModel):
    """The complaint that a task is about."""

    id: UUID
    number: str


@published_as("Work")
class WorkQueueTaskResponse(BaseModel):
    """A task in an official's work queue: one open step of an application, or the deadline of a complaint or a payment.

    If several participants must act in the step, each has their own task. For the deadline of a complaint or of a payment,
    `action`, `step` and `kind` are all `pass_on_complaint`, `answer_complaint`, `resume_benefit` or `carry_out`, and
    the case may have ended. For an announced revocation they are `decide_revocation`, and there is no deadline.
    A recipient's obligation gives the executor `review_obligation`, and the head `decide_breach`. A stop that
    has spared paid months gives the head `claim_paid_months`.
    """

    application: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    about: str | None = Field(description="The title of the project", examples=["Наубайхана"])
    applicant: str | None = Field(description="The applicant's name; only with `names=true`, which is logged")
    address: str | None = Field(None, description="Where a home visit goes, if it is known; only with `names=true`")
    is_home_visit: bool = False
    unit: str | None = Field(description="The name of the applicant's settlement")
    procedure: PublicServiceTitleResponse
    action: str
    title: str = Field(description="The title of the action")
    step: str
    step_title: str = Field(description="Tells the steps of one action apart")
    kind: TaskKindCode
    part: str | None = Field(description="The contract party or member who must act")
    role: RoleCode
    role_name: str
    provider: str
    office: str = Field(description="The office whose official does the step")
    paragraph: str | None
    since: AwareDatetime | None
    due: AwareDatetime | None
    by_outcome: list[StepOutcomeDeadline]
    case_deadline: OtherCaseDeadline | None = Field(description="The earliest other running time limit of the case")
    overdue: bool = Field(description="By current legal time. False if the step was already done on time once")
    escalated: bool
    reminded: bool = Field(description="The deadline is near and a reminder was sent")
    holder: Official | None = Field(description="The official to whom the task is assigned, if any")
    why: list[str] = Field(default_factory=list, description="Explains a task or a deadline that belongs to no step")
    complaint: TaskComplaintReference | None = None
    held: bool = Field(False, description="The payment waits for the recipient's account, so it cannot be overdue")
    refusal_schedule: RefusalScheduleResponse | None = Field(None, description="If a refusal needs a hearing")
    revocation_schedule: RefusalScheduleResponse | None = Field(None, description="Set for `decide_revocation`")


class Term(BaseModel):
    """A deadline of an open task."""

    application: str
    number: str = Field(examples=["KRG/2019/000001"])
    title: str = Field(description="The title of the action that is due")
    due: AwareDatetime


@published_as("Counted")
class OpenTaskCountsResponse(BaseModel):
    """The numbers of open tasks. Counting stops at 1000, so 1000 means "1000 or more"."""

    all: int
    overdue: int = Field(description="Tasks past a deadline, even one for a single outcome")
    late: int = Field(description="Overdue tasks, and tasks of a case that is past another running time limit")
    today: int = Field(description="Tasks that are due later today")
    colleagues: int = Field(description="Tasks of absent executors whose deputy is the caller")


class OwnTaskCounts(BaseModel):
    """The numbers of `counts` without other people's tasks that were escalated to the caller."""

    all: int
    late: int
    today: int


@published_as("MyWork")
class MyOpenTasksPage(Page[WorkQueueTaskResponse]):
    """A page of the caller's open tasks in all their roles, most urgent first."""

    counts: OpenTaskCountsResponse
    own: OwnTaskCounts


class CurrentTasksPage(MyOpenTasksPage):
    """A page of the tasks that the caller can do now. `counts` and `own` do not include `groups`."""

    groups: list[WorkGroup]
    grounds: dict[UUID, list[str]] = Field(description="The titles of the grounds of refusal that hold, by application")
    negative_reports: dict[UUID, list[str]] = Field(description="The titles of their actions, by undecided application")
    sitting_schedules: dict[UUID, RefusalScheduleResponse] = Field(
        description="The hearing's dates of the applications at a secretary's or a chair's sittings"
    )


async def build_task_responses(
    work: UnitOfWork, rows: Sequence[EventRow], language: Language, *, with_names: bool = False
) -> list[WorkQueueTaskResponse]:
    tasks = [from_json(row["shown"]) for row in rows]
    holders = await load_names_of_officials(work, {row["holder"] for row in rows} - {UNASSIGNED_ACCOUNT_ID})
    return [
        WorkQueueTaskResponse.model_validate(
            {
                **LocalisedValueRenderer(language, ZoneInfo(task.get("zone", "UTC"))).render(task),
                "refusal_schedule": build_refusal_schedule_response(task.get("refusal_schedule"), work.now),
                "applicant": row["applicant"] if with_names else None,
                "address": row["address"] if with_names else None,
                "overdue": bool(row["due"] and row["due"] < work.now),
                "escalated": row["escalated"],
                "reminded": row["reminded"],
                "holder": holders.get(row["holder"]),
            }
        )
        for row, task in zip(rows, tasks, strict=True)
    ]


def build_next_page_cursor(row: EventRow) -> str:
    """Return the cursor of the page that starts after this row."""
    return encode_cursor(row["first"], row["subject"], row["step"], row["part"])


def build_deadline_response(row: EventRow, language: Language) -> Term:
    task: dict[str, Any] = from_json(row["shown"])
    deadlines = (task["due"], *(by_outcome["due"] for by_outcome in task["by_outcome"]))
    at = row["at"].replace(microsecond=0)  # A task shows its deadlines in whole seconds.
    due = next(deadline for deadline in deadlines if deadline and datetime.fromisoformat(deadline) == at)
    return Term.model_validate({**task, "title": task["title"][language], "due": due})
