"""The read model of the cases with a demand that is not paid yet."""

from collections.abc import Sequence
from datetime import datetime

from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.money.revocable_sum import get_owed_sum
from shared.case.obligations.unpaid_demands import iter_requests_to_repay
from shared.case.people.parties import find_successors_that_inherit_parties, list_ids_of_parties
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_reminder_or_confirmation
from shared.contracts.demands import DemandApplied
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, person uuid not null, parties text[] not null,
  due timestamptz not null, -- of the earliest unpaid demand
  owed numeric not null
);
create index on {table}(provider, due)"""
OVERDUE_DEMANDS_SQL = """select subject::uuid as application, due, owed, count(*) over () as total from views.unpaid_demands
where provider = $1 and due < $2 and not parties && $3::text[] order by due, subject limit $4"""


def project_unpaid_demand(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    if not any(row.type == DemandApplied.name() for row in rows):
        return []
    case = context.get_case("commission", subject, rows)
    deadlines = [due for request in iter_requests_to_repay(case) if (due := request.told_due)]
    if case.is_erased or not deadlines:
        return []
    people = {"person": case.person, "parties": list_ids_of_parties(case, context)}
    debt = {"due": min(deadlines), "owed": get_owed_sum(case)}
    return [{"subject": subject, "provider": case.registered.provider, **people, **debt}]


UNPAID_DEMANDS_PROJECTION = Projection(
    "unpaid_demands",
    CREATE_TABLE_SQL,
    is_case_event,
    load_projection_context,
    project_unpaid_demand,
    person_column="person",
    inputs_version=get_all_calendar_data_versions,
    find_dependents=find_successors_that_inherit_parties,
    ignores=is_reminder_or_confirmation,
    on_steady=keep_rows,
)


async def query_overdue_demands(
    store: EventStore, provider: str, now: datetime, party_keys: Sequence[str], limit: int
) -> list[EventRow]:
    """Return the oldest ones. Each row's `total` counts all of them."""
    return await store.pool.fetch(OVERDUE_DEMANDS_SQL, provider, now, party_keys, limit)
