"""Renders a meeting as an iCalendar file (RFC 5545). Every file for one meeting updates the same calendar entry."""

from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

MAX_ICAL_LINE_BYTES = 75
CONTROL_CHARACTERS_TO_SPACES = dict.fromkeys((*range(32), 127), " ")
"""Maps control characters, which iCalendar lines must not contain, to spaces."""
ICAL_TEXT_ESCAPES = str.maketrans(
    {**CONTROL_CHARACTERS_TO_SPACES, "\\": "\\\\", ";": "\\;", ",": "\\,", "\n": "\\n", "\r": None}
)
ICAL_QUOTED_VALUE_ESCAPES = str.maketrans({**CONTROL_CHARACTERS_TO_SPACES, '"': "'"})


@dataclass(frozen=True, slots=True)
class CalendarMeeting:
    """The data of an iCalendar entry for a commission's sitting.

    `sequence` must increase with each change, whichever service creates the file. There is no end time, because no
    legal act says how long a sitting lasts.
    """

    id: UUID
    sequence: int
    starts_at: datetime
    place: str
    title: str
    cancelled: bool = False

    @property
    def ical_method(self) -> str:
        """The iCalendar method (RFC 5546), which tells the recipient's calendar to add or cancel the entry."""
        return "CANCEL" if self.cancelled else "PUBLISH"


def render_ical(meeting: CalendarMeeting, now: datetime) -> str:
    """Render the meeting as the text of an iCalendar file. `now` is the file's creation time."""
    lines = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Reglament//Sittings//EN",
        f"METHOD:{meeting.ical_method}",
        "BEGIN:VEVENT",
        f"UID:{meeting.id}@reglament",
        f"SEQUENCE:{meeting.sequence}",
        f"DTSTAMP:{_format_instant(now)}",
        f"DTSTART:{_format_instant(meeting.starts_at)}",
        # A body has no e-mail address.
        f'ORGANIZER;CN="{meeting.title.translate(ICAL_QUOTED_VALUE_ESCAPES)}":urn:uuid:{meeting.id}',
        f"SUMMARY:{_escape_text(meeting.title)}",
        f"LOCATION:{_escape_text(meeting.place)}",
        f"STATUS:{'CANCELLED' if meeting.cancelled else 'CONFIRMED'}",
        "END:VEVENT",
        "END:VCALENDAR",
    ]
    return "".join(f"{_fold_ical_line(line)}\r\n" for line in lines)


def _format_instant(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y%m%dT%H%M%SZ")


def _escape_text(value: str) -> str:
    return value.translate(ICAL_TEXT_ESCAPES)


def _fold_ical_line(line: str) -> str:
    """Split a line into pieces of at most 75 bytes, never inside a character. Continuation lines start with a space."""
    pieces, piece = [], ""
    for character in line:
        if len(f"{piece}{character}".encode()) > MAX_ICAL_LINE_BYTES:
            pieces.append(piece)
            piece = " "
        piece += character
    return "\r\n".join([*pieces, piece])
