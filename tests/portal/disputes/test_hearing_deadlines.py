"""The work queue shows by when a sitting's refusals must be announced."""

from services.portal.disputes.hearing_deadlines import add_hearing_deadlines


def test_sitting_shows_the_earliest_deadline_of_its_own_cases():
    last_days = {"first": "2026-03-12", "second": "2026-03-10", "of-another-sitting": "2026-03-09"}
    schedules = {case: {"announce_by": day} for case, day in last_days.items()}
    task = add_hearing_deadlines({"applications": ["first", "second", "without-schedule"]}, schedules)
    assert task["refusal_schedule"] == {"announce_by": "2026-03-10"}
