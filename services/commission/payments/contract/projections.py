"""The read model of the contracts whose money waits for an official."""

from uuid import UUID

from shared.case.money.payment_orders import find_contract_task
from shared.case.projections import ProjectionContext, load_projection_context
from shared.contracts.payment_orders import ContractBalanceChanged, ContractPaymentReturned
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, number text not null, person uuid not null
);
create index on {table}(provider, number)"""
COUNT_TASKS_SQL = "select count(*) from views.contract_tasks where provider = $1"
LIST_TASKS_SQL = "select subject from views.contract_tasks where provider = $1 order by number limit $2 offset $3"


def is_contract_money_event(row: EventRow) -> bool:
    return row.type in (ContractBalanceChanged.name(), ContractPaymentReturned.name())


def project_contract_task(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case("commission", subject, rows)
    if case.is_erased or find_contract_task(case) is None:
        return []
    registered = case.registered
    return [{"subject": subject, "provider": registered.provider, "number": registered.number, "person": case.person}]


CONTRACT_TASKS_PROJECTION = Projection(
    "contract_tasks",
    CREATE_TABLE_SQL,
    is_contract_money_event,
    load_projection_context,
    project_contract_task,
    person_column="person",
)


async def count_contract_tasks(store: EventStore, provider: str) -> int:
    return int(await store.pool.fetchval(COUNT_TASKS_SQL, provider))


async def query_contract_tasks(store: EventStore, provider: str, limit: int, skip: int) -> list[UUID]:
    return [UUID(row["subject"]) for row in await store.pool.fetch(LIST_TASKS_SQL, provider, limit, skip)]
