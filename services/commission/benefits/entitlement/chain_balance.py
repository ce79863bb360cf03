"""The balance of a whole chain: all its payments are measured against the latest decision.

A debt stays in the case that sent the money, and only the newest case pays.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import combinations, pairwise

from services.commission.benefits.entitlement.case_balance import CaseBalance, ChainShare
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, add, cap, deduct, take, total


def balance_chain(cases: Sequence[CaseBalance]) -> list[CaseBalance]:
    """Return the cases, oldest first, with the shares that follow from their facts. Their old shares are ignored."""
    *replaced, newest = _place_payments(cases)
    balanced = []
    earlier: MonthlySums = {}
    for placed in replaced:
        balanced.append(_allow_what_is_kept(placed.case, earlier, placed.kept))
        earlier = add(earlier, deduct(placed.counted, balanced[-1].repaid_within_grant))
    balanced.append(replace(newest.case, share=ChainShare(earlier), is_replaced=False))
    return _pool_repayments(_settle_refunds(_pool_write_offs(_pool_voluntary_returns(balanced))))


def balance_with_sums(cases: Sequence[CaseBalance], granted: MonthlySums) -> list[CaseBalance]:
    """Return the chain as it would be if its latest decision granted these sums."""
    return balance_chain([*cases[:-1], replace(cases[-1], granted=granted)])


def calculate_added_debt(cases: Sequence[CaseBalance], granted: MonthlySums) -> Decimal:
    """Return how much more the chain would owe with these sums."""
    present = sum(total(case.owed) for case in balance_chain(cases))
    return max(sum((total(case.owed) for case in balance_with_sums(cases, granted)), ZERO) - present, ZERO)


def calculate_net_debt(cases: Sequence[CaseBalance]) -> Decimal:
    return sum((total(case.owed) - total(case.due) for case in cases), ZERO)


@dataclass
class _Placed:
    """The payments of a case that fit the latest decision: `kept` by their own month, `counted` by the one they fill."""

    case: CaseBalance
    kept: MonthlySums = field(default_factory=dict)
    counted: MonthlySums = field(default_factory=dict)

    @property
    def rest(self) -> MonthlySums:
        """What is neither kept yet nor claimed by a stop."""
        return deduct(self.case.paid, add(self.case.stopped, self.kept))


@dataclass
class _Room:
    """What the latest decision's months can still take."""

    newest: CaseBalance
    free: MonthlySums

    def fill_own_months(self, placed: _Placed, sums: MonthlySums) -> MonthlySums:
        """Return what did not fit."""
        fitting = cap(sums, self.free)
        self._fill(placed, fitting, fitting)
        return deduct(sums, fitting)

    def fill_earliest_months(self, placed: _Placed, sums: MonthlySums) -> None:
        """A stopped month takes only what a stop has spared, because a debt would vanish in it."""
        is_spared = placed.case.is_one_time or self.newest.is_one_time
        counted = take(self.free if is_spared else self.newest.select_keeping(self.free), total(sums))
        self._fill(placed, take(sums, total(counted)), counted)

    def fill_stopped_months(self, placed: _Placed) -> None:
        """The money stays owed. Counting it only hands its reservation to the successor."""
        case = placed.case
        stopped = {month: amount for month, amount in case.stopped.items() if month not in placed.rest}
        if case.is_one_time != self.newest.is_one_time:
            stopped = deduct(stopped, self.newest.select_running(stopped))
        self.fill_own_months(placed, cap(stopped, deduct(add(case.granted, case.credited), placed.kept)))

    def _fill(self, placed: _Placed, kept: MonthlySums, counted: MonthlySums) -> None:
        placed.kept = add(placed.kept, kept)
        placed.counted = add(placed.counted, counted)
        self.free = deduct(self.free, counted)


def _place_payments(cases: Sequence[CaseBalance]) -> list[_Placed]:
    """Fill the latest decision's months with the chain's payments, in the order of their claims.

    1. What each case paid by its own decision fills its own month.
    2. What a successor's decision took from a paid month fills the earliest months, so that a complaint causes no debt.
    3. What a case sent beyond its own decision fills its own month, unless it was repaid before the hand-over or withheld.

    A later repayment leaves the month filled, so its surplus is a refund. As an unpaid month, a stop would cancel it.
    """
    room = _Room(cases[-1], cases[-1].entitled)
    placements = [_Placed(case) for case in cases]
    displaced = []
    for index, placed in enumerate(placements):
        before = add(*(other.kept for other in placements[:index]))
        limit = deduct(add(placed.case.granted, placed.case.credited), before)
        regular = cap(placed.rest, limit)
        staying = cap(regular, deduct(limit, _sum_cuts_by_successors(cases[index:])))
        room.fill_own_months(placed, staying)
        displaced.append(deduct(regular, staying))
    for placed, sums in zip(placements, displaced, strict=True):
        room.fill_earliest_months(placed, room.fill_own_months(placed, sums))
    for placed in placements[:-1]:
        case = placed.case
        given_back = case.repaid_before_hand_over + case.recovered - total(case.refunded)
        unsettled = total(case.paid) - total(placed.kept) - given_back
        if room.newest.is_one_time:
            room.fill_earliest_months(placed, take(placed.rest, unsettled))
        else:
            room.fill_own_months(placed, take(cap(placed.rest, room.free), unsettled))
    for placed in placements[:-1]:
        room.fill_stopped_months(placed)
    return placements


def _sum_cuts_by_successors(cases: Sequence[CaseBalance]) -> MonthlySums:
    """A periodic successor cuts all of a one-time sum, even if it has a payment in the same month."""
    cuts: MonthlySums = {}
    for old, new in pairwise(cases):
        continued = {} if old.is_one_time and not new.is_one_time else new.decided
        cuts = add(cuts, deduct(add(old.granted, old.credited), continued))
    return cuts


def _allow_what_is_kept(case: CaseBalance, earlier: MonthlySums, kept: MonthlySums) -> CaseBalance:
    """Only a month in which the case's own sum would give another result gets an allowance."""
    alone = replace(case, share=ChainShare(earlier), is_replaced=True)
    beyond_grant = deduct(case.paid, kept)
    allowance = {
        month: kept.get(month, ZERO) + earlier.get(month, ZERO) - case.entitled.get(month, ZERO)
        for month in case.paid
        if alone.beyond_grant.get(month) != beyond_grant.get(month)
    }
    return replace(alone, share=ChainShare(earlier, allowance))


def _pool_voluntary_returns(cases: Sequence[CaseBalance]) -> list[CaseBalance]:
    """A voluntary return lowers the earliest months, so it counts in the cases that paid them."""
    if len(cases) == 1 or not any(case.voluntary for case in cases):  # A lone case stores no share.
        return list(cases)
    unrefunded = sum((case.unrefunded for case in cases), ZERO)
    voluntary = min(sum((case.voluntary for case in cases), ZERO), unrefunded)
    months = take(add(*(case.beyond_grant for case in cases)), voluntary)
    uncovered = total(months)
    pooled = []
    for case in reversed(cases):
        needed, supplied = cap(case.beyond_grant, months), min(case.voluntary, uncovered)
        months, uncovered = deduct(months, needed), uncovered - supplied
        share = case.share._replace(
            repaid_elsewhere=total(needed) - supplied, voluntary_elsewhere=total(needed) - case.voluntary
        )
        pooled.append(replace(case, share=share))
    return pooled[::-1]


def _pool_write_offs(cases: Sequence[CaseBalance]) -> list[CaseBalance]:
    """A write-off follows its month's excess, because a raise may leave that in another case."""
    pool = add(*(deduct(case.write_offs, case.forgivable) for case in cases))
    pooled = []
    for case in cases:
        moved = cap(deduct(case.forgivable, case.write_offs), pool)
        pooled.append(replace(case, share=case.share._replace(forgiven_elsewhere=moved)) if moved else case)
        pool = deduct(pool, moved)
    return pooled


def _settle_refunds(cases: Sequence[CaseBalance]) -> list[CaseBalance]:
    """A repayment that a successor has refunded settles no new debt of the case that recorded it."""
    settled = list(cases)
    for repaying, refunding in combinations(range(len(cases)), 2):
        moved = min(-_sum_open_refund(settled[repaying]), _sum_open_refund(settled[refunding]))
        if moved > 0:
            settled[repaying] = _move_repayment(settled[repaying], -moved)
            settled[refunding] = _move_repayment(settled[refunding], moved)
    return settled


def _sum_open_refund(case: CaseBalance) -> Decimal:
    """It is negative if the case has got back more than it has refunded."""
    return total(cap(case.refunded, case.claimed)) - case.recouped


def _pool_repayments(cases: Sequence[CaseBalance]) -> list[CaseBalance]:
    """Let what exceeds a case's own debt settle the others' debts, and then what is forgiven. The newest refunds the rest."""
    spare = [max(case.recouped - total(case.claimed), ZERO) for case in cases]
    pool = sum(spare, ZERO)
    pooled = [_move_repayment(case, -amount) for case, amount in zip(cases, spare, strict=True)]
    needs: list[Callable[[CaseBalance], MonthlySums]] = [lambda case: case.owed, lambda case: case.unsettled]
    for get_need in needs:
        for index, case in enumerate(pooled):
            moved = min(pool, total(get_need(case)))
            pooled[index] = _move_repayment(case, moved)
            pool -= moved
    return [*pooled[:-1], _move_repayment(pooled[-1], pool)]


def _move_repayment(case: CaseBalance, amount: Decimal) -> CaseBalance:
    share = case.share._replace(repaid_elsewhere=case.share.repaid_elsewhere + amount)
    return replace(case, share=share) if amount else case
