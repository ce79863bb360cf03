"""Communication between the command line and the supervisor, through atomically written files in the data folder."""

import json
import os
import signal
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Literal
from uuid import uuid4

from pydantic import BaseModel, ConfigDict, Field, ValidationError

from reglament.storage.home_folder import write_owner_only_file
from shared.paths import is_present
from shared.progress import track_progress

SUPERVISOR_STATE_FILE = "stack.json"
SUPERVISOR_REQUESTS_FOLDER = "requests"
_AGENCY_FILE_VARIABLES = ("REGLAMENT_AGENCIES", "KAFKA_AGENCIES_PEM")


class StackNotRunning(Exception):
    """No supervisor is running in this data folder."""


@dataclass(frozen=True)
class ProcessStatus:
    """Status of one long-running process.

    `service` is the service's folder name; `port` is where it listens, if at all.
    """

    name: str
    service: str
    role: str
    pid: int | None
    port: int | None
    ready: bool


@dataclass(frozen=True)
class StackState:
    """State of a running multi-process installation: its supervisor and the supervised processes.

    - `supervisor`: the supervisor's process id.
    - `begun`: the supervisor's start time in kernel ticks. It tells the supervisor apart from a later process that gets
      the same id.
    - `agency_variables`: the stack's settings about other agencies, for commands that are typed in another terminal.
    """

    supervisor: int
    begun: int
    url: str
    processes: list[ProcessStatus] = field(default_factory=list)
    agency_variables: dict[str, str] = field(default_factory=dict)

    @property
    def is_alive(self) -> bool:
        return get_process_start_time(self.supervisor) == self.begun


def create_initial_stack_state(url: str) -> StackState:
    """Return the initial stack state: the current process is the supervisor, and no child processes have started
    yet.
    """
    variables = {name: str(Path(path).absolute()) for name in _AGENCY_FILE_VARIABLES if (path := os.environ.get(name))}
    variables |= {"KAFKA_AGENCIES": addresses} if (addresses := os.environ.get("KAFKA_AGENCIES")) else {}
    return StackState(os.getpid(), get_process_start_time(os.getpid()) or 0, url, agency_variables=variables)


class SupervisorRequest(BaseModel):
    """A request to the supervisor: scale a service's API or workers, or restart one process."""

    model_config = ConfigDict(extra="forbid")

    do: Literal["scale", "restart"]
    name: str
    count: int = Field(1, ge=0, le=32)
    pid: int | None = None


def get_process_start_time(pid: int) -> int | None:
    """Return a process's start time in kernel ticks, or None if it no longer exists or is a zombie."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[0] == "Z" else int(fields[19])


def write_stack_state(home: Path, state: StackState) -> None:
    write_owner_only_file(home / SUPERVISOR_STATE_FILE, json.dumps(asdict(state)))


def claim_data_folder_for_supervisor(home: Path, state: StackState) -> bool:
    """Claim the data folder for this supervisor by writing its state file.

    Return False, without writing, if another supervisor is running there.
    """
    try:
        read_stack_state(home)
    except StackNotRunning:
        write_stack_state(home, state)
        return True
    return False


def read_stack_state(home: Path) -> StackState:
    """Return the state of the running stack. Raises StackNotRunning."""
    try:
        content = json.loads((home / SUPERVISOR_STATE_FILE).read_text())
    except FileNotFoundError:
        raise StackNotRunning(f"no stack is running in {home}; start it with `reglament stack`") from None
    state = StackState(**{**content, "processes": [ProcessStatus(**row) for row in content["processes"]]})
    if not state.is_alive:
        raise StackNotRunning(f"the stack in {home} was killed; start it with `reglament stack`")
    return state


def send_supervisor_request(home: Path, request: SupervisorRequest) -> None:
    folder = home / SUPERVISOR_REQUESTS_FOLDER
    folder.mkdir(mode=0o700, exist_ok=True)
    write_owner_only_file(folder / f"{time.time_ns()}-{uuid4()}.json", request.model_dump_json())


def pop_supervisor_requests(home: Path) -> Iterator[SupervisorRequest]:
    """Yield and delete the pending requests, oldest first. Invalid requests are skipped."""
    folder = home / SUPERVISOR_REQUESTS_FOLDER
    for path in sorted(folder.iterdir()) if is_present(folder) else ():
        if path.suffix != ".json":
            continue
        content = path.read_text()
        path.unlink()
        with suppress(ValidationError):
            yield SupervisorRequest.model_validate_json(content)


def stop_stack(home: Path, seconds: float = 90) -> None:
    """Tell the supervisor to stop, and wait until all processes have exited. Raises StackNotRunning or TimeoutError."""
    state = read_stack_state(home)
    os.kill(state.supervisor, signal.SIGTERM)
    start_times = {row.pid: get_process_start_time(row.pid) for row in state.processes if row.pid} | {
        state.supervisor: state.begun
    }
    deadline = time.monotonic() + seconds
    with track_progress("Stopping the stack", len(start_times), "processes") as progress:
        while remaining := [
            pid
            for pid, started in start_times.items()
            if started is not None and get_process_start_time(pid) == started
        ]:
            if time.monotonic() > deadline:
                raise TimeoutError(f"processes still running: {', '.join(map(str, remaining))}")
            progress.done = len(start_times) - len(remaining)
            time.sleep(0.05)
