"""Verify the time stamp (RFC 3161) that NCALayer adds to a signature.

The signer's key does not cover the time stamp, and a signature needs none. So a bad time stamp proves nothing, but it
does not make the signature invalid.
"""

from collections.abc import Iterable
from datetime import UTC, datetime
from typing import NamedTuple

from asn1crypto import tsp

from shared.eds.certificates import Certificate, compute_digest
from shared.eds.der import ASN1_PARSE_ERRORS, get_original_der_bytes, load_asn1
from shared.eds.refusals import SignatureHasSeveralSigners
from shared.eds.signed_data import SignedData, find_cms_attribute_values


class TimeStamp(NamedTuple):
    """A verified time stamp, which proves that a signature existed at the time `at`.

    `service` is the time-stamping service's certificate, and `issuer` is the certificate of its authority.
    """

    at: datetime
    service: Certificate
    issuer: Certificate


def has_time_stamp(signature: SignedData) -> bool:
    """Return whether the signature carries something that claims to be a time stamp."""
    try:
        attributes = signature.signer_info["unsigned_attrs"]
        return any(entry["type"].native == "signature_time_stamp_token" for entry in attributes)
    except ASN1_PARSE_ERRORS:
        return False


def verify_time_stamp(signature: SignedData, issuers: Iterable[Certificate]) -> TimeStamp | None:
    """Verify and return the signature's first time stamp.

    Return None if there is none, if it is invalid, or if none of `issuers` certified the time-stamping service that
    made it.
    """
    try:
        token = find_cms_attribute_values(signature.signer_info["unsigned_attrs"], "signature_time_stamp_token")[0]
        return _verify_time_stamp_token(
            SignedData.parse_der(get_original_der_bytes(token)), signature.signature_value, issuers
        )
    except (*ASN1_PARSE_ERRORS, SignatureHasSeveralSigners):
        return None


def _verify_time_stamp_token(
    token: SignedData, signature_value: bytes, issuers: Iterable[Certificate]
) -> TimeStamp | None:
    content, service = token.attached_content or b"", token.certificate
    statement = load_asn1(tsp.TSTInfo, content)
    at, imprint = statement["gen_time"].native, statement["message_imprint"]
    expected_imprint = compute_digest(signature_value, imprint["hash_algorithm"]["algorithm"].native)
    if not (
        token.content_type == "tst_info"
        and imprint["hashed_message"].native == expected_imprint
        and service.is_time_stamping_service
        and service.is_valid_at(at)
        and token.is_signature_of(content)
    ):
        return None
    issuer = next((issuer for issuer in issuers if issuer.is_valid_at(at) and issuer.is_issuer_of(service)), None)
    return TimeStamp(at.astimezone(UTC), service, issuer) if issuer else None
