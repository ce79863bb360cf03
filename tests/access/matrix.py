"""Lists the API's operations from its OpenAPI documents, and reads who may call each from `expectations.yaml`."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import yaml

from tests.access.callers import (
    ANONYMOUS,
    CALLER_NAMES,
    LIKE_BY_PORTAL_CALLER,
    OTHER_OUTSIDE_AGENCY,
    OUTSIDE_AGENCY,
    STRANGER,
)

EXPECTATIONS_FILE = Path(__file__).with_name("expectations.yaml")
SHARED_SECTION = "shared"
NO_EXAMPLE = "no-example"
Json = dict[str, Any]


@dataclass(frozen=True)
class Operation:
    """One method and path of one API. `description` and `schemas` are its parts of the OpenAPI document."""

    api: str
    method: str
    path: str
    description: Json
    schemas: Json

    @property
    def key(self) -> str:
        return f"{self.method} {self.path}"

    @property
    def is_read(self) -> bool:
        return self.method in ("GET", "WEBSOCKET") or self.path.endswith(("/searches", "/estimates"))

    @property
    def can_be_batched(self) -> bool:
        has_json = (
            self.description["responses"].get("200", {}).get("content", {}).get("application/json", {}).get("schema")
        )
        return self.method == "GET" and bool(has_json) and self.api != "agencies" and self.path != "/reads"

    @cached_property
    def pattern(self) -> re.Pattern[str]:
        return re.compile(re.sub(r"{\w+}", "[^/]+", f"/api/{self.api}/v1{self.path}"))

    def __str__(self) -> str:
        return f"{self.api}: {self.key}"


@dataclass(frozen=True)
class Expectation:
    """The callers who may use an operation. `has_example` says that the matrix has an object that they can read."""

    callers: frozenset[str]
    has_example: bool

    def allows(self, caller: str) -> bool:
        return not self.callers.isdisjoint({caller, *caller.split("+")})


def iter_operations(documents: Iterable[Json]) -> Iterator[Operation]:
    """Yield the operations of these OpenAPI documents. A GET that switches protocols is a WebSocket."""
    for document in documents:
        for path, methods in document["paths"].items():
            for method, description in methods.items():
                verb = "WEBSOCKET" if "101" in description["responses"] else method.upper()
                api, _, short_path = path.removeprefix("/api/").partition("/v1")
                yield Operation(api, verb, short_path, description, document["components"]["schemas"])


@cache
def load_expectations() -> dict[str, dict[str, str]]:
    """Return the lines of the file by section."""
    return dict(yaml.safe_load(EXPECTATIONS_FILE.read_text()))


def find_section(operation: Operation) -> str | None:
    """Return the section of the file that has a line for this operation."""
    return next((name for name in (operation.api, SHARED_SECTION) if operation.key in load_expectations()[name]), None)


def get_expectation(operation: Operation) -> Expectation:
    section = find_section(operation)
    assert section, f"{operation} has no line in {EXPECTATIONS_FILE.name}"
    words = load_expectations()[section][operation.key].split()
    callers = {caller for word in words if word != NO_EXAMPLE for caller in expand_callers(word)}
    if ANONYMOUS not in callers:
        callers -= LIKE_BY_PORTAL_CALLER.keys()
        if not operation.path.startswith(("/sessions", "/accounts/me")):
            callers |= {portal for portal, like in LIKE_BY_PORTAL_CALLER.items() if like in callers}
    return Expectation(frozenset(callers), has_example=NO_EXAMPLE not in words)


@cache
def expand_callers(word: str) -> set[str]:
    """Return the callers that one word of a line stands for."""
    groups = load_expectations()["groups"]
    if word.endswith("*"):
        roles = {caller.partition("@")[0] for caller in expand_callers(word[:-1])}
        return {caller for caller in CALLER_NAMES if caller.partition("@")[0] in roles}
    if word in groups:
        return {caller for member in groups[word].split() for caller in expand_callers(member)}
    if word in ("public", "logged-in"):
        return set(CALLER_NAMES) - (
            set() if word == "public" else {ANONYMOUS, STRANGER, OUTSIDE_AGENCY, OTHER_OUTSIDE_AGENCY}
        )
    assert word in CALLER_NAMES, f"`{word}` is neither one of the groups {[*groups]} nor of the callers {CALLER_NAMES}"
    return {word}
