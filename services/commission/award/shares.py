"""Works out what each case takes from the yearly budget and from its call's money."""

from collections.abc import Iterable, Mapping
from decimal import Decimal
from uuid import UUID

from services.commission.entitlement.budget import NO_GRANT, GrantShare
from shared.case.award import is_protocol_final, is_sum_granted
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.successors import get_contract_sum, is_closed_for_successor
from shared.kernel.commands.unit_of_work import UnitOfWork


async def load_grant_shares(work: UnitOfWork, cases: Iterable[Case]) -> dict[Case, GrantShare]:
    """Return the shares of these cases, and of the predecessors that keep money for them.

    A case that was closed for a successor keeps its sum until the successor is granted or ends, so that nobody else is
    given it meanwhile. Only the successor changes that share.
    """
    shares = {}
    for case in cases:
        if is_closed_for_successor(case):
            continue
        shares[case] = share = _build_share(case) if is_sum_granted(case) else NO_GRANT
        if case.registered.held and (earlier_id := case.registered.anew_of):
            earlier = await load_case(work, earlier_id)
            if is_closed_for_successor(earlier):
                shares[earlier] = NO_GRANT if share.sum or case.progress.ended else _build_share(earlier)
    return shares


def find_kept_shares(shares: Mapping[Case, GrantShare]) -> set[UUID]:
    """Return the cases that keep a sum for a successor, and the successors that take no more than that sum."""
    kept = {case.application: _build_share(case).sum for case in shares if is_closed_for_successor(case)}
    return {*kept} | {
        case.application
        for case, share in shares.items()
        if (earlier := case.registered.anew_of) and share.sum <= kept.get(earlier, 0)
    }


def _build_share(case: Case) -> GrantShare:
    return GrantShare(Decimal(get_contract_sum(case)), is_protocol_final(case)) if case.awarded else NO_GRANT
