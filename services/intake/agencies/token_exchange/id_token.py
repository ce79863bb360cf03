"""Verify the OpenID Connect ID token of a portal's user, and read who the user is."""

import re
import time
from typing import Any
from urllib.parse import quote

import jwt
from jwt.algorithms import OKPAlgorithm
from pydantic import BaseModel, ValidationError, field_validator

from services.intake.agencies.agency.domain import AgencySettings
from services.intake.agencies.agency.oauth import OAuthError
from services.intake.agencies.agency.portal_keys import parse_public_key
from shared.identity.number import is_bin
from shared.web.person_fields import IinOrBin, NameText

ALGORITHMS_BY_KEY_TYPE = {
    "RSA": ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512"),
    "P-256": ("ES256",),
    "P-384": ("ES384",),
    "P-521": ("ES512",),
    "Ed25519": ("EdDSA", "Ed25519"),
    "Ed448": ("EdDSA", "Ed448"),
}
"""The signature algorithms that an ID token may use, by key type or, for an elliptic-curve key, by curve.

All are asymmetric, because anybody can know a portal's registered keys.
"""
EDWARDS_CURVES = ("Ed25519", "Ed448")
"""Each is also the name of an algorithm: `EdDSA` on that curve."""
OTHER_TOKEN_TYPE_PATTERN = re.compile(r"(application/)?(?!id([_-]?token)?\+)[^/]+\+jwt", re.IGNORECASE)
"""Matches a `typ` that declares another kind of token, such as `at+jwt` or `logout+jwt`.

OpenID Connect prescribes no `typ` for an ID token, so a list of allowed values would refuse honest providers.
"""
DEFAULT_IIN_CLAIM = "iin"
NAME_PART_CLAIMS = ("given_name", "middle_name", "family_name")
MAX_CLOCK_SKEW_SECONDS = 60
"""How far the clock of an ID token's issuer may be ahead of ours. This tolerance does not apply to expiry."""
REFUSAL_REASON_BY_JWT_ERROR: dict[type[Exception], str] = {
    jwt.InvalidSignatureError: "has a wrong signature",
    jwt.ExpiredSignatureError: "has expired",
    jwt.ImmatureSignatureError: "is not valid yet",
    jwt.InvalidIssuerError: "is from another issuer",
    jwt.InvalidAudienceError: "is for another audience",
    jwt.InvalidIssuedAtError: "has no valid claim iat",
    jwt.exceptions.InvalidSubjectError: "has no valid claim sub",
    jwt.exceptions.InvalidJTIError: "has no valid claim jti",
}

for curve in set(EDWARDS_CURVES).difference(jwt.algorithms.get_default_algorithms()):
    jwt.register_algorithm(curve, OKPAlgorithm())


class IdTokenRefused(OAuthError):
    """The ID token that a portal sent is invalid.

    RFC 8693, section 2.2.2, requires the error code `invalid_request` for every such defect. `reason` must not quote
    the token's claims, which are personal data.
    """

    def __init__(self, reason: str) -> None:
        super().__init__("invalid_request", f"The ID token {reason}.")


class IdTokenClaims(BaseModel):
    iin: IinOrBin
    name: NameText | None
    exp: float

    @field_validator("iin")
    @classmethod
    def _reject_organisation_number(cls, number: str) -> str:
        if is_bin(number):
            raise ValueError("an organisation's number")
        return number


def verify_id_token(token: str, portal: AgencySettings) -> IdTokenClaims:
    """Verify the OpenID Connect ID token of a portal's user, and return its claims.

    Raise IdTokenRefused unless the token is valid and was issued to this portal by the portal's identity provider.
    """
    payload = _decode_signed_token(token.strip(), portal)
    if payload.get("azp") not in (None, portal.audience, *(portal.other_clients or ())):
        raise IdTokenRefused("was issued to another client, which its claim azp names")
    iin_claim = portal.iin_claim or DEFAULT_IIN_CLAIM
    try:
        claims = IdTokenClaims.model_validate(
            {"iin": payload.get(iin_claim), "name": _read_name(payload), "exp": payload["exp"]}
        )
    except ValidationError as error:
        field = error.errors()[0]["loc"][0]
        claim = quote(iin_claim, safe=":/") if field == "iin" else field  # OAuth's descriptions are in ASCII
        raise IdTokenRefused(f"has no valid claim {claim}") from None
    if claims.exp <= time.time():
        raise IdTokenRefused("has expired")
    return claims


def _read_name(payload: dict[str, Any]) -> object:
    """Return the claim `name`, or else the joined parts of the name. Return None if the token has neither."""
    parts = (part.strip() for part in map(payload.get, NAME_PART_CLAIMS) if isinstance(part, str))
    return payload.get("name") or " ".join(filter(None, parts)) or None


def _decode_signed_token(token: str, portal: AgencySettings) -> dict[str, Any]:
    try:
        header = jwt.get_unverified_header(token)
        if OTHER_TOKEN_TYPE_PATTERN.fullmatch(str(header.get("typ"))):
            raise IdTokenRefused("has the typ of another kind of token, such as an access token")
        key = parse_public_key(_select_key_that_verifies_token(header, portal)).key
        return jwt.decode(
            token,
            jwt.Key.load(key, header["alg"]),
            issuer=portal.issuer,
            audience=portal.audience,
            leeway=MAX_CLOCK_SKEW_SECONDS,
            options={"require": ["iss", "aud", "exp"]},
        )
    except jwt.MissingRequiredClaimError as error:
        raise IdTokenRefused(f"has no valid claim {error.claim}") from None
    except (jwt.PyJWTError, ValueError, TypeError, OverflowError, RecursionError) as error:
        raise IdTokenRefused(REFUSAL_REASON_BY_JWT_ERROR.get(type(error), "is not a well-formed signed JWT")) from None


def _select_key_that_verifies_token(header: dict[str, Any], portal: AgencySettings) -> dict[str, str]:
    """Return the portal's registered key that matches the ID token's header. A key or URL in the header itself is never used.

    As in OpenID Connect, the header needs a key id (`kid`) only if several keys would match.
    """
    keys = portal.keys["keys"] if portal.keys else []
    named = [key for key in keys if "kid" not in header or key.get("kid", header["kid"]) == header["kid"]]
    if not named:
        raise IdTokenRefused("names a kid that is not among the registered keys")
    fitting = [key for key in named if header.get("alg") in _list_signature_algorithms_for_key(key)]
    if not fitting:
        raise IdTokenRefused("is not signed with an asymmetric algorithm of a registered key")
    if len(fitting) > 1:
        raise IdTokenRefused("needs a kid that names exactly one of the registered keys")
    return fitting[0]


def _list_signature_algorithms_for_key(key: dict[str, str]) -> list[str]:
    possible = ALGORITHMS_BY_KEY_TYPE.get(key.get("crv", key["kty"]), ())
    if key.get("crv") in EDWARDS_CURVES:
        return list(possible)  # two names of one algorithm
    return [algorithm for algorithm in possible if key.get("alg", algorithm) == algorithm]
