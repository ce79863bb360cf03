"""Gives the applicant a hearing (a chance to object) before a commission's refusal becomes final.

This applies where the commission decides, rather than advises an official. Its vote against is announced to the
applicant as a preliminary decision. The refusal takes effect when the sitting's protocol becomes final, so the protocol
waits for the hearing.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from services.commission.sitting.grounds import does_commission_make_final_decision, is_refusal_ground_missing
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.refusals import (
    ItemsNotAnnounced,
    ItemsNotHeardYet,
    ItemsWithoutGround,
    ItemsWithUnansweredObjections,
)
from services.commission.sitting.model.state import AgendaItem
from shared.case.award import is_sitting_protocol_final
from shared.case.case import Case
from shared.case.delivery.guard import NoticeNotDeliveredYet
from shared.case.disputes.hearing import Hearing, find_latest_hearing
from shared.case.disputes.hearing_guard import (
    build_intended_refusal_event,
    find_end_of_hearing,
    is_hearing_required,
)
from shared.case.eligibility import calculate_for_refusal
from shared.contracts.commission import ApplicationDecided
from shared.contracts.hearing import ObjectionAnswer
from shared.documents.hearing import (
    build_preliminary_decision,
    build_preliminary_decision_storage_path,
    record_refusal_announcement,
)
from shared.documents.issuing import DocumentIssuer, DocumentToStore
from shared.kernel.commands.unit_of_work import UnitOfWork

MAX_CASE_NUMBERS_IN_ERROR = 10
HearingObstacle = Literal["ground", "announcement", "delivery", "period", "answer"]
"""What a commission's refusal still needs before it can become final: a legal ground, an announcement to the applicant,
its delivery, the end of the period for objections, or an answer to an objection.
"""


@dataclass(frozen=True, slots=True)
class RefusalThatBlocksProtocol:
    """A refused application that prevents a sitting's protocol (minutes) from becoming final. `obstacle` says why.

    `number` is the case number. `until` is the end of the period for objections, if that period is the obstacle.
    """

    number: str
    obstacle: HearingObstacle
    until: datetime | None = None


async def issue_preliminary_refusal_decisions(
    work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting, cases: Iterable[Case], at: datetime
) -> None:
    """Issue a preliminary decision to each applicant whom the commission voted to refuse, so that they can object.

    A case is skipped if it needs no hearing at the time `at`, was already announced, or has no refusal ground yet. The
    document comes from the whole commission, so no single official signs it.
    """
    announcements, documents = [], []
    for case in cases:
        item = sitting.items[case.application]
        if (
            item.ground
            and is_hearing_required_before_refusal(item, case, at)
            and find_open_hearing_for_current_vote(case) is None
        ):
            step, reasons = case.get_current_step("decide").code, (item.reasons and item.reasons.text) or ""
            intent = build_intended_refusal_event(case, step, item.ground, reasons, work.now, sitting=sitting.sitting)
            intent = intent.model_copy(update={"calculation": await calculate_for_refusal(work, case, work.now)})
            document = build_preliminary_decision(case, intent, None, issuer.specimens)
            announcements.append((case, intent))
            documents.append(
                DocumentToStore(case.person, document, build_preliminary_decision_storage_path(case, step))
            )
    stored = await issuer.store_documents(work, documents) if documents else []
    for (case, intent), file in zip(announcements, stored, strict=True):
        record_refusal_announcement(work, case, intent, file)


def is_hearing_required_before_refusal(item: AgendaItem, case: Case, at: datetime) -> bool:
    """Return whether the applicant must get a hearing (a chance to object) before this agenda item is finally refused.

    `at` is the time at which the refusal would become final. The result is False if the item was not refused.
    """
    if not (item.is_refused and does_commission_make_final_decision(case)):
        return False
    return not is_sitting_protocol_final(case) and is_hearing_required(case, at)


def is_protocol_final_once_drafted(case: Case) -> bool:
    """Return whether the case's protocol is final as soon as it is drafted, because the procedure has no step to sign it."""
    return not case.get_steps_of_kind("sign-protocol")


def find_open_hearing_for_current_vote(case: Case) -> Hearing | None:
    """Return the applicant's open hearing on a refusal, or None if there is none or the commission has since changed its
    decision.

    A different refusal ground, vote count, score or place in a ranking counts as a change. We assume that reworded
    reasons do not.
    """
    hearing, vote = find_latest_hearing(case), case.standing_vote
    if hearing is None or vote is None or not hearing.is_open or hearing.intent.sitting != vote.sitting:
        return None
    events = sorted(case.events.values(), key=lambda event: event.version)
    votes = [
        e.body for e in events if isinstance(e.body, ApplicationDecided) and e.version < hearing.announcement.version
    ]
    is_same = all(getattr(votes[-1], name) == getattr(vote, name) for name in ("ground", "tally", "points", "place"))
    return hearing if is_same else None


def find_obstacle_to_final_refusal(item: AgendaItem, case: Case, at: datetime) -> RefusalThatBlocksProtocol | None:
    """Return what keeps the refusal of this agenda item from becoming final at the time `at`, or None if nothing does."""
    number, hearing = case.registered.number, find_open_hearing_for_current_vote(case)
    # An earlier release announced refusals without a ground. Naming one would restart a hearing that has begun.
    if hearing is None and is_refusal_ground_missing(item, case, at) and not is_sitting_protocol_final(case):
        return RefusalThatBlocksProtocol(number, "ground")
    if not is_hearing_required_before_refusal(item, case, at):
        return None
    if hearing is None:
        return RefusalThatBlocksProtocol(number, "announcement")
    if (end := find_end_of_hearing(hearing)) is None:
        return RefusalThatBlocksProtocol(number, "delivery")
    if at < end:
        return RefusalThatBlocksProtocol(number, "period", end)
    is_answered = all(objection.id in item.answers for objection in hearing.objections)
    return None if is_answered else RefusalThatBlocksProtocol(number, "answer")


def require_refusal_hearings_completed(sitting: Sitting, cases: Iterable[Case], at: datetime) -> None:
    """Check that every refused applicant has had the required hearing, so that the protocol may become final at `at`.

    Call this before saving the sitting.

    Raises ItemsWithoutGround, ItemsNotAnnounced, NoticeNotDeliveredYet, ItemsNotHeardYet or ItemsWithUnansweredObjections.
    """
    found = [find_obstacle_to_final_refusal(sitting.items[case.application], case, at) for case in cases]
    held = [refusal for refusal in found if refusal]
    if groundless := [refusal for refusal in held if refusal.obstacle == "ground"]:
        raise ItemsWithoutGround(numbers=_join_case_numbers_for_error(groundless))
    if unannounced := [refusal for refusal in held if refusal.obstacle == "announcement"]:
        raise ItemsNotAnnounced(numbers=_join_case_numbers_for_error(unannounced))
    if undelivered := [refusal for refusal in held if refusal.obstacle == "delivery"]:
        raise NoticeNotDeliveredYet(numbers=_join_case_numbers_for_error(undelivered))
    if waiting := [refusal for refusal in held if refusal.until]:
        last = max(refusal.until for refusal in held if refusal.until)
        raise ItemsNotHeardYet(
            numbers=_join_case_numbers_for_error(waiting), refuse_from=sitting.terms.to_local_time(last)
        )
    if held:
        raise ItemsWithUnansweredObjections(numbers=_join_case_numbers_for_error(held))


def _join_case_numbers_for_error(refusals: Sequence[RefusalThatBlocksProtocol]) -> str:
    numbers = [refusal.number for refusal in refusals[:MAX_CASE_NUMBERS_IN_ERROR]]
    return ", ".join([*numbers, "…"] if len(refusals) > MAX_CASE_NUMBERS_IN_ERROR else numbers)


def list_objections_with_answers(sitting: Sitting, item: AgendaItem, case: Case) -> tuple[ObjectionAnswer, ...]:
    """Return the applicant's objections with the commission's answers, for the event that makes a refusal final.

    The result is empty while the sitting's protocol is not final.
    """
    hearing = (
        find_latest_hearing(case) if sitting.drafted_protocol.is_final or is_protocol_final_once_drafted(case) else None
    )
    objections = hearing.objections if hearing and hearing.is_open else ()
    return tuple(ObjectionAnswer(objection=o.id, text=item.answers.get(o.id)) for o in objections)
