"""Turns a row about a benefit, given help or a contract into the grant that its case records."""

from datetime import date
from decimal import Decimal

from services.intake.cases.takeover import refusals
from services.intake.cases.takeover.drafts import get_day_of_receipt
from services.intake.cases.takeover.rows import BenefitRow, GivenHelpRow, SignedContractRow
from shared.calendar.deadline import add_months
from shared.case.money.benefit_calculation import calculate_benefit
from shared.case.money.payment_status import list_payment_months
from shared.contracts.calculation import CalculatedPayment
from shared.contracts.commission import Giving, Proposed
from shared.contracts.takeover import OldGrant
from shared.procedure.act import RegulationEdition
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS, BenefitDefinition, BenefitRules
from shared.procedure.calculator import Calculator, list_months_through
from shared.procedure.figures import OperatorEnteredReferenceAmounts
from shared.rules.evaluation import Unknown

TIYN = Decimal("0.01")
USUAL_UNPAID_PAST_MONTHS = 2
MAX_MONTHS_FROM_DECISION_TO_FIRST_MONTH = 11
"""In either direction. A larger gap is taken for a mistyped year, unless the application is that old."""


def build_contract_grant(row: SignedContractRow) -> OldGrant:
    return OldGrant(decision_number=row.decision_number, paid=f"{row.paid:.2f}", paid_on=row.paid_on or row.decided_on)


def find_benefit_in_money(gives: BenefitRules | None, code: str) -> BenefitDefinition:
    """Raises BenefitCannotBeTakenOver."""
    definition = gives.find_benefit(code) if gives else None
    if definition is None or definition.valid:
        raise refusals.BenefitCannotBeTakenOver
    return definition


def calculate_most_by_act(
    row: BenefitRow | GivenHelpRow, gives: BenefitRules, entered: OperatorEnteredReferenceAmounts
) -> Giving:
    """Return the largest benefit that the act gave on the row's day. Its sum means nothing for a formula.

    Raises ReferenceAmountNotSet or a row's problem.
    """
    definition = find_benefit_in_money(gives, row.benefit)
    if definition.once_for:
        raise refusals.CalculatedBenefitCannotBeTakenOver
    if definition.every and isinstance(row, GivenHelpRow):
        raise refusals.RecurringBenefitNeedsMonths
    if isinstance(row, BenefitRow) and row.first_month:
        _check_first_month(row, row.first_month.replace(day=1))
    starts_on = (row.first_month if isinstance(row, BenefitRow) else None) or row.received_on or row.decided_on
    proposal = Proposed(what=definition.code, count=f"{definition.max_amount.normalize():f}")
    if definition.until is not None:  # The months are worked out in `build_stated_grant`.
        gives = gives.model_copy(update={"what": (definition.model_copy(update={"until": None, "times": 1}),)})
    return calculate_benefit(gives, proposal, starts_on, row.decided_on, None, entered, max(starts_on, row.decided_on))


def build_stated_grant(
    row: BenefitRow | GivenHelpRow,
    most: Giving,
    edition: RegulationEdition,
    entered: OperatorEnteredReferenceAmounts,
    today: date,
) -> OldGrant:
    """The row's sum stands in for the formula in each month. Raises a row's problem."""
    definition = find_benefit_in_money(edition.procedure.gives, row.benefit)
    calculator = Calculator(edition, {}, max(get_day_of_receipt(row), most.first), row.decided_on, entered)
    months = calculator.list_payment_months(definition, most.first)
    if isinstance(months, Unknown) or not months:
        if not (isinstance(row, BenefitRow) and row.last_month and most.every):
            raise refusals.RowNeedsLastMonth
        months = list_months_through(most.first, max(most.first, row.last_month), most.every)
    grant = build_benefit_grant(row, most.model_copy(update={"payments": len(months)}), today)
    gives = grant.gives
    assert gives
    schedule = tuple(CalculatedPayment(month=month, sum=gives.sum, stated=True) for month in list_payment_months(gives))
    count = gives.count if definition.up_to else most.count
    stated = gives.model_copy(update={"schedule": schedule, "count": count, "figure": None, "source": None})
    return grant.model_copy(update={"gives": stated})


def _check_first_month(row: BenefitRow, first: date) -> None:
    decided = row.decided_on.replace(day=1)
    received = (row.received_on or decided).replace(day=1)
    if first < (earliest := min(received, add_months(decided, -MAX_MONTHS_FROM_DECISION_TO_FIRST_MONTH))):
        raise refusals.RowDayTooEarly(earliest=earliest).attach_to_field("/first_month")
    if first > (latest := add_months(decided, MAX_MONTHS_FROM_DECISION_TO_FIRST_MONTH)):
        raise refusals.RowMonthTooLate(last=f"{latest:%m.%Y}").attach_to_field("/first_month")


def count_unpaid_past_months(grant: OldGrant, today: date) -> int:
    months = list_payment_months(grant.gives) if grant.gives else []
    return sum(month < today.replace(day=1) and month not in grant.paid_months for month in months)


def build_benefit_grant(row: BenefitRow | GivenHelpRow, most: Giving, today: date) -> OldGrant:
    """The row's sum and months count, and `most` supplies the rest. Raises RowDayTooEarly or RowMonthTooLate."""
    months = list_payment_months(most)
    if isinstance(row, GivenHelpRow):
        paid_months, paid_on = months, row.paid_on or row.decided_on
    else:
        months = _limit_months(row, most, months) if most.every else months
        paid_months = _select_paid_months(row, most, months)
        paid_on = min(max([row.decided_on, *paid_months]), today)
    part = row.paid if isinstance(row, GivenHelpRow) else None
    sums = {"sum": f"{row.sum:.2f}", "payments": len(months), "total": f"{row.sum * len(months):.2f}"}
    return OldGrant(
        decision_number=row.decision_number,
        gives=most.model_copy(update=sums | _express_in_units_of_act(row.sum, most)),
        paid=f"{part or row.sum * len(paid_months):.2f}",
        paid_months=tuple(paid_months),
        paid_on=paid_on,
    )


def _require_month_covered(row: BenefitRow, most: Giving, months: list[date], month: date, field: str) -> None:
    if not most.every:
        return
    interval = PAYMENT_INTERVAL_MONTHS[most.every]
    latest = add_months(months[-1], interval - 1)
    if month > latest:
        payments = ((month.year - months[-1].year) * 12 + month.month - months[-1].month) // interval
        raise refusals.RowPeriodTooLong(last=f"{latest:%m.%Y}", sum=f"{row.sum * payments:.2f}").attach_to_field(field)


def _limit_months(row: BenefitRow, most: Giving, months: list[date]) -> list[date]:
    if row.last_month is None:
        return months
    last = row.last_month.replace(day=1)
    if last < months[0]:
        raise refusals.RowDayTooEarly(earliest=months[0]).attach_to_field("/last_month")
    _require_month_covered(row, most, months, last, "/last_month")
    return [month for month in months if month <= last]


def _select_paid_months(row: BenefitRow, most: Giving, months: list[date]) -> list[date]:
    if row.paid_through is None:
        return []
    through = row.paid_through.replace(day=1)
    if through < months[0]:
        raise refusals.RowDayTooEarly(earliest=months[0]).attach_to_field("/paid_through")
    _require_month_covered(row, most, months, through, "/paid_through")
    return [month for month in months if month <= through]


def _express_in_units_of_act(each: Decimal, most: Giving) -> dict[str, str | None]:
    """Keep the index only if the sum is an exact multiple within the act, so that no page shows a false calculation."""
    if most.figure is None:
        return {"count": f"{each.normalize():f}"}
    count = (each / Decimal(most.figure)).quantize(TIYN)
    is_exact = count * Decimal(most.figure) == each <= Decimal(most.sum)
    return {"count": f"{count.normalize():f}", **({} if is_exact else {"figure": None, "source": None})}
