"""The read model of the institute's register: one row for each case that has reached an examination.

It has the columns by which the office's register filters, sorts and searches, so both use the same queries. It has no
sums, decisions or complaints, which the institute may not read.
"""

from collections.abc import Mapping
from typing import NamedTuple
from uuid import UUID

from services.intake.cases.projection_context import load_register_projection_context
from services.intake.offices.examination_register.commands import ExaminationFilters
from services.intake.offices.register.filters import (
    RegisterSqlCondition,
    apply_period_and_service_filters,
    format_case_is_overdue_sql,
)
from services.intake.offices.register.rows import build_name_sort_key
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.annulment import is_left_out_of_register
from shared.case.case import Case
from shared.case.conversation import find_last_message_with_expert
from shared.case.examination import EXAMINATION_STEP_KIND, ExaminationSummary, summarize_examination
from shared.case.loading import may_have_step_of_kind
from shared.case.people.parties import (
    find_successors_that_inherit_parties,
    list_ids_of_parties,
    load_ids_that_make_official_a_party,
)
from shared.case.projections import ProjectionContext, is_case_event
from shared.case.routine_events import is_routine_event
from shared.contracts.expertise import ExpertiseConcluded, ExpertiseCorrected
from shared.contracts.intake import MaterialsSent
from shared.contracts.recalculations import BenefitRecalculated
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, person uuid not null, provider text not null, procedure text not null, edition text not null,
  unit text, name_key text not null, state text not null, are_materials_sent boolean not null,
  received_at timestamptz not null, received_on date not null, ended_on date, due timestamptz, due_on date,
  experts uuid[] not null, lead uuid, answered uuid[], recused uuid[] not null, awaited uuid[] not null,
  recommended boolean, -- by the latest version of the conclusion
  question text, -- `asked` or `answered`, if an expert has asked the applicant
  parties text[] not null
);
create index on {table}(provider, received_at, subject);
create index on {table} using gin (experts);
create index on {table}(person)"""
COUNT_SQL = """select state as name, count(*) from views.examinations where {matches} group by state
union all select 'overdue', count(*) from views.examinations where {matches} and {overdue}"""
WORKLOAD_SQL = """select expert, count(*) filter (where state = 'under-way') as under_way,
  count(*) filter (where expert = any(awaited)) as awaited,
  count(*) filter (where expert = any(awaited) and {overdue}) as overdue,
  min(due_on) filter (where expert = any(awaited)) as next_due_on,
  count(*) filter (where state = 'concluded') as concluded
from views.examinations, unnest(experts) expert where {matches} and expert <> all(recused) group by expert"""


def build_examination_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    if not may_have_step_of_kind(EXAMINATION_STEP_KIND, rows, context.editions):
        return []
    case = context.get_case("intake", subject, rows)
    if is_left_out_of_register(case) or (summary := summarize_examination(case)) is None:
        return []
    registered, message = case.registered, find_last_message_with_expert(case)
    return [
        {
            "subject": subject,
            "person": case.person,
            "parties": list_ids_of_parties(case, context),
            "edition": case.digest,
            **{name: getattr(registered, name) for name in ("provider", "procedure", "unit")},
            **{name: getattr(summary, name) for name in ("state", "due", "experts", "lead")},
            **{name: getattr(summary, name) for name in ("answered", "recused", "awaited")},
            "name_key": build_name_sort_key(
                case.corrected_fields.get("applicant.name", registered.applicant.name.text)
            ),
            "are_materials_sent": case.get_latest_event(MaterialsSent) is not None,
            "received_at": summary.since,
            "received_on": case.calendar.to_local_date(summary.since),
            "due_on": summary.due and case.calendar.to_local_date(summary.due),
            "question": message and ("answered" if message.sender == "applicant" else "asked"),
            **_build_result_columns(case, summary),
        }
    ]


def _build_result_columns(case: Case, summary: ExaminationSummary) -> dict[str, object]:
    concluded, ended = case.get_latest_event(ExpertiseConcluded), case.progress.ended
    if summary.state == "concluded" and concluded:
        corrected = case.get_latest_event(ExpertiseCorrected)
        latest = corrected if corrected and corrected.happened_at >= concluded.happened_at else concluded
        return {"ended_on": case.calendar.to_local_date(concluded.happened_at), "recommended": latest.recommended}
    return {"ended_on": case.calendar.to_local_date(ended.at) if ended else None, "recommended": None}


def _cannot_change_row(row: EventRow) -> bool:
    """A recalculation can add a party."""
    return is_routine_event(row) and row.type != BenefitRecalculated.name()


EXAMINATIONS_PROJECTION = Projection(
    "examinations",
    CREATE_TABLE_SQL,
    is_case_event,
    load_register_projection_context,
    build_examination_rows,
    fold_version=3,
    person_column="person",
    inputs_version=get_all_calendar_data_versions,
    find_dependents=find_successors_that_inherit_parties,
    ignores=_cannot_change_row,
)


def list_providers_with_role(caller: Caller, role: Role) -> list[str]:
    return [grant.provider for grant in caller.grants if grant.role == role and grant.provider]


async def build_examinations_condition(
    work: UnitOfWork, caller: Caller, filters: ExaminationFilters
) -> RegisterSqlCondition:
    """Return the condition for the matching cases whose file the caller reads as the institute's head or as an expert.

    A case to which the caller is a party is left out, because its row names the experts.
    """
    predicate = RegisterSqlCondition(table="views.examinations")
    as_head, as_expert = (
        f"provider = any({predicate.bind(list_providers_with_role(caller, role))}::text[])"
        for role in (Role.INSTITUTE_HEAD, Role.INSTITUTE_EXPERT)
    )
    me = f"{predicate.bind(caller.account)}::uuid"
    own = predicate.bind(await load_ids_that_make_official_a_party(work, caller.account))
    predicate.scope_sql = (
        f"not parties && {own}::text[] and ({as_head} and are_materials_sent or {as_expert} and {me} = any(experts))"
    )
    apply_period_and_service_filters(predicate, filters)
    if filters.state:
        predicate.conditions.append(f"state = {predicate.bind(filters.state)}")
    if filters.expert:
        predicate.conditions.append(f"{predicate.bind(filters.expert)}::uuid = any(experts)")
    if filters.late:
        predicate.conditions.append(format_case_is_overdue_sql(predicate.bind(work.now)))
    return predicate


class ExaminationTotals(NamedTuple):
    counts: Mapping[str, int]
    workloads: Mapping[UUID, EventRow]


async def count_examinations(work: UnitOfWork, caller: Caller, filters: ExaminationFilters) -> ExaminationTotals:
    """Count the matching cases by state, and the head's experts' cases. Filters do not narrow an expert's load."""
    matching = await build_examinations_condition(work, caller, filters)
    overdue = format_case_is_overdue_sql(matching.bind(work.now))
    counts = await work.store.pool.fetch(COUNT_SQL.format(matches=matching.sql, overdue=overdue), *matching.params)
    led = await build_examinations_condition(work, caller, ExaminationFilters())
    led.conditions.append(f"provider = any({led.bind(list_providers_with_role(caller, Role.INSTITUTE_HEAD))}::text[])")
    overdue = format_case_is_overdue_sql(led.bind(work.now))
    loads = await work.store.pool.fetch(WORKLOAD_SQL.format(matches=led.sql, overdue=overdue), *led.params)
    return ExaminationTotals({row["name"]: row["count"] for row in counts}, {row["expert"]: row for row in loads})
