"""Short-lived signed access tokens (JWT).

The issuer has the private key; each service verifies locally with the public key.
"""

from datetime import UTC, datetime, timedelta
from functools import lru_cache
from json import JSONEncoder
from typing import Any
from uuid import UUID

import jwt
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    PublicFormat,
    load_pem_private_key,
    load_pem_public_key,
)
from jwt.types import Options
from pydantic import BaseModel, ConfigDict, ValidationError

from shared.contracts.counter_scope import CounterScope
from shared.identity.agencies import AgencyIdentity
from shared.identity.roles import AccountRoleGrant, Role
from shared.refusal import Forbidden, Unauthenticated
from shared.texts.languages import Language

ACCESS_TOKEN_LIFETIME = timedelta(minutes=15)
"""How long the access token from a login is valid. The client then gets a new one with its refresh token."""
_JWT_ALGORITHM = "EdDSA"
_JWT_ISSUER = "reglament"
# The issue time is not verified, because machines' clocks differ. The expiry is checked on every use, outside the
# cache.
_JWT_DECODE_OPTIONS: Options = {
    "require": ["iss", "sub", "exp", "lang", "grants"],
    "verify_iat": False,
    "verify_exp": False,
}


INVALID_TOKEN_HEADERS = {"WWW-Authenticate": 'Bearer error="invalid_token"'}
"""The response header for a rejected token, as in RFC 6750, section 3.1."""


class TokenExpired(Unauthenticated):
    """The access token has expired, so the caller must log in again."""

    headers = INVALID_TOKEN_HEADERS


class TokenInvalid(Unauthenticated):
    """The access token is malformed or was not issued by this installation."""

    headers = INVALID_TOKEN_HEADERS


class TokenRevoked(Unauthenticated):
    """The access token's session has ended, for example by a logout or a new password."""

    headers = INVALID_TOKEN_HEADERS


class CallerLacksRoleInGovernmentOffice(Forbidden, code="not-your-provider"):
    """The caller does not have this role in the government office (service provider) that handles the case."""

    param_names = ("role",)


class CallerLacksRoleInCommissionOrCouncil(Forbidden, code="not-your-body"):
    """The caller does not have this role in the commission or council that is considering the case."""

    param_names = ("role",)


class ActingPortal(BaseModel):
    """Another agency's web portal that sends requests on behalf of an applicant, using the applicant's access token.

    An empty `procedures` allows every procedure.
    """

    model_config = ConfigDict(frozen=True)

    name: str
    procedures: tuple[str, ...]

    def covers_procedure(self, procedure: str) -> bool:
        return not self.procedures or procedure in self.procedures


class Caller(BaseModel):
    """The authenticated user who sent a request, as described by the access token.

    - `expires_at`: when the token expires, in system time.
    - `session`: the login session that issued the token.
    - `account_version`: the version of the account when the token was issued. It shows which revocations are newer.
    - `holder`: a hash of the user's personal or business id number (IIN or BIN). It is used to check that a signing
      certificate belongs to this user.
    - `counter_scope`: set if the user's password came from a counter clerk's code, and so opens only some of their cases.
    - `agency`: set if the caller is an outside agency's program instead of a user.
    - `portal`: set if another agency's portal got the token by token exchange. All its users then share one `session`.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    account: UUID
    grants: tuple[AccountRoleGrant, ...]
    language: Language
    expires_at: datetime
    session: UUID | None = None
    account_version: int = 0
    holder: str | None = None
    counter_scope: CounterScope | None = None
    agency: AgencyIdentity | None = None
    portal: ActingPortal | None = None

    @property
    def via(self) -> str | None:
        """The name of the portal through which the user acts, if any."""
        return self.portal.name if self.portal else None

    def has_role(self, role: Role, provider: str | None = None, body: UUID | None = None) -> bool:
        """Return True if the caller has this role.

        If `provider` (a government office) or `body` (such as a commission or council) is given, the role must apply
        there.
        """
        return any(
            grant.role == role and provider in (None, grant.provider) and body in (None, grant.body)
            for grant in self.grants
        )

    def require_service_provider_role(self, role: Role, *, provider: str) -> None:
        """Raise CallerLacksRoleInGovernmentOffice unless the caller has the role at this service provider (government office)."""
        if not self.has_role(role, provider=provider):
            raise CallerLacksRoleInGovernmentOffice(role=role)

    def require_commission_or_council_role(self, role: Role, *, body: UUID) -> None:
        """Raise CallerLacksRoleInCommissionOrCouncil unless the caller has the role in this commission, council or
        other state body.
        """
        if not self.has_role(role, body=body):
            raise CallerLacksRoleInCommissionOrCouncil(role=role)


def issue_token(
    key: Ed25519PrivateKey,
    *,
    account: UUID,
    grants: tuple[AccountRoleGrant, ...],
    language: Language,
    lifetime: timedelta,
    session: UUID | None = None,
    account_version: int = 0,
    holder: str | None = None,
    counter_scope: CounterScope | None = None,
    agency: AgencyIdentity | None = None,
    portal: ActingPortal | None = None,
    features: list[str] | None = None,
) -> str:
    """Return a signed access token for the account, valid for `lifetime` from now (system time).

    `features` are only for a client's menu, and grant nothing.
    """
    now = datetime.now(UTC)
    claims = {
        "iss": _JWT_ISSUER,
        "sub": str(account),
        "iat": now,
        "exp": now + lifetime,
        "lang": language,
        "grants": [grant.model_dump(mode="json", exclude_none=True) for grant in grants],
        **({"sid": str(session)} if session else {}),
        **({"ver": account_version} if account_version else {}),
        **({"holder": holder} if holder else {}),
        **({"counter": counter_scope.model_dump(mode="json")} if counter_scope else {}),
        **({"agency": agency.model_dump(mode="json")} if agency else {}),
        **({"portal": portal.model_dump(mode="json")} if portal else {}),
        **({} if features is None else {"features": features}),
    }
    return jwt.encode(claims, jwt.Key.load(key, _JWT_ALGORITHM), json_encoder=_Utf8JsonEncoder)


class _Utf8JsonEncoder(JSONEncoder):
    """Writes Cyrillic letters unescaped, in a third of the space, so that an agency's token fits into an HTTP header."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.ensure_ascii = False


def verify_token(public_key: Ed25519PublicKey, token: str) -> Caller:
    """Return the caller that a token names. Raises TokenExpired, or TokenInvalid for any other defect.

    A service must also pass the caller through its revocation list, as `authenticate` in `shared/web/access.py` does.
    """
    caller = _decode_signed_token(public_key.public_bytes_raw(), token)
    if caller.expires_at <= datetime.now(UTC):
        raise TokenExpired
    return caller


@lru_cache(maxsize=10_000)
def _decode_signed_token(public_key: bytes, token: str) -> Caller:
    """Verify a token's signature and return its caller, ignoring expiry. The result never changes, so it is cached."""
    try:
        claims = jwt.decode(
            token,
            jwt.Key.load(Ed25519PublicKey.from_public_bytes(public_key), _JWT_ALGORITHM),
            issuer=_JWT_ISSUER,
            options=_JWT_DECODE_OPTIONS,
        )
        return Caller.model_validate(
            {
                "account": claims["sub"],
                "grants": claims["grants"],
                "language": claims["lang"],
                "expires_at": datetime.fromtimestamp(claims["exp"], UTC),
                "session": claims.get("sid"),
                "account_version": claims.get("ver", 0),
                "holder": claims.get("holder"),
                "counter_scope": claims.get("counter"),
                "agency": claims.get("agency"),
                "portal": claims.get("portal"),
            }
        )
    except (jwt.InvalidTokenError, ValidationError, ValueError, OverflowError, TypeError) as error:
        raise TokenInvalid from error


def create_key_pair() -> tuple[bytes, bytes]:
    """Generate an Ed25519 key pair and return (private, public) in PEM format."""
    key = Ed25519PrivateKey.generate()
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return private, key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)


def load_private_key(pem: bytes) -> Ed25519PrivateKey:
    """Load the signing key from PEM. Raises ValueError if it is not an Ed25519 key."""
    try:
        key = load_pem_private_key(pem, password=None)
    except TypeError:
        raise ValueError("the signing key must not have a passphrase") from None
    if not isinstance(key, Ed25519PrivateKey):
        raise ValueError("the signing key isn't Ed25519")
    return key


def load_public_key(pem: bytes) -> Ed25519PublicKey:
    """Load the verification key from PEM. Raises ValueError if it is not an Ed25519 key."""
    key = load_pem_public_key(pem)
    if not isinstance(key, Ed25519PublicKey):
        raise ValueError("the verifying key isn't Ed25519")
    return key
