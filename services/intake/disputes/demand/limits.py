"""What a demand may take, and on which grounds."""

from datetime import date, datetime
from decimal import Decimal

from services.intake.disputes.demand import refusals
from shared.case.case import Case
from shared.case.delivery.guard import require_time_from_delivery_over
from shared.case.money.demands import get_sum_given_back
from shared.case.money.payment_status import calculate_payment_status, find_last_covered_day, get_granted_benefit
from shared.case.money.revocable_sum import calculate_kept_sum
from shared.case.obligations.reviews import ObligationReview
from shared.case.successors import find_grant_replaced_event
from shared.contracts.demands import DemandIntended
from shared.kernel.commands.unit_of_work import UnitOfWork


def calculate_most_to_demand(
    chain: list[Case], review: ObligationReview | None, announced: DemandIntended | None = None
) -> Decimal:
    limits = [calculate_kept_sum(chain)]
    if review and review.uncovered is not None:
        limits.append(review.uncovered)
    if announced:
        returned_since = max(add_up_given_back(chain) - Decimal(announced.given_back), Decimal(0))
        limits.append(Decimal(announced.debt or 0) - returned_since)
    return max(min(limits), Decimal(0))


def add_up_given_back(chain: list[Case]) -> Decimal:
    return sum(map(get_sum_given_back, chain), Decimal(0))


def require_possible_sum(amount: Decimal, most: Decimal, stop_since: date | None) -> None:
    if not stop_since and not (amount and most):
        raise refusals.NothingToDemand
    if amount > most:
        raise refusals.DemandTooLarge(most=f"{most:.2f}")


async def require_breach(work: UnitOfWork, review: ObligationReview | None) -> None:
    """A missing report counts only once the time has run from the delivery of its request."""
    if review is None or not (review.state == "breached" or review.is_overdue(work.now)):
        raise refusals.ObligationNotBreached
    if review.awaits_report:
        require_time_from_delivery_over(review.request, work.now)


def find_days_for_stop(chain: list[Case], review: ObligationReview | None, now: datetime) -> tuple[date, date] | None:
    """Return the first and the last day from which the breach can stop the benefit. A paid one-time sum has none."""
    granted = [
        (one, gives) for one in chain if (gives := get_granted_benefit(one)) and not find_grant_replaced_event(one)
    ]
    if not (review and review.obligation.stop and granted):
        return None
    case, gives = granted[0]
    first, today = map(case.calendar.to_local_date, (case.applied_at, now))
    if gives.every or gives.last:
        return first, min(today, find_last_covered_day(gives))
    return (first, today) if calculate_payment_status(case, gives).due else None
