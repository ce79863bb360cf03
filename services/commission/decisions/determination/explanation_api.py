"""The route that explains a case's calculation: before the decision, in a hearing and afterwards."""

from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.eligibility import calculate_advice
from services.commission.decisions.determination.api import is_decision_visible_to_applicant
from services.commission.decisions.determination.handlers import get_benefit_proposed_by_commission
from services.commission.decisions.determination.schemas import CalculationBasis, CaseCalculation
from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.disputes.reduction import find_open_reduction_hearing
from shared.case.money.recalculations import is_recalculation_by_official, list_recalculations
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.calculation import Calculation, Departure
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.intake import ApplicationRefused, Relative
from shared.procedure.calculation_summary import summarise_calculation
from shared.texts.languages import Language
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["determinations"])


@router.get("/applications/{application}/calculations", summary="How an application was calculated")
async def list_calculations(
    application: UUID,
    request: Request,
    caller: CallerAllowedToReadDecisions,
    language: RequestLanguage,
    current: Annotated[bool, Query(description="Calculate from today's answers instead. Only for officials")] = False,
) -> list[CaseCalculation]:
    """Lists the calculations of an open hearing, of the latest recalculation and of the decision, in this order.

    The applicant gets that of the decision once the case has ended. Officials get the current one while none is stored.
    """
    work, case = await open_case_to_read_decision(request, caller, application)
    is_applicant = can_act_for_applicant(case, caller, work.now)
    stored = _list_stored(case, language, with_decision=not is_applicant or is_decision_visible_to_applicant(case))
    is_undecided = not (stored or case.progress.ended or case.get_latest_event(ApplicationDetermined))
    if is_applicant or not (case.procedure.is_calculated and (current or is_undecided)):
        return stored
    proposed = get_benefit_proposed_by_commission(case)
    advice = await calculate_advice(work, case, proposed.what if proposed else None, work.now, may_fail=True)
    return _explain(case, language, "current", advice)


def _list_stored(case: Case, language: Language, *, with_decision: bool) -> list[CaseCalculation]:
    found, explain = list[CaseCalculation](), partial(_explain, case, language)
    if reduction := find_open_reduction_hearing(case):
        found += explain("announcement", reduction.intent.calculation, household=reduction.intent.household)
    if (hearing := find_latest_hearing(case)) and (
        hearing.is_open or (hearing.state == "refused" and hearing.intent.sitting)
    ):
        found += explain("announcement", hearing.intent.calculation, hearing.intent.departure)
    if with_decision and (decision := case.get_latest_event(ApplicationDetermined)):
        for latest in list(filter(is_recalculation_by_official, list_recalculations(case)))[-1:]:
            found += explain("recalculation", latest.calculation, household=latest.household)
        found += explain("decision", decision.calculation, decision.departure)
    elif with_decision and (refused := case.get_latest_event(ApplicationRefused)):
        found += explain("decision", refused.calculation)
    return found


def _explain(
    case: Case,
    language: Language,
    basis: CalculationBasis,
    calculation: Calculation | None,
    departure: Departure | None = None,
    household: tuple[Relative, ...] | None = None,
) -> list[CaseCalculation]:
    """Return nothing for an event without a calculation."""
    if calculation is None:
        return []
    explained = CaseCalculation(
        **dict(summarise_calculation(case.procedure, calculation, language)),
        basis=basis,
        departure=departure.reasons.text if departure else None,
        household=[member.name.text or "–" for member in household or ()],
    )
    return [explained]
