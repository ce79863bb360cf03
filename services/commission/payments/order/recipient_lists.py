"""Builds the payment order for a paid list of recipients. Its line numbers match the rows of the spreadsheet for the bank."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from itertools import accumulate
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import Payee, get_personal_text_or_empty
from services.commission.benefits.entitlement.values import RecipientListPersonEntry, make_entitlement_key
from services.commission.benefits.recipient_list.domain import RecipientListPayment
from services.commission.benefits.recipient_list.shares import find_or_build_listed_person_entitlement
from services.commission.benefits.recipient_list.unbanked import find_unbanked_people, load_payable_people
from services.commission.payments.order.lines import BenefitPaymentReference, PaymentOrder, PaymentOrderLine
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_orders import find_payment_order_of_case
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.people import ListedPerson, PeopleProposed, PersonStruck, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import give_way
from shared.refusal import NotFound

COUNT_PAYABLE_PEOPLE_SQL = """select jsonb_array_length((data::jsonb -> 'granted') - $2::text[]) as people from events
  where subject = any($1::text[]) and type = 'PeopleGranted' order by (data::json ->> 'part')::int"""
LINE_SOURCE_EVENT_TYPES = (ApplicationDetermined, PeopleProposed, PersonStruck)
"""The event types of a case that `load_line_source` reads."""
MAX_CACHED_RECIPIENT_LISTS = 16
_batch_end_line_numbers_cache: dict[UUID, list[int]] = {}  # a paid list never changes


@dataclass(frozen=True, slots=True)
class RecipientListOrderLineSource:
    """Loads payment order lines from a list of recipients, reading only the batches of people that hold the wanted
    lines.

    `last_lines` holds the number of each batch's last line, and `each` is the sum per person.
    """

    work: UnitOfWork
    case: Case
    payment: RecipientListPayment
    each: str
    last_lines: list[int]
    entries: dict[int, RecipientListPersonEntry] = field(default_factory=dict)

    async def load_lines(self, numbers: Sequence[int]) -> list[PaymentOrderLine]:
        for part in sorted(
            {bisect_left(self.last_lines, number) + 1 for number in numbers if number not in self.entries}
        ):
            await give_way(len(numbers))
            people = [p for p in await load_payable_people(self.work, self.case, part) if not self.payment.is_held(p)]
            for number, person in enumerate(people, self.last_lines[part - 1] - len(people) + 1):
                self.entries[number] = self._build_recipient_list_entry(part, person)
        return [self._build_payment_order_line(number, self.entries[number]) for number in numbers]

    async def load_benefits(self, lines: Sequence[PaymentOrderLine]) -> dict[int, BenefitPaymentReference]:
        await self.work.prefetch_events((), [Entitlement.create_id(line.key) for line in lines])
        benefits = {}
        for line in lines:
            entry = self.entries[line.line]
            share = await find_or_build_listed_person_entitlement(self.work, self.case, entry.part, entry.of)
            benefits[line.line] = BenefitPaymentReference(share, 0)
        return benefits

    def _build_recipient_list_entry(self, part: int, person: ListedPerson) -> RecipientListPersonEntry:
        is_cash = self.payment.unbanked == "cash"
        return RecipientListPersonEntry(part=part, of=person, paid_at=self.payment.paid_at, cash=is_cash)

    def _build_payment_order_line(self, number: int, entry: RecipientListPersonEntry) -> PaymentOrderLine:
        iin, name, address = map(get_personal_text_or_empty, (entry.of.number, entry.of.name, entry.of.address))
        payee = Payee(entry.of.person, iin, name, entry.payment_details, address)
        return PaymentOrderLine(number, self.case, make_entitlement_key(self.case.application, entry), payee, self.each)


async def load_payment_order_for_recipient_list(
    application: UUID, work: UnitOfWork, procedures: Collection[str] | None
) -> PaymentOrder:
    """Return the payment order for a paid list of recipients. Raises NotFound.

    A person has no line if, before the payment, they were removed from the list, or their benefit was stopped or put on
    hold.
    """
    payment = await work.load_aggregate(RecipientListPayment, RecipientListPayment.create_id(application))
    case = await load_case(work, application)
    if not ((order := find_payment_order_of_case(case)) and payment.paid_at):
        raise NotFound
    if procedures is not None and case.registered.procedure not in procedures:
        raise NotFound
    source = await load_line_source(work, case, payment)
    numbers = range(1, source.last_lines[-1] + 1)
    to_take = frozenset([case.registered.procedure] if payment.can_be_taken else ())
    return PaymentOrder(
        order.path, case.registered.provider, payment.paid_at, numbers, source, procedures_to_take=to_take
    )


async def load_line_source(work: UnitOfWork, case: Case, payment: RecipientListPayment) -> RecipientListOrderLineSource:
    """Return the source of a paid list's lines. Raises NotFound."""
    determined = case.get_latest_event(ApplicationDetermined)
    if not (determined and determined.gives):
        raise NotFound
    last_lines = await _find_last_line_number_of_each_batch(work, case, payment)
    return RecipientListOrderLineSource(work, case, payment, payment.get_benefit(case).sum, last_lines)


async def _find_last_line_number_of_each_batch(
    work: UnitOfWork, case: Case, payment: RecipientListPayment
) -> list[int]:
    """Return the number of the last payment order line in each batch of a list of recipients.

    The result is cached, because counting 200,000 people takes seconds.
    """
    if cached := _batch_end_line_numbers_cache.get(case.application):
        return cached
    proposed = case.get_latest_event(PeopleProposed)
    assert proposed
    subjects = [part_of(case.application, part) for part in range(1, proposed.parts + 1)]
    rows = await work.store.pool.fetch(COUNT_PAYABLE_PEOPLE_SQL, subjects, [*map(str, payment.withheld)])
    held = Counter((await find_unbanked_people(work, case)).values() if payment.held_parts else ())
    last_lines = list(accumulate(row["people"] - held[part] for part, row in enumerate(rows, 1)))
    if len(_batch_end_line_numbers_cache) >= MAX_CACHED_RECIPIENT_LISTS:
        _batch_end_line_numbers_cache.clear()
    _batch_end_line_numbers_cache[case.application] = last_lines
    return last_lines
