"""`reglament process …`: the processes of a distributed installation. What they do is loaded when one is started."""

from collections.abc import Callable
from functools import partial
from typing import Annotated, Any

import typer

from reglament.gateway.upstreams import PORTAL, UpstreamName
from shared.contracts.services import Service

app = typer.Typer(
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    help="A process of a distributed installation; its environment tells it more.",
)


@app.command("provision")
def provision() -> None:
    """Make databases and roles, and migrate."""
    _run_process(lambda processes: processes.provision)


@app.command("topics")
def topics() -> None:
    """Make topics, Kafka users and what they may do."""
    _run_process(lambda processes: processes.topics)


@app.command("api")
def api(service: Annotated[UpstreamName, typer.Argument(help="Which one.")]) -> None:
    """Answer a service's requests, or show the pages."""
    _run_process(lambda processes: processes.portal if service == PORTAL else partial(processes.api, service))


@app.command("worker")
def worker(service: Annotated[Service, typer.Argument(help="Which one.")]) -> None:
    """Relay, receive, react and keep the read models of a service."""
    _run_process(lambda processes: partial(processes.worker, service))


@app.command("front")
def front() -> None:
    """One address for all interfaces."""
    _run_process(lambda processes: processes.front)


def _run_process(select_main: Callable[[Any], Any]) -> None:
    from deploy.requirements import RequirementsNotMet
    from reglament.distributed import processes
    from shared.environment import ConfigurationError
    from shared.procedure.editions import InvalidRegulation

    try:
        processes.run(select_main(processes))
    except (ConfigurationError, RequirementsNotMet, InvalidRegulation) as error:
        typer.echo(str(error), err=True)
        raise typer.Exit(2) from None
    except KeyboardInterrupt:
        pass
