"""The hearing where a body has the last word: its vote against is the preliminary decision.

The refusal itself is made when the protocol becomes final, so that is what has to wait for the applicant.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from services.commission.sitting.domain import Sitting
from services.commission.sitting.grounds import has_body_last_word, is_ground_missing
from services.commission.sitting.refusals import (
    ItemsNotAnnounced,
    ItemsNotHeardYet,
    ItemsWithoutGround,
    ItemsWithUnansweredObjections,
)
from services.commission.sitting.state import AgendaItem
from shared.case.award import is_protocol_final
from shared.case.case import Case
from shared.case.hearing import Hearing, find_hearing
from shared.case.hearing_guard import build_refusal_intent, load_is_hearing_required
from shared.contracts.commission import ApplicationDecided
from shared.contracts.hearing import ObjectionAnswer
from shared.documents.hearing import (
    build_preliminary_decision,
    build_preliminary_decision_location,
    record_announcement,
)
from shared.documents.issuing import DocumentIssuer, DocumentToStore
from shared.kernel.commands.unit_of_work import UnitOfWork

MAX_NUMBERS_IN_ERROR = 10
HearingObstacle = Literal["ground", "announcement", "period", "answer"]
"""What a refusal waits for: its ground, its announcement, the end of the applicant's time, or the answer to an objection."""


@dataclass(frozen=True, slots=True)
class HeldRefusal:
    """A refused item that keeps the protocol from becoming final. `until` is set if it waits for the `period`."""

    number: str
    obstacle: HearingObstacle
    until: datetime | None = None


async def announce_refusals(
    work: UnitOfWork, issuer: DocumentIssuer, sitting: Sitting, cases: Iterable[Case], at: datetime
) -> None:
    """Issue the preliminary decision for each vote against that needs a hearing at `at` and was not announced yet.

    The document is the body's, so no single official signs it. A vote is not announced until it names its ground.
    """
    announcements, documents = [], []
    for case in cases:
        item = sitting.items[case.application]
        if item.ground and await does_item_need_hearing(work, item, case, at) and find_hearing_of_vote(case) is None:
            step, reasons = case.get_current_step("decide").code, (item.reasons and item.reasons.text) or ""
            intent = build_refusal_intent(case, step, item.ground, reasons, work.now, sitting=sitting.sitting)
            document = build_preliminary_decision(case, intent, None, issuer.specimens)
            announcements.append((case, intent))
            documents.append(DocumentToStore(case.person, document, build_preliminary_decision_location(case, step)))
    stored = await issuer.store_documents(work, documents) if documents else []
    for (case, intent), file in zip(announcements, stored, strict=True):
        record_announcement(work, case, intent, file)


async def does_item_need_hearing(work: UnitOfWork, item: AgendaItem, case: Case, at: datetime) -> bool:
    """Return whether the item is a refusal that is not final yet, and that needs a hearing to become final at `at`."""
    if not (item.is_refused and has_body_last_word(case)):
        return False
    return not is_protocol_final(case) and await load_is_hearing_required(work, case, at)


def is_final_once_drafted(case: Case) -> bool:
    """Return whether nobody signs the case's protocol in the system, so that drafting it makes the refusal."""
    return not case.get_steps_of_kind("sign-protocol")


def find_hearing_of_vote(case: Case) -> Hearing | None:
    """Return the open hearing, if it announced the vote that stands now.

    Another ground, count or place in a ranking is another decision. Reworded reasons are not (assumed).
    """
    hearing, vote = find_hearing(case), case.standing_vote
    if hearing is None or vote is None or not hearing.is_open or hearing.intent.sitting != vote.sitting:
        return None
    events = sorted(case.events.values(), key=lambda event: event.version)
    votes = [
        e.body for e in events if isinstance(e.body, ApplicationDecided) and e.version < hearing.announcement.version
    ]
    is_same = all(getattr(votes[-1], name) == getattr(vote, name) for name in ("ground", "tally", "points", "place"))
    return hearing if is_same else None


async def find_held_refusal(work: UnitOfWork, item: AgendaItem, case: Case, at: datetime) -> HeldRefusal | None:
    """Return why this item cannot become final at `at`, or None if nothing holds it."""
    number, hearing = case.registered.number, find_hearing_of_vote(case)
    # An earlier release announced refusals without a ground. Naming one would restart a hearing that has begun.
    if hearing is None and await is_ground_missing(work, item, case, at) and not is_protocol_final(case):
        return HeldRefusal(number, "ground")
    if not await does_item_need_hearing(work, item, case, at):
        return None
    if hearing is None:
        return HeldRefusal(number, "announcement")
    if at < hearing.heard_at:
        return HeldRefusal(number, "period", hearing.heard_at)
    is_answered = all(objection.id in item.answers for objection in hearing.objections)
    return None if is_answered else HeldRefusal(number, "answer")


async def require_applicants_heard(work: UnitOfWork, sitting: Sitting, cases: Iterable[Case], at: datetime) -> None:
    """Check that the protocol may become final at `at`. Call it before the sitting is saved.

    Raises ItemsWithoutGround, ItemsNotAnnounced, ItemsNotHeardYet or ItemsWithUnansweredObjections.
    """
    found = [await find_held_refusal(work, sitting.items[case.application], case, at) for case in cases]
    held = [refusal for refusal in found if refusal]
    if groundless := [refusal for refusal in held if refusal.obstacle == "ground"]:
        raise ItemsWithoutGround(numbers=_join_numbers(groundless))
    if unannounced := [refusal for refusal in held if refusal.obstacle == "announcement"]:
        raise ItemsNotAnnounced(numbers=_join_numbers(unannounced))
    if waiting := [refusal for refusal in held if refusal.until]:
        last = max(refusal.until for refusal in held if refusal.until)
        raise ItemsNotHeardYet(numbers=_join_numbers(waiting), refuse_from=sitting.terms.to_local_time(last))
    if held:
        raise ItemsWithUnansweredObjections(numbers=_join_numbers(held))


def _join_numbers(refusals: Sequence[HeldRefusal]) -> str:
    numbers = [refusal.number for refusal in refusals[:MAX_NUMBERS_IN_ERROR]]
    return ", ".join([*numbers, "…"] if len(refusals) > MAX_NUMBERS_IN_ERROR else numbers)


def list_objection_answers(sitting: Sitting, item: AgendaItem, case: Case) -> tuple[ObjectionAnswer, ...]:
    """Return the objections that the item's refusal saw, with their answers, if the protocol is just becoming final."""
    hearing = find_hearing(case) if sitting.drafted_protocol.is_final or is_final_once_drafted(case) else None
    objections = hearing.objections if hearing and hearing.is_open else ()
    return tuple(ObjectionAnswer(objection=o.id, text=item.answers.get(o.id)) for o in objections)
