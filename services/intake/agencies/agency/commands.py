"""The request bodies that add and change an agency."""

import re
from typing import Annotated, Any

import httpx
from pydantic import AfterValidator, Field, StringConstraints

from services.intake.agencies.agency.domain import (
    OPTIONAL_PORTAL_SETTING_NAMES,
    PORTAL_ID_TOKEN_SETTING_NAMES,
    AgencySettings,
)
from services.intake.agencies.agency.portal_keys import extract_public_signing_keys
from services.intake.agencies.agency.queries import AGENCY_NAME_PATTERN
from services.intake.agencies.agency.refusals import InvalidAgencyName, InvalidAgencyUrl
from shared.contracts.topics import SERVICES
from shared.identity.agencies import AgencyRight, RegisterQuestion
from shared.tls import is_loopback
from shared.web.commands import JOIN_INTO_LINE, STORABLE_TEXT_PATTERN, Command
from shared.web.printed_text import PRINTABLE_TEXT_VALIDATOR

RESERVED_AGENCY_NAMES = ("admin", *SERVICES)
"""The names of Reglament's own Kafka users. An agency cannot have one of them, because its name is its Kafka user name."""
MAX_PROCEDURES_PER_AGENCY = 50
"""The maximum number of procedures to which one agency can have access.

The agency's access token lists them all, and must fit into an HTTP header.
"""
EXAMPLE_PROCEDURE = "karaganda-2019/new-business-ideas"
MAX_PORT = 65535
HOST_PATTERN = re.compile(rb"(?!https?$)(\w[\w-]{0,62}\.)*\w[\w-]{0,62}\.?|[0-9a-fA-F.]*:[0-9a-fA-F:.]+")
"""Matches a host name or an IP address, except `http` and `https`, which result from pasting a URL's scheme twice."""


def _validate_agency_name(name: str) -> str:
    if not AGENCY_NAME_PATTERN.fullmatch(name) or name in RESERVED_AGENCY_NAMES:
        raise InvalidAgencyName(reserved=RESERVED_AGENCY_NAMES)
    return name


def _validate_url(text: str) -> str:
    """Return the URL, or raise InvalidAgencyUrl.

    The URL is not normalised, because a token issuer's URL is later compared character by character.
    """
    try:
        url = httpx.URL(text)
        host = url.host
    except httpx.InvalidURL, ValueError:
        raise InvalidAgencyUrl from None
    is_protected = url.scheme == "https" or (url.scheme == "http" and is_loopback(host))
    is_well_formed = HOST_PATTERN.fullmatch(url.raw_host) and text.isprintable() and not {" ", "#"}.intersection(text)
    if not is_protected or not is_well_formed or url.userinfo or not (url.port is None or 0 < url.port <= MAX_PORT):
        raise InvalidAgencyUrl
    return text


def _build_text_constraints(max_length: int) -> StringConstraints:
    return StringConstraints(min_length=1, max_length=max_length, pattern=STORABLE_TEXT_PATTERN)


_DROP_DUPLICATES_VALIDATOR = AfterValidator(lambda values: tuple(dict.fromkeys(values)))
Title = Annotated[
    str,
    _build_text_constraints(200),
    JOIN_INTO_LINE,
    PRINTABLE_TEXT_VALIDATOR,
    Field(description="The name that applicants see", examples=["Treasury of the region"]),
]
Ground = Annotated[
    str,
    _build_text_constraints(500),
    JOIN_INTO_LINE,
    PRINTABLE_TEXT_VALIDATOR,
    Field(description="The law or agreement under which it receives data", examples=["Agreement 7 of 2026"]),
]
Procedures = Annotated[
    tuple[Annotated[str, _build_text_constraints(200), JOIN_INTO_LINE], ...],
    Field(max_length=MAX_PROCEDURES_PER_AGENCY, examples=[[EXAMPLE_PROCEDURE]]),
    _DROP_DUPLICATES_VALIDATOR,
]
Rights = Annotated[
    tuple[AgencyRight, ...], Field(min_length=1, max_length=50, examples=[["cases"]]), _DROP_DUPLICATES_VALIDATOR
]
Questions = Annotated[tuple[RegisterQuestion, ...], Field(max_length=50, examples=[[]]), _DROP_DUPLICATES_VALIDATOR]
Url = Annotated[str, _build_text_constraints(2000), JOIN_INTO_LINE, AfterValidator(_validate_url)]
Audience = Annotated[str, _build_text_constraints(500), JOIN_INTO_LINE]
ClaimName = Annotated[str, _build_text_constraints(200), JOIN_INTO_LINE]
PortalKeys = Annotated[dict[str, Any], AfterValidator(extract_public_signing_keys)]


class _AgencyWebhookAndPortalSettings(Command):
    """An agency's webhook URL and, for a portal, the settings that verify its users' ID tokens."""

    hook: Url | None = Field(None, description="Where its events are posted: https, or http on the loopback")
    issuer: Url | None = Field(None, description="With the permission `portal`: the `iss` of its users' ID tokens")
    audience: Audience | None = Field(None, description="With the permission `portal`: the `aud` of those tokens")
    keys: PortalKeys | None = Field(
        None, description="With the permission `portal`: the JSON Web Key Set that verifies them"
    )
    iin_claim: ClaimName | None = Field(
        None, description="With the permission `portal`: the claim that holds the user's IIN. Null means `iin`"
    )
    other_clients: Annotated[tuple[Audience, ...], Field(max_length=20)] | None = Field(
        None, description="With the permission `portal`: the client ids that `azp` may name beside the audience"
    )


class AddAgency(_AgencyWebhookAndPortalSettings):
    """Add an agency. Its name is its OAuth client id and can never be changed or used again."""

    name: Annotated[str, Field(max_length=200, examples=["treasury"]), AfterValidator(_validate_agency_name)]
    title: Title
    ground: Ground
    procedures: Procedures = ()
    rights: Rights
    questions: Questions = ()
    kafka: bool = Field(False, description="Also write its events to the Kafka topic `agency.NAME`")

    def build_settings(self) -> AgencySettings:
        return AgencySettings(**self.model_dump(exclude={"name"}))


class ChangeAgency(_AgencyWebhookAndPortalSettings):
    """Change an agency's settings. An omitted field keeps its value, and a list replaces the whole list.

    Null removes `hook` or a setting of a portal's ID tokens. Removing the permission `answers` also removes
    `questions`. Removing the permission `portal` also removes those settings.
    """

    title: Title | None = None
    ground: Ground | None = None
    procedures: Procedures | None = None
    rights: Rights | None = None
    questions: Questions | None = None
    kafka: bool | None = None

    def apply_to(self, current: AgencySettings) -> AgencySettings:
        removable = _AgencyWebhookAndPortalSettings.model_fields
        changes = {k: v for k, v in self.model_dump(exclude_unset=True).items() if v is not None or k in removable}
        rights = self.rights or current.rights
        portal_settings = (*PORTAL_ID_TOKEN_SETTING_NAMES, *OPTIONAL_PORTAL_SETTING_NAMES)
        unused: dict[str, object] = {} if AgencyRight.PORTAL in rights else dict.fromkeys(portal_settings)
        unused |= {} if AgencyRight.ANSWERS in rights else {"questions": ()}
        return AgencySettings(**current.model_dump() | unused | changes)
