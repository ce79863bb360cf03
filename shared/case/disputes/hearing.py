"""Derives from a case's events the state of its hearing: the applicant's chance to object before a refusal.

A hearing begins when a refusal is announced. It ends with the step's decision, or lapses without one.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal
from uuid import UUID

from shared.case.award import is_sitting_protocol_final
from shared.case.case import Case
from shared.case.delivery.record import Delivery
from shared.case.disputes.hearing_periods import HearingPeriods, count_hearing_from_delivery
from shared.case.events import CaseEvent
from shared.contracts.hearing import (
    AnnouncementDelivered,
    AnswersObjections,
    ApplicantObjected,
    HearingWaived,
    ObjectionAnswer,
    RefusalIntended,
)

MAX_OBJECTIONS_TO_REFUSAL = 20
"""The maximum number of objections that an applicant can make to the intended refusal in one step."""
HearingState = Literal["open", "refused", "granted", "lapsed"]
"""The state of a hearing, in which the applicant can object before a refusal.

`granted` also covers an application that was admitted after its check. `lapsed` means that the case continued or ended
without a decision on the announced refusal.
"""
VOTE_STEP_KINDS = ("convene", "sit", "decide")
"""The kinds of step that make up a commission's vote.

Undoing such a step cancels the vote, and with it any intended refusal that was announced after the vote.
"""


@dataclass(frozen=True, slots=True)
class Objection:
    """An applicant's objection to an intended refusal, with the id of its event.

    `answer` is None until a refusal is recorded that takes the objection into account.
    """

    id: UUID
    body: ApplicantObjected
    answer: ObjectionAnswer | None

    @property
    def answer_text(self) -> str | None:
        return self.answer.text.text if self.answer and self.answer.text else None


@dataclass(frozen=True, slots=True)
class AnyHearing:
    """The applicant's chance to object before a refusal or a revocation: its latest notice, and the responses to it.

    - `announcement`: the event that announced the refusal.
    - `told_at`: when the applicant was told. If the notice was delivered on paper later, this and both deadlines move.
    - `object_until`: the deadline for objections.
    - `refuse_from`: the earliest time for the refusal.
    - `is_delivery_stated`: whether an official stated `told_at`. Otherwise it is the time of the announcement.
    - `delivery`: how the announcement first reached the applicant, if it has.
    - `refuse_from_delivery`: `refuse_from` as counted from that delivery, by whatever channel.
    - `objections`: those to every announcement for the same step, oldest first, even if the ground has changed since.
    - `waiver`: the waiver of this announcement, if any.
    """

    announcement: CaseEvent
    told_at: datetime
    is_delivery_stated: bool
    object_until: datetime
    refuse_from: datetime
    delivery: Delivery | None
    refuse_from_delivery: datetime | None
    objections: tuple[Objection, ...]
    waiver: HearingWaived | None
    state: HearingState

    @property
    def is_open(self) -> bool:
        return self.state == "open"

    @property
    def has_reply(self) -> bool:
        """Whether the applicant has objected to this very announcement, or waived the hearing."""
        return bool(self.waiver) or any(one.body.announcement == self.announcement.id for one in self.objections)

    @property
    def earliest_refusal_time(self) -> datetime:
        """The first instant at which the office may refuse: `refuse_from`, or earlier if the applicant waived the hearing."""
        return min(self.refuse_from, self.waiver.happened_at) if self.waiver else self.refuse_from

    @property
    def heard_from(self) -> datetime | None:
        """From when the applicant has really had the time to object, or None while the announcement has reached nobody."""
        return self.earliest_refusal_time if self.waiver else self.refuse_from_delivery


@dataclass(frozen=True, slots=True)
class Hearing(AnyHearing):
    """The hearing before a refusal. `intent` is the payload of its announcement."""

    intent: RefusalIntended


def list_refusal_announcements(case: Case) -> list[tuple[CaseEvent, RefusalIntended]]:
    """Return the case's announcements of an intended refusal, oldest first.

    The intake service's announcements come first, because its check of the application precedes every other decision.
    """
    found = [(e, e.body) for e in case.events.values() if isinstance(e.body, RefusalIntended)]
    timely = (pair for pair in found if pair[0] not in case.progress.late_events)
    return sorted(timely, key=lambda pair: (pair[0].source != "intake", pair[0].version))


def find_latest_hearing(case: Case) -> Hearing | None:
    """Return the hearing (the applicant's chance to object) on the latest intended refusal, or None if none was announced."""
    if not (announcements := list_refusal_announcements(case)):
        return None
    announcement, intent = announcements[-1]
    events = sorted(case.events.values(), key=lambda e: e.version)
    later = [e for e in events if e.source == announcement.source and e.version > announcement.version]
    replies = [e.body for e in events if getattr(e.body, "announcement", None) == announcement.id]
    periods = next((body for body in reversed(replies) if isinstance(body, AnnouncementDelivered)), intent)
    same_step = {event.id for event, body in announcements if body.refusing_step == intent.refusing_step}
    state = _find_hearing_state(case, intent, later)
    answers = (
        {}
        if state == "granted"
        else _collect_answers_to_objections([e for e in events if e.source == announcement.source])
    )
    return Hearing(
        announcement=announcement,
        intent=intent,
        **count_hearing_from_delivery(
            case,
            announcement,
            periods.told_at,
            HearingPeriods(periods.object_until, periods.refuse_from),
            is_stated=periods is not intent,
        ),
        objections=tuple(
            Objection(e.id, e.body, answers.get(e.id))
            for e in events
            if isinstance(e.body, ApplicantObjected) and e.body.announcement in same_step
        ),
        waiver=next((body for body in replies if isinstance(body, HearingWaived)), None),
        state=state,
    )


def list_hearing_file_digests(case: Case) -> list[str]:
    """Return the digests of the files attached to the applicant's objections to a refusal and to waivers of the hearing."""
    bodies = (event.body for event in sorted(case.events.values(), key=lambda e: e.version))
    return [digest for body in bodies if isinstance(body, ApplicantObjected | HearingWaived) for digest in body.scans]


def _find_hearing_state(case: Case, intent: RefusalIntended, later: Sequence[CaseEvent]) -> HearingState:
    """Return the state of a hearing on an intended refusal, given the events (`later`) written after its announcement."""
    steps = [event.step for event in later if event.step]
    if any(step.undone and case.procedure.steps[step.step][1].kind in VOTE_STEP_KINDS for step in steps):
        return "lapsed"
    outcomes = [step.outcome for step in steps if step.step == intent.refusing_step]
    if any(outcome != "refused" for outcome in outcomes):
        return "granted"
    if intent.sitting:
        if is_sitting_protocol_final(case):
            return "refused"
    elif outcomes:
        return "refused"
    elif any(after.step == intent.refusing_step for done in case.progress.done for after in done.step.after):
        return "lapsed"  # the decision that was going to be corrected has been told to the applicant
    return "lapsed" if case.progress.ended else "open"


def _collect_answers_to_objections(events: Sequence[CaseEvent]) -> dict[UUID, ObjectionAnswer]:
    """Return the officials' answers to the applicant's objections, keyed by the id of the objection.

    A corrected refusal's answers replace the earlier ones.
    """
    refusals = (event.body for event in events if isinstance(event.body, AnswersObjections))
    return {answer.objection: answer for refusal in refusals for answer in refusal.answers}
