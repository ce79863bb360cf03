"""The names of the services that publish integration events. Topics, databases, users and processes use these names."""

from typing import Literal, get_args

Service = Literal["intake", "expertise", "commission", "notification", "scoring"]
SERVICES: tuple[str, ...] = get_args(Service)
