"""Records the sums that commissions grant, in the provider's yearly budget and in the budget of a call for
applications.

A vote in favour earmarks the sum, so that the last signature on the sitting's protocol cannot fail for lack of money.
The sum is reserved when the protocol becomes final, and released if the application loses its grant. If the year of the
vote has no budget, no yearly limit is checked.

Benefits are not handled here: their money is reserved when an official grants them. A successor (a case that decides an
application again) takes only the sum that the earlier cases' contracts do not cover.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE, GrantShare, YearlyBudget
from services.commission.benefits.entitlement.updates import save_budget
from services.commission.benefits.grant_budget.calls import record_granted_sums_in_call_budgets
from services.commission.benefits.grant_budget.shares import load_sums_taken_from_budget_by_case
from shared.case.award import is_money_grant_in_force
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.held_grant import require_vote_grants_no_less_than_cancelled_decision
from shared.case.money.sum_ceiling import require_sum_within_ceiling
from shared.case.successors import get_contract_sum, is_closed_after_successful_complaint
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.commission import ApplicationDecided
from shared.kernel.commands.unit_of_work import UnitOfWork


async def record_grants_in_budgets(work: UnitOfWork, cases: Iterable[Case]) -> None:
    """Update the yearly budget and the call's budget with the sums that commissions currently grant to these cases.

    Call it after saving a new, changed or undone vote, a protocol that became final, or the end of a case. Repeating it
    changes nothing. Raises CallMoneyExceeded, InsufficientBudget, SumAboveCeiling, ReferenceAmountNotSet,
    LessThanBefore or RefusalAfterOwnComplaint.
    """
    shares = await load_sums_taken_from_budget_by_case(work, cases)
    for case, share in shares.items():
        if not any(done.step.kind in PROTOCOL_STEP_KINDS for done in case.progress.done):
            require_vote_grants_no_less_than_cancelled_decision(case)
            if share.sum:
                await require_sum_within_ceiling(work, case.edition, case.applied_at, Decimal(case.awarded), "")
    await _record_granted_sums_in_budgets(work, shares)


async def release_money_if_no_longer_granted(work: UnitOfWork, case: Case) -> None:
    """Free the money that the budgets hold for a case whose grant no longer applies.

    For an ended case, this raises no refusal.
    """
    if not is_money_grant_in_force(case):
        await _record_granted_sums_in_budgets(work, await load_sums_taken_from_budget_by_case(work, [case]))


async def _record_granted_sums_in_budgets(work: UnitOfWork, shares: Mapping[Case, GrantShare]) -> None:
    await record_granted_sums_in_call_budgets(work, shares)
    for case, share in sorted(shares.items(), key=lambda pair: bool(pair[1].sum)):  # a new ranking frees money first
        await _record_granted_sum_in_yearly_budget(work, case, share)


async def _record_granted_sum_in_yearly_budget(work: UnitOfWork, case: Case, share: GrantShare) -> None:
    """Record the sum granted to a case in the budget for the year in which the commission last voted on it.

    A sum that was kept for a successor stays in the year that kept it. If the commission also voted on the case in
    another year, remove the sum from that year's budget.
    """
    if not (case.procedure.awards_sum and (years := _list_years_of_votes(case))):
        return
    kept, rest = await _load_kept_sums_by_year(work, case), share.sum
    for year in [*sorted({*kept, *years} - {years[-1]}), years[-1]]:
        budget = await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(case.registered.provider, year))
        part = rest if year == years[-1] else min(rest, kept.get(year, Decimal(0)))
        if budget:
            if year != years[-1]:  # an earlier release may have given the kept sum back, and somebody else has it
                part = min(part, budget.available_amount + budget.grants.get(case.application, ZERO_GRANT_SHARE).sum)
            budget.set_grant_share(case.application, share._replace(sum=part) if part else ZERO_GRANT_SHARE)
            await save_budget(work, budget)
        rest -= part


async def _load_kept_sums_by_year(work: UnitOfWork, case: Case) -> dict[int, Decimal]:
    """Return what each year's budget kept for this case when a complaint closed its predecessor's unsigned contract."""
    if not (case.registered.held and case.registered.anew_of):
        return {}
    earlier = await load_case(work, case.registered.anew_of)
    if not (is_closed_after_successful_complaint(earlier) and (years := _list_years_of_votes(earlier))):
        return {}
    kept = await _load_kept_sums_by_year(work, earlier)
    increase = max(Decimal(get_contract_sum(earlier) or 0) - sum(kept.values()), Decimal(0))
    return kept | {years[-1]: kept.get(years[-1], Decimal(0)) + increase}


def _list_years_of_votes(case: Case) -> list[int]:
    events = sorted(case.events.values(), key=lambda event: event.version)
    return [case.calendar.to_local_date(e.at).year for e in events if isinstance(e.body, ApplicationDecided)]
