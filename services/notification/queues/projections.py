"""The read model of the work queues: one row per open step of a case, and per open deadline of a complaint or payment.

An announced revocation has a row too. If several participants must act in a step, each has a row. The column `person`, by
which rows are erased, is set only in the rows without a step. Those can outlast the case, and nobody's data is erased
while their case is open.

The deadline columns:

- `due`: when the task becomes overdue; null if the step was already done on time and then reopened, or if a payment
  waits for the recipient's account.
- `first`: the earliest deadline of any outcome of the step. The queues are sorted by it.
- `earliest`: the earliest deadline of the step or of another running time limit of the case.
- `opens_at`: before this time, the official can do nothing about the task.
- `announce_soon_at`: the start of the working day before the last day to announce a refusal.
- `untold`: the next deadline that has not been escalated, of the step or of another running time limit of the case.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Literal, NamedTuple, cast
from uuid import UUID

from pydantic_core import to_json

from services.notification.cabinet.projections import get_calendar_and_display_names_version
from services.notification.queues.tasks import UNASSIGNED_ACCOUNT_ID, build_task_read_model_rows
from shared.case.people.parties import find_successors_that_inherit_parties
from shared.case.projections import is_case_event, load_projection_context
from shared.case.routine_events import is_pay_list_confirmation
from shared.identity.roles import Role
from shared.kernel.postgres.pool import DbPoolOrConnection
from shared.kernel.projections.projection import Projection
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.procedure.kinds import REVIEW_OBLIGATION_TASK_CODE

QueueSortKey = tuple[datetime, str, str, str]
FIRST_PAGE_KEY: QueueSortKey = datetime(1, 1, 1, tzinfo=UTC), "", "", ""
MAX_TASKS_TO_COUNT = 1_000
CREATE_TABLE_SQL = """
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
  earliest timestamptz not null,
  opens_at timestamptz not null,
  is_paid_with_others boolean not null, -- commission lists all such payments as one piece of work
  has_own_title boolean not null, -- otherwise the stored title only repeats the service's
  sitting uuid, -- only for a protocol's approval, which waits for the hearings of all its cases
  announce_soon_at timestamptz,
  untold timestamptz,
  escalated boolean not null,
  reminded boolean not null default false,
  remind_at timestamptz,
  at_sitting boolean not null,
  came timestamptz not null, -- when what opened it was recorded, or who is to do it was named
  alarmed timestamptz, -- when it was recorded that it was escalated
  missed timestamptz, -- the earliest deadline for which the case is escalated
  parties text[] not null, -- the accounts and IINs of the parties, and the application for those on its list
  person uuid,
  applicant text, -- apart from `shown`, because reading it is logged
  address text, -- the same, for a home visit
  ground_facts json, -- from which the grounds of refusal are calculated
  negative_reports json, -- the titles of their actions
  shown json not null,
  digest bigint not null, -- of what a queue shows of the task
  primary key (subject, step, part)
);
create index on {table}(office, role, holder, at_sitting, first, subject, step, part);
create index on {table}(provider, first, subject, step, part) where escalated;
create index on {table}(office, role, holder, at_sitting, earliest);
create index on {table}(office, role, holder, came);
create index on {table}(provider, alarmed) where alarmed is not null;
create index on {table}(untold, subject) where untold is not null;
create index on {table}(opens_at);
create index on {table}(due);
create index on {table}(first);
create index on {table}(remind_at) where remind_at is not null;
create index on {table}(person) where person is not null;
"""
# Who sees which task. Each lane (office, role, assignee) is one index range. An escalated task also appears in the queue
# of the role that it was escalated to, unless a demo's clock has since been set back before the missed deadline.
VISIBILITY_SQL_TEMPLATE = """(select {columns}
  from {scopes} {lanes} lane(office, role, holder), unnest({at_sitting}) kind(at_sitting), lateral (
  select * from {tasks} q where (q.office, q.role, q.holder) = (lane.office, lane.role, lane.holder)
    and q.at_sitting = kind.at_sitting and not parties && {party_keys} and {own}) row
  union all select {columns} from {scopes} unnest({providers}) told(provider), lateral (
  select * from {tasks} q where escalated and q.provider = told.provider and not parties && {party_keys}
    and (office, role, holder) not in (select * from {lanes}) and {escalated}) row)"""
IS_ESCALATED_BY_SQL_TEMPLATE = "missed < {now}"
ORDER_BY_URGENCY_SQL = "order by first, subject, step, part"
# The rule for one queue. The subselects hide the parameters' values, so that PostgreSQL plans each query once.
VISIBLE_TASKS_SQL_TEMPLATE = VISIBILITY_SQL_TEMPLATE.format(
    columns="row.*",
    scopes="",
    lanes="unnest((select $1::text[]), (select $2::text[]), (select $3::uuid[]))",
    at_sitting="(select $4::bool[])",
    providers="(select $6::text[])",
    party_keys="(select $7::text[])",
    tasks="{tasks}",
    own="{own} {order} limit (select $5::int)",
    escalated=f"{{escalated}} {ORDER_BY_URGENCY_SQL} limit (select $5::int)",
)
DeadlineColumn = Literal["first", "earliest"]
IS_ESCALATED_BY_NOW_SQL = IS_ESCALATED_BY_SQL_TEMPLATE.format(now="(select $13::timestamptz)")
TASK_PAGE_FILTER_SQL = (
    "(first, subject, step, part) > ((select $8::timestamptz), (select $9::text), (select $10::text), (select $11::text))"
    " and {deadline} < (select $12::timestamptz)"
)
IS_CURRENT_SQL_TEMPLATE = "(not (select {only_current}::bool) or opens_at <= {now} and not is_paid_with_others)"
IS_SEPARATE_SQL_TEMPLATE = "not ((select {only_current}::bool) and is_paid_with_others)"
IS_SEPARATE_IN_PAGE_SQL = IS_SEPARATE_SQL_TEMPLATE.format(only_current="$14")
IS_SEPARATE_IN_COUNT_SQL = IS_SEPARATE_SQL_TEMPLATE.format(only_current="$10")
IS_CURRENT_IN_PAGE_SQL = IS_CURRENT_SQL_TEMPLATE.format(only_current="$14", now="(select $13::timestamptz)")
SELECT_TASKS_SQL_TEMPLATE = "select * from {} visible {} limit (select $5::int)".format(
    VISIBLE_TASKS_SQL_TEMPLATE.format(
        tasks="{tasks}",
        own=f"{TASK_PAGE_FILTER_SQL} and {IS_CURRENT_IN_PAGE_SQL}",
        escalated=f"{TASK_PAGE_FILTER_SQL} and {IS_ESCALATED_BY_NOW_SQL} and {IS_SEPARATE_IN_PAGE_SQL}",
        order=ORDER_BY_URGENCY_SQL,
    ),
    ORDER_BY_URGENCY_SQL,
)
WITH_CHOSEN_CASES_SQL = "with chosen as (select * from views.queue where subject = any((select $15::text[])::text[]))"
NOW_SQL = "(select $8::timestamptz)"
IS_CURRENT_IN_COUNT_SQL = IS_CURRENT_SQL_TEMPLATE.format(only_current="$10", now=NOW_SQL)
COUNT_ALL_SQL, COUNT_OVERDUE_SQL, COUNT_LATE_SQL, COUNT_DUE_TODAY_SQL = (
    "(select count(*) from (select from {} visible limit (select $5::int)) counted)".format(
        VISIBLE_TASKS_SQL_TEMPLATE.format(
            tasks="views.queue",
            own=f"{tab} and {IS_CURRENT_IN_COUNT_SQL}",
            escalated=f"{tab} and {IS_ESCALATED_BY_SQL_TEMPLATE.format(now=NOW_SQL)} and {IS_SEPARATE_IN_COUNT_SQL}",
            order=f"order by {indexed_column}",
        )
    )
    for indexed_column, tab in (
        ("first", "true"),
        ("first", f"first < {NOW_SQL}"),
        ("earliest", f"earliest < {NOW_SQL}"),
        ("first", f"first >= {NOW_SQL} and first < (select $9::timestamptz)"),
    )
)
COUNT_TASKS_SQL = f"""with late_tasks as materialized (
  select overdue, case when overdue = $5::int then overdue else {COUNT_LATE_SQL} end as late
  from (select {COUNT_OVERDUE_SQL} as overdue offset 0) overdue_tasks
) select case when late = $5::int then late else {COUNT_ALL_SQL} end, overdue, late, {COUNT_DUE_TODAY_SQL} from late_tasks"""
"""An overdue task is also late. So once one count has reached the limit, the wider ones need not be made."""
NEWLY_ESCALATED_FILTER_SQL = "alarmed > $8 and alarmed <= $9"
IS_NEW_SQL_TEMPLATE = """(q.came <= {until} and q.opens_at <= {until} + {lead}
  and (q.came > {since} or q.opens_at > {since} + {lead}) and (q.sitting is null or not exists(
    select from views.queue heard where heard.opens_at > {until} + {lead} and heard.sitting = q.sitting)))"""
"""A task is new once it has come and can be done. `lead` turns system time into the legal time of `opens_at`."""
IS_NEW_SQL = IS_NEW_SQL_TEMPLATE.format(since="$8::timestamptz", until="$9::timestamptz", lead="$10::interval")
NEW_TASK_FILTER_SQL = f"({IS_NEW_SQL} or provider = any($6::text[]) and {NEWLY_ESCALATED_FILTER_SQL})"
SELECT_NEW_TASKS_SQL = "select * from {} new {}".format(
    VISIBLE_TASKS_SQL_TEMPLATE.format(
        tasks="views.queue", own=NEW_TASK_FILTER_SQL, escalated=NEWLY_ESCALATED_FILTER_SQL, order=ORDER_BY_URGENCY_SQL
    ),
    ORDER_BY_URGENCY_SQL,
)
NEXT_DEADLINE_SQL_TEMPLATE = """(select shown, {0} as at from views.queue where {0} > $1 and {0} < '9999-01-01'
  order by {0}, subject, step, part limit 1)"""
SELECT_NEXT_DEADLINE_SQL = (
    f"{NEXT_DEADLINE_SQL_TEMPLATE.format('due')} union all {NEXT_DEADLINE_SQL_TEMPLATE.format('first')}"
    " order by at limit 1"
)
SELECT_DEADLINES_TO_ESCALATE_SQL = (
    "select distinct on (untold, subject) untold, subject from views.queue"
    " where untold < $1 and (untold, subject) > ($2, $3) order by untold, subject limit 200"
)
SELECT_DUE_REMINDERS_SQL = (
    "select distinct subject from views.queue where remind_at <= $1 and due >= $1 and subject > $2"
    " order by subject limit 200"
)
SELECT_DUE_OBLIGATIONS_SQL = (
    f"select distinct subject from views.queue where remind_at < $1 and step = '{REVIEW_OBLIGATION_TASK_CODE}'"
    " and subject > $2 order by subject limit 200"
)
SELECT_NEWEST_OPEN_CASES_SQL = (
    "select subject, count(*) over () as total from views.queue group by subject"
    " order by max(came) desc, subject limit $1"
)
COUNT_OVERDUE_STEPS_SQL = (
    "select (select count(*) from views.queue where escalated) as escalated,"
    " (select count(*) from views.queue where not escalated and untold < $1) as untold"
)
RANKED_TASK_COLUMNS_SQL = f"""office, role, holder, at_sitting, parties, digest, first, earliest, due, missed, opens_at,
  row_number() over ({ORDER_BY_URGENCY_SQL}) as rank"""
SUM_TASK_GROUPS_SQL = f"""select office, role, holder, at_sitting, provider, provider is not null as escalated,
  case when (select jsonb_object($5::text[], $5::text[])) ?| parties then parties else '{{}}' end as parties,
  max(missed) as missed,
  coalesce(sum(digest * (1 + (first < $6)::int + (earliest < $6)::int + ((due < $6) is true)::int + (opens_at < $6)::int))
    filter (where rank <= $8), 0) as digest,
  count(*) as total,
  count(*) filter (where first < $6) as overdue,
  count(*) filter (where earliest < $6) as late,
  count(*) filter (where first >= $6 and first < $7) as today,
  min(least(case when first >= $6 then first end, case when earliest >= $6 then earliest end,
    case when due >= $6 then due end, case when missed >= $6 then missed end,
    case when opens_at >= $6 then opens_at end)) as valid_until
from (
  select null as provider, task.* from unnest($1::text[], $2::text[], $3::uuid[]) lane(office, role, holder), lateral (
    select {RANKED_TASK_COLUMNS_SQL} from views.queue q
    where q.office = lane.office and q.role = lane.role and q.holder = lane.holder and not at_sitting) task
  union all select told.provider, task.* from unnest($4::text[]) told(provider), lateral (
    select {RANKED_TASK_COLUMNS_SQL} from views.queue q where escalated and q.provider = told.provider) task
) task group by 1, 2, 3, 4, 5, 7, {IS_ESCALATED_BY_SQL_TEMPLATE.format(now="$6")}"""
"""Reads each watched lane and each provider's escalations once, in groups of tasks that every watcher sees alike.

A group has the columns that VISIBILITY_SQL_TEMPLATE reads, its counts, and the sum of the first tasks' digests. A digest
is multiplied as the task opens and is late. The watchers' keys are looked up in a JSON object, because `&&` would compare
every task with every key.
"""
VISIBLE_TASK_GROUPS_SQL = VISIBILITY_SQL_TEMPLATE.format(
    columns="scope.queue, row.*",
    scopes="scopes scope,",
    lanes="unnest(scope.offices, scope.roles, scope.holders)",
    at_sitting="array[false]",
    providers="scope.providers",
    party_keys="scope.party_keys",
    tasks="task_groups",
    own="not escalated",  # An escalated task is also in a group of its lane.
    escalated=IS_ESCALATED_BY_SQL_TEMPLATE.format(now="$6"),
)
SUMMARISE_LANES_SQL = f"""with task_groups as materialized ({SUM_TASK_GROUPS_SQL}), scopes as (
  select * from json_to_recordset($9::json)
    scope(queue int, offices text[], roles text[], holders uuid[], providers text[], party_keys text[])
) select * from (select least(min(valid_until), $7) as valid_until from task_groups) validity left join (
  select queue, office, role, holder, sum(digest) as digest,
    sum(total)::int as total, sum(overdue)::int as overdue, sum(late)::int as late, sum(today)::int as today
  from {VISIBLE_TASK_GROUPS_SQL} visible group by 1, 2, 3, 4
) lanes on true"""


WORK_QUEUE_PROJECTION = Projection(
    "queue",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_task_read_model_rows,
    person_column="person",
    fold_version=22,
    inputs_version=get_calendar_and_display_names_version,
    find_dependents=find_successors_that_inherit_parties,
    ignores=is_pay_list_confirmation,
    on_steady=keep_rows,
)


class OfficeRoleTaskSelector(NamedTuple):
    """Selects the work queue tasks of one role in one office.

    `holder` is the official to whom the tasks are assigned. Its default selects the unassigned tasks.
    """

    office: str
    role: Role
    holder: UUID = UNASSIGNED_ACCOUNT_ID


@dataclass(frozen=True, slots=True)
class WorkQueueFilter:
    """Selects the tasks in one official's work queue.

    `escalation_providers` are the service providers whose escalated tasks the official also sees. `at_sitting`
    says whether the tasks may be done at commission sittings. `party_keys` identifies the official, so that cases to
    which they are a party are hidden. `only_current` leaves out their own tasks that cannot be done yet, and the
    payments that are made with others.
    """

    lanes: Sequence[OfficeRoleTaskSelector]
    escalation_providers: Sequence[str]
    at_sitting: Sequence[bool] = (False, True)
    party_keys: Sequence[str] = ()
    only_current: bool = False

    def build_sql_query_args(self, limit: int) -> tuple[object, ...]:
        """Return the first seven parameters of a query that is built from VISIBLE_TASKS_SQL_TEMPLATE."""
        return *_split_into_columns(self.lanes), self.at_sitting, limit, self.escalation_providers, self.party_keys


def _split_into_columns(lanes: Collection[OfficeRoleTaskSelector]) -> tuple[list[str], list[Role], list[UUID]]:
    return [lane.office for lane in lanes], [lane.role for lane in lanes], [lane.holder for lane in lanes]


class TaskCounts(NamedTuple):
    """The numbers of open tasks in a work queue.

    `overdue` counts tasks that are past their own deadline. `late` also counts tasks whose case is past another
    deadline. `today` counts tasks that are due later today.
    """

    total: int
    overdue: int
    late: int
    today: int


async def fetch_open_tasks(
    connection: DbPoolOrConnection,
    scope: WorkQueueFilter,
    after: QueueSortKey,
    until: datetime,
    now: datetime,
    limit: int,
    deadline: DeadlineColumn = "first",
    applications: Sequence[UUID] | None = None,
) -> list[EventRow]:
    """Return the tasks after the sort key `after` whose `deadline` is before `until`, most urgent first.

    With `applications`, return only the tasks of those cases.
    """
    arguments = [*scope.build_sql_query_args(limit), *after, until, now, scope.only_current]
    sql = SELECT_TASKS_SQL_TEMPLATE.format(deadline=deadline, tasks="chosen" if applications else "views.queue")
    if applications:
        sql = f"{WITH_CHOSEN_CASES_SQL} {sql}"
        arguments.append([str(application) for application in applications])
    return cast("list[EventRow]", await connection.fetch(sql, *arguments))


async def count_tasks(
    connection: DbPoolOrConnection, scope: WorkQueueFilter, now: datetime, day_ends: datetime
) -> TaskCounts:
    """Count all tasks, and those that are overdue, late or due later today. Each count stops at MAX_TASKS_TO_COUNT."""
    arguments = scope.build_sql_query_args(MAX_TASKS_TO_COUNT)
    [row] = await connection.fetch(COUNT_TASKS_SQL, *arguments, now, day_ends, scope.only_current)
    return TaskCounts(*row)


async def fetch_new_tasks(
    store: EventStore, scope: WorkQueueFilter, since: datetime, until: datetime, lead: timedelta
) -> list[EventRow]:
    """Return the tasks that entered an official's work queue between `since` and `until`, most urgent first.

    A task enters the queue when it is opened, assigned or escalated, or when it can first be done. Both times are
    system time, and legal time is ahead of it by `lead`.
    """
    return await store.pool.fetch(
        SELECT_NEW_TASKS_SQL, *scope.build_sql_query_args(MAX_TASKS_TO_COUNT), since, until, lead
    )


async def summarise_lanes(
    store: EventStore, scopes: Sequence[WorkQueueFilter], now: datetime, day_ends: datetime, page_size: int
) -> list[EventRow]:
    """Return a row for each lane in which a queue has tasks. Its column `queue` is an index into `scopes`.

    Every row has the same `valid_until`. If all queues are empty, there is one row with nothing else.
    """
    lanes = _split_into_columns({lane for scope in scopes for lane in scope.lanes})
    providers = list({provider for scope in scopes for provider in scope.escalation_providers})
    party_keys = list({key for scope in scopes for key in scope.party_keys})
    records = to_json([_build_scope_record(queue, scope) for queue, scope in enumerate(scopes)]).decode()
    return await store.pool.fetch(SUMMARISE_LANES_SQL, *lanes, providers, party_keys, now, day_ends, page_size, records)


def _build_scope_record(queue: int, scope: WorkQueueFilter) -> dict[str, object]:
    offices, roles, holders = _split_into_columns(set(scope.lanes))
    return {
        "queue": queue,
        "offices": offices,
        "roles": roles,
        "holders": holders,
        "providers": scope.escalation_providers,
        "party_keys": scope.party_keys,
    }


async def fetch_next_deadline(store: EventStore, now: datetime) -> EventRow | None:
    """Return the open task whose deadline comes next, in any case. The row's column `at` holds that deadline."""
    return await store.pool.fetchrow(SELECT_NEXT_DEADLINE_SQL, now)


async def fetch_missed_deadlines_to_escalate(
    store: EventStore, before: datetime, after: tuple[datetime, str]
) -> list[tuple[datetime, str]]:
    """Return one page of (deadline, application) pairs whose deadline passed before `before` and was not escalated."""
    return [
        (row["untold"], row["subject"])
        for row in await store.pool.fetch(SELECT_DEADLINES_TO_ESCALATE_SQL, before, *after)
    ]


async def fetch_applications_due_for_reminder(store: EventStore, now: datetime, after: str) -> list[str]:
    """Return one page of applications for which a reminder is due."""
    return [row["subject"] for row in await store.pool.fetch(SELECT_DUE_REMINDERS_SQL, now, after)]


async def fetch_obligations_due_for_reminder(store: EventStore, now: datetime, after: str) -> list[str]:
    """A recipient is asked even after the last day, because their time runs from that request."""
    return [row["subject"] for row in await store.pool.fetch(SELECT_DUE_OBLIGATIONS_SQL, now, after)]


async def count_overdue_steps(store: EventStore, now: datetime) -> tuple[int, int]:
    """Return the numbers of overdue open steps: (escalated, not yet escalated)."""
    [row] = await store.pool.fetch(COUNT_OVERDUE_STEPS_SQL, now)
    return row["escalated"], row["untold"]


async def fetch_newest_open_cases(store: EventStore, limit: int) -> list[EventRow]:
    """Return the cases with an open task. Each row's `total` counts all of them."""
    return await store.pool.fetch(SELECT_NEWEST_OPEN_CASES_SQL, limit)
