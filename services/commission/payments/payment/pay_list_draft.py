"""Records the payments of a new pay list as they are planned, so that their cases need not stay in memory."""

from collections import defaultdict
from dataclasses import dataclass, field
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import iter_entitlements_with_cases
from services.commission.benefits.entitlement.payout import Payout, PayoutSums, withhold_for_debts
from services.commission.benefits.entitlement.updates import save_entitlement_and_budget_on_exit
from services.commission.payments.payment.domain import IssuedPayList, PayListLine, PayListRegister
from shared.case.case import Case
from shared.contracts.payment_orders import PayListDrawn, build_pay_list_order_path
from shared.kernel.commands.unit_of_work import UnitOfWork


@dataclass
class PayListDraft:
    """`planned` holds the added payments in their order, by the entitlement's key."""

    work: UnitOfWork
    provider: str
    register: PayListRegister
    by: UUID
    planned: dict[UUID, PayoutSums] = field(default_factory=dict)
    _lines: dict[UUID, PayListLine] = field(default_factory=dict)
    _sums_by_procedure: defaultdict[str, list[Decimal]] = field(default_factory=lambda: defaultdict(list))

    @property
    def number(self) -> int:
        return len(self.register.lists) + 1

    async def add_payment(self, payout: Payout) -> None:
        """A withholding waits for `issue`, because it changes another benefit, which a later line may have to read."""
        self.planned[payout.entitlement.key] = payout.copy_sums()
        if not payout.withholdings:
            await self._pay_line(payout.case, payout.entitlement, payout)

    async def issue(self) -> str:
        """Save the list and return its number, or nothing if all is withheld. What is withheld gets no line."""
        indebted = [key for key, payout in self.planned.items() if payout.withholdings]
        async for case, entitlement in iter_entitlements_with_cases(self.work, indebted):
            payout = self.planned[entitlement.key]
            await withhold_for_debts(self.work, case, entitlement, payout.withholdings, self.by)
            if payout.sums:
                await self._pay_line(case, entitlement, payout)
        if not (lines := tuple(self._lines[key] for key in self.planned if key in self._lines)):
            return ""
        number = self.number
        await self.work.load_person_keys([self.register.key_id])
        await self._publish_list()
        total = sum(Decimal(line.sum) for line in lines)
        self.register.add_pay_list_to_register(len(lines), f"{total:.2f}", self.by, self.work.now)
        self.work.save_aggregate(self.register)
        self.work.save_aggregate(IssuedPayList(self.provider, number, lines, can_be_taken=True))
        return str(number)

    async def _pay_line(self, case: Case, entitlement: Entitlement, payout: PayoutSums) -> None:
        payee = get_payee(case, entitlement)
        order = build_pay_list_order_path(self.provider, self.number)
        async with save_entitlement_and_budget_on_exit(self.work, entitlement):
            entitlement.record_payment(payout.sums, payout.refund, self.by, self.work.now, payee.details, order=order)
        self._sums_by_procedure[case.registered.procedure].append(payout.sent)
        self._lines[entitlement.key] = PayListLine(
            application=entitlement.application,
            sum=f"{payout.sent:.2f}",
            cash=payee.cash,
            payment=entitlement.sent_payments[-1].ordinal,
            part=entitlement.share.part if entitlement.share else None,
            **{name: payee.as_personal_data(getattr(payee, name)) for name in ("number", "name", "account", "address")},
        )

    async def _publish_list(self) -> None:
        """The command's token keeps naming a payment, because another service may receive the list's own event first."""
        drawn = PayListDrawn(
            happened_at=self.work.now,
            provider=self.provider,
            number=self.number,
            order=build_pay_list_order_path(self.provider, self.number),
            lines={procedure: len(sums) for procedure, sums in self._sums_by_procedure.items()},
            sums={procedure: f"{sum(sums):.2f}" for procedure, sums in self._sums_by_procedure.items()},
        )
        subject = IssuedPayList.create_id(self.provider, self.number)
        await self.work.load_stream_version_before_append(subject)
        self.work.record_integration_event(subject, drawn, is_awaited=False)
