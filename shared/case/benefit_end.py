"""Calculates when a granted benefit ends, and from when its recipient can apply for it again."""

from datetime import date
from typing import NamedTuple

from shared.calendar.deadline import ONE_DAY
from shared.case.case import Case
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.money.payment_status import calculate_payment_status, find_last_covered_day, get_granted_benefit
from shared.case.successors import get_year_that_grant_counts_for
from shared.contracts.commission import ApplicationDetermined


class BenefitEnd(NamedTuple):
    """`apply_from` is the first day on which a new application can continue the benefit."""

    benefit: str
    last_day: date
    apply_from: date


def calculate_benefit_end(case: Case) -> BenefitEnd | None:
    """Return the end that the decision gave a recurring benefit or a right, even if it was stopped since."""
    gives, rules = get_granted_benefit(case), case.procedure.gives
    determined = case.get_latest_event(ApplicationDetermined)
    if case.is_erased or not (gives and rules and determined):
        return None
    if not (gives.last or gives.every):
        return None
    last_day = find_last_covered_day(gives)
    apply_from = gives.renew or last_day + ONE_DAY
    if rules.once_a_year:
        apply_from = max(apply_from, date(get_year_that_grant_counts_for(case, determined.happened_at) + 1, 1, 1))
    return BenefitEnd(gives.what, last_day, apply_from)


def find_end_of_standing_benefit(case: Case) -> BenefitEnd | None:
    """Return None also for a benefit that is stopped or revoked, whose recipient must not be invited to renew it."""
    end, gives = calculate_benefit_end(case), get_granted_benefit(case)
    if not (end and gives) or calculate_payment_status(case, gives).ground or find_standing_revocation(case):
        return None
    return end
