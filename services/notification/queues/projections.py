"""The read model of the work queues: one row per open step of a case, or per participant's part of it.

Erasure does not apply here, because nobody is erased while their case is open.

The column `due` is when the task becomes overdue; it is null if the step was already done on time once. `first` is the
earliest deadline of any outcome, and orders the queues. `untold` is the next deadline that has not been escalated.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, NamedTuple, cast
from uuid import UUID

from services.notification.cabinet.projections import SERVICE, projection_inputs_version
from services.notification.deadline.domain import is_step_escalated, unescalated_deadlines
from services.notification.deadline.reminders import reminder_time, was_reminded
from shared.case.assignment import get_assigned_executor, get_assigned_experts
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.outcome_deadlines import serialize_outcome_deadlines
from shared.case.overdue import get_earliest_deadline, get_overdue_time
from shared.case.progress import OpenStep
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.contracts.common import CaseFact
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import ExecutorAssigned
from shared.contracts.notification import ActionEscalated
from shared.identity.roles import Role
from shared.kernel.postgres.pool import Queryable
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.procedure.display_names import get_display_names, participant_title
from shared.procedure.format import Step
from shared.procedure.kinds import APPLICANT, PARTY_ROLES, STEP_KINDS

EXAMINE_KIND = "examine"
SITTING_ROLES = {Role.SECRETARY, Role.MEMBER, Role.CHAIR}
NO_DEADLINE = datetime(9999, 1, 1, tzinfo=UTC)
QueueSortKey = tuple[datetime, str, str, str]
FIRST_PAGE_KEY: QueueSortKey = datetime(1, 1, 1, tzinfo=UTC), "", "", ""
UNASSIGNED = UUID(int=0)
ASSIGNMENT_EVENTS = (ExecutorAssigned, ExpertsNamed)
"""The events that assign a task to a specific person."""
MAX_COUNT = 1_000
TABLE_SQL = """
create table {table}(
  subject text not null,
  step text not null,
  part text not null,
  role text not null,
  provider text not null,
  office text not null, -- for which the role is held: an office beside the provider, or the provider
  holder uuid not null, -- who alone is to do it, or nobody
  due timestamptz,
  first timestamptz not null,
  untold timestamptz,
  escalated boolean not null,
  reminded boolean not null default false,
  remind_at timestamptz,
  at_sitting boolean not null,
  came timestamptz not null, -- when what opened it was recorded, or who is to do it was named
  alarmed timestamptz, -- when it was recorded that it was escalated
  shown json not null,
  primary key (subject, step, part)
);
create index on {table}(office, role, holder, first, subject, step, part);
create index on {table}(provider, first, subject, step, part) where escalated;
create index on {table}(office, role, holder, came);
create index on {table}(provider, alarmed) where alarmed is not null;
create index on {table}(untold, subject) where untold is not null;
create index on {table}(due);
create index on {table}(first);
create index on {table}(remind_at) where remind_at is not null;
"""
# Each lane (office, role, assignee) is one index range. An escalated task also appears in the queue of the role that it
# was escalated to.
LANES_SQL_TEMPLATE = """(select row.* from unnest($1::text[], $2::text[], $3::uuid[]) lane(office, role, holder), lateral (
  select * from views.queue q where q.office = lane.office and q.role = lane.role and q.holder = lane.holder
    and not (at_sitting and $4) and {own} order by first, subject, step, part limit $5) row
  union all select row.* from unnest($6::text[]) told(provider), lateral (
  select * from views.queue q where escalated and q.provider = told.provider and {escalated}
    and (office, role, holder) not in (select * from unnest($1::text[], $2::text[], $3::uuid[]))
    order by first, subject, step, part limit $5) row)"""
PAGE_FILTER_SQL = "(first, subject, step, part) > ($7, $8, $9, $10) and first < $11"
SELECT_TASKS_SQL = (
    f"{LANES_SQL_TEMPLATE.format(own=PAGE_FILTER_SQL, escalated=PAGE_FILTER_SQL)}"
    " order by first, subject, step, part limit $5"
)
ALL_FILTER_SQL = "true"
OVERDUE_FILTER_SQL = "first < $7"
TODAY_FILTER_SQL = "first >= $7 and first < $8"
COUNT_TASKS_SQL = (
    f"select (select count(*) from {LANES_SQL_TEMPLATE.format(own=ALL_FILTER_SQL, escalated=ALL_FILTER_SQL)}"
    " counted) as every,\n"
    f"  (select count(*) from {LANES_SQL_TEMPLATE.format(own=OVERDUE_FILTER_SQL, escalated=OVERDUE_FILTER_SQL)}"
    " counted) as overdue,\n"
    f"  (select count(*) from {LANES_SQL_TEMPLATE.format(own=TODAY_FILTER_SQL, escalated=TODAY_FILTER_SQL)}"
    " counted) as today"
)
NEWLY_ESCALATED_FILTER_SQL = "alarmed > $7 and alarmed <= $8"
NEW_TASK_FILTER_SQL = f"(came > $7 and came <= $8 or provider = any($6::text[]) and {NEWLY_ESCALATED_FILTER_SQL})"
SELECT_NEW_TASKS_SQL = (
    f"select * from {LANES_SQL_TEMPLATE.format(own=NEW_TASK_FILTER_SQL, escalated=NEWLY_ESCALATED_FILTER_SQL)} new"
    " order by first, subject, step, part"
)
NEXT_DEADLINE_SQL_TEMPLATE = """(select shown, {0} as at from views.queue where {0} > $1 and {0} < '9999-01-01'
  order by {0}, subject, step, part limit 1)"""
SELECT_NEXT_DEADLINE_SQL = (
    f"{NEXT_DEADLINE_SQL_TEMPLATE.format('due')} union all {NEXT_DEADLINE_SQL_TEMPLATE.format('first')}"
    " order by at limit 1"
)
SELECT_OVERDUE_SQL = (
    "select distinct on (untold, subject) untold, subject from views.queue"
    " where untold < $1 and (untold, subject) > ($2, $3) order by untold, subject limit 200"
)
SELECT_DUE_REMINDERS_SQL = (
    "select distinct subject from views.queue where remind_at <= $1 and due >= $1 and subject > $2"
    " order by subject limit 200"
)
COUNT_OVERDUE_SQL = (
    "select (select count(*) from views.queue where escalated) as escalated,"
    " (select count(*) from views.queue where not escalated and untold < $1) as untold"
)


def project_tasks(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case, recorded = context.get_case(SERVICE, subject, rows), {row.id: row.at for row in rows}
    return [_build_task_row(case, o, part, recorded) for o in case.progress.open_steps for part in task_parts(case, o)]


def _build_task_row(case: Case, opened: OpenStep, part: str, recorded: Mapping[UUID, datetime]) -> dict[str, object]:
    provider, office = case.registered.provider, case.get_step_office(opened.step)
    role, limit = queue_role(opened.step, part, case.registered.channel), case.calculate_deadline(opened)
    holder = parse_part_account(part) or (
        get_assigned_executor(case) if role == Role.EXECUTOR and office == provider else None
    )
    pending_deadlines, escalated = unescalated_deadlines(case, opened), is_step_escalated(case, opened)
    return {
        "subject": case.subject,
        "step": opened.step.code,
        "part": part,
        "role": role,
        "provider": provider,
        "office": office,
        "holder": holder or UNASSIGNED,
        "due": get_overdue_time(case, opened, part or None),
        "first": get_earliest_deadline(case, opened, part or None) or NO_DEADLINE,
        "untold": pending_deadlines[0][0] if pending_deadlines else None,
        "escalated": escalated,
        "reminded": bool(limit and was_reminded(case, opened.action.code, limit.at)),
        "remind_at": reminder_time(case, opened),
        "at_sitting": SITTING_ROLES.issuperset(STEP_KINDS[opened.step.kind].roles),
        "came": _latest_recorded_at(
            recorded, [*opened.dependencies, *(_events_of_types(case, *ASSIGNMENT_EVENTS) if holder else ())]
        ),
        "alarmed": _latest_recorded_at(recorded, _events_of_types(case, ActionEscalated)) if escalated else None,
        "shown": _build_task_json(case, opened, part, role),
    }


def _build_task_json(case: Case, opened: OpenStep, part: str, role: Role) -> dict[str, Any]:
    limit = case.calculate_deadline(opened)
    return {
        "application": case.subject,
        "number": case.registered.number,
        "about": case.corrected_fields.get("project.title", case.registered.project.title),
        "procedure": build_procedure_json(case),
        "action": opened.action.code,
        "title": opened.action.title.by_language,
        "step": opened.step.code,
        "kind": opened.step.kind,
        "part": part or None,
        "role": role,
        "role_name": participant_title(
            case.edition, case.get_step_performer(opened.step) if opened.step.office else role
        ).by_language,
        "provider": case.registered.provider,
        "paragraph": opened.action.paragraph,
        "since": case.format_local_time(opened.since) if opened.since and limit else None,
        "due": case.format_local_time(limit.at) if limit else None,
        "by_outcome": serialize_outcome_deadlines(case, opened),
    }


def _events_of_types(case: Case, *events: type[CaseFact]) -> list[CaseEvent]:
    return [event for event in case.events.values() if isinstance(event.body, events)]


def _latest_recorded_at(recorded: Mapping[UUID, datetime], events: Iterable[CaseEvent]) -> datetime:
    """Return the system time at which the last of these events was recorded."""
    return max((recorded[event.id] for event in events), default=min(recorded.values()))


def build_procedure_json(case: Case) -> dict[str, Any]:
    """Return the code, the official title and the short name of the case's procedure."""
    short = get_display_names(case.edition).short.by_language
    return {"code": case.registered.procedure, "title": case.procedure.title.by_language, "short": short}


def task_parts(case: Case, opened: OpenStep) -> tuple[str, ...]:
    """Return the parts of a step that each get a row: the appointed experts, the missing participants, or "" for the
    whole step.
    """
    if opened.step.kind == EXAMINE_KIND and (experts := get_assigned_experts(case)):
        return tuple(map(str, experts))
    return opened.missing_parts or ("",)


def queue_role(step: Step, part: str, channel: str) -> Role:
    """Return the role in whose queue this task appears.

    A contract party's signature goes to that party's role. The chancellery records what an applicant does on paper. An
    examination goes to the institute's head until experts are appointed.
    """
    if APPLICANT in (part, step.role) and channel == "paper":
        return Role.CHANCELLERY
    if step.kind == EXAMINE_KIND and not part:
        return Role.INSTITUTE_HEAD
    return PARTY_ROLES.get(part, step.role)


def parse_part_account(part: str) -> UUID | None:
    """Return the account that a part names, such as a member who must sign.

    Return None if the part is not an account.
    """
    try:
        return UUID(part)
    except ValueError:
        return None


QUEUE = Projection(
    "queue",
    TABLE_SQL,
    is_case_event,
    load_projection_context,
    project_tasks,
    fold_version=8,
    inputs_version=projection_inputs_version,
)


class QueueLane(NamedTuple):
    """The tasks of one role in one office that are assigned to `holder`, or that are unassigned."""

    office: str
    role: Role
    holder: UUID = UNASSIGNED


@dataclass(frozen=True, slots=True)
class QueueScope:
    """Selects the tasks in one official's work queue.

    `escalation_providers` are the providers whose escalated tasks the official also sees. `include_sittings` includes
    tasks that are done at sittings.
    """

    lanes: Sequence[QueueLane]
    escalation_providers: Sequence[str]
    include_sittings: bool = True

    def query_args(self, limit: int) -> tuple[object, ...]:
        """Return the first six parameters of a query that is built from LANES_SQL_TEMPLATE."""
        offices, roles, holders = ([lane[n] for lane in self.lanes] for n in range(3))
        return offices, roles, holders, not self.include_sittings, limit, self.escalation_providers


class TaskCounts(NamedTuple):
    total: int
    overdue: int
    today: int


async def fetch_open_tasks(
    connection: Queryable, scope: QueueScope, after: QueueSortKey, until: datetime, limit: int
) -> list[EventRow]:
    """Return the tasks after the sort key `after` that are due before `until`, most urgent first.

    `connection` may also be a pool.
    """
    return cast("list[EventRow]", await connection.fetch(SELECT_TASKS_SQL, *scope.query_args(limit), *after, until))


async def count_tasks(connection: Queryable, scope: QueueScope, now: datetime, day_ends: datetime) -> TaskCounts:
    """Count all tasks, overdue tasks and tasks due later today. Each count stops at MAX_COUNT."""
    [row] = await connection.fetch(COUNT_TASKS_SQL, *scope.query_args(MAX_COUNT), now, day_ends)
    return TaskCounts(*(min(count, MAX_COUNT) for count in row))


async def fetch_new_tasks(store: EventStore, scope: QueueScope, since: datetime, until: datetime) -> list[EventRow]:
    """Return the tasks that were opened, assigned or escalated to an official in this period of system time, most
    urgent first.
    """
    return await store.pool.fetch(SELECT_NEW_TASKS_SQL, *scope.query_args(MAX_COUNT), since, until)


async def fetch_next_deadline(store: EventStore, now: datetime) -> EventRow | None:
    """Return the task with the next deadline of all cases. Its column `at` is that deadline."""
    return await store.pool.fetchrow(SELECT_NEXT_DEADLINE_SQL, now)


async def fetch_unescalated_overdue(
    store: EventStore, before: datetime, after: tuple[datetime, str]
) -> list[tuple[datetime, str]]:
    """Return one page of (deadline, application) pairs whose deadline passed before `before` and was not escalated."""
    return [(row["untold"], row["subject"]) for row in await store.pool.fetch(SELECT_OVERDUE_SQL, before, *after)]


async def fetch_due_reminders(store: EventStore, now: datetime, after: str) -> list[str]:
    """Return one page of applications for which a reminder is due."""
    return [row["subject"] for row in await store.pool.fetch(SELECT_DUE_REMINDERS_SQL, now, after)]


async def count_overdue(store: EventStore, now: datetime) -> tuple[int, int]:
    """Return the numbers of overdue open steps: (escalated, not yet escalated)."""
    [row] = await store.pool.fetch(COUNT_OVERDUE_SQL, now)
    return row["escalated"], row["untold"]
