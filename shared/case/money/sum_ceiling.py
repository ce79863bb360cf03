"""Refuses a sum above a procedure's ceiling on the requested sum (`asks`)."""

from decimal import Decimal

from shared.case.answers import create_case_calculator
from shared.case.case import Case
from shared.case.money.figures import load_entered_reference_amounts
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.calculator import Calculator
from shared.refusal import Refused


class SumAboveCeiling(Refused):
    """The requested sum is rejected, because it exceeds the procedure's maximum. `most` is in tenge."""

    status = 422
    param_names = ("most",)


def require_sum_within_ceiling(calculator: Calculator, amount: Decimal, field: str) -> None:
    """Raise SumAboveCeiling for the request's `field`. Raise ReferenceAmountNotSet or CalculationFailed."""
    if asks := calculator.procedure.asks:
        most = calculator.calculate_tenge("asks", asks)
        if isinstance(most, Decimal) and amount > most:
            raise SumAboveCeiling(most=f"{most:.2f}", paragraph=asks.paragraph).attach_to_field(field)


async def require_sum_within_ceiling_of_case(work: UnitOfWork, case: Case, amount: Decimal, field: str) -> None:
    """The ceiling is that of the day on which the person first applied."""
    if asks := case.procedure.asks:
        entered = {} if asks.tenge else await load_entered_reference_amounts(work, case.edition.act.code)
        day = case.calendar.to_local_date(case.applied_at)
        require_sum_within_ceiling(create_case_calculator(case, day, entered), amount, field)
