"""Loads a benefit's case without its settled payments, so that paying it parses as many events in every month."""

from collections import defaultdict
from collections.abc import Iterable
from itertools import chain
from uuid import UUID

from shared.case.excerpts import PAYEE_EVENT_TYPES, CaseExcerpt
from shared.case.loading import load_case, parse_case_event
from shared.case.routine_events import EMAIL_OUTCOME_NAMES
from shared.contracts.commission import PaymentMade
from shared.contracts.demands import RepaymentDemanded
from shared.contracts.intake import AnyRegistered, RegistrationCorrected
from shared.contracts.money import BenefitEvent
from shared.contracts.payment_orders import PaymentConfirmed
from shared.contracts.recalculations import BenefitRecalculated
from shared.contracts.takeover import BenefitTakenOver
from shared.contracts.topics import TOPICS, collect_event_names
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyRing


def _list_names(names: Iterable[str]) -> str:
    return ", ".join(f"'{name}'" for name in sorted(names))


PAYMENT_NAMES_SQL = _list_names([PaymentMade.name(), PaymentConfirmed.name()])
EXCERPT_EVENT_TYPES = (AnyRegistered, RegistrationCorrected, *PAYEE_EVENT_TYPES)
IRREGULAR_EVENT_NAMES = sorted(
    {topic.fact.name() for topic in TOPICS if issubclass(topic.fact, BenefitEvent | RepaymentDemanded)}
    - {PaymentMade.name(), BenefitRecalculated.name(), BenefitTakenOver.name()}
)
"""After a return, a stop, a demand or the like, the earlier payments matter again."""
PART_OF_CASES_SQL = f"""select kept.* from unnest((select $1::text[])) cases(id), lateral (
  with own as ({SELECT_EVENTS_SQL} where subject = cases.id), last_payment as (
    select version as last from own where type = '{PaymentMade.name()}' order by version desc limit 1
  ), settled as (
    select id from own, last_payment where type in ({PAYMENT_NAMES_SQL}) and version < last
  ) select own.* from own, last_payment
  where not exists(select from own where type = any($2::text[])) and (
    {{is_wanted}} or (stream, version) = (select stream, max(version) from own where stream = $3 || ':' || cases.id group by 1)
  )
) kept order by version"""
"""Returns nothing for a case that must be read whole. The reader's own last event stays, because its next is chained to it."""
UNSETTLED_EVENTS_SQL = PART_OF_CASES_SQL.format(
    is_wanted=f"""case when type in ({_list_names(EMAIL_OUTCOME_NAMES)}) then (data::json ->> 'message')::uuid else id end
    not in (select id from settled)"""
)
PAYEE_EVENTS_SQL = PART_OF_CASES_SQL.format(
    is_wanted=f"type in ({_list_names(collect_event_names(*EXCERPT_EVENT_TYPES))})"
)
IS_ABOUT_LAST_PAYMENT_SQL = f"""select exists(select from events own where id = $1 and type in ({PAYMENT_NAMES_SQL})
  and not exists(select from events where stream = own.stream and version > own.version and type = '{PaymentMade.name()}'))"""


async def is_about_last_payment(store: EventStore, event: UUID) -> bool:
    """Return whether this is a case's last payment, or a confirmation that came after it."""
    return bool(await store.pool.fetchval(IS_ABOUT_LAST_PAYMENT_SQL, event))


async def load_cases_without_settled_payments(work: UnitOfWork, subjects: Iterable[str]) -> None:
    """Make `load_case` return these cases with only their last payment. The entitlement knows the earlier ones.

    Their confirmations and e-mails are left out too. Any other case is later loaded whole, as usual.
    """
    found = await _read_part_of_cases(work, subjects, UNSETTLED_EVENTS_SQL)
    await work.load_person_keys(find_person_ids_in_events(chain(*found.values())))
    parts = {subject: rows for subject, rows in found.items() if _has_standing(rows, work.key_ring)}
    await work.adopt_events(parts)
    for subject in parts:
        (await load_case(work, subject)).lacks_settled_payments = True


async def load_cases_to_confirm_payments(work: UnitOfWork, subjects: Iterable[str]) -> None:
    """Make `load_case` return only who is paid and how, unless a payment has come back or been stopped."""
    parts = await _read_part_of_cases(work, subjects, PAYEE_EVENTS_SQL)
    await work.adopt_events(parts)
    for subject in parts:
        case = work.loaded_subjects[subject] = CaseExcerpt(await load_case(work, subject), EXCERPT_EVENT_TYPES)
        case.lacks_settled_payments = True


async def _read_part_of_cases(work: UnitOfWork, subjects: Iterable[str], query: str) -> dict[str, list[EventRow]]:
    rows = defaultdict[str, list[EventRow]](list)
    if unread := work.select_unread_subjects(subjects):
        for row in await work.store.pool.fetch(query, unread, IRREGULAR_EVENT_NAMES, work.service.name):
            rows[row.subject or ""].append(row)
    return dict(rows)


def _has_standing(rows: Iterable[EventRow], keys: KeyRing) -> bool:
    """An earlier release's payment does not say what remains due, so that takes all payments."""
    event = parse_case_event(next(row for row in rows if row.type == PaymentMade.name()), keys)
    return bool(event and isinstance(event.body, PaymentMade) and event.body.standing)
