"""Derives from a case's events the hearing that precedes a reduction of its benefit."""

from dataclasses import dataclass

from shared.case.case import Case
from shared.case.disputes.hearing import HearingState
from shared.case.disputes.revocation import (
    GrantHearing,
    collect_replies_to_announcement,
    find_revocation_hearing,
    find_standing_revocation,
)
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.recalculations import BenefitRecalculated, ReductionIntended
from shared.contracts.revocations import RevocationDropped


@dataclass(frozen=True, slots=True)
class ReductionHearing(GrantHearing):
    """Its state is `refused` once the benefit is recalculated, and `granted` if it was kept as it was."""

    intent: ReductionIntended


def find_reduction_hearing(case: Case) -> ReductionHearing | None:
    """Return the hearing on the latest intended reduction. It inherits the objections that are still unanswered."""
    intents = [(e, e.body) for e in case.events.values() if isinstance(e.body, ReductionIntended)]
    if not intents:
        return None
    announcement, intent = max(intents, key=lambda pair: pair[0].version)
    decisions = [e for e in case.events.values() if isinstance(e.body, BenefitRecalculated) and e.body.announcement]
    dropped = {e.body.announcement for e in case.events.values() if isinstance(e.body, RevocationDropped)}
    endings = (*decisions, *(event for event, _ in intents if event.id in dropped))
    last_ended = max((e.version for e in endings if e.version < announcement.version), default=0)
    replaced = {event.id for event, _ in intents if last_ended < event.version}
    decided = next((e.body for e in decisions if getattr(e.body, "announcement", None) == announcement.id), None)
    is_cancelled = find_decision_cancelled_event(case) and not intent.follows_cancellation
    state: HearingState = "lapsed" if find_standing_revocation(case) or is_cancelled else "open"
    answers = decided.answers if isinstance(decided, BenefitRecalculated) else None
    return ReductionHearing(
        intent=intent, **collect_replies_to_announcement(case, announcement, intent, state, answers, replaced)
    )


def find_open_reduction_hearing(case: Case) -> ReductionHearing | None:
    hearing = find_reduction_hearing(case)
    return hearing if hearing and hearing.is_open else None


def find_hearing_on_grant(case: Case) -> GrantHearing | None:
    """Return the hearing before a revocation or a reduction that matters now.

    That is a revocation's while it is open or stands. Otherwise an open one comes first, and then the later one.
    """
    revocation, reduction = find_revocation_hearing(case), find_reduction_hearing(case)
    if not (revocation and reduction) or revocation.is_open or find_standing_revocation(case):
        return revocation or reduction
    return reduction if reduction.is_open or reduction.announcement.at > revocation.announcement.at else revocation


def find_open_hearing_on_grant(case: Case) -> GrantHearing | None:
    hearing = find_hearing_on_grant(case)
    return hearing if hearing and hearing.is_open else None
