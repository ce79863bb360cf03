"""Keeps the provider's yearly budget, and a call's money, in step with the sums that commissions grant.

A vote in favour earmarks the sum, so that the protocol's last signature cannot fail for lack of money. The final
protocol reserves it, and it is freed when the grant falls away. Without a budget for the year of the vote, nothing is
checked. Benefits reserve their money elsewhere, when an official grants them. A successor takes only the sum that
its predecessors' contracts do not cover.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal

from services.commission.award.calls import set_call_shares
from services.commission.award.shares import load_grant_shares
from services.commission.entitlement.budget import NO_GRANT, GrantShare, YearlyBudget
from services.commission.entitlement.updates import save_budget
from shared.case.award import is_sum_granted
from shared.case.case import Case
from shared.case.held_grant import require_vote_not_worse
from shared.case.sum_ceiling import require_sum_within_ceiling
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.commission import ApplicationDecided
from shared.kernel.commands.unit_of_work import UnitOfWork


async def account_for_grants(work: UnitOfWork, cases: Iterable[Case]) -> None:
    """Bring the budget up to date with these cases, after the command's events have been saved.

    Call it after anything that records, changes or undoes a vote, makes a protocol final, or ends a case. Repeating it
    changes nothing. Raises CallMoneyExceeded, InsufficientBudget, SumAboveCeiling, ReferenceAmountNotSet,
    LessThanBefore or RefusalAfterOwnComplaint.
    """
    shares = await load_grant_shares(work, cases)
    for case, share in shares.items():
        if not any(done.step.kind in PROTOCOL_STEP_KINDS for done in case.progress.done):
            require_vote_not_worse(case)
            if share.sum:
                await require_sum_within_ceiling(work, case.edition, case.applied_at, Decimal(case.awarded), "")
    await _set_shares(work, shares)


async def free_money_if_grant_fell_away(work: UnitOfWork, case: Case) -> None:
    """Free the case's sum if it is no longer granted. For an ended case, this is never refused."""
    if not is_sum_granted(case):
        await _set_shares(work, await load_grant_shares(work, [case]))


async def _set_shares(work: UnitOfWork, shares: Mapping[Case, GrantShare]) -> None:
    await set_call_shares(work, shares)
    for case, share in sorted(shares.items(), key=lambda pair: bool(pair[1].sum)):  # a new ranking frees money first
        await _set_grant_share(work, case, share)


async def _set_grant_share(work: UnitOfWork, case: Case, share: GrantShare) -> None:
    """Record the share in the budget of the latest vote's year, and none in the years of earlier votes."""
    if not case.procedure.awards_sum:
        return
    events = sorted(case.events.values(), key=lambda event: event.version)
    years = [case.calendar.to_local_date(e.at).year for e in events if isinstance(e.body, ApplicationDecided)]
    for year in set(years):
        if budget := await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(case.registered.provider, year)):
            budget.set_grant_share(case.application, share if year == years[-1] else NO_GRANT)
            await save_budget(work, budget)
