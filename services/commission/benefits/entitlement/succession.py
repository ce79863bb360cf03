"""Transfers a benefit from a case whose decision was cancelled to the successor case that decides again.

The benefit is transferred back if the successor's decision is undone. Only the newest entitlement of such a chain of
cases is paid. Returned payments and overpayments are still recorded on the entitlement that sent the payment.
`save_entitlement_and_budget_on_exit` then updates the newer entitlements.
"""

from datetime import date, datetime
from decimal import Decimal

from services.commission.benefits.confirmation.unconfirmed_grants import queue_rejected_grants_again
from services.commission.benefits.entitlement.case_balance import CaseBalance
from services.commission.benefits.entitlement.chain import iter_earlier_entitlements, load_chain
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.chain_changes import hand_over_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.refusals import PaymentSentInEarlierCase
from services.commission.benefits.entitlement.updates import (
    adjust_money_reserved_in_budgets,
    save_entitlement_and_budget_on_exit,
)
from shared.case.case import Case
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.kernel.commands.unit_of_work import UnitOfWork


async def find_earlier_entitlement(work: UnitOfWork, case: Case) -> tuple[Case, Entitlement] | None:
    """Return the latest benefit granted in an earlier case on the same application, with that case, or None."""
    earlier = [found async for found in iter_earlier_entitlements(work, case)]
    return earlier[0] if earlier else None


async def require_payment_not_sent_in_earlier_case(work: UnitOfWork, case: Case, sent_on: date) -> None:
    """Raise PaymentSentInEarlierCase if a payment sent on `sent_on` must belong to an earlier case on the application.

    That is so if an earlier case made payments, and this case was decided only after that day.
    """
    determined = case.get_latest_event(ApplicationDetermined)
    if determined is None or sent_on >= case.calendar.to_local_date(determined.happened_at):
        return
    if paying := [earlier async for earlier, benefit in iter_earlier_entitlements(work, case) if benefit.sent_payments]:
        raise PaymentSentInEarlierCase(number=paying[0].registered.number)


async def replace_earlier_entitlement(
    work: UnitOfWork, case: Case, entitlement: Entitlement, earlier_case: Case, earlier: Entitlement, at: datetime
) -> None:
    """Replace a cancelled decision's entitlement (`earlier`) with a newly granted one, and save both.

    The new entitlement must not have reserved any money yet. It takes over the earlier reservation, so only the
    difference is reserved in the budget. Raises InsufficientBudget.
    """
    chain = await load_chain(work, case, entitlement)
    members = chain.entitlements
    with hand_over_chain(members, case.registered.number, at, work.now) as changes:
        chain.bring_up_to_date(case, entitlement, work)
    if earlier.has_returned_payment:
        hold_payments_if_failed_account_is_reused(work, case, entitlement, earlier_case, earlier)
    await adjust_money_reserved_in_budgets(work, *changes)
    if entitlement.due_sum_by_month:
        await queue_rejected_grants_again(work, case)
    for member in members:
        work.save_aggregate(member)


async def add_sum_paid_before(work: UnitOfWork, case: Case, benefit: Giving) -> Giving:
    """State in a successor's benefit how much of it the cancelled decisions have paid."""
    earlier = [entitlement.balance async for _, entitlement in iter_earlier_entitlements(work, case)]
    granted = get_granted_sum_by_month(benefit)
    forfeited = earlier[0].forfeited if earlier else Decimal(0)
    unpaid = CaseBalance(granted, granted, benefit.first, is_one_time=benefit.every is None, forfeited=forfeited)
    own = balance_chain([*reversed(earlier), unpaid])[-1]
    received = total(own.received) - own.surplus + min(forfeited, total(granted))
    return benefit.model_copy(update={"paid_before": f"{received:.2f}"}) if received > 0 else benefit


def hold_payments_if_failed_account_is_reused(
    work: UnitOfWork, case: Case, entitlement: Entitlement, earlier_case: Case, earlier: Entitlement
) -> None:
    """Put a new entitlement's payments on hold if they would go to an account that has already failed.

    `earlier` is the replaced entitlement, whose payment the bank returned.
    """
    is_alike = get_payee(case, entitlement).details == get_payee(earlier_case, earlier).details
    if is_alike and not entitlement.has_returned_payment:
        entitlement.hold_for_returned_account(work.now)


async def annul_entitlement_and_restore_earlier_one(
    work: UnitOfWork, case: Case, entitlement: Entitlement, earlier_case: Case, earlier: Entitlement
) -> None:
    """Annul a granted benefit, and restore the `earlier` benefit that it had replaced.

    The money reserved in the budget goes back to the earlier amount. Both entitlements are saved.
    """
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        (await load_chain(work, case, entitlement)).bring_up_to_date(earlier_case, earlier, work)
        for demand, amount in entitlement.forfeits.items():
            if demand not in earlier.forfeits:  # It reached this service after the successor's decision.
                assert work.actor.account, "only an official corrects a decision"
                earlier.forfeit(demand, amount, work.actor.account, work.now)
        entitlement.annul_grant()
        earlier.reinstate(work.now)
    if earlier.due_sum_by_month:
        await queue_rejected_grants_again(work, earlier_case)
