"""Says whether a circumstance stops a chain of benefits, and whether it claims a paid sum back."""

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from shared.case.case import Case
from shared.procedure.benefits import Stop
from shared.procedure.general_law import is_paid_sum_claimed


def find_stop_ground(case: Case, code: str) -> Stop | None:
    return case.procedure.gives.find_benefit_stop_reason_by_code(code) if case.procedure.gives else None


def is_paid_sum_claimed_by(chain: BenefitChain, circumstance: ReasonToStopBenefits) -> bool:
    """Return whether a newly entered ground claims back a one-time sum that was sent before it arose."""
    ground = find_stop_ground(chain.case, circumstance.ground)
    return bool(ground and is_paid_sum_claimed(ground)) and chain.has_sent_one_time_sum_by(circumstance.since)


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
