"""Finds the pay lists that nobody has taken to the bank. No event records that, but the access log has each download."""

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.payments.order.bank_table_api import PAY_LIST_TABLE_PATH
from services.commission.payments.payment.domain import IssuedPayList, PayListSummary
from services.commission.payments.payment.handlers import load_pay_list_register
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.work_groups import MAX_ITEMS_PER_GROUP

NOT_DOWNLOADED_SQL = """select list.number,
  exists(select from events reading where type = 'PaymentOrderRead' and reading.position > issued.position
    and strpos(reading.data, issued.application) > 0) as is_fetched,
  exists(select from events where type = 'payment-outcomes.reported' and data::json ->> 'order' = list.path) as is_reported
from unnest($1::int[], $2::text[], $3::text[]) list(number, stream, path), lateral (
  select at, position, substring(substr(data, 1, 2000) from '"application": ?"([^"]+)"') as application
  from events where stream = list.stream and version = 1 offset 0
) issued
where not exists(select from openings
  where subject = issued.application and route = $4 and openings.at >= issued.at and coalesce(roles && $5::text[], true)
    and coalesce(resource = list.stream, true))"""
"""The log is indexed by case, so a list is looked up by its first one. Entries of earlier releases name no resource."""


async def list_pay_lists_to_send(work: UnitOfWork, provider: str) -> list[PayListSummary]:
    """Look only at the latest lists. Return none if a treasury fetches them, so that no list is paid twice."""
    latest = (await load_pay_list_register(work, provider)).lists[-MAX_ITEMS_PER_GROUP:]
    if not latest:
        return []
    rows = await work.store.pool.fetch(
        NOT_DOWNLOADED_SQL,
        [one.number for one in latest],
        [IssuedPayList.create_id(provider, one.number) for one in latest],
        [build_pay_list_order_path(provider, one.number) for one in latest],
        COMMISSION_API_PREFIX + PAY_LIST_TABLE_PATH,
        [f"{role}@{provider}" for role in OFFICIAL_ROLES],
    )
    if any(row["is_fetched"] for row in rows):
        return []
    waiting = {row["number"] for row in rows if not row["is_reported"]}
    return [one for one in latest if one.number in waiting]
