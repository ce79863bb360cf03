"""Keeps a successor from leaving the applicant with less than they had before their complaint (Code, article 98(6))."""

from decimal import Decimal

from shared.case.case import Case
from shared.case.competition import find_call
from shared.case.payment_status import get_granted_benefit
from shared.case.successors import find_last_decision, is_closed_for_successor
from shared.contracts.commission import Giving
from shared.contracts.successors import HeldGrant
from shared.refusal import Refused

OUTCOMES_WITHOUT_CONTRACT = ("declined", "closed")


class RefusalAfterOwnComplaint(Refused):
    """The applicant complained of a grant, the case `number`, so its successor cannot be refused."""

    param_names = ("number",)


class LessThanBefore(Refused):
    """The applicant had been granted `least` tenge before their complaint."""

    param_names = ("least",)


class ShorterThanBefore(Refused):
    """Before their complaint, the applicant had been granted a right that lasts until the day `last`."""

    param_names = ("last",)


def find_held_grant(case: Case) -> HeldGrant | None:
    """Return what the chain of this ended case has granted so far, or None if the applicant holds nothing.

    A grant whose contract was never signed still is the least that the successor may give. The exception is a grant
    that was declined or has lapsed where applicants compete, because it may have gone to another applicant since.
    """
    earlier, decision, ended = case.registered.held, find_last_decision(case), case.progress.ended
    if ended is None:
        return earlier
    is_granted = bool(decision and decision.step and decision.step.outcome == "granted" and ended.outcome != "refused")
    is_unsigned = ended.outcome in OUTCOMES_WITHOUT_CONTRACT
    if (is_unsigned or not is_granted) and _do_applicants_compete(case) and not is_closed_for_successor(case):
        return earlier.model_copy(update={"sum": earlier.contracted}) if earlier and earlier.is_in_force else None
    if not is_granted or case.procedure.people:
        return earlier
    if benefit := get_granted_benefit(case):
        return HeldGrant(last=benefit.last) if benefit.last else HeldGrant(sum=benefit.total)
    amount = case.awarded if case.procedure.awards_sum and case.registered.project.amount else None
    if is_unsigned:
        return (earlier or HeldGrant(is_in_force=False)).model_copy(update={"sum": amount})
    return HeldGrant(sum=amount, contracted=amount)


def _do_applicants_compete(case: Case) -> bool:
    return bool(case.procedure.scores or ((call := find_call(case)) and call.tenge))


def require_refusable(case: Case) -> None:
    """Raise RefusalAfterOwnComplaint if an earlier case of the chain has granted the application."""
    if case.registered.held:
        raise RefusalAfterOwnComplaint(number=case.registered.predecessors[-1].number)


def require_sum_not_less(case: Case, granted: str) -> None:
    """Raise LessThanBefore if an earlier case of the chain has granted more tenge."""
    held = case.registered.held
    if held and held.sum and Decimal(granted) < Decimal(held.sum):
        raise LessThanBefore(least=held.sum)


def require_benefit_not_less(case: Case, benefit: Giving) -> None:
    """Raise LessThanBefore or ShorterThanBefore. Money and a right cannot be compared, so neither replaces the other."""
    require_sum_not_less(case, benefit.total)
    held = case.registered.held
    if held and held.last and (benefit.last is None or benefit.last < held.last):
        raise ShorterThanBefore(last=held.last)


def require_vote_not_worse(case: Case) -> None:
    """Raise RefusalAfterOwnComplaint or LessThanBefore for a body's vote.

    An official may grant a sum against a body's advice, but not a benefit, so only such advice may be negative.
    """
    if not case.registered.held or (vote := case.standing_vote) is None or vote.step is None:
        return
    if vote.step.outcome == "granted" and vote.sum:
        require_sum_not_less(case, vote.sum)
    elif vote.step.outcome == "refused" and (case.procedure.gives or not case.get_steps_of_kind("determine")):
        require_refusable(case)
