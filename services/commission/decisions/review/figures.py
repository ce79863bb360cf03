"""Finds the months of a benefit whose sums rest on a figure that has been corrected since."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.earlier_grants import (
    find_earlier_grants,
    find_kept_months_with_moved_members,
)
from services.commission.benefits.entitlement.schedule import CALCULATION_OBSTACLES, replace_schedule
from services.commission.decisions.recalculation.calculation import recalculate_from_month, split_into_periods
from services.commission.decisions.recalculation.corrected_index import apply_corrected_index, get_day_of_decision
from services.commission.decisions.recalculation.departures import find_outdated_sums, is_departure_without_payments
from services.commission.decisions.recalculation.refusals import MonthOutsideBenefit
from services.commission.decisions.review.causes import SUM_DIFFERS_TEXT, Cause, CauseKind
from services.commission.decisions.review.left_out import list_months_left_out
from shared.case.case import Case
from shared.case.money.benefit_texts import get_benefit_definition
from shared.case.money.figures import load_entered_reference_amounts
from shared.case.money.payment_status import get_granted_sum_by_month
from shared.case.money.recalculations import (
    find_calculation_of_month,
    find_household_of_month,
    get_calculation_of_decision,
    list_recalculations,
)
from shared.contracts.calculation import CalculatedPayment, Calculation, FigureUsed
from shared.contracts.commission import Giving
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.benefits import MONTHLY_CALCULATION_INDEX_CODE
from shared.procedure.figures import (
    OperatorEnteredReferenceAmounts,
    find_reference_amount,
    get_reference_amount_title,
)


@dataclass(slots=True)
class FigureCheck:
    """`indexations` would bring the benefit to today's figures. They may be applied only if that `only_raises` it."""

    causes: dict[str, Cause] = field(default_factory=dict)
    indexations: list[BenefitRecalculated] = field(default_factory=list)
    only_raises: bool = True

    def add_cause(self, used: FigureUsed, tenge: Decimal, months: Iterable[date]) -> None:
        cause = build_figure_cause("figure-corrected", used, tenge, months)
        self.causes.setdefault(cause.origin, cause).edits.update(cause.edits)

    def add_cause_without_figure(self, month: date, calculated: Decimal | None) -> None:
        """The sum identifies the cause, so a closed review opens again when the sum changes."""
        cause = Cause("figure-corrected", f"sum {calculated}", {}, text=SUM_DIFFERS_TEXT)
        self.causes.setdefault(cause.origin, cause).edits[month] = {}


def build_figure_cause(kind: CauseKind, used: FigureUsed, tenge: Decimal, months: Iterable[date]) -> Cause:
    params = {"figure": get_reference_amount_title(used.code), "old": used.tenge, "new": f"{tenge:.2f}"}
    return Cause(kind, f"{used.code} {used.tenge} {tenge:.2f}", {month: {} for month in months}, params)


def find_changed_figures(used: Calculation, entered: OperatorEnteredReferenceAmounts) -> dict[FigureUsed, Decimal]:
    """Return the calculation's figures that have another value today, with that value."""
    current = {figure: find_reference_amount(figure.code, figure.day, entered) for figure in used.figures}
    return {figure: now.tenge for figure, now in current.items() if now and now.tenge != Decimal(figure.tenge)}


async def check_figures(work: UnitOfWork, case: Case, entitlement: Entitlement, months: Sequence[date]) -> FigureCheck:
    """Skip the months that were left out for another grant, because only an official may grant them."""
    if entitlement.gives.schedule is None:
        return await _check_multiple_of_index(work, case, entitlement.gives, months)
    entered = await load_entered_reference_amounts(work, case.edition.act.code)
    left_out = list_months_left_out(case, entitlement.gives)
    outdated = find_outdated_sums(
        case, entitlement.gives, _list_payments_without_figures(case, entitlement.gives), entered
    )
    check = FigureCheck()
    for period in split_into_periods(case, months):
        changed = {
            month: {} if month in left_out else _find_changed_figures_of_month(case, month, entered) for month in period
        }
        if any(changed.values()) or outdated.keys() & period:
            await _check_period(work, case, entitlement, changed, outdated, check)
    return check


def _list_payments_without_figures(case: Case, gives: Giving) -> list[CalculatedPayment]:
    """Return the final, calculated payments whose figures were not stored. Only their sums can be compared."""
    if get_calculation_of_decision(case).outcome == "grant":
        return []
    final = (payment for payment in gives.schedule or () if not (payment.stated or payment.provisional))
    return [one for one in final if is_departure_without_payments(case, _find_calculation_of_sum(case, one.month))]


async def _check_multiple_of_index(work: UnitOfWork, case: Case, gives: Giving, months: Sequence[date]) -> FigureCheck:
    check = FigureCheck()
    indexed = await apply_corrected_index(work, case, gives)
    if not (indexed and indexed.figure and gives.figure):
        return check
    day = get_day_of_decision(case)
    used = FigureUsed(code=MONTHLY_CALCULATION_INDEX_CODE, day=day, tenge=gives.figure, source=gives.source or "")
    check.add_cause(used, Decimal(indexed.figure), months)
    check.only_raises = Decimal(indexed.sum) > Decimal(gives.sum)
    check.indexations.append(
        BenefitRecalculated(happened_at=work.now, since=gives.first, gives=indexed, is_indexation=True)
    )
    return check


def _find_changed_figures_of_month(
    case: Case, month: date, entered: OperatorEnteredReferenceAmounts
) -> dict[FigureUsed, Decimal]:
    changed = find_changed_figures(_find_calculation_of_sum(case, month), entered)
    return {figure: tenge for figure, tenge in changed.items() if figure.day == month} or changed


def _find_calculation_of_sum(case: Case, month: date) -> Calculation:
    """Return the latest calculation that includes the month. An indexation calculates only some months."""
    of_period = find_calculation_of_month(case, month)
    for change in reversed(list_recalculations(case)):
        latest = change.calculation
        if latest and (latest is of_period or any(payment.month == month for payment in latest.payments_by_formula)):
            return _find_restored_calculation(case, change, month) or latest
    return of_period


def _find_restored_calculation(case: Case, change: BenefitRecalculated, month: date) -> Calculation | None:
    """An undoing may bring back the sum of an earlier calculation."""
    if not (change.undoes and change.gives):
        return None
    restored = next((payment for payment in change.gives.schedule or () if payment.month == month), None)
    calculations = [get_calculation_of_decision(case), *(one.calculation for one in list_recalculations(case))]
    latest_first = [one for one in reversed(calculations) if one]
    sources = [one for one in latest_first if restored in one.payments_by_formula]
    sources += [one for one in latest_first if restored and is_departure_without_payments(case, one)]
    return next(iter(sources), None)


async def _check_period(
    work: UnitOfWork,
    case: Case,
    entitlement: Entitlement,
    changed: dict[date, dict[FigureUsed, Decimal]],
    outdated: dict[date, Decimal | None],
    check: FigureCheck,
) -> None:
    """Provisional figures are left to the indexation, unless the formula fails with their final values."""
    since = min(changed)
    household = find_household_of_month(case, since)
    try:
        gives, calculation = await recalculate_from_month(work, case, entitlement, since, None, household)
    except (*CALCULATION_OBSTACLES, MonthOutsideBenefit):
        check.only_raises = False
        for month, figures in changed.items():
            for figure, tenge in figures.items():
                check.add_cause(figure, tenge, [month])
            if month in outdated and not figures:
                check.add_cause_without_figure(month, outdated[month])
        return
    present = (check.indexations[-1].gives if check.indexations else None) or entitlement.gives
    payments = {payment.month: payment for payment in present.schedule or ()}
    sums = get_granted_sum_by_month(gives)
    provisional = {payment.month for payment in gives.schedule or () if payment.provisional}
    definition = get_benefit_definition(case.procedure, gives)
    grants = await find_earlier_grants(work, case, definition, calculation.answers, household)
    frozen = await find_kept_months_with_moved_members(work, case, entitlement, grants)
    for month, figures in changed.items():
        corrected = [figure for figure in figures if not figure.provisional]
        if month in payments and payments[month].kept:  # Only a final sum replaces it. Earlier releases indexed none.
            corrected = [] if month in provisional | frozen else list(figures)
        may_be_outdated = corrected or (month in outdated and month not in frozen)
        if may_be_outdated and (difference := _find_difference(payments.get(month), sums.get(month, Decimal(0)))):
            check.only_raises &= difference > 0
            payments |= {payment.month: payment for payment in gives.schedule or () if payment.month == month}
            for figure in corrected:
                check.add_cause(figure, figures[figure], [month])
            if not corrected:
                check.add_cause_without_figure(month, outdated[month])
    if (indexed := replace_schedule(present, payments.values())) != present:
        check.indexations.append(
            BenefitRecalculated(
                happened_at=work.now, since=since, gives=indexed, calculation=calculation, is_indexation=True
            )
        )


def _find_difference(payment: CalculatedPayment | None, calculated: Decimal) -> Decimal:
    """A stated sum rests on no figure. A sum that a successor has kept is a minimum."""
    if payment is None:
        return calculated
    difference = calculated - Decimal(payment.sum)
    return Decimal(0) if payment.stated or (payment.kept and difference < 0) else difference
