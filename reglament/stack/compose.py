"""Read Reglament's services from docker-compose.yml, for the supervisor that runs them without Docker.

Why: docs/decisions/0010-one-compose-file-with-or-without-docker.md
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from shared.texts.bundled_yaml import load_bundled_yaml

COMPOSE_FILE = Path(__file__).parents[2] / "deploy" / "docker-compose.yml"
IMAGE_NAME = "reglament"
COMPOSE_VARIABLE_PATTERN = re.compile(r"\$\{(?P<name>\w+)(?P<how>:?-)(?P<default>(?:[^{}]|\{[^{}]*\})*)\}")
DEPENDS_ON_HEALTHY_CONDITION = "service_healthy"
DEPENDS_ON_COMPLETED_CONDITION = "service_completed_successfully"


class UnsupportedComposeFeature(Exception):
    """The Compose file uses a feature that the supervisor does not implement."""


@dataclass(frozen=True)
class ComposeService:
    """One Compose service that uses Reglament's image. `depends_on` maps each prerequisite service to its condition."""

    name: str
    command: tuple[str, ...]
    environment: Mapping[str, str]
    secrets: tuple[str, ...]
    depends_on: Mapping[str, str]
    restart: str

    @property
    def is_one_time_job(self) -> bool:
        return self.restart == "no"


def load_compose_services(variables: Mapping[str, str]) -> dict[str, ComposeService]:
    """Return those of Reglament's services that `docker compose up` starts, by name, with `variables` substituted.

    Raises UnsupportedComposeFeature.
    """
    return {
        name: _parse_compose_service(name, s, variables)
        for name, s in _read_compose_file().items()
        if s["image"] == IMAGE_NAME and "profiles" not in s
    }


@cache
def _read_compose_file() -> dict[str, dict[str, Any]]:
    """Read the file only once, so that later edits do not affect a running stack."""
    services: dict[str, dict[str, Any]] = load_bundled_yaml(COMPOSE_FILE)["services"]
    return services


def interpolate_compose_variables(text: str, variables: Mapping[str, str]) -> str:
    """Substitute `${NAME-default}` and `${NAME:-default}`; the second form treats an empty variable as unset.

    A default may contain one more variable. Raises UnsupportedComposeFeature for any other use of `$`.
    """

    def substitute_variable(match: re.Match[str]) -> str:
        value = variables.get(match["name"])
        if value is None or (value == "" and match["how"] == ":-"):
            return interpolate_compose_variables(match["default"], variables)
        return value

    if "$" in COMPOSE_VARIABLE_PATTERN.sub("", text):
        raise UnsupportedComposeFeature(f"not a variable with a default: {text}")
    return COMPOSE_VARIABLE_PATTERN.sub(substitute_variable, text)


def _parse_compose_service(name: str, service: Mapping[str, Any], variables: Mapping[str, str]) -> ComposeService:
    if service["restart"] not in ("no", "unless-stopped"):
        raise UnsupportedComposeFeature(f"restart: {service['restart']}")
    return ComposeService(
        name=name,
        command=tuple(interpolate_compose_variables(str(word), variables) for word in service["command"]),
        environment={
            key: variables[key] if value is None else interpolate_compose_variables(str(value), variables)
            for key, value in service["environment"].items()
            if value is not None or key in variables  # a variable without a value is passed on only if it is set
        },
        secrets=tuple(service["secrets"]),
        depends_on={other: dependency["condition"] for other, dependency in service["depends_on"].items()},
        restart=service["restart"],
    )
