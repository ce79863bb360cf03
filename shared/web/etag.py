"""Optimistic concurrency over HTTP. ETag returns a record's version, and If-Match makes a command require that
version.
"""

import re
from typing import Annotated

from fastapi import Depends, Header

from shared.refusal import InvalidIfMatchHeader, StaleResourceVersion

ETagVersions = frozenset[int]
ETAG_PATTERN = r'(?:W/)?"([0-9]{1,18})"'
"""Matches one ETag, strong or weak. A compressing proxy marks it as weak, but the version is the same."""
IF_MATCH_PATTERN = rf"^\s*(\*|{ETAG_PATTERN}(\s*,\s*{ETAG_PATTERN})*)\s*$"


def format_etag(version: int) -> str:
    """Return the value of the ETag header, which is the version in quotes."""
    return f'"{version}"'


async def parse_if_match(
    if_match: Annotated[
        str | None,
        Header(
            description='Optional: one or more expected versions, such as "7", as returned in ETag',
            json_schema_extra={"pattern": IF_MATCH_PATTERN},
        ),
    ] = None,
) -> ETagVersions | None:
    """Return the versions in If-Match, or None if the header is missing or `*`. Raises InvalidIfMatchHeader."""
    if if_match is None or if_match.strip() == "*":
        return None
    if not re.fullmatch(IF_MATCH_PATTERN, if_match):
        raise InvalidIfMatchHeader
    return frozenset(int(version) for version in re.findall(ETAG_PATTERN, if_match))


ExpectedVersions = Annotated[ETagVersions | None, Depends(parse_if_match)]


def require_expected_version(expected: ETagVersions | None, current: int) -> None:
    """Raise StaleResourceVersion if the caller expects a version other than the current one."""
    if expected is not None and current not in expected:
        raise StaleResourceVersion(current=current)
