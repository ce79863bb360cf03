"""Reads the rows of a call's table, and adds the names and accounts that no read model stores."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple, get_args
from uuid import UUID

from pydantic_core import from_json

from services.commission.benefits.confirmation.handlers import load_confirmation_queue
from services.commission.benefits.entitlement.payee import get_applicant_name
from services.commission.benefits.grant_budget.calls import LatestCallDefinition
from services.commission.benefits.recipient_list.takers import TakenOrder
from services.commission.contract.values import ContractOrder
from services.commission.payments.contract.money import ContractMoney, load_money_of_listed_contracts
from services.commission.payments.grants.projections import PAGE_SQL, TOTALS_SQL
from services.commission.payments.grants.schemas import CallGrant, GrantStage, GrantStageTotal
from shared.case.case import Case
from shared.case.excerpts import load_case_excerpts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore
from shared.procedure.display_names import get_participant_title
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

LAST_READINGS_SQL = """select (person ->> 'application')::uuid, max((data::jsonb ->> 'happened_at')::timestamptz)
  from events, jsonb_array_elements(data::jsonb -> 'people') person
  where type = 'PaymentOrderRead' and (person ->> 'application')::uuid = any($1::uuid[]) group by 1"""
"""Selects when a treasury's program last fetched an order of each of these applications.

Earlier releases recorded no `TakenOrder`.
"""


class OrderToPay(NamedTuple):
    """`downloaded_at` is when the accountant's table first had this order, if it had."""

    money: ContractMoney
    order: ContractOrder
    downloaded_at: datetime | None


class CallRow(NamedTuple):
    grant: CallGrant
    excerpt: Case
    answers: dict[str, str]


async def fetch_stage_totals(work: UnitOfWork, call: LatestCallDefinition, language: Language) -> list[GrantStageTotal]:
    found = {row["stage"]: row for row in await work.store.pool.fetch(TOTALS_SQL, *call.key)}
    return [
        GrantStageTotal(
            stage=stage,
            title=get_display_name_for_code("grants", stage, language),
            count=found[stage]["count"] if stage in found else 0,
            sum=f"{found[stage]['sum'] if stage in found else 0:.2f}",
        )
        for stage in get_args(GrantStage)
    ]


async def fetch_call_rows(
    work: UnitOfWork,
    call: LatestCallDefinition,
    stages: Sequence[str],
    language: Language,
    after: str = "",
    limit: int | None = None,
) -> list[CallRow]:
    rows = await work.store.pool.fetch(PAGE_SQL, *call.key, stages, after, limit)
    excerpts = await load_case_excerpts(work, (UUID(row["subject"]) for row in rows))
    unconfirmed = await _find_cases_with_unconfirmed_entry(work, call)
    found = []
    for row in rows:
        case, facts = excerpts[UUID(row["subject"])], from_json(row["facts"])
        parties = (get_participant_title(case.edition, party) for party in facts["unsigned_by"])
        grant = CallGrant(
            **facts,
            application=case.application,
            number=row["number"],
            recipient=get_applicant_name(case),
            project=case.corrected_fields.get("project.title", case.registered.project.title),
            unsigned_by_titles=[getattr(title, language) for title in parties],
            is_awaiting_confirmation=case.application in unconfirmed,
        )
        found.append(CallRow(grant, case, from_json(row["answers"])))
    return found


async def list_orders_to_pay(work: UnitOfWork, call: LatestCallDefinition) -> list[OrderToPay]:
    """A contract with an unconfirmed entry is left out, because that may be its payment or a new account."""
    rows = await work.store.pool.fetch(PAGE_SQL, *call.key, ["to-pay"], "", None)
    unconfirmed = await _find_cases_with_unconfirmed_entry(work, call)
    applications = [one for row in rows if (one := UUID(row["subject"])) not in unconfirmed]
    return await _select_orders_to_pay(work, await load_money_of_listed_contracts(work, applications))


async def _select_orders_to_pay(work: UnitOfWork, contracts: Sequence[ContractMoney]) -> list[OrderToPay]:
    """Return the orders without an outcome, except those that a treasury has taken and so pays itself."""
    if not contracts:
        return []
    applications = [money.case.application for money in contracts]
    await work.prefetch_events(
        (), (TakenOrder.create_id(one.case.application, number) for one in contracts for number in one.balance.orders)
    )
    fetched_at = await fetch_last_readings(work.store, applications)
    orders = []
    for money in contracts:
        application, fetched = money.case.application, fetched_at.get(money.case.application)
        for state in money.balance.orders.values():
            taken = await work.find_aggregate(TakenOrder, TakenOrder.create_id(application, state.order.number))
            is_treasurys = taken.taker == "treasury" if taken else fetched and fetched >= state.order.at
            if not (state.outcome or money.is_withheld(state) or is_treasurys):
                orders.append(OrderToPay(money, state.order, taken.at if taken else None))
    return orders


async def fetch_last_readings(store: EventStore, applications: Sequence[UUID]) -> dict[UUID, datetime]:
    return {row[0]: row[1] for row in await store.pool.fetch(LAST_READINGS_SQL, applications)}


async def _find_cases_with_unconfirmed_entry(work: UnitOfWork, call: LatestCallDefinition) -> set[UUID | None]:
    queue = await load_confirmation_queue(work, call.edition.procedure.provider.code)
    return {entry.application for entry in queue.waiting.values()}
