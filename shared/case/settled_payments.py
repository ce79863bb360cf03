"""Loads the case of a benefit without its settled payments, so that paying it costs the same in every month."""

from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from shared.case.excerpts import CaseExcerpt
from shared.case.loading import load_case
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.contracts.commission import PaymentMade
from shared.contracts.intake import AnyRegistered, RegistrationCorrected
from shared.contracts.money import BenefitEvent
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetailsChanged
from shared.contracts.payment_orders import PaymentConfirmed
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.topics import TOPICS, collect_event_names
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL

PAYMENT_NAMES = (PaymentMade.name(), PaymentConfirmed.name())
PAYEE_EVENT_TYPES = (AnyRegistered, RegistrationCorrected, ApplicantDetailsGiven, PaymentDetailsChanged)
IRREGULAR_EVENT_NAMES = sorted(
    {topic.fact.name() for topic in TOPICS if issubclass(topic.fact, BenefitEvent)}
    - {PaymentMade.name(), BenefitRecalculated.name()}
)
"""After a return, a stop or a repayment, the earlier payments matter again."""
PART_OF_CASES_SQL = f"""select kept.* from unnest((select $1::text[])) cases(id), lateral (
  with own as ({SELECT_EVENTS_SQL} where subject = cases.id), paid as (
    select max(version) as last from own where type = '{PaymentMade.name()}'
  ), settled as (
    select id from own, paid where type in {PAYMENT_NAMES} and version < last
  ) select own.* from own, paid where last is not null and not exists(select from own where type = any($2::text[]))
    and (%s or (stream, version) = (select stream, max(version) from own where stream = $3 || ':' || cases.id group by 1))
) kept order by version"""
"""Returns nothing for a case that must be read whole. The reader's own last event stays, because its next is chained to it."""
UNSETTLED_EVENTS_SQL = PART_OF_CASES_SQL % (
    f"case when type in {tuple(sorted(EMAIL_OUTCOME_NAMES))} then (data::json ->> 'message')::uuid else id end"
    " not in (select id from settled)"
)
PAYEE_EVENTS_SQL = PART_OF_CASES_SQL % f"type in {tuple(sorted(collect_event_names(*PAYEE_EVENT_TYPES)))}"
IS_ABOUT_LAST_PAYMENT_SQL = f"""select exists(select from events own where id = $1 and type in {PAYMENT_NAMES}
  and not exists(select from events where stream = own.stream and version > own.version and type = '{PaymentMade.name()}'))"""


async def is_about_last_payment(store: EventStore, event: UUID) -> bool:
    """Return whether this is a case's last payment, or a confirmation that came after it."""
    return bool(await store.pool.fetchval(IS_ABOUT_LAST_PAYMENT_SQL, event))


async def load_cases_without_settled_payments(work: UnitOfWork, subjects: Iterable[str]) -> None:
    """Make `load_case` return these cases with only their last payment. The entitlement knows the earlier ones.

    Their confirmations and e-mails are left out too. Any other case is later loaded whole, as usual.
    """
    for subject in await _adopt_part_of_cases(work, subjects, UNSETTLED_EVENTS_SQL):
        (await load_case(work, subject)).lacks_settled_payments = True


async def load_cases_to_confirm_payments(work: UnitOfWork, subjects: Iterable[str]) -> None:
    """Make `load_case` return only who is paid and how, unless a payment has come back or been stopped."""
    for subject in await _adopt_part_of_cases(work, subjects, PAYEE_EVENTS_SQL):
        case = work.loaded_subjects[subject] = CaseExcerpt(await load_case(work, subject), PAYEE_EVENT_TYPES)
        case.lacks_settled_payments = True


async def _adopt_part_of_cases(work: UnitOfWork, subjects: Iterable[str], query: str) -> list[str]:
    rows = defaultdict[str, list[EventRow]](list)
    if unread := work.select_unread_subjects(subjects):
        for row in await work.store.pool.fetch(query, unread, IRREGULAR_EVENT_NAMES, work.service.name):
            rows[row.subject or ""].append(row)
        await work.adopt_events(rows)
    return list(rows)
