"""The rules of one complaint. Its time limits are those of article 91 of the Code and article 25 of the Law.

In May 2026 the 1st, 7th, 11th and 27th are days off, and work ends at 18:30.
"""

from datetime import date
from uuid import uuid4

import pytest
from pydantic import ValidationError

from services.intake.disputes.complaint import refusals
from services.intake.disputes.complaint.commands import ExtendComplaint, RetractComplaintDecision
from services.intake.disputes.complaint.domain import (
    Complaint,
    ComplaintDecision,
    ComplaintFiling,
    calculate_complaint_deadlines,
)
from services.intake.disputes.complaint.schemas import build_complaints_response
from services.intake.disputes.successor.commands import CancelRefusal
from shared.contracts.complaints import ComplaintDecider, ComplaintOutcome
from shared.contracts.personal import Personal
from shared.procedure.general_law import find_complaint_time_limits
from tests.notification.case_of_today import CaseOfToday, build_complaint
from tests.support.law_today import build_hardship, local_time

CALENDAR = build_hardship().edition.provider_calendar
RULE = find_complaint_time_limits(date(2026, 5, 4))
REASON = Personal(person=uuid4(), text="Қосымша тексеру керек")


def file_complaint(received: str = "2026-05-04 10:00") -> Complaint:
    assert RULE
    at = local_time(received)
    filing = ComplaintFiling(
        number="SZK/2026/000001-C1",
        about="decision",
        contested=uuid4(),
        text=REASON,
        scans=(),
        handed_in_through="cabinet",
        received_at=at,
        complain_by=None,
    )
    return Complaint(uuid4(), uuid4(), filing, calculate_complaint_deadlines(at, RULE, CALENDAR), at)


def extend(complaint: Complaint, at: str, until: date | None = None) -> None:
    assert RULE
    complaint.extend(REASON, until, RULE, local_time(at), CALENDAR)


def decide(complaint: Complaint, outcome: ComplaintOutcome, by: ComplaintDecider, at: str = "2026-05-12 10:00") -> None:
    complaint.decide(ComplaintDecision(outcome=outcome, decided_by=by), local_time(at), CALENDAR)


def test_complaint_is_passed_on_in_three_working_days_and_answered_in_five_or_fifteen() -> None:
    assert RULE
    deadlines = calculate_complaint_deadlines(local_time("2026-05-04 10:00"), RULE, CALENDAR)
    assert (deadlines.pass_on_by, deadlines.answer_by) == (
        local_time("2026-05-08 18:30"),
        local_time("2026-05-13 18:30"),
    )
    complaint = file_complaint()
    extend(complaint, "2026-05-06 10:00")
    assert complaint.extended_until == local_time("2026-05-28 18:30")


def test_complaint_is_passed_on_only_once() -> None:
    complaint = file_complaint()
    complaint.pass_on(None, local_time("2026-05-05 10:00"), CALENDAR)
    with pytest.raises(refusals.ComplaintAlreadyPassedOn):
        complaint.pass_on(None, local_time("2026-05-06 10:00"), CALENDAR)


@pytest.mark.parametrize("until", [date(2026, 5, 13), date(2026, 5, 29)])
def test_extension_adds_at_least_a_day_and_at_most_ten_working_days(until: date) -> None:
    complaint = file_complaint()
    with pytest.raises(refusals.ComplaintExtensionOutOfRange):
        extend(complaint, "2026-05-12 10:00", until)
    extend(complaint, "2026-05-12 10:00", date(2026, 5, 20))
    assert complaint.extended_until == local_time("2026-05-20 18:30")


def test_time_is_extended_once_and_not_after_it_has_ended() -> None:
    complaint = file_complaint()
    with pytest.raises(refusals.ComplaintExtendedTooLate):
        extend(complaint, "2026-05-14 09:00")
    extend(complaint, "2026-05-13 18:00", date(2026, 5, 15))
    with pytest.raises(refusals.ComplaintAlreadyExtended):
        extend(complaint, "2026-05-14 09:00")


def test_only_a_court_decides_again_and_never_against_a_satisfied_complaint() -> None:
    complaint = file_complaint()
    decide(complaint, "dismissed", "higher-body")
    with pytest.raises(refusals.ComplaintAlreadyDecided):
        decide(complaint, "cancelled", "provider")
    with pytest.raises(refusals.TimeBeforeComplaint):
        decide(complaint, "cancelled", "court", at="2026-05-08 10:00")
    decide(complaint, "cancelled", "court")
    with pytest.raises(refusals.ComplaintAlreadyDecided):
        decide(complaint, "dismissed", "court")


def test_retracted_decision_leaves_the_complaint_as_it_was_unless_it_was_satisfied() -> None:
    complaint, now = file_complaint(), local_time("2026-05-20 10:00")
    decide(complaint, "dismissed", "higher-body")
    decide(complaint, "dismissed", "court", at="2026-05-19 10:00")
    with pytest.raises(refusals.ComplaintDecisionNotRetractable):
        complaint.retract_decision(1, REASON, now)
    complaint.retract_decision(2, REASON, now)
    complaint.retract_decision(1, REASON, now)
    decide(complaint, "cancelled", "higher-body", at="2026-05-08 10:00")
    with pytest.raises(refusals.ComplaintDecisionNotRetractable):
        complaint.retract_decision(3, REASON, now)


def test_page_and_queue_count_a_deadline_by_the_corrected_calendar() -> None:
    story = CaseOfToday().bring_to_decision().grant()
    story.add(build_complaint("2026-05-04 10:00"), "intake")
    [shown] = build_complaints_response(story.case, (), "en").items
    queued = {row["due"] for row in story.build_queue_rows()}
    assert (shown.pass_on_by, shown.answer_by) == (local_time("2026-05-08 18:30"), local_time("2026-05-13 18:30"))
    assert shown.pass_on_by in queued


@pytest.mark.parametrize("command", [ExtendComplaint, RetractComplaintDecision, CancelRefusal])
def test_reason_of_invisible_characters_is_refused(command: type[ExtendComplaint]) -> None:
    with pytest.raises(ValidationError, match="string_too_short"):
        command(reason="\u200b \u2060\ufeff")
