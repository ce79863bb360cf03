"""Checks a grant, or a proposal to a commission, against the conditions that the procedure's rules state."""

from contextlib import suppress
from datetime import datetime

from services.commission.benefits.entitlement.case_benefit import find_first_calculated_month
from services.commission.benefits.entitlement.earlier_grants import collect_covered_months, find_earlier_grants
from services.commission.benefits.entitlement.refusals import (
    BenefitAlreadyGrantedThisYear,
    BenefitDoesNotApply,
    GroundApplies,
)
from services.commission.benefits.entitlement.schedule import add_departing_payments, build_answers_missing_error
from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.case.eligibility import load_calculator
from shared.contracts.calculation import Calculation
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.basics import TrilingualName
from shared.procedure.benefits import BenefitDefinition
from shared.procedure.calculation import (
    CALCULATION_FAILURES,
    calculate_grant,
    check_benefit_condition,
    describe_failed_calculation,
)
from shared.procedure.calculation_summary import describe_ground
from shared.rules.evaluation import Unknown
from shared.texts.languages import LANGUAGES


async def calculate_advice(
    work: UnitOfWork, case: Case, what: str | None, at: datetime, *, may_fail: bool = False
) -> Calculation:
    """Calculate the benefit `what`, or the first that applies, from the first month that no earlier grant covers.

    Raises one of `CALCULATION_FAILURES`, unless it `may_fail`. It is then incomplete.
    """
    gives = case.procedure.gives
    if gives and what is None:
        what = next((benefit.code for benefit in await list_possible_benefits(work, case)), None)
    earlier_grants = await find_earlier_grants(work, case, gives.get_benefit(what)) if gives and what else []
    first = await find_first_calculated_month(work, case, what, collect_covered_months(earlier_grants))
    calculator = await load_calculator(work, case, at)
    with suppress(*CALCULATION_FAILURES if may_fail else ()):
        return calculate_grant(calculator, what, first)
    return describe_failed_calculation(calculator, what, first)


async def complete_advice_for_departure(
    work: UnitOfWork, case: Case, advice: Calculation, benefit: BenefitDefinition, at: datetime, *, is_stated: bool
) -> Calculation:
    """Add the formula's payments, if it has a result. A stated sum rests on none of their figures."""
    calculator = await load_calculator(work, case, at)
    with suppress(*CALCULATION_FAILURES):
        if not isinstance(payments := calculator.calculate_payments(benefit, advice.starts_on), Unknown):
            return add_departing_payments(advice, payments, () if is_stated else calculator.figures.values())
    return advice


async def require_free_month(work: UnitOfWork, case: Case, benefit: BenefitDefinition) -> None:
    """Raise BenefitAlreadyGrantedThisYear if other grants cover somebody until the benefit's end."""
    grants = await find_earlier_grants(work, case, benefit)
    first = await find_first_calculated_month(work, case, benefit.code, collect_covered_months(grants))
    last = next((grant for grant in grants if add_months(first, -1) in grant.covered_months), None)
    if last and (await load_calculator(work, case, work.now)).list_payment_months(benefit, first) == []:
        raise BenefitAlreadyGrantedThisYear(number=last.number, what=benefit.title)


def require_grant_advised(case: Case, calculation: Calculation, benefit: BenefitDefinition | None) -> None:
    """Raise GroundApplies, BenefitDoesNotApply or AnswersMissing."""
    if calculation.grounds:
        grounds = [
            TrilingualName(**{language: describe_ground(case.procedure, code, language) for language in LANGUAGES})
            for code in calculation.grounds
        ]
        raise GroundApplies(grounds=grounds, number=case.registered.number)
    if benefit and calculation.outcome == "refuse":
        raise BenefitDoesNotApply(what=benefit.title, paragraph=benefit.paragraph)
    if calculation.outcome == "incomplete":
        raise build_answers_missing_error(case, calculation.missing)


async def require_benefit_applies(work: UnitOfWork, case: Case, benefit: BenefitDefinition) -> None:
    """Raise BenefitDoesNotApply, AnswersMissing or one of `CALCULATION_FAILURES`."""
    holds = check_benefit_condition(await load_calculator(work, case, work.now), benefit) if benefit.when else True
    if isinstance(holds, Unknown):
        raise build_answers_missing_error(case, holds.missing)
    if not holds:
        raise BenefitDoesNotApply(what=benefit.title, paragraph=benefit.paragraph)


async def list_possible_benefits(work: UnitOfWork, case: Case) -> list[BenefitDefinition]:
    """Return the procedure's benefits without those whose conditions are false."""
    benefits = list(case.procedure.gives.what if case.procedure.gives else ())
    if not any(benefit.when for benefit in benefits):
        return benefits
    calculator, excluded = await load_calculator(work, case, work.now), set()
    for benefit in benefits:
        with suppress(*CALCULATION_FAILURES):
            if check_benefit_condition(calculator, benefit) is False:
                excluded.add(benefit.code)
    return [benefit for benefit in benefits if benefit.code not in excluded]
