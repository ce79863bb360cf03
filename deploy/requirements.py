"""The requirements that an installation has of its servers, with messages that tell an operator how to meet them."""

import resource
from collections.abc import Iterable
from dataclasses import dataclass
from logging import WARNING

from shared.telemetry.log import log

MIN_OPEN_FILES = 4096
"""The number of file descriptors that one process needs. Each open browser page uses one, or two in the gateway."""


@dataclass(frozen=True)
class ServerRequirement:
    """One requirement on a server, and whether the server meets it."""

    server: str
    name: str
    met: bool
    says: str
    """A message that gives the actual value, the required value and how to set it."""
    to_start: bool = True
    """True if the installation cannot start while this requirement is not met. Otherwise it only causes a warning."""
    warning: bool = False
    """True if the requirement is met, but the message warns the operator, for example about a setting that weakens security."""


class RequirementsNotMet(Exception):
    """A server does not meet a mandatory requirement. The message lists all that are not met."""


def enforce_requirements(requirements: Iterable[ServerRequirement]) -> None:
    """Log a warning for each unmet requirement. Raise RequirementsNotMet if any of them is mandatory."""
    unmet = [requirement for requirement in requirements if not requirement.met]
    for requirement in unmet:
        log("server-lacks", level=WARNING, server=requirement.server, need=requirement.name, says=requirement.says)
    if blocking := [
        f"{requirement.server}, {requirement.name}: {requirement.says}" for requirement in unmet if requirement.to_start
    ]:
        raise RequirementsNotMet("\n".join(blocking))


def check_open_file_limit() -> ServerRequirement:
    """Check that the OS lets a process open enough files and connections.

    Only the hard limit is checked, because each Reglament process raises its soft limit to the hard limit.
    """
    _, limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    enough = limit == resource.RLIM_INFINITY or limit >= MIN_OPEN_FILES
    message = f"a process may open {limit} files and connections; {MIN_OPEN_FILES} or more are needed (ulimit -Hn, LimitNOFILE)"
    return ServerRequirement("This machine", "open files", enough, message, to_start=False)
