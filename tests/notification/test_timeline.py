"""Tests the timelines of the committed case histories against deadlines calculated by hand from the acts.

Almaty is UTC+6, so a working day ends at 12:30 UTC (18:30 local time).
"""

from datetime import datetime

import pytest

from shared.case.deadlines.completed_steps import (
    CompletedAction,
    TimelineEntry,
    TimelineEventStatus,
    build_timeline,
    list_completed_actions,
)
from shared.case.progress import calculate_progress
from tests.histories.history import load_history
from tests.notification.story import utc

IDEAS = "karaganda-2019/new-business-ideas"
SHYMKENT = "shymkent-2019/innovation-projects"


def completed_actions(name: str) -> list[CompletedAction]:
    case_history = load_history(name)
    return list_completed_actions(
        case_history.edition.procedure,
        case_history.events,
        calculate_progress(case_history.edition.procedure, case_history.events),
    )


def timeline_entries(name: str) -> list[TimelineEntry]:
    case_history = load_history(name)
    return build_timeline(
        case_history.edition.procedure,
        case_history.events,
        calculate_progress(case_history.edition.procedure, case_history.events),
    )


def action_times(name: str) -> list[tuple[str, datetime, datetime, datetime]]:
    return [(a.action.code, a.started_at, a.completed_at, a.due_at) for a in completed_actions(name)]


class TestGrantedCase:
    def test_granted_case_has_eight_actions_with_the_expected_times(self) -> None:
        assert action_times(f"{IDEAS}/granted") == [
            # 20 minutes from the receipt at 10:00
            ("register", utc(11, 25, 4), utc(11, 25, 4, 10), utc(11, 25, 4, 20)),
            # 2 working days from Monday 10:10: Wednesday; complete with the notice that belongs to it
            ("check", utc(11, 25, 4, 10), utc(11, 26, 9, 5), utc(11, 27, 12, 30)),
            ("convene", utc(11, 26, 9), utc(11, 27, 4), utc(11, 27, 12, 30)),
            # 10 working days from Wednesday 27 November; Monday 2 December was off
            ("sitting", utc(11, 27, 4), utc(12, 5, 5, 40), utc(12, 12, 12, 30)),
            ("protocol", utc(12, 5, 5), utc(12, 6, 4), utc(12, 10, 12, 30)),
            ("signing", utc(12, 6, 4), utc(12, 9, 4), utc(12, 9, 12, 30)),
            ("notice", utc(12, 9, 4), utc(12, 9, 9), utc(12, 10, 12, 30)),
            # 10 working days from Monday 9 December; 16 and 17 were holidays
            ("contract", utc(12, 9, 4), utc(12, 12, 6), utc(12, 25, 12, 30)),
        ]

    def test_each_action_names_the_event_that_completed_it(self) -> None:
        assert [a.event for a in completed_actions(f"{IDEAS}/granted")] == [
            "ApplicationRegistered",
            "ApplicantNotified",
            "ApplicationScheduled",
            "ApplicationDecided",
            "ProtocolDrawn",
            "ProtocolApproved",
            "ApplicantNotified",
            "ContractSigned",
        ]

    def test_every_entry_of_a_granted_case_is_in_effect_and_on_time(self) -> None:
        timeline = timeline_entries(f"{IDEAS}/granted")
        assert len(timeline) == 15
        assert {e.standing for e in timeline} == {TimelineEventStatus.STANDS}
        assert not any(e.late for e in timeline)


class TestRefusedCase:
    def test_refused_case_has_registration_and_check_as_completed_actions(self) -> None:
        assert [(a.action.code, a.event) for a in completed_actions(f"{IDEAS}/refused-by-executor")] == [
            ("register", "ApplicationRegistered"),
            ("check", "ApplicantNotified"),
        ]


class TestRefusalOnlyTimeLimit:
    """In Shymkent, §5.3 sets a time limit only for a refusal."""

    def test_admitting_check_is_not_listed_as_a_timed_action(self) -> None:
        codes = [a.action.code for a in completed_actions(f"{SHYMKENT}/granted")]
        assert "check" not in codes
        assert codes[:3] == ["register", "assign", "send"]

    def test_refusing_check_is_listed_as_a_timed_action(self) -> None:
        # 2 working days from the assignment on Monday 11 November 11:00: Wednesday
        assert action_times(f"{SHYMKENT}/refused-by-executor")[-1] == (
            "check",
            utc(11, 11, 5),
            utc(11, 12, 9, 1),
            utc(11, 13, 12, 30),
        )

    def test_timeline_entry_of_an_admission_has_no_deadline(self) -> None:
        [check] = [e for e in timeline_entries(f"{SHYMKENT}/granted") if e.step.code == "check"]
        assert not check.has_deadline
        assert not check.late


class TestMovedAgendaItem:
    def test_timeline_shows_superseded_and_repeated_steps(self) -> None:
        timeline = [(e.event.name, e.standing) for e in timeline_entries(f"{IDEAS}/item-moved")[3:]]
        assert timeline == [
            ("ApplicationScheduled", TimelineEventStatus.FELL),
            ("SittingHeld", TimelineEventStatus.FELL),
            ("ApplicationUnscheduled", TimelineEventStatus.UNDID),
            ("ApplicationScheduled", TimelineEventStatus.STANDS),
            ("SittingHeld", TimelineEventStatus.STANDS),
            ("ApplicationDecided", TimelineEventStatus.STANDS),
        ]

    def test_sitting_action_runs_from_the_first_convening_until_the_vote(self) -> None:
        assert ("sitting", utc(11, 27, 4), utc(12, 10, 5, 30), utc(12, 12, 12, 30)) in action_times(
            f"{IDEAS}/item-moved"
        )


class TestCorrectedProtocol:
    def test_signing_time_limit_runs_from_the_newest_protocol(self) -> None:
        # drawn anew on Monday 9 December 10:00, 1 working day: Tuesday
        assert action_times(f"{IDEAS}/protocol-corrected")[-1] == (
            "signing",
            utc(12, 9, 4),
            utc(12, 10, 4),
            utc(12, 10, 12, 30),
        )

    def test_protocol_action_counts_its_first_completion(self) -> None:
        assert ("protocol", utc(12, 5, 5), utc(12, 6, 4), utc(12, 10, 12, 30)) in action_times(
            f"{IDEAS}/protocol-corrected"
        )

    def test_signatures_on_the_first_protocol_are_superseded(self) -> None:
        timeline = [
            (e.done.part, e.standing)
            for e in timeline_entries(f"{IDEAS}/protocol-corrected")
            if e.step.code == "sign-protocol"
        ]
        assert timeline == [
            ("member-1", TimelineEventStatus.FELL),
            ("member-2", TimelineEventStatus.FELL),
            ("member-3", TimelineEventStatus.STANDS),
            ("member-1", TimelineEventStatus.STANDS),
            ("member-2", TimelineEventStatus.STANDS),
        ]


class TestEventAfterHandOver:
    def test_event_recorded_after_the_hand_over_is_marked_later(self) -> None:
        timeline = timeline_entries(f"{IDEAS}/check-again-after-handover")
        assert [e.standing for e in timeline if e.event.name == "ApplicationRefused"] == [TimelineEventStatus.LATER]


class TestVoteArrivesFirst:
    def test_vote_that_arrives_before_its_sitting_is_marked_waiting(self) -> None:
        case_history = load_history(f"{IDEAS}/vote-came-before-its-sitting")
        arrived = case_history.events[:5]
        timeline = build_timeline(
            case_history.edition.procedure, arrived, calculate_progress(case_history.edition.procedure, arrived)
        )
        assert [e.standing for e in timeline if e.event.name == "ApplicationDecided"] == [TimelineEventStatus.WAITS]


class TestWithdrawalBeforeVote:
    def test_sitting_interrupted_by_a_withdrawal_is_not_complete(self) -> None:
        assert [a.action.code for a in completed_actions(f"{IDEAS}/withdrawn-before-vote")] == [
            "register",
            "check",
            "convene",
        ]


class TestMemberCannotSign:
    def test_signing_action_is_not_complete_without_the_approval(self) -> None:
        assert "signing" not in [a.action.code for a in completed_actions(f"{IDEAS}/member-cannot-sign")]


@pytest.mark.parametrize("branch", ["granted", "item-moved", "protocol-corrected", "vote-corrected"])
def test_timeline_does_not_depend_on_event_order(branch: str) -> None:
    case_history = load_history(f"{IDEAS}/{branch}")
    case_progress = calculate_progress(case_history.edition.procedure, case_history.events)
    forward = (
        build_timeline(case_history.edition.procedure, case_history.events, case_progress),
        list_completed_actions(case_history.edition.procedure, case_history.events, case_progress),
    )
    reversed_events = tuple(reversed(case_history.events))
    assert forward == (
        build_timeline(case_history.edition.procedure, reversed_events, case_progress),
        list_completed_actions(case_history.edition.procedure, reversed_events, case_progress),
    )
