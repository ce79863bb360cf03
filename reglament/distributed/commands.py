"""`reglament process` commands, one for each process of a distributed installation. Their code is imported on use."""

from collections.abc import Callable, Coroutine
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

import typer

from reglament.gateway.upstream_names import PORTAL_UPSTREAM_NAME, UpstreamName
from shared.contracts.services import Service

if TYPE_CHECKING:
    from reglament.settings import Settings

app = typer.Typer(
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    help="Run one process of a distributed installation, configured by environment variables.",
)


@app.command("provision")
def provision_databases_command() -> None:
    """Create the databases and roles, and apply migrations."""
    from reglament.distributed import processes

    _run_process(processes.provision_databases)


@app.command("topics")
def create_kafka_topics_command() -> None:
    """Create the Kafka topics, users and access rights. Without KAFKA_BOOTSTRAP, use the running stack's brokers."""
    from reglament.distributed import processes

    _run_process(processes.create_kafka_topics)


@app.command("api")
def run_api_command(service: Annotated[UpstreamName, typer.Argument(help="Name of the service, or portal.")]) -> None:
    """Serve the REST API of one service, or the portal's pages."""
    from reglament.distributed import processes

    _run_process(processes.run_portal if service == PORTAL_UPSTREAM_NAME else partial(processes.run_api, service))


@app.command("worker")
def run_worker_command(service: Annotated[Service, typer.Argument(help="Name of the service.")]) -> None:
    """Run a service's background work: outbox relay, Kafka consumer, event handlers (reactions) and projections."""
    from reglament.distributed import processes
    from shared.kernel.runtime.niceness import lower_process_priority

    lower_process_priority()
    _run_process(partial(processes.run_worker, service))


@app.command("front")
def run_gateway_command() -> None:
    """Run the gateway, which serves all APIs and the portal at one address."""
    from reglament.distributed import processes

    _run_process(processes.run_gateway)


def _run_process(main: Callable[[Settings], Coroutine[Any, Any, None]]) -> None:
    from deploy.requirements import RequirementsNotMet
    from reglament.distributed import processes
    from reglament.storage.home import WrongInstallationKind
    from shared.environment import ConfigurationError
    from shared.procedure.editions import InvalidRegulation

    try:
        processes.run_process_main(main)
    except (ConfigurationError, RequirementsNotMet, InvalidRegulation, WrongInstallationKind) as error:
        typer.echo(str(error), err=True)
        raise typer.Exit(2) from None
    except KeyboardInterrupt:
        pass
