"""Finds who has taken a contract's order: a treasury's program or the office's accountant. Only the first pays it."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from services.commission.contract.values import ContractOrder
from shared.kernel.commands.unit_of_work import UnitOfWork

LAST_READINGS_SQL = """select (person ->> 'application')::uuid, max((data::jsonb ->> 'happened_at')::timestamptz)
  from events, jsonb_array_elements(data::jsonb -> 'people') person
  where type = 'PaymentOrderRead' and (person ->> 'application')::uuid = any($1::uuid[]) group by 1"""
LAST_DOWNLOADS_SQL = """select subject::uuid, max(at) from openings
  where subject = any($1::text[]) and route like '%/orders-to-pay'
    and exists(select from unnest(roles) role where role ~ '^(executor|head)')
  group by subject"""


async def fetch_last_readings(work: UnitOfWork, applications: Sequence[UUID]) -> dict[UUID, datetime]:
    """Return when a treasury's program last fetched an order of each application."""
    return {row[0]: row[1] for row in await work.store.pool.fetch(LAST_READINGS_SQL, applications)}


async def fetch_last_downloads(work: UnitOfWork, applications: Sequence[UUID]) -> dict[UUID, datetime]:
    """Return when the accountant's table last had an order of each application. An auditor's download pays nothing."""
    return {row[0]: row[1] for row in await work.store.pool.fetch(LAST_DOWNLOADS_SQL, [*map(str, applications)])}


def was_order_taken(order: ContractOrder, last_taken_at: datetime | None) -> bool:
    return last_taken_at is not None and (order.number == 1 or last_taken_at >= order.at)
