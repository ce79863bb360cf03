"""Recognises the events that only continue a monthly benefit, so that their readers can append instead of folding.

They are a pay list's payment of the next months, the treasury's confirmation of it, and the outcome of the e-mails about
both. Nothing else may have happened in the case since the previous payment. Each reader decides this from its own store,
because the publisher cannot know what has arrived there.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from uuid import UUID

from pydantic_core import from_json

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.excerpts import CaseExcerpt
from shared.case.loading import find_case_edition, load_regulation_editions_for_events, parse_case_event
from shared.case.routine_events import EMAIL_OUTCOME_NAMES, is_pay_list_confirmation
from shared.contracts.commission import PaymentMade
from shared.contracts.intake import AnyRegistered
from shared.contracts.payment_orders import PaymentConfirmed
from shared.contracts.topics import CASE_SERVICES
from shared.kernel.commands.cache import find_person_ids_in_events
from shared.kernel.projections.shortcut import leave_to_fold_on_error
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_sql import SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.procedure.editions import PublishedEdition

STEADY_EVENT_NAMES = frozenset({PaymentMade.name(), PaymentConfirmed.name(), *EMAIL_OUTCOME_NAMES})
MAX_RECENT_EVENTS = 10
"""A case is folded if one of its streams has more events since the previous payment."""
RECENT_EVENTS_SQL = f"""select found.* from unnest((select $1::text[])) cases(id), lateral (
  select at from (
    select * from events where stream = 'commission:' || cases.id order by version desc limit {MAX_RECENT_EVENTS}
  ) latest where type = '{PaymentMade.name()}' and (tx, position) < ((select $2::xid8), (select $3::bigint))
  order by version desc limit 1
) payment, lateral (
  select recent.*, earlier.version as earlier_version from unnest((select $4::text[])) services(name), lateral (
    select coalesce((select version from (
      select * from events where stream = name || ':' || cases.id order by version desc limit {MAX_RECENT_EVENTS}
    ) latest where at < payment.at order by version desc limit 1), 0) as version offset 0
  ) earlier, lateral (
    {SELECT_EVENTS_SQL} where stream = name || ':' || cases.id and version > earlier.version offset 0
  ) recent
  union all select *, null from ({SELECT_EVENTS_SQL} where stream = 'intake:' || cases.id offset 0) intake
    where type = '{AnyRegistered.name()}'
) found"""
"""Reads a case's registration, its last payment before a position, and all that was recorded since that payment.

Each recent event has its stream's `earlier_version`, and the registration has none. An event that was recorded before
the payment but arrived after it is left out: it was folded on arrival, and commission paid with or without it.

It walks each stream backwards by the primary key, so its cost does not grow with the case. The inner limits and
offsets keep the planner from reading other indexes as well.
"""


@dataclass(frozen=True)
class SteadyPayments:
    """A case's `new` events, which are all steady. `earlier` has those before them, from the previous payment on."""

    registration: EventRow
    earlier: Sequence[EventRow]
    new: Sequence[EventRow]
    keys: KeyRing
    published: PublishedEdition

    @cached_property
    def excerpt(self) -> CaseExcerpt:
        """The case with only these events."""
        events = [self.parse(row) for row in (self.registration, *self.earlier, *self.new)]
        registered = events[0].body
        assert isinstance(registered, AnyRegistered)
        case = Case(self.registration.source_service, self.subject, events, registered, self.published)
        return CaseExcerpt(case, (PaymentMade, PaymentConfirmed))

    @property
    def subject(self) -> str:
        return self.registration.subject or ""

    @property
    def previous_payment(self) -> PaymentMade:
        return self.parse_payment(self.earlier[0])

    def parse(self, row: EventRow) -> CaseEvent:
        event = parse_case_event(row, self.keys)
        assert event
        return event

    def parse_payment(self, row: EventRow) -> PaymentMade:
        payment = self.parse(row).body
        assert isinstance(payment, PaymentMade)
        return payment


async def find_steady_payments(
    store: EventStore, vault: KeyVault, rows: Sequence[EventRow]
) -> dict[str, SteadyPayments]:
    """Return the cases whose events among these new ones are all steady. `rows` must be in the order of the store."""
    new = {
        subject: own
        for subject, own in _group_by_subject(rows).items()
        if all(row.type in STEADY_EVENT_NAMES for row in own)
    }
    if not new:
        return {}
    found = await store.pool.fetch(RECENT_EVENTS_SQL, list(new), *rows[0].global_position, list(CASE_SERVICES))
    keys = await vault.load_keys(find_person_ids_in_events(found))
    editions = await load_regulation_editions_for_events(store, found)
    steady = {}
    for subject, own in _group_by_subject(found).items():
        registration = next((row for row in own if row["earlier_version"] is None), None)
        if registration is None or (published := find_case_edition([registration], editions)) is None:
            continue
        arrived = (row for row in own if row.global_position <= new[subject][-1].global_position)
        recent = sorted((row for row in arrived if row is not registration), key=lambda row: row.global_position)
        earlier = recent[: -len(new[subject])]
        if earlier and [row.id for row in recent[len(earlier) :]] == [row.id for row in new[subject]]:
            payments = SteadyPayments(registration, earlier, new[subject], keys, published)
            with leave_to_fold_on_error("payments"):
                if _has_no_gap(recent) and _only_continues_payments(payments):
                    steady[subject] = payments
    return steady


def _group_by_subject(rows: Iterable[EventRow]) -> dict[str, list[EventRow]]:
    groups = defaultdict[str, list[EventRow]](list)
    for row in rows:
        if row.subject:
            groups[row.subject].append(row)
    return groups


def _has_no_gap(recent: Iterable[EventRow]) -> bool:
    """Each type of event has its own topic, so one can overtake another."""
    versions: dict[str, int] = {}
    for row in recent:
        if row.version != versions.get(row.stream, row["earlier_version"]) + 1:
            return False
        versions[row.stream] = row.version
    return True


def _only_continues_payments(steady: SteadyPayments) -> bool:
    paid, *later = *steady.earlier, *steady.new
    if paid.type != PaymentMade.name() or not _leaves_months_due(steady.parse_payment(paid)):
        return False
    messages = {paid.id}
    for row in later:
        if row.type == PaymentMade.name() and _is_next_payment(steady, paid, row):
            paid = row
        elif row.type in EMAIL_OUTCOME_NAMES and UUID(from_json(row.data)["message"]) in messages:
            continue
        elif not is_pay_list_confirmation(row):
            return False
        elif row in steady.new and from_json(row.data).get("payment") != steady.parse_payment(paid).payment:
            return False  # It confirms an earlier payment. Once folded, it does not disturb the next one.
        messages.add(row.id)
    return True


def _leaves_months_due(payment: PaymentMade) -> bool:
    """The last payment ends the benefit. After an erasure, the standing is blank."""
    return bool(payment.order and payment.to and payment.standing and payment.standing.due)


def _is_next_payment(steady: SteadyPayments, previous_row: EventRow, row: EventRow) -> bool:
    """Return whether the same official pays the next months in full, and they became due since the previous payment.

    Another official would become the case's executor. A month that was due before may have a deadline.
    """
    previous, payment = steady.parse_payment(previous_row), steady.parse_payment(row)
    if not (previous.standing and payment.months and _leaves_months_due(payment)):
        return False
    count, before = len(payment.months), previous.standing
    return (
        payment.months == before.due[:count]
        and payment.standing == before.model_copy(update={"due": before.due[count:], "sums": before.sums[count:]})
        and payment.months[0] > steady.published.edition.provider_calendar.to_local_date(previous.happened_at)
        and payment.to == previous.to
        and _identify_author(row) == _identify_author(previous_row)
    )


def _identify_author(row: EventRow) -> list[str | None]:
    meta = from_json(row.meta)
    return [meta.get(name) for name in ("account", "role", "provider")]
