"""What an installation needs of the servers that it runs on, in sentences by which an operator can set it right."""

import resource
from collections.abc import Iterable
from dataclasses import dataclass
from logging import WARNING

from shared.telemetry.log import log

MIN_OPEN_FILES = 4096
"""Descriptors of one process: an open page takes one, at the front door two."""


@dataclass(frozen=True)
class ServerRequirement:
    """One thing that a server must have, and whether it has it."""

    server: str
    name: str
    met: bool
    says: str
    """What is, what it should be, how to set it."""
    to_start: bool = True
    """Whether nothing starts without it; otherwise it is only told."""


class RequirementsNotMet(Exception):
    """A server lacks what an installation can't do without; the message says all of it."""


def enforce_requirements(requirements: Iterable[ServerRequirement]) -> None:
    """Raises ServersUnfit; what one can do without is noted in the log."""
    unmet = [requirement for requirement in requirements if not requirement.met]
    for requirement in unmet:
        log("server-lacks", level=WARNING, server=requirement.server, need=requirement.name, says=requirement.says)
    if blocking := [
        f"{requirement.server}, {requirement.name}: {requirement.says}" for requirement in unmet if requirement.to_start
    ]:
        raise RequirementsNotMet("\n".join(blocking))


def check_open_file_limit() -> ServerRequirement:
    """How many files and connections a process may have open: each raises its limit to the highest that it may."""
    _, limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    enough = limit == resource.RLIM_INFINITY or limit >= MIN_OPEN_FILES
    message = f"a process may open {limit} files and connections; {MIN_OPEN_FILES} or more are wanted (ulimit -Hn, LimitNOFILE)"
    return ServerRequirement("This machine", "open files", enough, message, to_start=False)
