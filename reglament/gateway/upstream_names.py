"""The names of the processes behind the gateway. The command line imports this module, so it imports little."""

from typing import Literal, get_args

from shared.contracts.services import Service

PORTAL_UPSTREAM_NAME = "portal"
UpstreamName = Literal[Service, "portal"]
UPSTREAM_NAMES: tuple[str, ...] = get_args(UpstreamName)
