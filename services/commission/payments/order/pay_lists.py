"""Builds the payment order for a pay list. Its line numbers match the rows of the spreadsheet for the bank."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from uuid import uuid5

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import Payee, get_personal_text_or_empty
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.payments.order.lines import BenefitPaymentReference, PaymentOrder, PaymentOrderLine
from services.commission.payments.payment.domain import IssuedPayList, PayListLine
from services.commission.payments.payment.handlers import load_pay_list_register
from shared.case.loading import load_case
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound

APPLICATIONS_OF_PROCEDURES_SQL = (
    "select subject, data::json ->> 'procedure' as procedure from events where subject = any($1::text[])"
    " and type = 'ApplicationRegistered' and data::json ->> 'procedure' = any($2::text[])"
)
PAYMENT_ORDINALS_ON_PAY_LIST_SQL = """select stream, count(*) filter (where type = 'entitlement.paid') as ordinal,
    min((data::json #>> '{share,part}')::int) filter (where version = 1) as part
  from events where stream = any($1::text[])
    and position < (select position from events where stream = $2 and version = 1) group by 1"""
"""The query that finds which payment (first, second and so on) of each entitlement an earlier release's pay list contains.

That is the entitlement's last payment that was stored before the list.
"""


@dataclass(frozen=True, slots=True)
class PayListOrderLineSource:
    work: UnitOfWork
    pay_list: IssuedPayList

    def list_applications(self, numbers: Iterable[int]) -> list[str]:
        return [str(self.pay_list.lines[number - 1].application) for number in numbers]

    async def load_lines(self, numbers: Sequence[int]) -> list[PaymentOrderLine]:
        stored = {number: self.pay_list.lines[number - 1] for number in numbers}
        await self.work.prefetch_events(set(self.list_applications(numbers)))
        return [await self._build_payment_order_line(number, line) for number, line in stored.items()]

    async def load_benefits(self, lines: Sequence[PaymentOrderLine]) -> dict[int, BenefitPaymentReference]:
        places = await self._locate_payments(lines)
        # A listed person's batch is read before their entitlement, so that any change in between is a conflict.
        for line, (_, part) in zip(lines, places, strict=True):
            if part:
                await self.work.load_stream_version_before_append(part_of(line.case.application, part))
        await self.work.prefetch_events((), [Entitlement.create_id(line.key) for line in lines])
        loaded = [await load_entitlement_with_case(self.work, line.key) for line in lines]
        return {
            line.line: BenefitPaymentReference(entitlement, ordinal)
            for line, (_, entitlement), (ordinal, _) in zip(lines, loaded, places, strict=True)
        }

    async def _locate_payments(self, lines: Sequence[PaymentOrderLine]) -> list[tuple[int, int | None]]:
        """Return the ordinal of each line's payment, and the payee's batch if they are on a list of recipients."""
        stored = [self.pay_list.lines[line.line - 1] for line in lines]
        if places := [(line.payment, line.part) for line in stored if line.payment]:
            return places
        streams = [Entitlement.create_id(line.key) for line in lines]
        rows = await self.work.store.pool.fetch(PAYMENT_ORDINALS_ON_PAY_LIST_SQL, streams, self.pay_list.id)
        found = {row["stream"]: (row["ordinal"], row["part"]) for row in rows}
        return [found[stream] for stream in streams]

    async def _build_payment_order_line(self, number: int, line: PayListLine) -> PaymentOrderLine:
        case, person = await load_case(self.work, line.application), line.number.person
        iin, name, address = map(get_personal_text_or_empty, (line.number, line.name, line.address))
        payee = Payee(person, iin, name, PaymentDetails(iban=line.account, cash=line.cash), address)
        key = uuid5(line.application, str(person)) if case.procedure.people else line.application
        return PaymentOrderLine(number, case, key, payee, line.sum)


async def load_payment_order_for_pay_list(
    provider: str, number: int, work: UnitOfWork, procedures: Collection[str] | None
) -> PaymentOrder:
    """Return the payment order for a pay list, with only the lines of these `procedures` (None means all)."""
    pay_list = await work.load_aggregate(IssuedPayList, IssuedPayList.create_id(provider, number))
    applications = [str(line.application) for line in pay_list.lines]
    visible, to_take = set(applications), frozenset[str]()
    if procedures is not None:
        rows = await work.store.pool.fetch(APPLICATIONS_OF_PROCEDURES_SQL, applications, list(procedures))
        visible = {row["subject"] for row in rows}
        to_take = frozenset(row["procedure"] for row in rows if pay_list.can_be_taken)
    if not (numbers := [place for place, application in enumerate(applications, 1) if application in visible]):
        raise NotFound
    drawn_at = (await load_pay_list_register(work, provider)).lists[number - 1].at
    path = build_pay_list_order_path(provider, number)
    return PaymentOrder(
        path, provider, drawn_at, numbers, PayListOrderLineSource(work, pay_list), procedures_to_take=to_take
    )
