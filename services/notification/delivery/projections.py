"""The read model of notices that have reached nobody. The queries select those that an official has to hand over now."""

from collections.abc import Collection
from datetime import datetime
from typing import Any
from uuid import UUID

from services.notification.cabinet.projections import SERVICE_NAME
from services.notification.cabinet.turns import find_turn_of_notice
from services.notification.deadline.refusal_schedule import find_last_time_to_deliver_announcement
from services.notification.delivery.channels import (
    LOOP_BY_CHANNEL,
    calculate_end_of_wait,
    find_channel_outcomes,
    list_channels_worth_waiting_for,
)
from services.notification.delivery.papers import find_paper_url
from services.notification.tracking.notices import Notice, find_lapse_time, list_undelivered_notices, may_hold_debt
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.calendar.today import end_of_day
from shared.case.case import Case
from shared.case.people.address import get_applicant_address
from shared.case.people.parties import find_successors_that_inherit_parties, list_ids_of_parties
from shared.case.people.representation import iter_offices_that_may_read_case
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_pay_list_confirmation
from shared.contracts.result import ResultIssued
from shared.kernel.node import ServiceNode
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow
from shared.web.work_groups import GROUP_SQL_TEMPLATE, WorkPart

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, notice uuid not null, person uuid not null, offices text[] not null, sent_at timestamptz not null,
  recorded_at timestamptz not null, -- system time; infinity if the case waits for the notice, however old it is
  channels text[] not null, wait_until timestamptz not null, lapses_at timestamptz,
  parties text[] not null,
  item json not null, primary key (subject, notice)
);
create index on {table}(person);
create index on {table}(recorded_at)"""
IS_TRACKED_SQL = """recorded_at > coalesce((select since from delivery_tracking), '-infinity')
  and (lapses_at is null or lapses_at > $1)"""
IS_TASK_SQL = "(wait_until <= $1 or not channels && $2::text[])"
FROM_TASKS_SQL = f"from views.undelivered where {IS_TRACKED_SQL} and {IS_TASK_SQL} and offices && $3::text[]"
COUNT_SQL = f"select count(*) {FROM_TASKS_SQL}"
PAGE_SQL = f"""select sent_at, notice, item {FROM_TASKS_SQL} and ($4::timestamptz is null or (sent_at, notice) > ($4, $5))
  order by sent_at, notice limit $6"""
GROUP_SQL = GROUP_SQL_TEMPLATE.format(
    rows="select sent_at, notice, item, (item ->> 'deliver_by')::timestamptz as due from views.undelivered"
    f" where {IS_TRACKED_SQL} and {IS_TASK_SQL.replace('$2', '$4')} and offices && $5::text[] and not parties && $6::text[]",
    order="sent_at, notice",
)
CASE_SQL = f"select notice, {IS_TASK_SQL} as is_task from views.undelivered where {IS_TRACKED_SQL} and subject = $3"


def build_undelivered_rows(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case(SERVICE_NAME, subject, rows)
    return [
        {
            "subject": subject,
            "notice": notice.id,
            "person": case.person,
            "offices": _list_offices(case, notice),
            "sent_at": notice.trigger.at,
            "recorded_at": next(row.at for row in rows if row.id == notice.trigger.id)
            if case.progress.ended and not notice.kind.endswith("-hearing") and not may_hold_debt(case, notice)
            else "infinity",
            "channels": list_channels_worth_waiting_for(case, notice),
            "wait_until": calculate_end_of_wait(case, notice),
            "lapses_at": find_lapse_time(case, notice),
            "parties": list_ids_of_parties(case, context),
            "item": _describe_task(case, notice),
        }
        for notice in list_undelivered_notices(case)
    ]


def _list_offices(case: Case, notice: Notice) -> list[str]:
    """Only the provider's own officials may print a result's documents."""
    is_result = isinstance(notice.trigger.body, ResultIssued)
    return [case.registered.provider] if is_result else sorted(iter_offices_that_may_read_case(case))


def _describe_task(case: Case, notice: Notice) -> dict[str, Any]:
    applicant, corrected = case.registered.applicant, case.corrected_fields
    turn = find_turn_of_notice(case, notice.id)
    deliver_by = find_last_time_to_deliver_announcement(case) if notice.kind == "refusal-hearing" else None
    return {
        "id": str(notice.id),
        "kind": notice.kind,
        "sent_at": case.format_local_time(notice.trigger.at),
        "outcomes": find_channel_outcomes(case, notice.id),
        "paper": find_paper_url(case, notice),
        "due": case.format_local_time(turn.due) if turn and turn.due else None,
        "term": turn.term.model_dump() if turn and turn.term else None,
        "deliver_by": deliver_by and case.format_local_time(deliver_by),
        "edition": case.digest,
        "application": case.subject,
        "number": case.registered.number,
        "applicant": corrected.get("applicant.name", applicant.name.text),
        "phone": corrected.get("applicant.phone", applicant.phone.text) or None,
        "language": corrected.get("applicant.language") or applicant.language,
        "address": get_applicant_address(case),
    }


UNDELIVERED_NOTICES_PROJECTION = Projection(
    "undelivered",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_undelivered_rows,
    person_column="person",
    fold_version=5,
    find_dependents=find_successors_that_inherit_parties,
    inputs_version=get_all_calendar_data_versions,
    ignores=is_pay_list_confirmation,
    on_steady=keep_rows,
)


async def count_notices_to_hand_over(node: ServiceNode, offices: Collection[str]) -> int:
    count: int = await node.store.pool.fetchval(COUNT_SQL, *await _read_time_and_channels(node), list(offices))
    return count


async def fetch_notices_to_hand_over(
    node: ServiceNode, offices: Collection[str], after: tuple[datetime, UUID] | None, limit: int
) -> list[EventRow]:
    common = await _read_time_and_channels(node)
    return await node.store.pool.fetch(PAGE_SQL, *common, list(offices), *(after or (None, None)), limit)


async def fetch_group_of_hand_overs(
    node: ServiceNode, offices: Collection[str], party_keys: Collection[str], part: WorkPart
) -> list[EventRow]:
    now, channels = await _read_time_and_channels(node)
    return await node.store.pool.fetch(GROUP_SQL, now, end_of_day(now), part, channels, list(offices), list(party_keys))


async def fetch_undelivered_notices(node: ServiceNode, subject: str) -> dict[UUID, bool]:
    """Return for each of the case's awaited notices whether it is a task already."""
    rows = await node.store.pool.fetch(CASE_SQL, *await _read_time_and_channels(node), subject)
    return {row["notice"]: row["is_task"] for row in rows}


async def _read_time_and_channels(node: ServiceNode) -> tuple[datetime, list[str]]:
    return await node.read_clock(), [channel for channel, loop in LOOP_BY_CHANNEL.items() if loop in node.loops]
