"""Derives from a case's events whether its grant is revoked, and the state of the hearing that precedes a revocation.

A revocation is made in the application's newest case, and covers the earlier cases too.
"""

from collections.abc import Container, Iterable
from dataclasses import dataclass
from uuid import UUID

from shared.case.case import Case
from shared.case.disputes.complaint_period import find_contestable_decision, find_decision_event
from shared.case.disputes.complaints import is_money_revoked, list_complaints
from shared.case.disputes.hearing import AnyHearing, HearingState, Objection
from shared.case.disputes.hearing_periods import HearingPeriods, HearingTimes, count_hearing_from_delivery
from shared.case.disputes.stops import find_active_decision_to_stop_benefit
from shared.case.events import CaseEvent
from shared.case.loading import load_case
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import ContractSigned, GrantStopped
from shared.contracts.demands import RepaymentDemanded
from shared.contracts.hearing import ApplicantObjected, HearingWaived, ObjectionAnswer
from shared.contracts.recalculations import ReductionIntended
from shared.contracts.revocations import GrantRevoked, RevocationDropped, RevocationIntended, RevocationNoticeDelivered
from shared.kernel.commands.unit_of_work import UnitOfWork

REVOCATION_DOCUMENT_KIND = "revocation"
GRANT_ANNOUNCEMENT_KIND = "grant-announcement"


class HearingFields(HearingTimes):
    announcement: CaseEvent
    objections: tuple[Objection, ...]
    waiver: HearingWaived | None
    state: HearingState


@dataclass(frozen=True, slots=True)
class GrantHearing(AnyHearing):
    """A hearing about a grant that is already made. Intake records its delivery and can drop it."""

    intent: RevocationIntended | ReductionIntended


@dataclass(frozen=True, slots=True)
class RevocationHearing(GrantHearing):
    """The hearing before a revocation or a demand. Its state is `refused` once that is made, and `granted` if it was dropped."""

    intent: RevocationIntended


def has_revocable_grant(case: Case) -> bool:
    """Return whether the applicant knows of a benefit or a contract that this case or an earlier one still grants."""
    if case.procedure.people or not (case.procedure.gives or case.get_steps_of_kind("sign-contract")):
        return False
    if ended := case.progress.ended:
        held = case.registered.held
        is_held = bool(held and held.is_in_force and not ended.is_annulment)
        is_signed = case.get_latest_event(ContractSigned) and not ended.is_annulment
        return is_held or bool(get_granted_benefit(case) or is_signed)
    decided, decision = find_decision_event(case), find_contestable_decision(case)
    is_told = decided and decided.step and decided.step.outcome == "granted" and decision and decision.told_at
    return bool(is_told) and any(opened.step.kind == "sign-contract" for opened in case.progress.open_steps)


def list_revocations(case: Case) -> list[CaseEvent]:
    """Return the case's `GrantRevoked` events, oldest first. A grant can be revoked again after a satisfied complaint."""
    revocations = (event for event in case.events.values() if isinstance(event.body, GrantRevoked))
    return sorted(revocations, key=lambda event: event.version)


def is_grant_revoked(case: Case) -> bool:
    """Return whether a revocation stands in this case. Of one in a later case, only the stopped money tells."""
    return bool(find_standing_revocation(case)) if case.get_latest_event(GrantRevoked) else is_money_revoked(case)


def find_standing_revocation(case: Case) -> CaseEvent | None:
    """Return the case's latest `GrantRevoked` event, unless a complaint about it was satisfied."""
    if not (revocations := list_revocations(case)):
        return None
    latest = revocations[-1]
    is_quashed = any(c.registered.contested == latest.id and c.outcome == "cancelled" for c in list_complaints(case))
    return None if is_quashed else latest


async def is_revoked_in_chain(work: UnitOfWork, case: Case) -> bool:
    """Return whether a revocation stands in this case or in a later case of the application."""
    while find_standing_revocation(case) is None:
        if (cancellation := find_decision_cancelled_event(case)) is None:
            return False
        if not await work.store.find_existing_stream({f"intake:{cancellation.successor}"}):
            return False  # the successor has not arrived, so no revocation in it has taken effect here
        case = await load_case(work, cancellation.successor)
    return True


def find_revocation_hearing(case: Case) -> RevocationHearing | None:
    """Return the hearing on the latest intended revocation or demand, or None if none was announced."""
    intents = [(e, e.body) for e in case.events.values() if isinstance(e.body, RevocationIntended)]
    if not intents:
        return None
    announcement, intent = max(intents, key=lambda pair: pair[0].version)
    decisions = (e.body for e in case.events.values() if isinstance(e.body, GrantRevoked | RepaymentDemanded))
    answers = next((decision.answers for decision in decisions if decision.announcement == announcement.id), None)
    state: HearingState = "open" if has_revocable_grant(case) and not find_decision_cancelled_event(case) else "lapsed"
    return RevocationHearing(
        intent=intent, **collect_replies_to_announcement(case, announcement, intent, state, answers)
    )


def collect_replies_to_announcement(
    case: Case,
    announcement: CaseEvent,
    intent: RevocationIntended | ReductionIntended,
    state: HearingState,
    answers: Iterable[ObjectionAnswer] | None,
    replaced: Container[UUID] = (),
) -> HearingFields:
    """Return the fields of a hearing on a grant, whose `state` holds unless it was dropped or decided.

    `answers` is None until the decision. The objections to the `replaced` announcements are included.
    """
    events = sorted(case.events.values(), key=lambda event: event.version)
    replies = [event.body for event in events if getattr(event.body, "announcement", None) == announcement.id]
    delivered = next((body for body in reversed(replies) if isinstance(body, RevocationNoticeDelivered)), None)
    periods, by_objection = delivered or intent, {answer.objection: answer for answer in answers or ()}
    is_dropped = any(isinstance(body, RevocationDropped) for body in replies)
    decide_from = periods.reduce_from if isinstance(periods, ReductionIntended) else periods.revoke_from
    stated = HearingPeriods(periods.object_until, decide_from)
    return HearingFields(
        announcement=announcement,
        **count_hearing_from_delivery(case, announcement, periods.told_at, stated, is_stated=delivered is not None),
        objections=tuple(
            Objection(e.id, e.body, by_objection.get(e.id))
            for e in events
            if isinstance(e.body, ApplicantObjected)
            and (e.body.announcement == announcement.id or e.body.announcement in replaced)
        ),
        waiver=next((body for body in replies if isinstance(body, HearingWaived)), None),
        state="refused" if answers is not None else "granted" if is_dropped else state,
    )


def find_open_revocation_hearing(case: Case) -> RevocationHearing | None:
    hearing = find_revocation_hearing(case)
    return hearing if hearing and hearing.is_open else None


def find_stop_with_unclaimed_months(case: Case) -> CaseEvent | None:
    """Return the stop that has spared paid months, until the head announces a revocation or a demand."""
    stop, gives = find_active_decision_to_stop_benefit(case), get_granted_benefit(case)
    if not (gives and stop and isinstance(stop.body, GrantStopped) and stop.body.spares_paid):
        return None
    if not calculate_payment_status(case, gives).kept or find_decision_cancelled_event(case) or is_grant_revoked(case):
        return None
    hearing = find_revocation_hearing(case)
    is_announced = hearing and (hearing.is_open or hearing.announcement.at >= (stop.body.entered_at or stop.at))
    return None if is_announced else stop
