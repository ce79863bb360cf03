"""The read model of the contracts whose money waits for an official, or is ordered and has no outcome."""

from uuid import UUID

from shared.case.money.payment_orders import find_contract_task, is_contract_money_on_its_way
from shared.case.projections import ProjectionContext, load_projection_context
from shared.case.routine_events import is_pay_list_confirmation
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.commission import ContractSigned
from shared.contracts.payment_orders import ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, number text not null, person uuid not null,
  is_ordered boolean not null -- the money is on its way, so there is no task
);
create index on {table}(provider, number)"""
COUNT_TASKS_SQL = """select count(*) filter (where not is_ordered) as contracts,
  count(*) filter (where is_ordered) as ordered_contracts
from views.contract_tasks where provider = (select $1::text)"""
LIST_TASKS_SQL = """select subject from views.contract_tasks where provider = $1 and is_ordered = $2
order by number limit $3 offset $4"""
MONEY_EVENTS = (ContractSigned, ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed, ApplicationWithdrawn)
MONEY_EVENT_NAMES = frozenset(event.name() for event in MONEY_EVENTS)


def is_contract_money_event(row: EventRow) -> bool:
    return row.type in MONEY_EVENT_NAMES


def project_contract_task(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case("commission", subject, rows)
    is_ordered = is_contract_money_on_its_way(case)
    if case.is_erased or not (is_ordered or find_contract_task(case)):
        return []
    registered = {"provider": case.registered.provider, "number": case.registered.number}
    return [{"subject": subject, **registered, "person": case.person, "is_ordered": is_ordered}]


CONTRACT_TASKS_PROJECTION = Projection(
    "contract_tasks",
    CREATE_TABLE_SQL,
    is_contract_money_event,
    load_projection_context,
    project_contract_task,
    person_column="person",
    ignores=is_pay_list_confirmation,
)


async def count_contract_tasks(store: EventStore, provider: str) -> dict[str, int]:
    [row] = await store.pool.fetch(COUNT_TASKS_SQL, provider)
    return dict(row)


async def query_contract_tasks(store: EventStore, provider: str, is_ordered: bool, limit: int, skip: int) -> list[UUID]:
    return [UUID(row["subject"]) for row in await store.pool.fetch(LIST_TASKS_SQL, provider, is_ordered, limit, skip)]
