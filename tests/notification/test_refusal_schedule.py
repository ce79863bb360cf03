"""The queue says by when a refusal must be announced: three working days before it is due (Code, article 73)."""

import pytest

from services.notification.deadline.refusal_schedule import (
    build_refusal_hearing_schedule,
    build_refusal_schedule_response,
    find_last_time_to_deliver_announcement,
)
from services.notification.queues.tasks import ALWAYS_OPEN
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from tests.notification.case_of_today import CaseOfToday, announce, personal
from tests.support.law_today import build_grant, local_time


def test_last_day_is_known_from_the_first_step_on():
    story, expected = CaseOfToday(), {"announce_by": "2026-03-10", "refusal_due": "2026-03-13T18:30:00+05:00"}
    assert [(row["step"], row["shown"]["refusal_schedule"]) for row in story.build_queue_rows()] == [("send", expected)]
    assert build_refusal_hearing_schedule(story.bring_to_decision().case) == expected
    assert build_refusal_hearing_schedule(story.grant().case) is None


@pytest.mark.parametrize(("received", "last_day"), [("2021-06-18 10:00", None), ("2021-06-21 10:00", "2021-06-28")])
def test_law_of_the_day_of_the_deadline_applies(received, last_day):
    assert (build_refusal_hearing_schedule(CaseOfToday(received=received).case) or {}).get("announce_by") == last_day


def test_body_with_the_last_word_counts_back_from_the_total():
    story = CaseOfToday(build_grant())
    assert build_refusal_hearing_schedule(story.case)["refusal_due"] == "2026-03-04T18:30:00+05:00"
    story.complete("check", "2026-03-02 12:00", "intake", outcome="admitted")
    assert build_refusal_hearing_schedule(story.case) == {
        "announce_by": "2026-04-13",
        "refusal_due": "2026-04-16T18:30:00+05:00",
    }


@pytest.mark.parametrize(("now", "passed"), [("03-10 23:59", False), ("03-11 00:00", True)])
def test_time_applies_when_the_schedule_is_read(now, passed):
    stored = build_refusal_hearing_schedule(CaseOfToday().case)
    assert build_refusal_schedule_response(stored, local_time(f"2026-{now}")).announce_by_passed == passed


def test_objection_and_waiver_are_new_work_and_move_no_deadline():
    story = CaseOfToday().bring_to_decision()
    reply = {"announcement": announce(story, "2026-03-05 15:00").id, "handed_in_through": "cabinet"}
    [announced] = story.build_queue_rows()
    assert announced["shown"]["refusal_schedule"] == {
        "object_until": "2026-03-10T18:30:00+05:00",
        "refuse_from": "2026-03-11T09:00:00+05:00",
        "heard_from": None,
        "objections": 0,
        "waived": False,
    }
    story.add(ApplicantObjected(happened_at=local_time("2026-03-06 09:00"), text=personal("Жоқ"), **reply), "intake")
    [objected] = story.build_queue_rows()
    story.add(HearingWaived(happened_at=local_time("2026-03-06 10:00"), **reply), "intake")
    [waived] = story.build_queue_rows()
    assert announced["came"] < objected["came"] < waived["came"]
    assert announced["opens_at"] == local_time("2026-03-11 09:00")
    assert objected["opens_at"] == waived["opens_at"] == ALWAYS_OPEN
    assert announced["due"] == waived["due"] == local_time("2026-03-13 18:30")
    schedule = waived["shown"]["refusal_schedule"]
    assert (schedule["objections"], schedule["waived"], schedule["refuse_from"]) == (
        1,
        True,
        "2026-03-06T10:00:00+05:00",
    )


def test_refusal_that_waits_for_a_second_hearing_is_escalated():
    story = CaseOfToday().bring_to_decision()
    announce(story, "2026-03-05 15:00")
    announce(story, "2026-03-11 10:00", ground="not-resident")
    assert build_refusal_hearing_schedule(story.case)["refuse_from"] == "2026-03-16T09:00:00+05:00"
    [escalation] = story.run_background_work("2026-03-16 09:00")
    assert (escalation.action, escalation.due) == ("decision", local_time("2026-03-13 18:30"))


def test_announcement_must_be_delivered_on_the_last_day_to_announce():
    story = CaseOfToday().bring_to_decision()
    announce(story, "2026-03-05 15:00")
    assert find_last_time_to_deliver_announcement(story.case) == local_time("2026-03-10 18:30")
