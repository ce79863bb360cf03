"""Build the OCSP request that asks whether a certificate is revoked, and verify the response. `download.py` sends it."""

import hashlib
from datetime import UTC, datetime, timedelta
from typing import Any, Literal

from asn1crypto import ocsp

from shared.eds.certificates import Certificate, get_hash_algorithm_name
from shared.eds.der import ASN1_PARSE_ERRORS, get_original_der_bytes, load_asn1
from shared.eds.refusals import (
    CertificateRevocationStatusUnknown,
    CertificateRevoked,
    CertificateUnknownToAuthority,
)

MAX_OCSP_RESPONSE_AGE = timedelta(minutes=10)
REVOCATION_TIME_MEANING_NEVER_ISSUED = datetime(1970, 1, 1, tzinfo=UTC)
"""A responder says that it never issued a certificate by calling it revoked at this time (RFC 6960, section 2.2)."""
OcspStatus = Literal["good", "revoked", "never-issued", "unknown"]


def require_certificate_not_revoked(
    certificate: Certificate, issuer: Certificate, ocsp_response: bytes, at: datetime, is_stored: bool = False
) -> None:
    """Require an OCSP response that says the certificate is good. Raise the refusals of `require_good_ocsp_status`."""
    require_good_ocsp_status(verify_ocsp_status(certificate, issuer, ocsp_response, at, is_stored))


def verify_ocsp_status(
    certificate: Certificate, issuer: Certificate, ocsp_response: bytes, at: datetime, is_stored: bool = False
) -> OcspStatus:
    """Return the certificate's status from a fresh OCSP response that the issuer or its responder signed.

    Raise CertificateRevocationStatusUnknown for any other response. "Revoked" is accepted however old the response is,
    so that a wrong clock cannot cause a fallback to outdated revocation lists. For a response from stored evidence
    (`is_stored`), the status's validity period is not checked, because earlier releases did not check it.
    """
    try:
        entry = _verify_and_find_ocsp_entry(certificate, issuer, ocsp_response, at)
        status = entry["cert_status"]
        if status.name == "revoked":
            never_issued = status.chosen["revocation_time"].native == REVOCATION_TIME_MEANING_NEVER_ISSUED
            return "never-issued" if never_issued else "revoked"
        is_fresh = abs(at - get_ocsp_response_time(ocsp_response)) <= MAX_OCSP_RESPONSE_AGE
        if is_fresh and (is_stored or _is_ocsp_status_current(entry, at)):
            return "good" if status.name == "good" else "unknown"
    except ASN1_PARSE_ERRORS as error:  # the OCSP response is malformed, not the signature
        raise CertificateRevocationStatusUnknown from error
    raise CertificateRevocationStatusUnknown


def require_good_ocsp_status(status: OcspStatus) -> None:
    """Check that a certificate's revocation (OCSP) status is "good".

    Otherwise raise CertificateRevoked, CertificateUnknownToAuthority or CertificateRevocationStatusUnknown.

    "Unknown" gives a temporary error: the authority's responder may not know a new key yet, and the holder can try
    again.
    """
    if status == "revoked":
        raise CertificateRevoked
    if status == "never-issued":
        raise CertificateUnknownToAuthority
    if status != "good":
        raise CertificateRevocationStatusUnknown


def _is_ocsp_status_current(entry: Any, at: datetime) -> bool:
    """Return whether an OCSP status is valid at this time.

    A new response may repeat outdated data (RFC 6960, section 3.2).
    """
    since, until = entry["this_update"].native, entry["next_update"].native or at
    return bool(max(since - at, at - until) <= MAX_OCSP_RESPONSE_AGE)


def read_ocsp_response_status(content: bytes) -> str | None:
    """Return an OCSP response's status, such as "successful", or None for other content, such as a web page."""
    try:
        return str(load_asn1(ocsp.OCSPResponse, content)["response_status"].native)
    except ASN1_PARSE_ERRORS:
        return None


def get_ocsp_response_time(ocsp_response: bytes) -> datetime:
    """Return the time at which the certification authority produced an OCSP response."""
    at: datetime = load_asn1(ocsp.OCSPResponse, ocsp_response).response_data["produced_at"].native
    return at


def build_ocsp_request(certificate: Certificate, issuer: Certificate) -> bytes:
    """Return an OCSP request for the certificate. It uses SHA-256, like all known responses of the real authority."""
    cert_id = {"hash_algorithm": {"algorithm": "sha256"}, **_build_ocsp_certificate_id(certificate, issuer, "sha256")}
    return bytes(ocsp.OCSPRequest({"tbs_request": {"request_list": [{"req_cert": cert_id}]}}).dump())


def _build_ocsp_certificate_id(certificate: Certificate, issuer: Certificate, hash_name: str) -> dict[str, Any]:
    """Return the fields that identify a certificate in OCSP (RFC 6960, section 4.1.1)."""
    return {
        "issuer_name_hash": hashlib.new(hash_name, get_original_der_bytes(issuer.parsed_certificate.subject)).digest(),
        "issuer_key_hash": hashlib.new(hash_name, issuer.public_key_bytes).digest(),
        "serial_number": certificate.serial_number,
    }


def _verify_and_find_ocsp_entry(
    certificate: Certificate, issuer: Certificate, ocsp_response: bytes, at: datetime
) -> Any:
    """Return the entry of an OCSP response that is about the certificate.

    Raise CertificateRevocationStatusUnknown if the response is not authentic or is about another certificate.
    """
    response = load_asn1(ocsp.OCSPResponse, ocsp_response)
    basic, data = response.basic_ocsp_response, response.response_data
    embedded = (Certificate(get_original_der_bytes(entry)) for entry in basic["certs"] or ())
    delegates = (each for each in embedded if each.is_ocsp_responder and each.is_valid_at(at))
    signed = (
        get_original_der_bytes(data),
        basic["signature"].native,
        get_hash_algorithm_name(basic["signature_algorithm"]),
    )
    is_authentic = any(
        each.verify_signature(*signed) and issuer.is_issuer_of(each) for each in delegates
    ) or issuer.verify_signature(*signed)
    if is_authentic:
        for entry in data["responses"]:
            cert_id = entry["cert_id"]  # evidence stored by earlier releases identifies the certificate by SHA-1
            expected = _build_ocsp_certificate_id(certificate, issuer, cert_id["hash_algorithm"]["algorithm"].native)
            if all(cert_id[name].native == value for name, value in expected.items()):
                return entry
    raise CertificateRevocationStatusUnknown
