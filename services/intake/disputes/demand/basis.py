"""Collects what a demand's sum rests on, so that its papers can show how the sum arose."""

from contextlib import suppress
from datetime import date

from services.intake.cases.obligation.answers import load_report_calculator
from shared.case.case import Case
from shared.case.money.demands import find_first_stopped_day
from shared.case.money.payment_status import list_paid_months
from shared.case.money.revocable_sum import calculate_kept_sum
from shared.case.obligations.reviews import ObligationReview
from shared.contracts.calculation import ExplainedSum
from shared.contracts.demands import DemandBasis, DemandIntended
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import CALCULATION_FAILURES
from shared.procedure.obligation_calculation import explain_repayment


async def collect_demand_basis(
    work: UnitOfWork, chain: list[Case], review: ObligationReview | None, intent: DemandIntended
) -> DemandBasis:
    basis = DemandBasis(kept=f"{calculate_kept_sum(chain):.2f}", paid_months=_list_paid_stopped_months(chain, intent))
    if review is None:
        return basis
    if review.awaits_report:
        return basis.model_copy(update={"missed_due": review.due})
    finding = next(event.id for event in review.events if event.body is review.verdict)
    calculated = await _explain_recorded_sum(work, review)
    return basis.model_copy(update={"finding": finding, "calculated": calculated, "covered": f"{review.covered:.2f}"})


async def _explain_recorded_sum(work: UnitOfWork, review: ObligationReview) -> ExplainedSum | None:
    """The lines are left out if they give another sum, as after a corrected figure or above the granted sum."""
    if not (review.report and review.verdict and review.verdict.repay):
        return None
    with suppress(*CALCULATION_FAILURES):
        explained = explain_repayment(await load_report_calculator(work, review.case, review.report), review.obligation)
        if explained and explained.sum == review.verdict.repay:
            return explained
    return ExplainedSum(sum=review.verdict.repay)


def _list_paid_stopped_months(chain: list[Case], intent: DemandIntended) -> tuple[date, ...]:
    since = find_first_stopped_day(chain[-1], intent)
    return tuple(sorted({month for case in chain for month in list_paid_months(case) if since and since <= month}))
