"""Check the JSON Web Key Set with which a portal's ID tokens are verified."""

import re
from typing import Any

import jwt
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey

from services.intake.agencies.agency.domain import JsonWebKeySet
from services.intake.agencies.agency.refusals import InvalidPortalKeys

MAX_SIGNING_KEYS_PER_PORTAL = 20
MIN_RSA_KEY_BITS = 2048
PUBLIC_KEY_FIELDS = ("kty", "kid", "use", "alg", "crv", "n", "e", "x", "y")
SECRET_KEY_FIELDS = frozenset({"d", "k"})
JSON_WEB_KEY_FIELD_VALUE_PATTERN = re.compile(r"[ -~]{1,3000}")


def extract_public_signing_keys(key_set: dict[str, Any]) -> JsonWebKeySet:
    """Return a JSON Web Key Set reduced to its signing keys, and to the fields needed to verify a signature.

    Identity providers also publish encryption keys and certificate chains, which are left out. Raise InvalidPortalKeys.
    """
    keys = key_set.get("keys")
    if not isinstance(keys, list) or len(keys) > MAX_SIGNING_KEYS_PER_PORTAL:
        raise InvalidPortalKeys
    if not all(isinstance(key, dict) and SECRET_KEY_FIELDS.isdisjoint(key) for key in keys):
        raise InvalidPortalKeys
    signing_keys = [
        {member: key[member] for member in PUBLIC_KEY_FIELDS if member in key}
        for key in keys
        if key.get("use", "sig") == "sig"
    ]
    if not signing_keys or not all(map(_is_usable_signing_key, signing_keys)):
        raise InvalidPortalKeys
    return {"keys": signing_keys}


def parse_public_key(members: dict[str, str]) -> jwt.PyJWK:
    """Parse a JSON Web Key. PyJWT knows `EdDSA`, but not the names `Ed25519` and `Ed448` that RFC 9864 puts in its place."""
    is_edwards = members.get("kty") == "OKP" and members.get("alg") in (None, members.get("crv"))
    return jwt.PyJWK(members, "EdDSA" if is_edwards else None)


def _is_usable_signing_key(members: dict[str, Any]) -> bool:
    if not all(
        isinstance(value, str) and JSON_WEB_KEY_FIELD_VALUE_PATTERN.fullmatch(value) for value in members.values()
    ):
        return False
    try:
        key = parse_public_key(members).key
    except jwt.PyJWTError, ValueError, KeyError, NotImplementedError:  # the last is PyJWT's answer to `alg: none`
        return False
    return not isinstance(key, RSAPublicKey) or key.key_size >= MIN_RSA_KEY_BITS
