"""Letters to the members of a sitting: who is convened, told of another time, reminded, and told that it is off. Pure.

A letter follows from the sitting's facts alone, and so does its id: nobody is told the same twice.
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
MOVED_TEMPLATE = "convocation-moved"
REMINDER_TEMPLATE = "convocation-reminder"
CANCELLED_TEMPLATE = "convocation-cancelled"
RELEASED_TEMPLATE = "convocation-released"


class SittingEvent(NamedTuple):
    """A fact about a sitting, with its place in the commission's stream."""

    id: UUID
    version: int
    body: SittingScheduled | SittingCancelled


@dataclass(frozen=True, slots=True)
class Letter:
    """What one member is told. `goes_at`: legal time from which it is; `application`: whose procedure gives the words;
    `sequence`: of the calendar's entry."""

    id: UUID
    member: UUID
    template: str
    goes_at: datetime
    starts_at: datetime
    place: str
    application: UUID
    sequence: int


def is_cancellation(template: str) -> bool:
    """Whether it takes a convocation back."""
    return template in (CANCELLED_TEMPLATE, RELEASED_TEMPLATE)


def derive_letters(events: Sequence[SittingEvent], reminder_lead: timedelta) -> list[Letter]:
    """Every letter about a sitting, by its facts up to the first that hasn't come; reminders go out so long `ahead`."""
    contiguous = [event for _, event in takewhile(lambda pair: pair[0] == pair[1].version, enumerate(events, 1))]
    scheduled = [event.body for event in contiguous if isinstance(event.body, SittingScheduled)]
    wording_application = next((application for body in scheduled for application in body.agenda), None)
    if wording_application is None:
        return []
    all_letters: list[Letter] = []
    current_letters: dict[UUID, Letter] = {}
    for event in contiguous:
        for letter in list(_letters_for_event(event, current_letters, wording_application)):
            if previous := current_letters.pop(letter.member, None):
                all_letters += _build_reminder(previous, reminder_lead, until=letter.goes_at)
            if not is_cancellation(letter.template):
                current_letters[letter.member] = letter
            all_letters.append(letter)
    all_letters += [
        reminder for previous in current_letters.values() for reminder in _build_reminder(previous, reminder_lead)
    ]
    return [
        letter
        for letter in all_letters
        if letter.template != REMINDER_TEMPLATE or _has_agenda(scheduled, letter.goes_at)
    ]


def _has_agenda(scheduled: Sequence[SittingScheduled], at: datetime) -> bool:
    """Whether anything was left to decide by then; nobody is reminded to come for nothing."""
    return bool([body for body in scheduled if body.happened_at <= at][-1].agenda)


def _letters_for_event(
    event: SittingEvent, current_letters: dict[UUID, Letter], wording_application: UUID
) -> Iterator[Letter]:
    """What this fact says to whom; to those whose time and place stay it says nothing."""
    match event.body:
        case SittingScheduled() as body:
            for member in body.members:
                previous = current_letters.get(member)
                if previous is None or (previous.starts_at, previous.place) != (body.starts_at, body.place):
                    template = MOVED_TEMPLATE if previous else INVITATION_TEMPLATE
                    fields = body.happened_at, body.starts_at, body.place, wording_application, event.version
                    yield Letter(_letter_id(event.id, member, template), member, template, *fields)
            yield from (
                _build_cancellation(RELEASED_TEMPLATE, event, previous)
                for m, previous in current_letters.items()
                if m not in body.members
            )
        case SittingCancelled():
            yield from (
                _build_cancellation(CANCELLED_TEMPLATE, event, previous) for previous in current_letters.values()
            )


def _build_cancellation(template: str, event: SittingEvent, previous: Letter) -> Letter:
    """It takes back what stood."""
    letter_id = _letter_id(event.id, previous.member, template)
    return replace(previous, id=letter_id, template=template, goes_at=event.body.happened_at, sequence=event.version)


def _build_reminder(previous: Letter, reminder_lead: timedelta, until: datetime | None = None) -> Iterator[Letter]:
    """One for who was convened earlier than that, unless what stood was changed before."""
    at = previous.starts_at - reminder_lead
    if previous.goes_at < at and (until is None or at < until):
        yield replace(
            previous,
            id=_letter_id(previous.id, previous.member, REMINDER_TEMPLATE),
            template=REMINDER_TEMPLATE,
            goes_at=at,
        )


def _letter_id(cause_id: UUID, member: UUID, template: str) -> UUID:
    return uuid5(LETTER_ID_NAMESPACE, f"{cause_id}/{member}/{template}")
