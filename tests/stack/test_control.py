"""Tests of the state and request files through which the CLI and the supervisor communicate."""

import os
import signal
import subprocess
from pathlib import Path

import pytest

from reglament.stack.control import (
    SUPERVISOR_REQUESTS_FOLDER,
    ProcessStatus,
    StackNotRunning,
    StackState,
    SupervisorRequest,
    claim_data_folder_for_supervisor,
    create_initial_stack_state,
    get_process_start_time,
    pop_supervisor_requests,
    read_stack_state,
    send_supervisor_request,
    stop_stack,
    write_stack_state,
)


@pytest.fixture
def running_state(tmp_path: Path) -> StackState:
    """The saved state of a live supervisor, which is the test process itself."""
    row = ProcessStatus("intake-api-1", "intake", "api", 4711, 18001, ready=True)
    state = StackState(os.getpid(), get_process_start_time(os.getpid()) or 0, "http://127.0.0.1:8000", [row])
    write_stack_state(tmp_path, state)
    return state


class TestWhenASupervisorRuns:
    def test_saved_stack_state_can_be_read_back(self, running_state: StackState, tmp_path: Path) -> None:
        assert read_stack_state(tmp_path) == running_state

    def test_requests_are_taken_in_order_and_once(self, running_state: StackState, tmp_path: Path) -> None:
        first, second = (
            SupervisorRequest(do="scale", name="intake-api", count=2),
            SupervisorRequest(do="restart", name="front", pid=7),
        )
        send_supervisor_request(tmp_path, first)
        send_supervisor_request(tmp_path, second)
        assert list(pop_supervisor_requests(tmp_path)) == [first, second]
        assert list(pop_supervisor_requests(tmp_path)) == []

    def test_invalid_request_is_skipped(self, running_state: StackState, tmp_path: Path) -> None:
        (tmp_path / SUPERVISOR_REQUESTS_FOLDER).mkdir()
        (tmp_path / SUPERVISOR_REQUESTS_FOLDER / "0.json").write_text('{"do": "explode", "name": "front"}')
        send_supervisor_request(tmp_path, SupervisorRequest(do="scale", name="intake-api", count=0))
        assert [r.do for r in pop_supervisor_requests(tmp_path)] == ["scale"]

    def test_second_supervisor_cannot_overwrite_the_saved_state(
        self, running_state: StackState, tmp_path: Path
    ) -> None:
        assert not claim_data_folder_for_supervisor(tmp_path, create_initial_stack_state("http://127.0.0.1:9000"))
        assert read_stack_state(tmp_path) == running_state


class TestStartingSupervisor:
    def test_starting_supervisor_is_recorded_without_processes(self, tmp_path: Path) -> None:
        assert claim_data_folder_for_supervisor(tmp_path, create_initial_stack_state("http://127.0.0.1:8000"))
        assert (read_stack_state(tmp_path).supervisor, read_stack_state(tmp_path).processes) == (os.getpid(), [])


class TestWithoutSupervisor:
    def test_reading_the_state_raises_if_no_supervisor_runs(self, tmp_path: Path) -> None:
        with pytest.raises(StackNotRunning, match="reglament stack"):
            read_stack_state(tmp_path)

    def test_state_left_by_a_killed_supervisor_is_ignored(self, running_state: StackState, tmp_path: Path) -> None:
        # Its pid has been reused by a process that started later.
        write_stack_state(
            tmp_path,
            StackState(running_state.supervisor, running_state.begun - 1, running_state.url, running_state.processes),
        )
        with pytest.raises(StackNotRunning, match="killed"):
            read_stack_state(tmp_path)


def test_stopping_names_a_process_that_outlives_the_supervisor(tmp_path: Path) -> None:
    survivor = ProcessStatus("front", "front", "front", os.getpid(), None, ready=True)
    with subprocess.Popen(["sleep", "60"]) as supervisor:
        write_stack_state(tmp_path, StackState(supervisor.pid, get_process_start_time(supervisor.pid), "", [survivor]))
        with pytest.raises(TimeoutError, match=f"processes still running: {os.getpid()}"):
            stop_stack(tmp_path, seconds=0.05)
    assert supervisor.returncode == -signal.SIGTERM
