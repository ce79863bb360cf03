"""Records what a recipient has paid to the office, and cancels such a record."""

from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.chain import BenefitChain, iter_earlier_entitlements, load_chain
from services.commission.benefits.entitlement.commands import CancelLastRepayment, RecordOverpaymentRepayment
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.forfeits import lift_forfeit_in_chain, require_may_give_back
from services.commission.benefits.entitlement.monthly_sums import ZERO
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    open_entitlement_for_update,
    require_money_sent_by,
    resolve_day_money_came,
    wrap_reference,
)
from services.commission.benefits.entitlement.refusals import (
    ApplicantNotNotifiedYet,
    RepaymentAlreadyRecorded,
    RepaymentExceedsDebt,
    SurplusNeedsReference,
)
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_repayment(
    work: UnitOfWork, acting: ActorContext, key: UUID, command: RecordOverpaymentRepayment
) -> str:
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        on = resolve_day_money_came(work, case, command.on)
        chain = await load_chain(work, case, entitlement)
        payers = [entitlement, *[earlier async for _, earlier in iter_earlier_entitlements(work, case)]]
        require_money_sent_by(case, on, (payment for payer in payers for payment in payer.unreturned_payments))
        if command.reference and any(
            one.has_repayment(command.sum, on, command.reference) for one in chain.entitlements
        ):
            raise RepaymentAlreadyRecorded
        surplus = ZERO
        if command.voluntary:
            kept = ZERO if entitlement.replaced_by or entitlement.share else chain.kept_sum
            require_may_give_back(case, command.sum, kept, sum((one.overpaid_amount for one in payers), ZERO))
        elif command.sum > entitlement.overpaid_amount:
            surplus = _require_surplus_confirmed(chain, entitlement, command)
        if (command.voluntary or surplus) and not (case.progress.ended or entitlement.share):
            raise ApplicantNotNotifiedYet  # A correction of the decision would annul the benefit that holds the money.
        reference = wrap_reference(case, entitlement, command.reference)
        entitlement.record_repayment(
            command.sum, acting.account, work.now, on, reference, is_voluntary=command.voluntary, surplus=surplus
        )
    return str(key)


def _require_surplus_confirmed(
    chain: BenefitChain, entitlement: Entitlement, command: RecordOverpaymentRepayment
) -> Decimal:
    """Return what will be paid back."""
    surplus = chain.calculate_surplus(entitlement, command.sum)
    if entitlement.annulled or not command.surplus_confirmed:
        raise RepaymentExceedsDebt(owed=f"{entitlement.overpaid_amount:.2f}", surplus=f"{surplus:.2f}")
    if not command.reference:
        raise SurplusNeedsReference
    return surplus


async def undo_repayment(work: UnitOfWork, acting: ActorContext, key: UUID, command: CancelLastRepayment) -> str:
    """Cancel a record that the recipient repaid an overpayment.

    Raises InsufficientBudget if the repaid money has since been granted to other people.
    """
    async with open_entitlement_for_update(work, acting, key) as (case, entitlement):
        repayment = entitlement.find_repayment(command.repayment)
        if repayment and repayment in entitlement.voluntary_repayments:
            forfeit = entitlement.derive_forfeit_id(repayment.ordinal)
            lift_forfeit_in_chain(await load_chain(work, case, entitlement), forfeit, acting.account, work.now)
        entitlement.undo_repayment(
            get_payee(case, entitlement).as_personal_data(command.reason), acting.account, work.now, command.repayment
        )
    return str(key)
