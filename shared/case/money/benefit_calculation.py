"""Calculates the amount and number of payments of a cash benefit, or the validity period of a non-cash benefit.

Amounts are exact to 0.01 tenge.
"""

from datetime import date
from decimal import Decimal

from shared.calendar.deadline import ONE_DAY, add_months
from shared.calendar.term import Term
from shared.contracts.commission import Giving, Proposed
from shared.procedure.benefits import (
    MONTHLY_CALCULATION_INDEX_CODE,
    BenefitRules,
)
from shared.procedure.figures import OperatorEnteredReferenceAmounts, get_reference_amount
from shared.procedure.shorthands import calculate_payment_of_count, count_payments


def calculate_benefit(
    gives: BenefitRules,
    proposal: Proposed,
    applied_on: date,
    decided_on: date,
    people: int | None = None,
    entered: OperatorEnteredReferenceAmounts | None = None,
    voted_on: date | None = None,
) -> Giving:
    """Calculate the equal payments of a benefit without a schedule. `people` is the size of a list of recipients, if any.

    Acts state many amounts as multiples of the monthly calculation index (MCI), which changes every year. No act says
    which year's index applies, so we use the index on `decided_on`. That is normally the day of the decision. For a
    list of recipients, it is the day of the occasion, such as a holiday.

    `voted_on` is the day of a commission's vote, if there was one. It fixes the period, so that a decision after New
    Year does not add a year of payments on which nobody voted.
    """
    definition, count = gives.get_benefit(proposal.what), Decimal(proposal.count)
    if definition.valid:
        return _build_non_cash_benefit(proposal, decided_on, definition.valid, definition.renew)
    index = get_reference_amount(MONTHLY_CALCULATION_INDEX_CODE, decided_on, entered) if definition.mci else None
    payment_sum = calculate_payment_of_count(count, index.tenge if index else None)
    payments = count_payments(definition, applied_on, voted_on or decided_on)
    return Giving(
        what=definition.code,
        count=proposal.count,
        figure=f"{index.tenge:.2f}" if index else None,
        source=index.source.en if index else None,
        sum=f"{payment_sum:.2f}",
        payments=payments,
        first=(applied_on if definition.every else decided_on).replace(day=1),
        every=definition.every,
        people=people,
        total=f"{payment_sum * payments * (1 if people is None else people):.2f}",
    )


def _build_non_cash_benefit(proposal: Proposed, first: date, valid: Term, renew: Term | None) -> Giving:
    """Build a non-cash benefit (a right): it is valid from the day `first`, and no money is paid."""
    last = _calculate_non_cash_benefit_expiry(first, valid) - ONE_DAY
    renewable_from = last - (renew.count - 1) * ONE_DAY if renew else None
    return Giving(
        **proposal.model_dump(), sum="0.00", total="0.00", payments=0, first=first, last=last, renew=renewable_from
    )


def _calculate_non_cash_benefit_expiry(first: date, valid: Term) -> date:
    """Return the first day on which a non-cash benefit (a right) is no longer valid.

    For example, one month from 15 January gives 15 February. One month from 31 January gives 1 March, because February
    has no 31st day.
    """
    if valid.days:
        return first + valid.days * ONE_DAY
    same = add_months(first, valid.count)
    return same if same.day == first.day else same + ONE_DAY
