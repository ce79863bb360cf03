"""Builds the API response that shows a commission's decision on an application, with the granted sum in tenge."""

from contextlib import suppress
from decimal import Decimal

from services.commission.benefits.entitlement.calculation import calculate_benefit_as_voted
from services.commission.benefits.entitlement.case_benefit import calculate_benefit_of_case
from services.commission.benefits.entitlement.earlier_grants import find_earlier_grants
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES
from services.commission.benefits.grant_budget.schemas import VerdictResponse
from shared.case.award import find_day_of_vote, is_sitting_protocol_final
from shared.case.case import Case
from shared.case.money.benefit_texts import describe_benefit, describe_benefit_proposal, get_benefit_amount_unit
from shared.contracts.commission import ApplicationDetermined, Giving, Proposed
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import BenefitRules
from shared.refusal import NotFound
from shared.texts.languages import Language


async def build_verdict_response(work: UnitOfWork, case: Case, language: Language) -> VerdictResponse:
    """Describe the commission's vote on the case. Raises NotFound if there was no vote, or if the vote was undone."""
    vote, gives = case.standing_vote, case.procedure.gives
    if vote is None or vote.step is None:
        raise NotFound
    values: dict[str, str | None] = dict.fromkeys(("benefit", "calculation", "payments", "sum", "requested"))
    if gives and vote.gives:
        values |= await _describe_benefit_voted_for(work, case, gives, vote.gives, language)
    elif vote.step.outcome == "granted" and case.procedure.awards_sum and case.awarded:
        is_lower = Decimal(case.awarded) < Decimal(case.requested_amount)
        values |= {"sum": case.awarded, "requested": case.requested_amount if is_lower else None}
    return VerdictResponse.model_validate(
        {
            "body": getattr(case.procedure.deciding_body.title, language),
            "sitting": vote.sitting,
            "at": case.format_local_time(vote.happened_at),
            "outcome": vote.step.outcome,
            "tally": vote.tally,
            "points": vote.points,
            "place": vote.place,
            "is_excluded": bool(vote.call) and vote.place is None,
            "reasons": vote.reasons.text,
            "is_final": is_sitting_protocol_final(case),
            **values,
        }
    )


async def _describe_benefit_voted_for(
    work: UnitOfWork, case: Case, gives: BenefitRules, proposed: Proposed, language: Language
) -> dict[str, str | None]:
    definition = gives.get_benefit(proposed.what)
    benefit = await _find_benefit_with_calculated_sums(work, case, gives, proposed)
    if benefit is None or not benefit.payments or definition.valid:
        texts = describe_benefit_proposal(
            definition.title.text_by_language, get_benefit_amount_unit(definition), proposed.count
        )
        return {"benefit": texts[language]}
    words = {name: text[language] for name, text in describe_benefit(case.procedure, benefit).items()}
    return {
        "benefit": words["what"],
        "calculation": words.get("reckoning"),
        "payments": words["sum"] if definition.every else None,
        "sum": benefit.total,
    }


async def _find_benefit_with_calculated_sums(
    work: UnitOfWork, case: Case, gives: BenefitRules, proposed: Proposed
) -> Giving | None:
    """Return the benefit with the sums that were voted for, or None if the MCI of the sitting's day is unknown."""
    if (vote := case.standing_vote) and vote.calculated:
        return vote.calculated
    determined = case.get_latest_event(ApplicationDetermined)
    has_schedule = gives.get_benefit(proposed.what).has_schedule
    if determined and determined.gives and not has_schedule:
        return await calculate_benefit_as_voted(work, case, determined.gives)
    earlier = await find_earlier_grants(work, case, gives.get_benefit(proposed.what))
    day = find_day_of_vote(case)
    assert day
    with suppress(*CALCULATION_OBSTACLES):
        benefit = await calculate_benefit_of_case(work, case, proposed, earlier, day)
        return benefit if has_schedule else await calculate_benefit_as_voted(work, case, benefit)
    return None
