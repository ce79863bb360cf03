"""Load agencies.yaml: the outside agencies that log in to Kafka to read their own feed of events, or the services' topics."""

import os
import re
from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Self

from pydantic import AfterValidator, BaseModel, ConfigDict, Field, model_validator

from deploy.kafka.jars import KAFKA_DEPLOY_DIR
from shared.contracts.common import PublicFact
from shared.contracts.feed_topics import get_feed_topic, is_feed_topic
from shared.contracts.intake import ApplicationRegistered
from shared.contracts.questions import QuestionAnswered
from shared.contracts.sensitive import SensitiveModel
from shared.contracts.topics import BY_NAME, SERVICES
from shared.operator_files import (
    InvalidRegulation,
    build_fault_with_line_from_file,
    load_operator_yaml_file,
    read_operator_file_as_text,
)
from shared.texts.pasted import remove_invisible_characters

_RESERVED_USER_NAMES = ("admin", *SERVICES)


def _validate_name(name: str) -> str:
    if not re.fullmatch(r"[a-z][a-z0-9-]{0,62}", name):
        raise ValueError(f"{name!r} must be up to 63 lowercase Latin letters, digits and hyphens, with a letter first")
    if name in _RESERVED_USER_NAMES:
        raise ValueError(f"{name} is reserved for one of Reglament's own users")
    return name


def _require_known_topic(topic: str) -> str:
    if is_feed_topic(topic):
        raise ValueError("an agency reads no feed but its own; write `feed: true` instead of this topic")
    if topic not in BY_NAME:
        raise ValueError(f"there is no topic {topic}; use a name from shared/contracts/asyncapi.yaml")
    return topic


class KafkaAgency(BaseModel):
    """One entry of the agencies file. `name` is also the agency's Kafka user.

    `password` is a file, relative to the agencies file. Without it, the password is the secret `kafka-NAME`.
    """

    model_config = ConfigDict(extra="forbid")

    name: Annotated[str, AfterValidator(_validate_name)]
    feed: bool = False
    topics: tuple[Annotated[str, AfterValidator(_require_known_topic)], ...] = ()
    password: Annotated[str, Field(min_length=1)] | None = None

    @model_validator(mode="after")
    def _require_readable_topic(self) -> Self:
        if not self.readable_topics:
            raise ValueError(f"{self.name} may read nothing; write `feed: true`, list its topics, or remove the entry")
        return self

    @property
    def readable_topics(self) -> tuple[str, ...]:
        return (*self.topics, get_feed_topic(self.name)) if self.feed else self.topics


def find_agencies_file(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the file in REGLAMENT_AGENCIES, or else the bundled one."""
    return Path(environment.get("REGLAMENT_AGENCIES") or KAFKA_DEPLOY_DIR / "agencies.yaml")


def load_agency_entries(path: Path | None = None) -> list[KafkaAgency]:
    """Return the entries of the agencies file. Their password files are not opened, because few processes need them.

    Raises InvalidRegulation.
    """
    path = path or find_agencies_file()
    entries = load_operator_yaml_file(path, list[KafkaAgency])
    names = [agency.name for agency in entries]
    for index, name in enumerate(names):
        if name in names[:index]:
            message = f"{name} is named twice; list all its topics in one entry"
            raise InvalidRegulation([build_fault_with_line_from_file(path, [index, "name"], message)])
    return entries


def load_agencies(path: Path | None = None) -> dict[str, tuple[str, ...]]:
    """Return the topics that each agency may read, keyed by its Kafka user name. Raises InvalidRegulation."""
    return {agency.name: agency.readable_topics for agency in load_agency_entries(path)}


def list_agencies_without_password_file() -> list[str]:
    """Return the agencies that name no password file, and so get a generated Kafka password. Raises InvalidRegulation."""
    return [agency.name for agency in load_agency_entries() if agency.password is None]


def read_agency_passwords(path: Path | None = None) -> dict[str, str]:
    """Return the password of each agency whose entry names a password file. Raises InvalidRegulation."""
    path = path or find_agencies_file()
    passwords, faults = {}, []
    for index, agency in enumerate(load_agency_entries(path)):
        if agency.password is not None:
            try:
                passwords[agency.name] = _read_password(path.parent / agency.password)
            except ValueError as error:
                faults.append(build_fault_with_line_from_file(path, [index, "password"], str(error)))
    if faults:
        raise InvalidRegulation(faults)
    return passwords


def _read_password(file: Path) -> str:
    """Return the password from a file with a single line, or raise ValueError.

    The error for a missing file omits its path, because the operator may have written the password there by mistake.
    """
    if not file.is_file():
        raise ValueError("no such file can be opened; write the path of a file that holds the password")
    try:
        lines = read_operator_file_as_text(file).strip().splitlines()
    except InvalidRegulation as unreadable:
        raise ValueError(str(unreadable)) from None
    if len(lines) != 1:
        raise ValueError(f"{file} must hold the password on one line, but it has {len(lines) or 'no'} lines")
    if not lines[0].isprintable() or remove_invisible_characters(lines[0]) != lines[0]:
        raise ValueError(f"{file} has an invisible character or an unusual space; type the password again")
    return lines[0]


def find_agencies_by_sensitive_topic(path: Path | None = None) -> dict[str, list[str]]:
    """Return the topics with sensitive fields that agencies may read, each with the names of those agencies.

    Raises InvalidRegulation.
    """
    agencies_by_topic: dict[str, list[str]] = {}
    for agency in load_agency_entries(path):
        for topic in agency.topics:
            if _has_formerly_unencrypted_fields(BY_NAME[topic].fact):
                agencies_by_topic.setdefault(topic, []).append(agency.name)
    return agencies_by_topic


def _has_formerly_unencrypted_fields(event: type[PublicFact]) -> bool:
    """Return whether the event has sensitive fields that an agency could read on its topic before 2.0.0.

    Two events are excluded. Version 1 of ApplicationRegistered never holds a citizen's data, and QuestionAnswered has
    always been encrypted.
    """
    return issubclass(event, SensitiveModel) and event not in (ApplicationRegistered, QuestionAnswered)
