"""Says whether a circumstance stops a chain of benefits, and whether it claims a paid sum back."""

from datetime import datetime

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from shared.case.case import Case
from shared.procedure.benefits import Stop
from shared.procedure.general_law import (
    find_revocation_rule,
    is_ground_of_revocation,
    is_paid_sum_claimed,
    list_grounds_open_to_claim,
)


def find_stop_ground(case: Case, code: str) -> Stop | None:
    return case.procedure.gives.find_benefit_stop_reason_by_code(code) if case.procedure.gives else None


def list_codes_open_to_claim(case: Case) -> list[str]:
    """Return the grounds on which a stop's request may ask for a paid one-time sum back."""
    return [
        stop.code for stop in list_grounds_open_to_claim(case.procedure.gives.stops if case.procedure.gives else ())
    ]


def is_paid_sum_claimed_by(
    chain: BenefitChain, circumstance: ReasonToStopBenefits, *, is_claim_asked: bool = False
) -> bool:
    """Return whether a newly entered ground claims back a one-time sum that was sent before it arose."""
    ground = find_stop_ground(chain.case, circumstance.ground)
    is_claiming = is_claim_asked or bool(ground and is_paid_sum_claimed(ground))
    return is_claiming and chain.has_sent_one_time_sum_by(circumstance.since)


def does_claim_need_hearing(case: Case, code: str, now: datetime, *, is_claim_asked: bool = False) -> bool:
    """Return whether a stop on this ground must spare paid money, because only the head claims it, after a hearing.

    That concerns false data: the general law's ground of a revocation, and any temporary ground on which the act or the
    executor claims a paid sum. A person on a list of recipients has no case in which to be heard.
    """
    ground = find_stop_ground(case, code)
    if ground is None or ground.for_good or case.procedure.people:
        return False
    if not (is_claim_asked or is_paid_sum_claimed(ground) or is_ground_of_revocation(code)):
        return False
    return find_revocation_rule(case.calendar.to_local_date(now)) is not None


def is_chain_stopped_by(
    chain: BenefitChain, circumstance: ReasonToStopBenefits, *, claims_paid_sum: bool = False
) -> bool:
    """Return whether this circumstance (such as death or moving away) stops the chain's benefits.

    It does not in these situations:

    - The procedure does not list the ground.
    - The benefit is a one-time sum that was paid before the ground arose, unless `claims_paid_sum`. This is assumed.
    - The ground is temporary, and the person applied after it arose. Officials examined that application with the newer
      facts.
    - The benefit ended earlier, or is already stopped for this ground and day.
    - A complaint has cancelled the stop for this ground and day.
    """
    (code, since, _), case = circumstance, chain.case
    if (ground := find_stop_ground(case, code)) is None:
        return False
    if not (ground.for_good or case.procedure.people) and since < case.calendar.to_local_date(case.applied_at):
        return False
    return not (
        (chain.was_paid_in_full_by(since) and not claims_paid_sum)
        or chain.ends_before(code, since)
        or chain.is_stopped_for(code, since)
        or chain.was_stop_quashed(code, since)
    )
