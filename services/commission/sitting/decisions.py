"""Runs after a commission's decision is recorded or corrected: checks refusal grounds, updates budgets and starts
hearings.
"""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from services.commission.benefits.entitlement.eligibility import calculate_advice, require_grant_advised
from services.commission.benefits.grant_budget.budget import record_grants_in_budgets
from services.commission.sitting.access import load_cases
from services.commission.sitting.grounds import does_commission_make_final_decision, is_refusal_ground_missing
from services.commission.sitting.hearings.rules import issue_preliminary_refusal_decisions
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import RefusalGroundRequired
from shared.case.case import Case
from shared.case.disputes.refusal_grounds import require_applicable_refusal_ground
from shared.case.eligibility import require_ground_not_excluded
from shared.documents.issuing import DocumentIssuer
from shared.kernel.commands.unit_of_work import UnitOfWork


async def check_decisions_and_apply_their_effects(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    sitting: Sitting,
    applications: Collection[UUID],
    at: datetime,
    *,
    takes_grounds: bool = True,
) -> None:
    """Check the commission's decisions on these applications, update the budgets, and announce refusals that need a
    hearing.

    Call this after saving the sitting, because a refusal ground may be valid only once the vote is recorded. Repeating
    it changes nothing. `at` is the time of the command.

    Pass `takes_grounds=False` if the command has no field for a refusal ground. A refusal without a ground is then
    accepted, but the protocol cannot become final until a required ground is added.
    """
    cases = await load_cases(work, applications)
    await check_refusal_grounds_and_update_budgets(work, sitting, cases, at, takes_grounds=takes_grounds)
    await issue_preliminary_refusal_decisions(work, issuer, sitting, cases, at)


async def check_refusal_grounds_and_update_budgets(
    work: UnitOfWork, sitting: Sitting, cases: Sequence[Case], at: datetime, *, takes_grounds: bool = True
) -> None:
    """Check each vote against the grounds of refusal, and record the granted sums in the budgets. No document is issued.

    Advice in favour is recorded even while a ground holds, because the head may depart from the calculation. So is a
    grant that the applicant held before their own complaint, because it cannot be refused.
    """
    for case in cases:
        item = sitting.items[case.application]
        if item.ground:
            require_applicable_refusal_ground(case, item.ground, at)
            await require_ground_not_excluded(work, case, item.ground, at)
        elif takes_grounds and is_refusal_ground_missing(item, case, at):
            raise RefusalGroundRequired
        is_granted = item.vote_count and item.vote_count.outcome == "granted" and not item.removal_reason
        is_bound = case.procedure.is_calculated and not case.registered.held
        if is_granted and is_bound and does_commission_make_final_decision(case):
            require_grant_advised(case, await calculate_advice(work, case, None, at), None)
    await record_grants_in_budgets(work, cases)
