"""The lines whose account was replaced before they had an outcome.

A treasury skips such a line, but its money still counts as sent. So it is listed until somebody says what became of it.
"""

from typing import NamedTuple
from uuid import UUID

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payment_handlers import open_entitlement_for_update
from services.commission.benefits.entitlement.returned_accounts import JOIN_GRANT_AND_REGISTRATION_SQL
from services.commission.benefits.entitlement.skipped_payments import was_reported_paid
from services.commission.benefits.entitlement.values import SentPayment
from services.commission.payments.outcome.refusals import NoLineToCheck
from services.commission.payments.payment.handlers import load_pay_list_register
from shared.contracts.payment_orders import ORDERS_PATH, build_pay_list_order_path, build_recipient_list_order_path
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

ENTITLEMENTS_WITH_REPLACED_ACCOUNT_SQL = f"""select split_part(chosen.stream, ':', 2)::uuid as entitlement from (
    select distinct on (stream) stream, version, type from events
    where type in ('entitlement.account-named', 'entitlement.details-set', 'entitlement.arrival-confirmed')
    order by stream, version desc
  ) chosen {JOIN_GRANT_AND_REGISTRATION_SQL}
  where chosen.type <> 'entitlement.arrival-confirmed' and registered.data::jsonb ->> 'provider' = $1 and exists(
    select from events paid where paid.stream = chosen.stream and paid.version < chosen.version
      and (paid.type = 'entitlement.paid' or paid.version = 1 and paid.data::jsonb #>> '{{share,paid_at}}' is not null)
      and not exists(
        select from events report where report.stream = 'payment-outcomes:' || split_part(chosen.stream, ':', 2)
          and report.data::jsonb ->> 'order' = case when paid.version > 1 then paid.data::jsonb ->> 'order'
            else '{ORDERS_PATH}/lists/' || (paid.data::jsonb ->> 'application') end
      )
  ) order by registered.data::jsonb ->> 'number', 1"""
"""Selects the benefits that got payment details after an unreported payment. Only the entitlement knows if they differ."""

router = CommandRouter(prefix=COMMISSION_API_PREFIX + "/entitlements/{entitlement}", tags=["orders"])


class ReplacedLine(NamedTuple):
    """The path of an order, and the months of its line that have not come back."""

    order: str
    parts: tuple[SentPayment, ...]


async def query_entitlements_with_replaced_account(store: EventStore, provider: str) -> list[UUID]:
    rows = await store.pool.fetch(ENTITLEMENTS_WITH_REPLACED_ACCOUNT_SQL, provider)
    return [row["entitlement"] for row in rows]


async def list_replaced_lines(work: UnitOfWork, provider: str, entitlement: Entitlement) -> list[ReplacedLine]:
    lines = []
    for ordinal in sorted(entitlement.payments_to_check):
        parts = entitlement.list_unreturned_monthly_parts_of_payment(ordinal)
        order = await _find_order(work, provider, entitlement, parts[0]) if parts else None
        if order and not await was_reported_paid(work, entitlement, ordinal):
            lines.append(ReplacedLine(order, parts))
    return lines


async def _find_order(work: UnitOfWork, provider: str, entitlement: Entitlement, payment: SentPayment) -> str | None:
    """A payment that names no order was made by hand, unless an earlier release made it together with a pay list."""
    if payment.ordinal == 0:
        return build_recipient_list_order_path(entitlement.application)
    if payment.ordinal in entitlement.payment_orders or payment.ordinal in entitlement.payment_references:
        return entitlement.payment_orders.get(payment.ordinal)
    pay_lists = (await load_pay_list_register(work, provider)).lists
    return next((build_pay_list_order_path(provider, one.number) for one in pay_lists if one.at == payment.at), None)


@router.command(
    "/arrival", "Confirm that the lines with a replaced account were paid", roles=[Role.EXECUTOR], status_code=201
)
async def confirm_arrival(work: UnitOfWork, acting: ActorContext, entitlement: UUID) -> str:
    """Take all the benefit's lines off the list of those to check. They keep `sent_back`, so nobody pays them again.

    First record the return of any line that was not paid. Raises NoLineToCheck.
    """
    async with open_entitlement_for_update(work, acting, entitlement) as (case, benefit):
        if not await list_replaced_lines(work, case.registered.provider, benefit):
            raise NoLineToCheck
        benefit.confirm_arrival(acting.account, work.now)
    return str(entitlement)
