"""Records the sums that commissions grant, in the provider's yearly budget and in the budget of a call for
applications.

A vote in favour earmarks the sum, so that the last signature on the sitting's protocol cannot fail for lack of money.
The sum is reserved when the protocol becomes final, and released if the application loses its grant. If the year of the
vote has no budget, no yearly limit is checked, and the grant counts once that budget is entered.

Benefits are not handled here: their money is reserved when an official grants them. A successor (a case that decides an
application again) takes only the sum that the earlier cases' contracts do not cover.
"""

from collections.abc import Iterable, Mapping
from decimal import Decimal

from services.commission.benefits.entitlement.budget import ZERO_GRANT_SHARE, GrantShare, YearlyBudget
from services.commission.benefits.entitlement.updates import load_or_open_budget, save_budget
from services.commission.benefits.grant_budget.calls import record_granted_sums_in_call_budgets
from services.commission.benefits.grant_budget.shares import load_sums_taken_from_budget_by_case
from shared.case.award import is_money_grant_in_force
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.held_grant import require_vote_grants_no_less_than_cancelled_decision
from shared.case.money.sum_ceiling import require_sum_within_ceiling_of_case
from shared.case.successors import get_contract_sum, is_closed_after_successful_complaint
from shared.case.withdrawal import PROTOCOL_STEP_KINDS
from shared.contracts.commission import ApplicationDecided
from shared.contracts.takeover import ContractTakenOver
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.runtime.priority import give_way

CANDIDATES_FOR_BUDGET_SQL = """select subject from events
  where type = 'ApplicationRegistered' and data::jsonb ->> 'provider' = $1
    and (data::jsonb ->> 'anew_of' is not null or subject in (select subject from events where type = 'ApplicationDecided'
      and (data::jsonb ->> 'happened_at')::timestamptz
        between make_date($2, 1, 1) - 1 and make_date($2 + 1, 1, 1) + 1))
  order by position"""
"""Selects the cases with a vote in a year, in any time zone, and the successors for which a sum may be kept."""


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
                await require_sum_within_ceiling_of_case(work, case, Decimal(case.awarded), "")
    await _record_granted_sums_in_budgets(work, shares)


async def release_money_if_no_longer_granted(work: UnitOfWork, case: Case) -> None:
    """Free the money that the budgets hold for a case whose grant no longer applies.

    For an ended case, this raises no refusal.
    """
    if not is_money_grant_in_force(case):
        await _record_granted_sums_in_budgets(work, await load_sums_taken_from_budget_by_case(work, [case]))


async def record_moved_money_in_budgets(work: UnitOfWork, case: Case) -> None:
    """Record what a contract takes after money has moved. That is a fact, so it may overdraw the budgets.

    A yearly budget that an earlier release opened after the grant became final does not count it.
    """
    shares = await load_sums_taken_from_budget_by_case(work, [case])
    await record_granted_sums_in_call_budgets(work, shares, may_overdraw=True)
    budgets = await _load_yearly_budgets(work, case)
    if any(case.application in budget.grants for budget in budgets.values()):
        overdrafts = {budget.id: budget.overdraft for budget in budgets.values()}
        await _record_granted_sum_in_yearly_budgets(work, case, shares[case], overdrafts, may_overdraw=True)


async def record_taken_over_contract_in_budgets(work: UnitOfWork, case: Case, amount: Decimal) -> None:
    """Set what a contract that was signed before the takeover takes from its year. It may overdraw the budgets."""
    takeover, share = case.registered.takeover, GrantShare(amount, is_final=True)
    assert takeover
    await record_granted_sums_in_call_budgets(work, {case: share}, may_overdraw=True)
    stream = YearlyBudget.create_id(case.registered.provider, _list_years_of_votes(case)[-1])
    budget = await load_or_open_budget(work, stream, takeover.by)
    budget.set_grant_share(case.application, share, budget.overdraft + amount)
    await save_budget(work, budget)


async def record_earlier_grants_in_budget(work: UnitOfWork, provider: str, budget: YearlyBudget) -> None:
    """Count what commissions granted in the budget's year before its amount was first entered. That may overdraw it."""
    for row in await work.store.pool.fetch(CANDIDATES_FOR_BUDGET_SQL, provider, budget.year):
        await give_way()
        candidate = await load_case(work, row["subject"])
        if not candidate.procedure.awards_sum:
            continue
        for case, share in (await load_sums_taken_from_budget_by_case(work, [candidate])).items():
            if share.sum and case.application not in budget.grants:
                overdrafts = {budget.id: budget.overdraft + share.sum}
                await _record_granted_sum_in_yearly_budgets(work, case, share, overdrafts, may_overdraw=True)


async def _record_granted_sums_in_budgets(work: UnitOfWork, shares: Mapping[Case, GrantShare]) -> None:
    """An overdrawn budget accepts changes that together take no more, such as a kept sum's move to its successor."""
    await record_granted_sums_in_call_budgets(work, shares, may_overdraw=False)
    overdrafts = {b.id: b.overdraft for case in shares for b in (await _load_yearly_budgets(work, case)).values()}
    for case, share in sorted(shares.items(), key=lambda pair: bool(pair[1].sum)):  # a new ranking frees money first
        await _record_granted_sum_in_yearly_budgets(work, case, share, overdrafts, may_overdraw=False)


async def _record_granted_sum_in_yearly_budgets(
    work: UnitOfWork, case: Case, share: GrantShare, overdrafts: Mapping[str, Decimal], *, may_overdraw: bool
) -> None:
    """Record the sum granted to a case in the budget for the year in which the commission last voted on it.

    A sum that was kept for a successor stays in the year that kept it. If the commission also voted on the case in
    another year, remove the sum from that year's budget. `overdrafts` holds each budget's overdraft before the command.
    A budget that it leaves out is not changed.
    """
    if not (budgets := await _load_yearly_budgets(work, case)):
        return
    kept, rest, last = await _load_kept_sums_by_year(work, case), share.sum, _list_years_of_votes(case)[-1]
    for year in [*sorted({*kept, *budgets} - {last}), last]:
        part = rest if year == last else min(rest, kept.get(year, Decimal(0)))
        if (budget := budgets.get(year)) and budget.id in overdrafts:
            overdraft = overdrafts[budget.id]
            if year != last:  # the kept sum may have been given back, and somebody else has it
                own = budget.grants.get(case.application, ZERO_GRANT_SHARE).sum
                part = min(part, budget.available_amount + overdraft + own)
            new = share._replace(sum=part) if part else ZERO_GRANT_SHARE
            budget.set_grant_share(case.application, new, overdraft + part if may_overdraw else overdraft)
            await save_budget(work, budget)
        rest -= part


async def _load_yearly_budgets(work: UnitOfWork, case: Case) -> dict[int, YearlyBudget]:
    """Return the budgets that can hold the case's sum, by year."""
    if not (case.procedure.awards_sum and (years := _list_years_of_votes(case))):
        return {}
    return {
        year: budget
        for year in sorted({*years, *await _load_kept_sums_by_year(work, case)})
        if (budget := await work.find_aggregate(YearlyBudget, YearlyBudget.create_id(case.registered.provider, year)))
    }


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
    votes = (event for event in events if isinstance(event.body, ApplicationDecided | ContractTakenOver))
    return [case.calendar.to_local_date(event.at).year for event in votes]
