"""Calculates a running benefit again, from one month until the next recalculation, with changed answers."""

from bisect import bisect_right
from collections.abc import Iterable, Mapping
from datetime import date
from functools import partial
from itertools import groupby

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import collect_covered_months, find_earlier_grants
from services.commission.benefits.entitlement.schedule import (
    add_departing_payments,
    build_answers_missing_error,
    calculate_payments,
    create_recalculator,
    replace_schedule,
    select_payable_months,
)
from services.commission.decisions.recalculation.departures import ends_payments, list_calculated_months
from services.commission.decisions.recalculation.household import carry_answers_over, require_person_in_each_row
from services.commission.decisions.recalculation.refusals import MonthOutsideBenefit
from shared.case.case import Case
from shared.case.entered_answers import AnswersNotValid, require_answers_fit_event
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.payment_status import list_covered_months, list_payment_months
from shared.case.money.recalculations import (
    find_calculation_of_month,
    find_household_of_month,
    find_last_imported_month,
    get_calculation_of_decision,
    list_months_lost_to_late_start,
    list_period_starts,
)
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving
from shared.contracts.intake import Relative
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.answers import CalculatorFactory, check_answers
from shared.procedure.calculation import calculate_grant
from shared.procedure.calculator import list_months_through
from shared.procedure.format import Procedure
from shared.rules.evaluation import Unknown


async def recalculate_from_month(
    work: UnitOfWork,
    case: Case,
    entitlement: Entitlement,
    since: date,
    written: Mapping[str, str] | None,
    household: tuple[Relative, ...],
    until: date = date.max,
    *,
    keeps_stopped_months: bool = False,
) -> tuple[Giving, Calculation]:
    """Return the whole benefit with its new payments, and their calculation. Months from `until` keep their sums.

    A ground of refusal that has come to hold ends those payments. One that the decision had departed from does not.
    A stopped month that another grant has taken loses its sum, unless the caller `keeps_stopped_months`.
    Raises AnswersNotValid, HouseholdDiffersFromRows, MonthOutsideBenefit or one of `CALCULATION_OBSTACLES`.
    """
    gives, definition = entitlement.gives, get_benefit_definition(case.procedure, entitlement.gives)
    used, decided = find_calculation_of_month(case, since), get_calculation_of_decision(case)
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    until = min(month for month in (*list_period_starts(case), until) if month > since)
    last = find_last_imported_month(case) or date.max
    create_calculator = partial(
        create_recalculator,
        case,
        used,
        entered=entered,
        is_month_wanted=lambda month: since <= month < until and month <= last,
    )
    today = case.calendar.to_local_date(work.now)
    answers = (
        carry_answers_over(used.answers, find_household_of_month(case, since), household)
        if written is None
        else _accept_answers(case.procedure, written, create_calculator, today)
    )
    require_person_in_each_row(answers, household)
    calculator = create_calculator(answers)
    starts_on = since if since in list_months_lost_to_late_start(case, gives) else used.starts_on
    calculation = calculate_grant(calculator, gives.what, starts_on)
    if calculation.outcome == "incomplete":
        raise build_answers_missing_error(case, calculation.missing)
    has_ended = ends_payments(calculation, decided)
    payments = [] if has_ended else calculate_payments(case, gives, calculator, starts_on, calculation)
    months = [] if has_ended else calculator.list_payment_months(definition, starts_on)
    if since not in list_payment_months(gives) and (isinstance(months, Unknown) or since not in months):
        raise MonthOutsideBenefit
    covered = collect_covered_months(await find_earlier_grants(work, case, definition, answers, household))
    if keeps_stopped_months:
        covered -= list_covered_months(gives, entitlement.months)
    payable = select_payable_months(case, definition, payments, covered - entitlement.months_covered_by_benefit)
    kept = (payment for payment in gives.schedule or () if not since <= payment.month < until)
    calculation = add_departing_payments(calculation, payments, calculator.figures.values())
    return replace_schedule(gives, [*kept, *payable]), calculation


def list_recalculable_months(case: Case, gives: Giving) -> list[date]:
    """Include the months of the decision that have no payment now, because new answers may give them one."""
    decided = get_calculation_of_decision(case)
    months = {gives.first, *list_payment_months(gives), *list_period_starts(case)[1:]}
    months.update(list_months_lost_to_late_start(case, gives))
    if gives.every:
        calculated = list_calculated_months(case, gives, decided)
        last = max([*months, find_last_imported_month(case) or date.min, *calculated])
        months.update(list_months_through((decided.starts_on or gives.first).replace(day=1), last, gives.every))
    return sorted(months)


def split_into_periods(case: Case, months: Iterable[date]) -> list[list[date]]:
    starts = list_period_starts(case)
    return [list(run) for _, run in groupby(months, key=partial(bisect_right, starts))]


def list_all_answering_steps(procedure: Procedure) -> set[str | None]:
    return {placed.step for placed in procedure.form.fields_by_code.values()} - procedure.obligations_by_code.keys()


def _accept_answers(
    procedure: Procedure, written: Mapping[str, str], create_calculator: CalculatorFactory, today: date
) -> dict[str, str]:
    checked = check_answers(
        procedure, written, create_calculator, steps=list_all_answering_steps(procedure), today=today
    )
    if checked.faults:
        raise AnswersNotValid.from_faults("/answers", checked.faults)
    require_answers_fit_event(checked.answers)
    return checked.answers
