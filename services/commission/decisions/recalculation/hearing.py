"""The hearing that precedes a recalculation which lowers a payment."""

from decimal import Decimal

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.chain_balance import calculate_added_debt
from services.commission.decisions.recalculation import refusals
from services.commission.decisions.recalculation.commands import RecalculateBenefit
from services.commission.decisions.recalculation.facts import (
    Facts,
    apply_edits,
    collect_facts,
    collect_facts_of_month,
    find_edits,
)
from shared.case.case import Case
from shared.case.disputes.hearing_guard import collect_answers, require_end_of_hearing
from shared.case.disputes.hearing_periods import calculate_hearing_periods
from shared.case.disputes.reduction import ReductionHearing, find_open_reduction_hearing
from shared.case.disputes.revocation import find_open_revocation_hearing
from shared.case.money.payment_status import get_granted_sum_by_month, lowers_a_payment
from shared.case.money.recalculations import find_household_of_month
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import Giving
from shared.contracts.recalculations import BenefitRecalculated, ReductionIntended
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.general_law import HearingRule, find_complaint_time_limits, find_hearing_time_limits


async def announce_unheard_reduction(
    work: UnitOfWork, case: Case, before: Giving, change: BenefitRecalculated, command: RecalculateBenefit
) -> bool:
    """Announce the change and return True if it must be heard first.

    Raises ReductionNotAnnounced, ReductionNotHeardYet or ReductionAwaitsRevocation.
    """
    assert change.gives
    if lowers_a_payment(change.gives, before) and find_open_revocation_hearing(case):
        raise refusals.ReductionAwaitsRevocation
    rule = find_hearing_time_limits(case.calendar.to_local_date(work.now))
    if not (rule and lowers_a_payment(change.gives, before)) or await _was_reduction_heard(
        work, case, change.gives, before
    ):
        return False
    if not command.announce:
        raise refusals.ReductionNotAnnounced(before=before.total, total=change.gives.total)
    balances = [entitlement.balance for entitlement in (await load_chain(work, case)).entitlements]
    added_debt = calculate_added_debt(balances, get_granted_sum_by_month(change.gives))
    work.record_integration_event(case.subject, _build_announcement(case, rule, change, added_debt))
    return True


def add_outcome_of_hearing(
    case: Case, before: Giving, change: BenefitRecalculated, command: RecalculateBenefit
) -> BenefitRecalculated:
    """Let the change name the hearing that it decides. Raises ObjectionNotAnswered or UnknownObjection.

    It decides the hearing if it lowers a payment, or if it is for the announced month and answers the objections.
    """
    assert change.gives
    hearing = find_open_reduction_hearing(case)
    is_answered = bool(hearing and command.replies and change.since == hearing.intent.since)
    is_reduction = lowers_a_payment(change.gives, before)
    is_decided = is_answered or is_reduction
    objections = [one for one in (hearing.objections if hearing else ()) if is_decided or one.id in command.replies]
    answers = collect_answers(case, objections, command.replies, is_required=True)
    announcement = hearing.announcement.id if hearing and is_decided else None
    has_remedy = is_reduction and bool(find_complaint_time_limits(case.calendar.to_local_date(change.happened_at)))
    return change.model_copy(
        update={"announcement": announcement, "answers": answers, "explains_complaint": has_remedy}
    )


def apply_announced_change(case: Case, hearing: ReductionHearing) -> Facts:
    """Return the announced month's facts with the announced change, so that a birth entered since then is not lost."""
    intent = hearing.intent
    assert intent.since
    assert intent.calculation
    then = case.copy_with_events(
        event
        for event in case.events.values()
        if not isinstance(event.body, BenefitRecalculated) or event.version < hearing.announcement.version
    )
    household = find_household_of_month(then, intent.since) if intent.household is None else intent.household
    announced = collect_facts(case.procedure.form, intent.calculation.answers, household)
    edits = find_edits(collect_facts_of_month(then, intent.since), announced)
    return apply_edits(collect_facts_of_month(case, intent.since), edits)


async def _was_reduction_heard(work: UnitOfWork, case: Case, gives: Giving, before: Giving) -> bool:
    """Return False if no reduction was announced, or only a smaller one. Raises ReductionNotHeardYet."""
    hearing = find_open_reduction_hearing(case)
    if not (hearing and hearing.intent.gives) or lowers_a_payment(gives, before, hearing.intent.gives):
        return False
    if work.now < (end := require_end_of_hearing(case, hearing)):
        raise refusals.ReductionNotHeardYet(reduce_from=case.format_local_time(end))
    return True


def _build_announcement(
    case: Case, rule: HearingRule, change: BenefitRecalculated, added_debt: Decimal
) -> ReductionIntended:
    assert change.reasons
    periods = calculate_hearing_periods(rule, case.calendar, change.happened_at)
    return ReductionIntended(
        happened_at=change.happened_at,
        since=change.since,
        gives=change.gives,
        calculation=change.calculation,
        household=change.household,
        reasons=change.reasons,
        told_at=change.happened_at,
        object_until=periods.object_until,
        reduce_from=periods.refuse_from,
        follows_cancellation=find_decision_cancelled_event(case) is not None,
        added_debt=f"{added_debt:.2f}" if added_debt else None,
        paper_form=2,
    )
