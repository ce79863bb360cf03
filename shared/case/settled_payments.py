"""Loads the case of a benefit without its settled payments, so that paying it costs the same in every month."""

from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from shared.case.loading import load_case
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.contracts.commission import PaymentMade
from shared.contracts.money import BenefitEvent
from shared.contracts.payment_orders import PaymentConfirmed
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.topics import TOPICS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL

PAYMENT_NAMES = (PaymentMade.name(), PaymentConfirmed.name())
IRREGULAR_EVENT_NAMES = frozenset(
    topic.fact.name() for topic in TOPICS if issubclass(topic.fact, BenefitEvent)
) - frozenset({PaymentMade.name(), BenefitRecalculated.name()})
"""After a return, a stop or a repayment, the earlier payments matter again."""
UNSETTLED_EVENTS_SQL = f"""select kept.* from unnest((select $1::text[])) cases(id), lateral (
  with own as ({SELECT_EVENTS_SQL} where subject = cases.id), paid as (
    select min(version) as first, max(version) as last from own where type = '{PaymentMade.name()}'
  ), settled as (
    select id from own, paid where type in {PAYMENT_NAMES} and version > first and version < last
  ) select * from own where exists(select from settled) and not exists(select from own where type = any($2::text[]))
    and id not in (select id from settled) and case
      when type in {tuple(sorted(EMAIL_OUTCOME_NAMES))} then (data::json ->> 'message')::uuid not in (select id from settled)
        or version = (select max(version) from own other where other.stream = own.stream)
      else true end
) kept order by version"""
"""Returns nothing for a case that must be read whole. A stream's last event always stays, because the next is chained to it."""
IS_ABOUT_LAST_PAYMENT_SQL = f"""select exists(select from events own where id = $1 and type in {PAYMENT_NAMES}
  and not exists(select from events where stream = own.stream and version > own.version and type = '{PaymentMade.name()}'))"""


async def is_about_last_payment(store: EventStore, event: UUID) -> bool:
    """Return whether this is a case's last payment, or a confirmation that came after it."""
    return bool(await store.pool.fetchval(IS_ABOUT_LAST_PAYMENT_SQL, event))


async def load_cases_without_settled_payments(work: UnitOfWork, subjects: Iterable[str]) -> None:
    """Make `load_case` return these cases with only their first and last payment. The entitlement knows the others.

    The confirmations and e-mails of the others are left out too. Any other case is later loaded whole, as usual.
    """
    if not (unread := work.select_unread_subjects(subjects)):
        return
    rows = defaultdict[str, list[EventRow]](list)
    for row in await work.store.pool.fetch(UNSETTLED_EVENTS_SQL, unread, list(IRREGULAR_EVENT_NAMES)):
        rows[row.subject or ""].append(row)
    await work.adopt_events(rows)
    for subject in rows:
        (await load_case(work, subject)).lacks_settled_payments = True
