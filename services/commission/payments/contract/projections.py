"""The read model of the contracts whose money waits for an official, or is ordered and has no outcome."""

from decimal import Decimal
from uuid import UUID

from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.case.money.payment_orders import (
    calculate_sum_on_its_way,
    find_contract_task,
    find_latest_news_of_contract_money,
    find_payment_order_of_case,
    is_contract_money_on_its_way,
)
from shared.case.people.parties import list_ids_of_parties
from shared.case.projections import ProjectionContext, load_projection_context
from shared.case.routine_events import is_pay_list_confirmation
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.commission import ContractSigned
from shared.contracts.intake import RegistrationCorrected, RepresentativeNamed
from shared.contracts.payment_orders import ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore

CREATE_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, number text not null, person uuid not null,
  is_ordered boolean not null, -- the money is on its way, so there is no task
  task text, sum numeric, -- what is due, or else what is on its way
  order_number int not null, ordered_at timestamptz not null, -- of the latest order
  call text, parties text[] not null
);
create index on {table}(provider, number)"""
COUNT_TASKS_SQL = """select count(*) filter (where not is_ordered) as contracts,
  count(*) filter (where is_ordered) as ordered_contracts
from views.contract_tasks where provider = (select $1::text)"""
LIST_TASKS_SQL = """select subject from views.contract_tasks where provider = $1 and is_ordered = $2
order by number limit $3 offset $4"""
MONEY_EVENTS = (ContractSigned, ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed, ApplicationWithdrawn)
PARTY_EVENTS = (RegistrationCorrected, RepresentativeNamed)
RELEVANT_EVENT_NAMES = frozenset(event.name() for event in (*MONEY_EVENTS, *PARTY_EVENTS))


def is_contract_task_event(row: EventRow) -> bool:
    return row.type in RELEVANT_EVENT_NAMES


def project_contract_task(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    case = context.get_case("commission", subject, rows)
    is_ordered = is_contract_money_on_its_way(case)
    if case.is_erased or not (is_ordered or find_contract_task(case)):
        return []
    registered: dict[str, object] = {"provider": case.registered.provider, "number": case.registered.number}
    call = find_call_for_applications(case)
    registered["call"] = f"{case.registered.procedure}/{call.code}" if call else None
    state = {"is_ordered": is_ordered, "task": find_contract_task(case), "sum": _find_sum_to_pay(case)}
    people = {"person": case.person, "parties": list_ids_of_parties(case, context)}
    return [{"subject": subject, **registered, **state, **people, **_describe_latest_order(case)}]


def _find_sum_to_pay(case: Case) -> Decimal:
    match find_latest_news_of_contract_money(case):
        case ContractBalanceChanged() as news:
            return Decimal(news.due or 0) or calculate_sum_on_its_way(news)
        case ContractPaymentReturned() as returned:
            return Decimal(returned.sum or 0)
    order = find_payment_order_of_case(case)
    return Decimal(order.sum if order and order.sum else 0)


def _describe_latest_order(case: Case) -> dict[str, object]:
    """Signing the contract makes the first order."""
    repeats = [
        event.at
        for event in case.events.values()
        if isinstance(event.body, ContractBalanceChanged) and event.body.cause == "ordered"
    ]
    first = case.get_latest_event(ContractSigned) or case.registered
    return {"order_number": 1 + len(repeats), "ordered_at": max(repeats, default=first.happened_at)}


CONTRACT_TASKS_PROJECTION = Projection(
    "contract_tasks",
    CREATE_TABLE_SQL,
    is_contract_task_event,
    load_projection_context,
    project_contract_task,
    person_column="person",
    fold_version=3,
    ignores=is_pay_list_confirmation,
)


async def count_contract_tasks(store: EventStore, provider: str) -> dict[str, int]:
    [row] = await store.pool.fetch(COUNT_TASKS_SQL, provider)
    return dict(row)


async def query_contract_tasks(store: EventStore, provider: str, is_ordered: bool, limit: int, skip: int) -> list[UUID]:
    return [UUID(row["subject"]) for row in await store.pool.fetch(LIST_TASKS_SQL, provider, is_ordered, limit, skip)]
