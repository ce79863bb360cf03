"""Ensures that an applicant never receives less because of their own complaint.

If a complaint cancels a decision, the new decision must grant at least as much as the cancelled one. The new decision
is made in a new case, the *successor*. The rule is article 98(6) of the Administrative Procedural and Process-Related
Code.
"""

from decimal import Decimal

from shared.case.case import Case
from shared.case.competition import find_call_for_applications
from shared.case.money.payment_status import ZERO_TENGE, get_granted_benefit
from shared.case.successors import (
    find_last_decision,
    find_revocation_that_closed_contract,
    get_year_that_grant_counts_for,
    is_closed_after_successful_complaint,
)
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import Giving
from shared.contracts.successors import HeldGrant
from shared.refusal import Refused

CASE_OUTCOMES_WITHOUT_CONTRACT = ("declined", "closed")


class RefusalAfterOwnComplaint(Refused):
    """The application cannot be refused, because an applicant's own complaint must not make their result worse.

    The application had been granted in case `number`, whose decision was cancelled after the complaint.
    """

    param_names = ("number",)


class LessThanBefore(Refused):
    """The new decision is rejected, because it grants less money than the decision that a complaint cancelled.

    `least` is the amount in tenge that was granted before.
    """

    param_names = ("least",)


class ShorterThanBefore(Refused):
    """The new decision is rejected, because its benefit ends sooner than under the decision that a complaint cancelled.

    `last` is the last day of the benefit that was granted before.
    """

    param_names = ("last",)


def find_grant_already_awarded_to_applicant(case: Case, *, is_call_limited: bool = False) -> HeldGrant | None:
    """Return what the applicant was granted in this ended case or in earlier cases of the same application, or None.

    A successor case may not give less. That also holds for a grant whose contract was never signed, unless applicants
    compete for the money, which may then have gone to another applicant. The case's edition does not show a limit
    that its call got later, so `is_call_limited` says that.
    """
    earlier, decision, ended = case.registered.held, find_last_decision(case), case.progress.ended
    if ended is None:
        return earlier
    is_granted = bool(decision and decision.step and decision.step.outcome == "granted" and ended.outcome != "refused")
    is_granted |= has_taken_over_grant(case)
    is_unsigned = ended.outcome in CASE_OUTCOMES_WITHOUT_CONTRACT
    if (
        (is_unsigned or not is_granted)
        and (is_call_limited or _do_applicants_compete_for_money(case))
        and not (is_closed_after_successful_complaint(case) or find_revocation_that_closed_contract(case))
    ):
        return earlier.model_copy(update={"sum": earlier.contracted}) if earlier and earlier.is_in_force else None
    if not is_granted or case.procedure.people:
        return earlier
    if decision and (benefit := get_granted_benefit(case)):
        year = get_year_that_grant_counts_for(case, decision.at)
        return HeldGrant(last=benefit.last, year=year) if benefit.last else HeldGrant(sum=benefit.total, year=year)
    amount = case.awarded if case.procedure.awards_sum and case.registered.project.amount else None
    if is_unsigned:
        return (earlier or HeldGrant(is_in_force=False)).model_copy(update={"sum": amount})
    return HeldGrant(sum=amount, contracted=amount)


def _do_applicants_compete_for_money(case: Case) -> bool:
    return bool(case.procedure.scores or ((call := find_call_for_applications(case)) and call.tenge))


def can_be_refused(case: Case) -> bool:
    """A successor of a cancelled grant cannot, unless a recalculation had left nothing of that grant."""
    return not case.registered.held or case.registered.held.sum == ZERO_TENGE


def forbid_refusal_if_granted_before_complaint(case: Case) -> None:
    if not can_be_refused(case):
        raise RefusalAfterOwnComplaint(number=case.registered.predecessors[-1].number)


def require_sum_not_below_cancelled_grant(case: Case, granted: str) -> None:
    """Raise LessThanBefore if `granted` tenge is less than an earlier, cancelled decision granted to this applicant."""
    held = case.registered.held
    if held and held.sum and Decimal(granted) < Decimal(held.sum):
        raise LessThanBefore(least=held.sum)


def require_benefit_not_below_cancelled_grant(case: Case, benefit: Giving) -> None:
    """Raise LessThanBefore or ShorterThanBefore if the benefit is smaller or ends sooner than under the cancelled decision.

    Money and a non-cash right cannot be compared, so neither may replace the other.
    """
    require_sum_not_below_cancelled_grant(case, benefit.total)
    held = case.registered.held
    if held and held.last and (benefit.last is None or benefit.last < held.last):
        raise ShorterThanBefore(last=held.last)


def require_vote_grants_no_less_than_cancelled_decision(case: Case) -> None:
    """Raise RefusalAfterOwnComplaint or LessThanBefore if a commission's vote gives less than the cancelled decision did.

    A negative vote is allowed only if it is advice on a sum of money, because the deciding official can still grant the
    sum. An official cannot grant a benefit against the commission's advice.
    """
    if not case.registered.held or (vote := case.standing_vote) is None or vote.step is None:
        return
    if vote.step.outcome == "granted" and vote.sum:
        require_sum_not_below_cancelled_grant(case, vote.sum)
    elif vote.step.outcome == "refused" and (case.procedure.gives or not case.get_steps_of_kind("determine")):
        forbid_refusal_if_granted_before_complaint(case)
