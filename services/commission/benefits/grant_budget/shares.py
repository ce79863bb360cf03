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
from shared.case.successors import get_contract_sum, is_closed_after_successful_complaint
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


def find_applications_with_reserved_sums(shares: Mapping[Case, GrantShare]) -> set[UUID]:
    """Return the applications whose sums are already reserved, and so need no check against the call's money limit.

    These are cases that were closed after a successful complaint, and their successor cases if they take no larger sum.
    """
    kept = {
        case.application: _get_sum_that_case_takes_from_budget(case).sum
        for case in shares
        if is_closed_after_successful_complaint(case)
    }
    return {*kept} | {
        case.application
        for case, share in shares.items()
        if (earlier := case.registered.anew_of) and share.sum <= kept.get(earlier, 0)
    }


def _get_sum_that_case_takes_from_budget(case: Case) -> GrantShare:
    if (balance := case.get_latest_event(ContractBalanceChanged)) and balance.committed:
        return GrantShare(Decimal(balance.committed), is_final=True)
    return (
        GrantShare(Decimal(get_contract_sum(case)), is_sitting_protocol_final(case))
        if case.awarded
        else ZERO_GRANT_SHARE
    )
