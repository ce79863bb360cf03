"""Checks what the secretary proposes for a vote: a benefit, or a part of the sum that the applicant requested."""

from contextlib import suppress
from decimal import Decimal

from services.commission.benefits.entitlement.calculation import validate_benefit_proposal
from services.commission.benefits.entitlement.eligibility import require_benefit_applies
from services.commission.benefits.entitlement.handlers import require_benefit_not_below_earlier_grant
from services.commission.benefits.entitlement.refusals import AnswersMissing
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.benefits.grant_budget.refusals import SumAboveRequest, SumNotDecidedHere
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.tenge import calculate_proposed_benefit
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.held_grant import require_sum_not_below_cancelled_grant
from shared.case.money.sum_ceiling import require_sum_within_ceiling_of_case
from shared.case.refusals import NoSuchStep
from shared.contracts.commission import Giving
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculation import CALCULATION_FAILURES


async def set_proposed_benefit_or_sum_on_item(
    work: UnitOfWork,
    sitting: Sitting,
    case: Case,
    what: str | None,
    count: Decimal | None,
    amount: Decimal | None,
    reason: str | None = None,
) -> None:
    """Validate a proposal and set it on the case's agenda item. The caller saves the sitting.

    A procedure with benefits takes `what` and `count`. Any other takes `amount`, which defaults to the sum requested.
    """
    if gives := case.procedure.gives:
        if amount is not None:
            raise SumNotDecidedHere
        proposal = validate_benefit_proposal(gives, what, count)
        benefit = gives.get_benefit(proposal.what)
        await require_benefit_applies(work, case, benefit)
        if benefit.up_to and benefit.amount is not None:
            with suppress(AnswersMissing, *CALCULATION_FAILURES):  # The decision checks a ceiling that is unknown now.
                await calculate_proposed_benefit(work, case, proposal, sitting.to_local_date(sitting.starts_at))
        await require_benefit_not_below_earlier_grant(work, case, gives, proposal)
        sitting.propose_benefit(case.application, proposal)
        return
    if what is not None or count is not None or not case.procedure.awards_sum:
        raise NoSuchStep
    case.require_not_erased()
    requested = Decimal(case.requested_amount)
    proposed = requested if amount is None else amount
    if proposed > requested:
        raise SumAboveRequest
    require_sum_not_below_cancelled_grant(case, f"{proposed:.2f}")
    await require_sum_within_ceiling_of_case(work, case, proposed, "/sum")
    why_lower = sitting.as_personal_data(case.application, reason) if reason and proposed < requested else None
    sitting.propose_sum(case.application, f"{proposed:.2f}", why_lower)


async def calculate_recurring_proposal(work: UnitOfWork, sitting: Sitting, case: Case) -> Giving | None:
    """Return the payments of the proposed benefit, if it recurs and they are known.

    The vote stores them, because another grant can take or free months before the official decides.
    """
    proposed = sitting.get_agenda_item(case.application).proposed
    if proposed and not case.procedure.people and get_benefit_definition(case.procedure, proposed).every:
        with suppress(*CALCULATION_OBSTACLES):
            return await calculate_proposed_benefit(work, case, proposed, sitting.to_local_date(sitting.starts_at))
    return None
