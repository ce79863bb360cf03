"""Commands that run and control a multi-process installation (a stack) on this machine."""

import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any, Literal, NoReturn, get_args

import typer

from reglament.gateway.upstream_names import PORTAL_UPSTREAM_NAME, UPSTREAM_NAMES, UpstreamName
from reglament.output import JsonOutputOption, print_result
from reglament.storage.home_folder import find_data_folder
from shared.contracts.services import SERVICES
from shared.progress import track_progress

if TYPE_CHECKING:
    from reglament.stack.control import ProcessStatus, StackState

app = typer.Typer(no_args_is_help=True)
ProcessRole = Literal["api", "worker"]
SUPERVISOR_TIMEOUT_SECONDS = 120.0
"""How long to wait for the supervisor to carry out a request."""


@app.command()
def stack(
    brokers: Annotated[int, typer.Option(help="Kafka brokers: 1, or 3 to survive the loss of one.")] = 1,
    workers: Annotated[int, typer.Option(min=1, max=32, help="Worker processes per service.")] = 1,
    apis: Annotated[int, typer.Option(min=1, max=32, help="API processes per service, and portals.")] = 1,
) -> None:
    """Start each service as separate processes, with PostgreSQL and Kafka, on 127.0.0.1:8000.

    A new installation is real unless DEMO=1. Set PORT to use another port.
    """
    with track_progress("Loading Reglament"):
        from reglament.stack import start as stacks

    if brokers not in (1, 3):
        raise typer.BadParameter("1 or 3", param_hint="--brokers")
    counts = {f"{s}-api": apis for s in UPSTREAM_NAMES} | {f"{s}-worker": workers for s in SERVICES}
    raise typer.Exit(stacks.run_stack(brokers, counts))


@app.command()
@track_progress("Writing the secrets")
def secrets(
    export: Annotated[
        Path | None, typer.Option(help="Also copy each process's secrets into a subfolder of this, for other machines.")
    ] = None,
    as_json: JsonOutputOption = False,
) -> None:
    """Write the secret files that docker-compose.yml needs into REGLAMENT_HOME. A new installation is real unless
    DEMO=1.

    In a clone, it also lets the containers read the shipped configuration in `deploy`.
    """
    from reglament.client.first_operator import told
    from reglament.stack import start as stacks
    from reglament.stack.mounted_files import share_mounted_files
    from reglament.stack.secret_files import export_process_secrets
    from reglament.storage.pending_restore import is_restore_pending

    try:
        written, home = stacks.prepare_container_secrets()
        if export:
            export_process_secrets(written, export)
            typer.echo(f"Each process's secrets are copied into a subfolder of {export}.", err=True)
    except stacks.EXPECTED_ERRORS as error:
        _exit_with_error(str(error))
    print_result(str(written), as_json, str)
    for warning in share_mounted_files(Path()):
        typer.echo(f"warning: {warning}", err=True)
    if home.demonstration:
        typer.echo(f"{home.path} holds a demo, in which anybody can log in as any user.", err=True)
    elif not is_restore_pending(home.path) and (serving := home.read_running_server_info()):
        typer.echo(f"If this installation is new, start it. Then:\n{told(serving[0], home)}", err=True)


@app.command()
def ps(as_json: JsonOutputOption = False) -> None:
    """List the processes of the running stack."""
    from reglament.stack.control import StackNotRunning, read_stack_state

    try:
        rows = read_stack_state(find_data_folder()).processes
    except StackNotRunning:
        rows = []
    entries = [{name: getattr(r, name) for name in ("name", "service", "role", "pid", "port", "ready")} for r in rows]
    print_result(entries, as_json, lambda _: "\n".join(map(_format_process, rows)) or "No stack is running.")


@app.command()
def down(as_json: JsonOutputOption = False) -> None:
    """Stop the running stack and wait until all its processes have exited.

    It does not stop `reglament run`. If that still uses the home folder, it says so.
    """
    from deploy.postgres.home_lock import find_pid_holding_data_folder_lock
    from reglament.stack.control import StackNotRunning, stop_stack

    home, outcome = find_data_folder(), "The stack is stopped."
    try:
        stop_stack(home)
    except StackNotRunning:
        if owner := find_pid_holding_data_folder_lock(home):
            outcome = (
                f"No stack is running, but process {owner} still uses {home}. "
                "Stop `reglament run` with Ctrl-C or systemctl."
            )
    except TimeoutError as error:
        typer.echo(str(error), err=True)
        raise typer.Exit(1) from None
    print_result({}, as_json, lambda _: outcome)


@app.command()
def scale(
    service: Annotated[UpstreamName, typer.Argument(help="Name of the service, or portal.")],
    role: Annotated[ProcessRole, typer.Argument(help="api serves requests; worker does the background work.")],
    count: Annotated[int, typer.Argument(min=0, max=32, help="Number of processes to run.")],
    as_json: JsonOutputOption = False,
) -> None:
    """Set the number of API or worker processes of a service, and wait until the change is complete."""
    if (service, role) == (PORTAL_UPSTREAM_NAME, "worker"):
        raise typer.BadParameter("the portal has no workers", param_hint="role")
    _send_supervisor_request(do="scale", name=f"{service}-{role}", count=count)

    def is_scaling_complete(state: StackState) -> bool:
        matching = [r for r in state.processes if (r.service, r.role) == (service, role)]
        return len(matching) == count and all(r.ready for r in matching)

    _wait_for_stack_state(is_scaling_complete)
    if as_json:
        ps(as_json)


@app.command()
def restart(
    name: Annotated[str, typer.Argument(help="Process name, as shown by `ps`.")], as_json: JsonOutputOption = False
) -> None:
    """Restart one process gracefully and wait until it is ready."""
    row = next((r for r in _read_stack_state_or_exit().processes if r.name == name), None)
    if row is None or row.role not in (*get_args(ProcessRole), "front"):
        _exit_with_error(f"there is no process {name} to restart; `reglament ps` lists them")
    _send_supervisor_request(do="restart", name=name, pid=row.pid)
    _wait_for_stack_state(lambda state: any(r.name == name and r.pid != row.pid and r.ready for r in state.processes))
    if as_json:
        ps(as_json)


def prepare_process_command(context: typer.Context) -> None:
    """Before `reglament process topics` runs, point it at the Kafka brokers of the locally running stack.

    This is done here because the code of the processes knows nothing about the stack that supervises them.
    """
    if context.invoked_subcommand == "topics":
        from reglament.stack.kafka_variables import use_kafka_of_running_stack

        use_kafka_of_running_stack()


def _send_supervisor_request(**fields: Any) -> None:
    from reglament.stack.control import SupervisorRequest, send_supervisor_request

    _read_stack_state_or_exit()
    send_supervisor_request(find_data_folder(), SupervisorRequest(**fields))


@track_progress("Waiting for the processes")
def _wait_for_stack_state(condition: Callable[[StackState], bool]) -> None:
    deadline = time.monotonic() + SUPERVISOR_TIMEOUT_SECONDS
    while not condition(_read_stack_state_or_exit()):
        if time.monotonic() > deadline:
            _exit_with_error("timed out; `reglament ps` shows the current state")
        time.sleep(0.05)


def _read_stack_state_or_exit() -> StackState:
    from reglament.stack.control import StackNotRunning, read_stack_state

    try:
        return read_stack_state(find_data_folder())
    except StackNotRunning as error:
        _exit_with_error(str(error))


def _exit_with_error(message: str) -> NoReturn:
    typer.echo(message, err=True)
    raise typer.Exit(2)


def _format_process(row: ProcessStatus) -> str:
    where = f"  port {row.port}" if row.port else ""
    return f"{row.name:24}{row.pid or '-':>8}{where}{'' if row.ready else '  not ready'}"
