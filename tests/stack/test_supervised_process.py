"""Unit tests of how the supervisor starts, restarts and stops one child process, on a simulated clock."""

import signal
from dataclasses import dataclass, field

import pytest

from reglament.stack.supervised_process import ProcessPhase, SupervisedProcess


@dataclass
class FakeProcess:
    """A fake process that records the signals it receives."""

    pid: int
    code: int | None = None
    signals: list[signal.Signals] = field(default_factory=list)

    def poll(self) -> int | None:
        return self.code

    def send_signal(self, number: signal.Signals) -> None:
        self.signals.append(number)


@dataclass
class ChildHarness:
    """A supervised child, and every fake process that it has started."""

    once: bool = False
    ready: bool = False
    started: list[FakeProcess] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.child = SupervisedProcess("some", self._spawn, lambda: self.ready, runs_once=self.once)

    def _spawn(self) -> FakeProcess:
        self.started.append(FakeProcess(100 + len(self.started)))
        return self.started[-1]

    def tick_at(self, *instants: float) -> ProcessPhase:
        for instant in instants:
            self.child.advance_process_state(instant)
        return self.child.phase


@pytest.fixture
def ready_child() -> ChildHarness:
    """A child that has been ready since time 0."""
    harness = ChildHarness(ready=True)
    harness.tick_at(0, 0)
    return harness


class TestStartingAChild:
    def test_child_is_started_once_and_polled_until_ready(self) -> None:
        harness = ChildHarness()
        assert harness.tick_at(0, 1, 2) is ProcessPhase.STARTING
        harness.ready = True
        assert harness.tick_at(3) is ProcessPhase.READY
        assert len(harness.started) == 1

    def test_one_shot_child_is_done_after_it_succeeds(self) -> None:
        harness = ChildHarness(once=True)
        harness.tick_at(0)
        harness.started[0].code = 0
        assert harness.tick_at(1, 2, 3) is ProcessPhase.DONE
        assert len(harness.started) == 1

    def test_one_shot_child_is_retried_after_it_fails(self) -> None:
        harness = ChildHarness(once=True)
        harness.tick_at(0)
        harness.started[0].code = 1
        harness.tick_at(1, 1.2)
        assert len(harness.started) == 2


class TestSpawnFailure:
    def test_failed_spawn_is_retried_after_a_delay(self) -> None:
        tries: list[float] = []

        def fail_to_spawn() -> FakeProcess:
            tries.append(1)
            raise OSError

        child = SupervisedProcess("some", fail_to_spawn, lambda: True)
        for instant in (0, 0.05, 0.11):
            child.advance_process_state(instant)
        assert (len(tries), child.phase) == (2, ProcessPhase.WAITING)


class TestChildCrash:
    def test_crashed_child_is_restarted_after_a_tenth_of_a_second(self, ready_child: ChildHarness) -> None:
        ready_child.started[0].code = -9
        ready_child.tick_at(1, 1.05)
        assert len(ready_child.started) == 1
        ready_child.tick_at(1.11)
        assert ready_child.child.pid == 101

    def test_each_further_crash_doubles_the_restart_delay(self, ready_child: ChildHarness) -> None:
        # 0.1, then 0.2, then 0.4 seconds: deaths at 1, 1.2 and 1.5, so the fourth start is due at 1.9.
        for died, due in ((1.0, 1.11), (1.2, 1.41), (1.5, 1.91)):
            ready_child.started[-1].code = -9
            before = len(ready_child.started)
            ready_child.tick_at(died, due - 0.02)
            assert len(ready_child.started) == before
            ready_child.tick_at(due)
            assert len(ready_child.started) == before + 1

    def test_restart_delay_resets_after_a_long_run(self, ready_child: ChildHarness) -> None:
        ready_child.child.failures = 6
        ready_child.started[0].code = -9
        ready_child.tick_at(11, 11.11)
        assert len(ready_child.started) == 2


class TestStoppingAChild:
    def test_sigterm_is_sent_only_after_traffic_has_drained(self, ready_child: ChildHarness) -> None:
        ready_child.child.request_stop(10, restart=False)
        assert ready_child.tick_at(10.1) is ProcessPhase.LEAVING
        assert ready_child.started[0].signals == []
        ready_child.tick_at(10.31)
        assert ready_child.started[0].signals == [signal.SIGTERM]

    def test_child_is_killed_ten_seconds_after_sigterm(self, ready_child: ChildHarness) -> None:
        ready_child.child.request_stop(10, restart=False)
        ready_child.tick_at(10.31, 20.2)
        assert ready_child.started[0].signals == [signal.SIGTERM]
        ready_child.tick_at(20.32)
        assert ready_child.started[0].signals == [signal.SIGTERM, signal.SIGKILL]

    def test_stopped_child_is_not_restarted(self, ready_child: ChildHarness) -> None:
        ready_child.child.request_stop(10, restart=False)
        ready_child.started[0].code = 0
        assert ready_child.tick_at(10.4, 20) is ProcessPhase.DONE
        assert len(ready_child.started) == 1

    def test_requested_restart_is_immediate_and_not_counted_as_a_failure(self, ready_child: ChildHarness) -> None:
        ready_child.child.request_stop(10, restart=True)
        ready_child.started[0].code = 0
        assert ready_child.tick_at(10.4, 10.4, 10.4) is ProcessPhase.READY
        assert ready_child.child.pid == 101
        assert ready_child.child.failures == 0

    def test_restart_request_does_not_revive_a_stopping_child(self, ready_child: ChildHarness) -> None:
        ready_child.child.request_stop(10, restart=False)
        ready_child.child.request_stop(10.1, restart=True)
        ready_child.started[0].code = 0
        assert ready_child.tick_at(10.4, 20) is ProcessPhase.DONE
        assert len(ready_child.started) == 1
