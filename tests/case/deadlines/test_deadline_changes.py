"""Pauses and extensions of time limits, checked against deadlines calculated by hand."""

from datetime import UTC, datetime
from typing import cast
from uuid import UUID

from hypothesis import given
from hypothesis import strategies as st

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.progress import calculate_progress
from shared.contracts.common import ExtendsTerm, StartsClock, StopsClock
from shared.contracts.intake import ApplicationRegistered
from shared.procedure.editions import load_all_editions
from tests.procedure.builders import EventBuilder, modified_edition

KARAGANDA = "karaganda-2019/new-business-ideas"
PUBLISHED = load_all_editions()[KARAGANDA]


def almaty_time(day: int, hour: int, minute: int = 0) -> datetime:
    """Return the given day and time of September 2019 in Almaty, as UTC."""
    return datetime(2019, 9, day, hour - 6, minute, tzinfo=UTC)


class CaseUnderCheck(EventBuilder):
    """A case registered on Monday 9 September at 10:00. Its check step is open for 2 working days (Karaganda act,
    §5.2).
    """

    def __init__(self) -> None:
        super().__init__()
        self.registered = self.complete_step("intake", "register", at=almaty_time(9, 10))

    def stop_clock(
        self, begin: datetime, until: datetime, source: str = "intake", rests_on: tuple[CaseEvent, ...] = ()
    ) -> CaseEvent:
        dependency_ids = tuple(event.id for event in rests_on)
        return self._append(source, StopsClock(happened_at=begin, until=until, rests_on=dependency_ids))

    def start_clock(self, stopped: CaseEvent, when: datetime) -> CaseEvent:
        return self._append("intake", StartsClock(happened_at=when, stopped_by=stopped.id))

    def extend_time_limit(self, when: datetime, days: int) -> CaseEvent:
        event = ExtendsTerm(
            happened_at=when, action="check", term={"working_days": days}, was_due=almaty_time(11, 18, 30)
        )
        return self._append("intake", event)

    @property
    def case(self) -> Case:
        unread = cast("ApplicationRegistered", None)  # the deadline does not use the registration
        return Case("intake", str(UUID(int=1)), self.events, unread, PUBLISHED)

    def get_deadline(self) -> datetime:
        open_step = self.case.progress.get_open_step("check")
        assert open_step
        deadline = self.case.calculate_deadline(open_step)
        assert deadline
        return deadline.at

    def get_reason_codes(self) -> list[str]:
        open_step = self.case.progress.get_open_step("check")
        assert open_step
        deadline = self.case.calculate_deadline(open_step)
        assert deadline
        return [reason.code for reason in deadline.because]


class TestPausedClock:
    """The clock is paused from Tuesday 10 September 11:00 until Monday 16 September 18:30, unless it is restarted
    earlier.
    """

    def build_paused_case(self) -> tuple[CaseUnderCheck, CaseEvent]:
        history = CaseUnderCheck()
        return history, history.stop_clock(almaty_time(10, 11), almaty_time(16, 18, 30))

    def test_check_is_due_on_wednesday_without_a_pause(self) -> None:
        # Tuesday 10, Wednesday 11
        assert CaseUnderCheck().get_deadline() == almaty_time(11, 18, 30)

    def test_paused_days_are_not_counted(self) -> None:
        # Tuesday 10 to Monday 16 each have paused working time; Tuesday 17, Wednesday 18
        history, _ = self.build_paused_case()
        assert history.get_deadline() == almaty_time(18, 18, 30)
        assert "paused" in history.get_reason_codes()

    def test_reply_restarts_the_clock(self) -> None:
        # started on Thursday 12, 10:00: Friday 13, Monday 16
        history, stopped = self.build_paused_case()
        history.start_clock(stopped, almaty_time(12, 10))
        assert history.get_deadline() == almaty_time(16, 18, 30)

    def test_reply_after_the_pause_ended_changes_nothing(self) -> None:
        history, stopped = self.build_paused_case()
        history.start_clock(stopped, almaty_time(17, 10))
        assert history.get_deadline() == almaty_time(18, 18, 30)

    def test_earlier_of_two_replies_ends_the_pause(self) -> None:
        history, stopped = self.build_paused_case()
        history.start_clock(stopped, almaty_time(13, 10))
        history.start_clock(stopped, almaty_time(12, 10))
        assert history.get_deadline() == almaty_time(16, 18, 30)

    def test_restart_does_not_end_another_pause(self) -> None:
        history, stopped = self.build_paused_case()
        history.stop_clock(almaty_time(11, 9), almaty_time(12, 18, 30))
        history.start_clock(stopped, almaty_time(11, 10))
        # Tuesday 10 to Thursday 12 are paused: Friday 13, Monday 16
        assert history.get_deadline() == almaty_time(16, 18, 30)

    def test_completion_event_states_the_deadline_including_the_pause(self) -> None:
        history, stopped = self.build_paused_case()
        history.start_clock(stopped, almaty_time(12, 10))
        done = history.case.build_step_completion_data("check", outcome="admitted", at=almaty_time(13, 9))
        assert done.due == almaty_time(16, 18, 30)
        assert {"start": "2019-09-10T05:00:00Z", "end": "2019-09-12T04:00:00Z"} in [b.params for b in done.because]


class TestExtendedTimeLimit:
    def test_extended_time_limit_runs_from_the_same_start(self) -> None:
        # 5 working days from Monday 9: Tuesday 10 to Friday 13, Monday 16
        history = CaseUnderCheck()
        history.extend_time_limit(almaty_time(10, 10), 5)
        assert history.get_deadline() == almaty_time(16, 18, 30)
        assert history.get_reason_codes()[:3] == ["counted-from", "term-working-days", "extended"]

    def test_the_last_extension_counts(self) -> None:
        history = CaseUnderCheck()
        history.extend_time_limit(almaty_time(10, 10), 5)
        history.extend_time_limit(almaty_time(10, 12), 4)
        # Friday 13
        assert history.get_deadline() == almaty_time(13, 18, 30)

    def test_pause_also_delays_an_extended_deadline(self) -> None:
        history = CaseUnderCheck()
        history.extend_time_limit(almaty_time(10, 10), 3)
        history.stop_clock(almaty_time(11, 9), almaty_time(11, 18, 30))
        # Tuesday 10, Thursday 12, Friday 13
        assert history.get_deadline() == almaty_time(13, 18, 30)


class TestPauseAfterHandover:
    def test_intake_cannot_pause_the_clock_after_handover(self) -> None:
        history = CaseUnderCheck()
        history.complete_step("intake", "check", "admitted", [history.registered], at=almaty_time(10, 10))
        history.stop_clock(almaty_time(10, 11), almaty_time(16, 18, 30))
        assert history.case.progress.pauses == ()

    def test_pause_depending_on_an_event_before_the_handover_is_ignored(self) -> None:
        history = CaseUnderCheck()
        history.complete_step("intake", "check", "admitted", [history.registered], at=almaty_time(10, 10))
        history.stop_clock(almaty_time(10, 11), almaty_time(16, 18, 30), rests_on=(history.registered,))
        assert history.case.progress.pauses == ()

    def test_intake_can_pause_again_once_custody_returns(self) -> None:
        history = CaseUnderCheck()
        admitted = history.complete_step("intake", "check", "admitted", [history.registered], at=almaty_time(10, 10))
        back = history.complete_step("commission", "convene", rests_on=[admitted], at=almaty_time(10, 12))
        history.stop_clock(almaty_time(10, 13), almaty_time(16, 18, 30), rests_on=(back,))
        assert len(history.case.progress.pauses) == 1

    def test_new_custodian_can_pause_the_clock(self) -> None:
        history = CaseUnderCheck()
        history.complete_step("intake", "check", "admitted", [history.registered], at=almaty_time(10, 10))
        history.stop_clock(almaty_time(10, 11), almaty_time(16, 18, 30), source="commission")
        assert len(history.case.progress.pauses) == 1


class TestPauseEventOrder:
    @given(st.data())
    def test_pauses_do_not_depend_on_event_arrival_order(self, data: st.DataObject) -> None:
        history = CaseUnderCheck()
        stopped = [history.stop_clock(almaty_time(10 + n, 9), almaty_time(10 + n, 18)) for n in range(3)]
        for event in data.draw(st.lists(st.sampled_from(stopped))):
            history.start_clock(event, almaty_time(event.at.day, data.draw(st.integers(9, 20))))
        history.extend_time_limit(almaty_time(10, 10), data.draw(st.integers(3, 9)))
        arrived = data.draw(st.permutations(history.events * 2))
        procedure = history.case.procedure
        assert calculate_progress(procedure, arrived) == calculate_progress(procedure, history.events)


class TestBundledProcedures:
    def test_bundled_procedures_allow_no_corrections_suspension_or_extension(self) -> None:
        for published in load_all_editions().values():
            procedure = published.edition.procedure
            assert (procedure.corrections, procedure.suspension, procedure.extension) == (None, None, None)

    def test_allowing_suspension_changes_the_edition_digest(self) -> None:
        allowed = modified_edition(KARAGANDA, suspension={"role": "head", "assumed": True})
        assert allowed.digest != load_all_editions()[KARAGANDA].digest
