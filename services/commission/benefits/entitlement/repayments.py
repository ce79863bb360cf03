"""Records what a recipient has paid to the office, and cancels such a record."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.confirmation.handlers import get_confirming_official
from services.commission.benefits.entitlement.chain import BenefitChain, iter_earlier_entitlements, load_chain
from services.commission.benefits.entitlement.commands import CancelLastRepayment, QueuedRepayment
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import is_stopped_sum_granted_again
from services.commission.benefits.entitlement.forfeits import lift_forfeit_in_chain, require_may_give_back
from services.commission.benefits.entitlement.monthly_sums import ZERO
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import (
    load_entitlement_for_executor,
    load_entitlement_with_case,
    require_money_sent_by,
    resolve_day_money_came,
    wrap_reference,
)
from services.commission.benefits.entitlement.refusals import (
    ApplicantNotNotifiedYet,
    DebtIsInAnotherCase,
    DebtWasOpen,
    NothingGrantedToRepay,
    RepaymentAlreadyRecorded,
    RepaymentExceedsDebt,
    SurplusNeedsReference,
)
from services.commission.benefits.entitlement.updates import (
    load_benefit_recipients,
    make_change_that_may_cause_debt,
    save_entitlement_and_budget_on_exit,
)
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.bank_documents import identify_bank_document
from shared.case.money.payment_status import calculate_payment_status
from shared.contracts.money import BenefitEvent
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_repayment(work: UnitOfWork, acting: ActorContext, key: UUID, command: QueuedRepayment) -> str:
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    chain = await load_chain(work, case, entitlement)

    def rehearse(_: Sequence[Entitlement], copy: Entitlement) -> None:
        copy.record_repayment(command.sum, acting.account, work.now, is_voluntary=command.voluntary)

    async with save_entitlement_and_budget_on_exit(work, entitlement, rehearsal=rehearse):
        on = resolve_day_money_came(work, case, command.on)
        payers = [entitlement, *[earlier async for _, earlier in iter_earlier_entitlements(work, case)]]
        require_money_sent_by(case, on, (payment for payer in payers for payment in payer.unreturned_payments))
        benefits = await _load_benefits_of_recipient(work, chain, entitlement)
        exceeds_debt = not command.voluntary and command.sum > entitlement.overpaid_amount
        day = None if exceeds_debt else on  # A document that was entered on another day must not be paid back.
        if command.reference and any(one.has_repayment(command.sum, day, command.reference) for one in benefits):
            raise RepaymentAlreadyRecorded
        surplus = ZERO
        if command.voluntary:
            kept = ZERO if entitlement.replaced_by or entitlement.share else chain.kept_sum
            require_may_give_back(case, command.sum, kept, sum((one.overpaid_amount for one in payers), ZERO))
            _require_no_debt_withheld_since(case, entitlement, on)
        elif exceeds_debt:
            surplus = _require_surplus_confirmed(acting, chain, entitlement, command)
            await _require_no_debt_elsewhere(work, chain, benefits)
        if (command.voluntary or surplus) and not (case.progress.ended or entitlement.share):
            raise ApplicantNotNotifiedYet  # A correction of the decision would annul the benefit that holds the money.
        reference = wrap_reference(case, entitlement, command.reference)
        entitlement.record_repayment(
            command.sum, acting.account, work.now, on, reference, is_voluntary=command.voluntary, surplus=surplus
        )
    return str(key)


async def _load_benefits_of_recipient(
    work: UnitOfWork, chain: BenefitChain, entitlement: Entitlement
) -> list[Entitlement]:
    """Return the chain's benefits, and those of the person's other applications to this provider."""
    case = chain.case
    keys: set[UUID] = set()
    if (mark := case.registered.applicant.mark) and not entitlement.share:
        keys = (await load_benefit_recipients(work, case.registered.provider, [mark]))[mark].applications
    others = [
        await load_entitlement_with_case(work, key) for key in sorted(keys - {one.key for one in chain.entitlements})
    ]
    return [*chain.entitlements, *(one for other, one in others if not other.is_erased)]


def _require_no_debt_withheld_since(case: Case, entitlement: Entitlement, day: date) -> None:
    """Money that came while a debt was open was meant for it. As a voluntary return, it would not be paid back."""
    case.require_all_payments()
    earlier = case.copy_with_events(
        event
        for event in case.events.values()
        if not isinstance(event.body, BenefitEvent) or case.calendar.to_local_date(event.at) <= day
    )
    then = calculate_payment_status(earlier, entitlement.gives)
    if Decimal(then.owed) and entitlement.recovered_amount > Decimal(then.withheld):
        raise DebtWasOpen(owed=then.owed)


async def _require_no_debt_elsewhere(work: UnitOfWork, chain: BenefitChain, benefits: list[Entitlement]) -> None:
    """Money for another application's debt would be paid back here, while that debt stayed."""
    debtor = next((one for one in benefits if one.overpaid_amount), None)
    if debtor and debtor not in chain.entitlements:
        raise DebtIsInAnotherCase(number=(await load_case(work, debtor.application)).registered.number)


def _require_surplus_confirmed(
    acting: ActorContext, chain: BenefitChain, entitlement: Entitlement, command: QueuedRepayment
) -> Decimal:
    """Return what will be paid back. A second official sees and confirms a surplus that arose while the entry waited."""
    if entitlement.annulled:
        raise NothingGrantedToRepay
    surplus = chain.calculate_surplus(entitlement, command.sum)
    if not (command.surplus_confirmed or get_confirming_official(acting)):
        owed = sum(one.overpaid_amount for one in chain.entitlements)
        raise RepaymentExceedsDebt(owed=f"{owed:.2f}", surplus=f"{surplus:.2f}")
    if not identify_bank_document(command.reference):
        raise SurplusNeedsReference
    return surplus


async def undo_repayment(work: UnitOfWork, acting: ActorContext, key: UUID, command: CancelLastRepayment) -> str:
    """Cancel a record that the recipient repaid an overpayment.

    Raises InsufficientBudget if the repaid money has since been granted to other people. A stopped one-time sum that
    was granted again is owed, even if it was given back voluntarily.
    """
    case, entitlement = await load_entitlement_for_executor(work, acting, key)
    repayment = entitlement.find_repayment(command.repayment)
    voluntary = repayment if repayment in entitlement.voluntary_repayments else None
    is_claimed = False
    if voluntary and entitlement.stops:
        chain = await load_chain(work, case, entitlement)
        is_claimed = await is_stopped_sum_granted_again(work, chain, counts_debts=False)
    reason = get_payee(case, entitlement).as_personal_data(command.reason)

    def undo(members: Sequence[Entitlement], repaid: Entitlement) -> None:
        if is_claimed:
            for member in members:
                for ordinal in sorted({payment.ordinal for payment in member.unreturned_payments}):
                    member.claim_spared_payment(ordinal)
        if voluntary:
            lift_forfeit_in_chain(members, repaid.derive_forfeit_id(voluntary.ordinal), acting.account, work.now)
        repaid.undo_repayment(reason, acting.account, work.now, command.repayment)

    await make_change_that_may_cause_debt(work, entitlement, undo)
    return str(key)
