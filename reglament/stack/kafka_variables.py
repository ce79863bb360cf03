"""The environment variables that point a process at the Kafka brokers that `reglament stack` runs."""

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from deploy.kafka.agencies import list_agencies_without_password_file
from reglament.stack.control import StackNotRunning, read_stack_state
from reglament.stack.secret_files import write_kafka_passwords
from reglament.storage.home_folder import InstallationHomeUnusable, find_data_folder
from reglament.storage.passwords import SECRETS_FOLDER


def build_kafka_variables(ports: Sequence[int]) -> dict[str, str]:
    """Return the variables for the local brokers on these ports. Settings meant for an external cluster are cleared."""
    return {
        **dict.fromkeys(("KAFKA_PREFIX", "KAFKA_ADMIN", "KAFKA_TLS", "KAFKA_CA"), ""),
        "KAFKA_BOOTSTRAP": ",".join(f"127.0.0.1:{port}" for port in ports),
        "KAFKA_REPLICATION": str(len(ports)),
    }


def find_stack_kafka_variables(home: Path) -> dict[str, str]:
    """Return the environment variables for administering the Kafka brokers that `reglament stack` runs in `home`.

    The result is empty if no stack runs there, or if KAFKA_BOOTSTRAP is set. It includes the path of the stack's
    agencies file, without which `reglament process topics` would revoke every agency's access.
    """
    try:
        state = None if os.environ.get("KAFKA_BOOTSTRAP") else read_stack_state(home)
    except StackNotRunning, OSError:
        return {}
    if not state or not (ports := [row.port for row in state.processes if row.role == "broker" and row.port]):
        return {}
    unset = {name: value for name, value in state.agency_variables.items() if not os.environ.get(name)}
    return {**build_kafka_variables(ports), "SECRETS": str(home / SECRETS_FOLDER), **unset}


def use_kafka_of_running_stack() -> None:
    """Point this process at the Kafka brokers of the locally running stack, unless KAFKA_BOOTSTRAP is set.

    Also generate passwords for the agencies that were added to the agencies file after the stack started.
    """
    with suppress(InstallationHomeUnusable):  # A process under another process manager needs no home folder.
        if variables := find_stack_kafka_variables(find_data_folder()):
            os.environ.update(variables)
            write_kafka_passwords(Path(variables["SECRETS"]), list_agencies_without_password_file())
