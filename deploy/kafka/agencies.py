"""Load agencies.yaml: the external agencies that read some of the system's topics directly from Kafka."""

import os
from collections import Counter
from pathlib import Path
from typing import Annotated

import yaml
from pydantic import AfterValidator, BaseModel, ConfigDict, Field, TypeAdapter, ValidationError

from deploy.kafka.jars import KAFKA_DEPLOY_DIR
from shared.contracts.common import PublicFact
from shared.contracts.intake import ApplicationRegistered
from shared.contracts.sensitive import SensitiveModel
from shared.contracts.topics import BY_NAME, SERVICES
from shared.environment import ConfigurationError
from shared.texts import strict_yaml

_RESERVED_USER_NAMES = ("admin", *SERVICES)


class InvalidAgenciesFile(ConfigurationError, ValueError):
    """The agencies file is invalid. The message says where and why."""


def _reject_reserved_name(name: str) -> str:
    if name in _RESERVED_USER_NAMES:
        raise ValueError(f"{name} is reserved for one of Reglament's own users")
    return name


def _require_known_topic(topic: str) -> str:
    if topic not in BY_NAME:
        raise ValueError(f"there is no topic {topic}")
    return topic


class _Agency(BaseModel):
    model_config = ConfigDict(extra="forbid")

    name: Annotated[str, Field(pattern=r"^[a-z][a-z0-9-]{0,62}$"), AfterValidator(_reject_reserved_name)]
    topics: Annotated[tuple[Annotated[str, AfterValidator(_require_known_topic)], ...], Field(min_length=1)]


_AGENCIES_ADAPTER = TypeAdapter(list[_Agency])


def load_agencies(path: Path | None = None) -> dict[str, tuple[str, ...]]:
    """Return the topics that each agency may read, keyed by its Kafka user name.

    The default file is the one in REGLAMENT_AGENCIES, or else the bundled one. Raises InvalidAgenciesFile.
    """
    path = path or Path(os.environ.get("REGLAMENT_AGENCIES") or KAFKA_DEPLOY_DIR / "agencies.yaml")
    try:
        content = strict_yaml.load_yaml_with_unique_keys(path.read_text(encoding="utf-8-sig"))
        if content is None:  # A file that was emptied by accident must not revoke every agency's access.
            raise ValueError("the file is empty; write [] if no agency has access")
        entries = _AGENCIES_ADAPTER.validate_python(content)
    except OSError as error:
        raise InvalidAgenciesFile(f"{path}: {error.strerror}; check REGLAMENT_AGENCIES") from None
    except yaml.YAMLError as error:
        raise InvalidAgenciesFile(f"{path}: {error}") from None
    except ValidationError as error:
        raise InvalidAgenciesFile(
            f"{path}: {'; '.join(_format_error(e['loc'], e['msg']) for e in error.errors())}"
        ) from None
    except ValueError as error:
        raise InvalidAgenciesFile(f"{path}: {error}") from None
    if duplicates := [name for name, times in Counter(a.name for a in entries).items() if times > 1]:
        raise InvalidAgenciesFile(f"{path}: named twice: {', '.join(duplicates)}")
    return {agency.name: agency.topics for agency in entries}


def find_agencies_by_sensitive_topic() -> dict[str, list[str]]:
    """Return the granted topics that have sensitive fields, each with the agencies that read it.

    Raises InvalidAgenciesFile.
    """
    agencies_by_topic: dict[str, list[str]] = {}
    for agency, topics in load_agencies().items():
        for topic in topics:
            if _may_be_encrypted(BY_NAME[topic].fact):
                agencies_by_topic.setdefault(topic, []).append(agency)
    return agencies_by_topic


def find_unencrypted_events() -> set[type[PublicFact]]:
    """Return the events that keep their sensitive fields readable, because an agency's program may depend on them."""
    return {BY_NAME[topic].fact for topic in find_agencies_by_sensitive_topic()}


def _may_be_encrypted(event: type[PublicFact]) -> bool:
    """Return whether the event has sensitive fields. Version 1 of the registration is never a citizen's."""
    return issubclass(event, SensitiveModel) and event is not ApplicationRegistered


def _format_error(location: tuple[int | str, ...], message: str) -> str:
    """Format a validation error. Agencies and topics are numbered from 1, as a person would count them."""
    position = " ".join(str(part + 1) if isinstance(part, int) else part for part in location)
    return f"{f'agency {position}: ' if position else ''}{message.removeprefix('Value error, ')}"
