"""Finds the demands that a recipient still has to pay."""

from collections.abc import Iterator

from shared.case.case import Case
from shared.case.delivery.requests import ApplicantRequest
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.disputes.revocation import is_grant_revoked
from shared.case.money.demands import list_standing_demands
from shared.case.money.revocable_sum import get_owed_sum
from shared.case.obligations.periods import build_request_to_repay


def iter_requests_to_repay(case: Case) -> Iterator[ApplicantRequest]:
    """Repayments settle the oldest demand first."""
    demands = [demand for demand in list_standing_demands(case) if demand.is_in_balance and demand.sum]
    if not demands or is_overpayment_debt_disputed(case) or is_grant_revoked(case):
        return
    for index, demand in enumerate(demands, 1):
        if get_owed_sum(case) > sum(later.sum for later in demands[index:]):
            yield build_request_to_repay(case, demand)
