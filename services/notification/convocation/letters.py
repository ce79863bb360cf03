"""Pure functions that derive the letters to a sitting's members: invitations, changes, reminders and cancellations.

Letters and their ids depend only on the sitting's events, so no member gets the same letter twice.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import takewhile
from typing import NamedTuple
from uuid import UUID, uuid5

from shared.contracts.commission import SittingCancelled, SittingScheduled

LETTER_ID_NAMESPACE = UUID("d0d7c2a5-5f6e-5a0e-8b51-8f4d1c9f3b7a")
INVITATION_TEMPLATE = "convocation"
SITTING_RESCHEDULED_TEMPLATE = "convocation-moved"
SITTING_REMINDER_TEMPLATE = "convocation-reminder"
SITTING_CANCELLED_TEMPLATE = "convocation-cancelled"
INVITATION_WITHDRAWN_TEMPLATE = "convocation-released"


class SittingEvent(NamedTuple):
    """An event about a commission's sitting, with its version number in the commission service's event stream."""

    id: UUID
    version: int
    body: SittingScheduled | SittingCancelled


@dataclass(frozen=True, slots=True)
class LetterToCommissionMember:
    """One letter about a sitting, to one member of a commission or council.

    - `goes_at`: when the letter is sent, on the clock used for legal deadlines.
    - `application`: the application whose procedure supplies the letter's text.
    - `sequence`: the version of the iCalendar entry.
    """

    id: UUID
    member: UUID
    template: str
    goes_at: datetime
    starts_at: datetime
    place: str
    application: UUID
    sequence: int


def is_cancellation_template(template: str) -> bool:
    """Return True if a letter with this template withdraws an invitation."""
    return template in (SITTING_CANCELLED_TEMPLATE, INVITATION_WITHDRAWN_TEMPLATE)


def derive_letters_about_sitting(
    events: Sequence[SittingEvent], reminder_lead: timedelta
) -> list[LetterToCommissionMember]:
    """Return all letters to commission members about one sitting.

    If an event version is missing, the later events are ignored. Reminders are sent `reminder_lead` before the sitting
    starts.
    """
    contiguous = [event for _, event in takewhile(lambda pair: pair[0] == pair[1].version, enumerate(events, 1))]
    scheduled = [event.body for event in contiguous if isinstance(event.body, SittingScheduled)]
    wording_application = next((application for body in scheduled for application in body.agenda), None)
    if wording_application is None:
        return []
    all_letters: list[LetterToCommissionMember] = []
    current_letters: dict[UUID, LetterToCommissionMember] = {}
    for event in contiguous:
        for letter in list(_iter_letters_caused_by_event(event, current_letters, wording_application)):
            if previous := current_letters.pop(letter.member, None):
                all_letters += _build_reminder_letter(previous, reminder_lead, until=letter.goes_at)
            if not is_cancellation_template(letter.template):
                current_letters[letter.member] = letter
            all_letters.append(letter)
    all_letters += [
        reminder
        for previous in current_letters.values()
        for reminder in _build_reminder_letter(previous, reminder_lead)
    ]
    return [
        letter
        for letter in all_letters
        if letter.template != SITTING_REMINDER_TEMPLATE or _sitting_has_agenda(scheduled, letter.goes_at)
    ]


def _sitting_has_agenda(scheduled: Sequence[SittingScheduled], at: datetime) -> bool:
    """Return True if the sitting still has an agenda at this time. Members are not reminded of an empty sitting."""
    return bool([body for body in scheduled if body.happened_at <= at][-1].agenda)


def _iter_letters_caused_by_event(
    event: SittingEvent, current_letters: dict[UUID, LetterToCommissionMember], wording_application: UUID
) -> Iterator[LetterToCommissionMember]:
    """Yield the letters to commission members that this event about a sitting causes.

    A member who was already invited for the same time and place gets no new letter.
    """
    match event.body:
        case SittingScheduled() as body:
            for member in body.members:
                previous = current_letters.get(member)
                if previous is None or (previous.starts_at, previous.place) != (body.starts_at, body.place):
                    template = SITTING_RESCHEDULED_TEMPLATE if previous else INVITATION_TEMPLATE
                    fields = body.happened_at, body.starts_at, body.place, wording_application, event.version
                    yield LetterToCommissionMember(
                        _derive_letter_id(event.id, member, template), member, template, *fields
                    )
            yield from (
                _build_cancellation_letter(INVITATION_WITHDRAWN_TEMPLATE, event, previous)
                for m, previous in current_letters.items()
                if m not in body.members
            )
        case SittingCancelled():
            yield from (
                _build_cancellation_letter(SITTING_CANCELLED_TEMPLATE, event, previous)
                for previous in current_letters.values()
            )


def _build_cancellation_letter(
    template: str, event: SittingEvent, previous: LetterToCommissionMember
) -> LetterToCommissionMember:
    """Build the letter that withdraws the member's previous invitation."""
    letter_id = _derive_letter_id(event.id, previous.member, template)
    return replace(previous, id=letter_id, template=template, goes_at=event.body.happened_at, sequence=event.version)


def _build_reminder_letter(
    previous: LetterToCommissionMember, reminder_lead: timedelta, until: datetime | None = None
) -> Iterator[LetterToCommissionMember]:
    """Yield a reminder if the member was invited before the reminder time and the invitation was still valid then."""
    at = previous.starts_at - reminder_lead
    if previous.goes_at < at and (until is None or at < until):
        yield replace(
            previous,
            id=_derive_letter_id(previous.id, previous.member, SITTING_REMINDER_TEMPLATE),
            template=SITTING_REMINDER_TEMPLATE,
            goes_at=at,
        )


def _derive_letter_id(cause_id: UUID, member: UUID, template: str) -> UUID:
    return uuid5(LETTER_ID_NAMESPACE, f"{cause_id}/{member}/{template}")
