"""Keeps a stop for false data from claiming paid money under the policy `hearing`. The head does that, after a hearing."""

from datetime import date

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.chain_stops import list_months_claimed_from_chain
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.refusals import ClaimNeedsHearing
from services.commission.benefits.entitlement.stop_rules import is_money_claimed_for_false_data
from shared.calendar.deadline import ONE_DAY, add_months
from shared.case.money.payment_status import is_own_month_due
from shared.case.policies import Policy, load_policies
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import find_revocation_rule


async def does_claim_need_hearing(
    work: UnitOfWork, chain: BenefitChain, reason: ReasonToStopBenefits, *, is_claim_asked: bool = False
) -> bool:
    """A person on a list of recipients has no case in which to be heard."""
    case = chain.case
    if case.procedure.people or not is_money_claimed_for_false_data(chain, reason, is_claim_asked=is_claim_asked):
        return False
    is_law_known = find_revocation_rule(case.calendar.to_local_date(work.now)) is not None
    return is_law_known and (await load_policies(work)).is_on(Policy.HEARING, case.registered.provider)


def spare_paid_money(chain: BenefitChain, reason: ReasonToStopBenefits, today: date) -> ReasonToStopBenefits:
    """Date the stop so that it ends only what is unpaid. Raises ClaimNeedsHearing if nothing is."""
    case = chain.case
    newest = chain.entitlements[-1]
    since = today
    if newest.gives.every:
        paid = {month for one in chain.entitlements for month in (*one.balance.received, *one.paid_months)}
        since = add_months(max(paid), 1)
        if is_own_month_due(case, reason.ground, since - ONE_DAY):
            since -= ONE_DAY
    sparing = reason._replace(since=since)
    is_left_unpaid = not (chain.ends_before(reason.ground, since) or chain.was_paid_in_full_by(since))
    if not is_left_unpaid or list_months_claimed_from_chain(chain.entitlements, sparing, case, claims_paid_sum=False):
        raise ClaimNeedsHearing(number=case.registered.number)
    return sparing
