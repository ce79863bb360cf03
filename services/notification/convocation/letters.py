"""Pure functions that derive the letters to a sitting's members: invitations, changes, reminders and cancellations.

Letters and their ids depend only on the sitting's events, so no member gets the same letter twice.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import takewhile, zip_longest
from typing import NamedTuple
from uuid import UUID, uuid5

from services.notification.convocation.rules import load_sitting_reminder_settings
from shared.contracts.commission import SittingCancelled, SittingScheduled

LETTER_ID_NAMESPACE = UUID("d0d7c2a5-5f6e-5a0e-8b51-8f4d1c9f3b7a")
INVITATION_TEMPLATE = "convocation"
SITTING_RESCHEDULED_TEMPLATE = "convocation-moved"
AGENDA_CHANGED_TEMPLATE = "convocation-agenda"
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
    - `agenda`: the applications on the agenda when the letter is sent, or None if the letter lists no agenda.
    """

    id: UUID
    member: UUID
    template: str
    goes_at: datetime
    starts_at: datetime
    place: str
    application: UUID
    sequence: int
    agenda: tuple[UUID, ...] | None = None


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
    letters = list(_add_agenda_to_reminders(all_letters, scheduled))
    agendas = {event.version: event.body.agenda for event in contiguous if isinstance(event.body, SittingScheduled)}
    for event, following in zip_longest(contiguous, contiguous[1:]):
        letters += _build_agenda_change_letters(event, following, letters, agendas)
    return letters


def _get_announced_agenda(body: SittingScheduled) -> tuple[UUID, ...] | None:
    """Return the applications on the sitting's agenda, or None if the invitation does not announce the agenda."""
    return body.agenda if body.announces_agenda else None


def _add_agenda_to_reminders(
    letters: Sequence[LetterToCommissionMember], scheduled: Sequence[SittingScheduled]
) -> Iterator[LetterToCommissionMember]:
    """Yield the letters, adding to each reminder the agenda as it is when the reminder is sent.

    A reminder is dropped if the sitting's agenda is empty at that time.
    """
    for letter in letters:
        if letter.template != SITTING_REMINDER_TEMPLATE:
            yield letter
        elif (current := [body for body in scheduled if body.happened_at <= letter.goes_at][-1]).agenda:
            yield replace(letter, agenda=_get_announced_agenda(current))


def _build_agenda_change_letters(
    event: SittingEvent,
    following: SittingEvent | None,
    letters: Sequence[LetterToCommissionMember],
    agenda_by_version: Mapping[int, tuple[UUID, ...]],
) -> list[LetterToCommissionMember]:
    """Return a letter about the changed agenda for each member who was last sent a different agenda.

    The letter is delayed until the agenda has stopped changing for a while, unless the sitting would start first. No
    letter is sent once the sitting has begun. Letters from earlier releases list no agenda, so for them the agenda of
    the event that caused the letter is compared.
    """
    body = event.body
    if not (isinstance(body, SittingScheduled) and body.announces_agenda and body.happened_at < body.starts_at):
        return []
    settled_at = body.happened_at + load_sitting_reminder_settings().wait_before_announcing_agenda_change
    at = settled_at if settled_at < body.starts_at else body.happened_at
    if following and following.body.happened_at < at:
        return []
    sent = (letter for letter in letters if letter.goes_at <= at and letter.sequence <= event.version)
    latest = {letter.member: letter for letter in sorted(sent, key=lambda letter: (letter.goes_at, letter.sequence))}
    return [
        replace(
            letter,
            id=_derive_letter_id(event.id, member, AGENDA_CHANGED_TEMPLATE),
            template=AGENDA_CHANGED_TEMPLATE,
            goes_at=at,
            sequence=event.version,
            agenda=body.agenda,
        )
        for member, letter in latest.items()
        if member in body.members
        and body.agenda != (agenda_by_version.get(letter.sequence) if letter.agenda is None else letter.agenda)
    ]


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
                        _derive_letter_id(event.id, member, template),
                        member,
                        template,
                        *fields,
                        _get_announced_agenda(body),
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
    """Build the letter that withdraws the member's previous invitation. It lists no agenda."""
    letter_id = _derive_letter_id(event.id, previous.member, template)
    return replace(
        previous, id=letter_id, template=template, goes_at=event.body.happened_at, sequence=event.version, agenda=None
    )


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
