"""A meeting as an iCalendar file (RFC 5545), for one's own calendar: the same event each time, in its newest form."""

from dataclasses import dataclass
from datetime import UTC, datetime
from uuid import UUID

MAX_LINE_BYTES = 75
CONTROL_CHARACTERS = dict.fromkeys((*range(32), 127), " ")
"""Characters that no line may hold."""
TEXT_ESCAPES = str.maketrans({**CONTROL_CHARACTERS, "\\": "\\\\", ";": "\\;", ",": "\\,", "\n": "\\n", "\r": None})
QUOTED_VALUE_ESCAPES = str.maketrans({**CONTROL_CHARACTERS, '"': "'"})


@dataclass(frozen=True, slots=True)
class Meeting:
    """What stands in the file. `sequence`: higher with each change, whoever makes the file. No end is stated: no text says
    how long one sits."""

    id: UUID
    sequence: int
    starts_at: datetime
    place: str
    title: str
    cancelled: bool = False

    @property
    def method(self) -> str:
        """What whoever gets the file is to do with it (RFC 5546)."""
        return "CANCEL" if self.cancelled else "PUBLISH"


def render_ical(meeting: Meeting, now: datetime) -> str:
    """`now`: when the file is made."""
    lines = [
        "BEGIN:VCALENDAR",
        "VERSION:2.0",
        "PRODID:-//Reglament//Sittings//EN",
        f"METHOD:{meeting.method}",
        "BEGIN:VEVENT",
        f"UID:{meeting.id}@reglament",
        f"SEQUENCE:{meeting.sequence}",
        f"DTSTAMP:{_format_instant(now)}",
        f"DTSTART:{_format_instant(meeting.starts_at)}",
        f'ORGANIZER;CN="{meeting.title.translate(QUOTED_VALUE_ESCAPES)}":urn:uuid:{meeting.id}',  # a body has no mailbox
        f"SUMMARY:{_escape_text(meeting.title)}",
        f"LOCATION:{_escape_text(meeting.place)}",
        f"STATUS:{'CANCELLED' if meeting.cancelled else 'CONFIRMED'}",
        "END:VEVENT",
        "END:VCALENDAR",
    ]
    return "".join(f"{_fold_line(line)}\r\n" for line in lines)


def _format_instant(at: datetime) -> str:
    return at.astimezone(UTC).strftime("%Y%m%dT%H%M%SZ")


def _escape_text(value: str) -> str:
    return value.translate(TEXT_ESCAPES)


def _fold_line(line: str) -> str:
    """In pieces of at most 75 octets, each after the first begun by a blank; never within a character."""
    pieces, piece = [], ""
    for character in line:
        if len(f"{piece}{character}".encode()) > MAX_LINE_BYTES:
            pieces.append(piece)
            piece = " "
        piece += character
    return "\r\n".join([*pieces, piece])
