"""Calculates how much money each granted case takes from the budgets. This sum is called the case's share.

It counts in the provider's yearly budget and in the budget of the case's call for applications.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE, GrantShare
from shared.case.award import is_money_grant_in_force, is_sitting_protocol_final
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.successors import calculate_guaranteed_increase, get_contract_sum, is_closed_after_successful_complaint
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.kernel.commands.unit_of_work import UnitOfWork


async def load_sums_taken_from_budget_by_case(work: UnitOfWork, cases: Iterable[Case]) -> dict[Case, GrantShare]:
    """Return how much budget money each case takes. The result also covers the cancelled cases that they replace.

    When a complaint cancels a decision, the case is closed and a successor case decides again. The closed case keeps
    its sum until the successor is granted or ends, so that the money goes to nobody else meanwhile.
    """
    shares = {}
    for case in cases:
        if is_closed_after_successful_complaint(case):
            continue
        shares[case] = share = (
            _get_sum_that_case_takes_from_budget(case) if is_money_grant_in_force(case) else ZERO_GRANT_SHARE
        )
        if case.registered.held and (earlier_id := case.registered.anew_of):
            earlier = await load_case(work, earlier_id)
            if is_closed_after_successful_complaint(earlier):
                shares[earlier] = (
                    ZERO_GRANT_SHARE
                    if share.sum or case.progress.ended
                    else _get_sum_that_case_takes_from_budget(earlier)
                )
    return shares


def find_applications_with_guaranteed_sums(shares: Mapping[Case, GrantShare]) -> set[UUID]:
    """Return the applications whose sums the call's money limit cannot refuse.

    These are cases that were closed after a successful complaint, and successors that take no more than they must get.
    """
    return {
        case.application
        for case, share in shares.items()
        if is_closed_after_successful_complaint(case) or share.sum <= calculate_guaranteed_increase(case)
    }


def _get_sum_that_case_takes_from_budget(case: Case) -> GrantShare:
    if (balance := case.get_latest_event(ContractBalanceChanged)) and balance.committed:
        return GrantShare(Decimal(balance.committed), is_final=True)
    return (
        GrantShare(Decimal(get_contract_sum(case)), is_sitting_protocol_final(case))
        if case.awarded
        else ZERO_GRANT_SHARE
    )
