"""Rules for a part of a grant that the recipient loses by a demand, or gives back voluntarily."""

from collections.abc import Sequence
from datetime import datetime
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.refusals import DebtComesFirst, ReturnExceedsKeptSum
from services.commission.benefits.entitlement.updates import make_change_that_may_cause_debt
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.kernel.commands.unit_of_work import UnitOfWork


def require_may_give_back(case: Case, amount: Decimal, kept: Decimal, owed: Decimal) -> None:
    if owed and not is_overpayment_debt_disputed(case):
        raise DebtComesFirst(owed=f"{owed:.2f}")
    if amount > kept:
        raise ReturnExceedsKeptSum(kept=f"{kept:.2f}")


async def forfeit_from_benefit(
    work: UnitOfWork, chain: BenefitChain, demand: UUID, amount: Decimal, by: UUID
) -> Decimal:
    """Return how much of the sum the recipient still had."""
    if part := min(amount, chain.kept_sum):
        await make_change_that_may_cause_debt(
            work, chain.entitlements[-1], lambda _, newest: newest.forfeit(demand, part, by, work.now)
        )
    return part


def lift_forfeit_in_chain(chain: Sequence[Entitlement], forfeit: UUID, by: UUID, at: datetime) -> None:
    """The caller saves the chain and adjusts the budget."""
    for entitlement in chain:
        if forfeit in entitlement.forfeits:
            entitlement.lift_forfeit(forfeit, by, at)
