"""The iCalendar file of a sitting."""

from dataclasses import replace

from shared.texts.ical import CalendarMeeting, render_ical
from tests.commission.sittings import CONVENED_AT, SITTING, STARTS_AT

# The sitting is on 10 December 2019, 10:00 in Karaganda, six hours ahead; the file is made on the 2nd, 11:00 there.
EXPECTED_ICAL = f"""BEGIN:VCALENDAR
VERSION:2.0
PRODID:-//Reglament//Sittings//EN
METHOD:PUBLISH
BEGIN:VEVENT
UID:{SITTING}@reglament
SEQUENCE:1
DTSTAMP:20191202T050000Z
DTSTART:20191210T040000Z
ORGANIZER;CN="Competition commission":urn:uuid:{str(SITTING)[:28]}
 {str(SITTING)[28:]}
SUMMARY:Competition commission
LOCATION:Karaganda\\, room 3
STATUS:CONFIRMED
END:VEVENT
END:VCALENDAR
"""
MEETING = CalendarMeeting(SITTING, 1, STARTS_AT, "Karaganda, room 3", "Competition commission")


class TestConvenedSittingCalendar:
    def test_calendar_file_has_time_and_place(self) -> None:
        assert render_ical(MEETING, CONVENED_AT) == EXPECTED_ICAL.replace("\n", "\r\n")

    def test_long_names_are_folded_at_75_octets_between_characters(self) -> None:
        title = "Өңірлік үйлестіру кеңесі " * 4
        file = render_ical(replace(MEETING, title=title), CONVENED_AT)
        assert max(len(line.encode()) for line in file.split("\r\n")) <= 75
        assert title.strip() in file.replace("\r\n ", "")


class TestChangedSittingCalendar:
    def test_postponed_sitting_updates_the_same_calendar_event(self) -> None:
        file = render_ical(replace(MEETING, sequence=2, starts_at=STARTS_AT.replace(day=11)), CONVENED_AT)
        assert f"UID:{SITTING}@reglament" in file
        assert "SEQUENCE:2" in file
        assert "DTSTART:20191211T040000Z" in file

    def test_cancelled_sitting_cancels_the_calendar_event(self) -> None:
        file = render_ical(replace(MEETING, cancelled=True), CONVENED_AT)
        assert "METHOD:CANCEL" in file
        assert "STATUS:CANCELLED" in file


def test_control_characters_become_spaces() -> None:
    file = render_ical(replace(MEETING, place="room\x0b3\x07", title='The "big"\ncommission'), CONVENED_AT)
    assert "LOCATION:room 3 \r\n" in file
    assert "CN=\"The 'big' commission\"" in file
