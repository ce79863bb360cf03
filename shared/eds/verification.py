"""Verify RSA and GOST signatures. This module does no I/O: the caller supplies the OCSP response.

First the signature, its certificate and the issuer are verified. Then the OCSP response shows whether the certificate
was revoked.
"""

import hashlib
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from asn1crypto import cms, ocsp

from shared.eds.certificates import (
    ASN1_PARSE_ERRORS,
    Certificate,
    CertificateHolder,
    decode_to_der,
    get_hash_algorithm_name,
)
from shared.eds.refusals import (
    CertificateExpired,
    CertificateIssuerNotTrusted,
    CertificateNotForSigning,
    CertificateNotYetValid,
    CertificateRevocationStatusUnknown,
    CertificateRevoked,
    SignatureDoesNotMatchText,
)
from shared.eds.streebog import compute_streebog_hash

MAX_OCSP_RESPONSE_AGE = timedelta(minutes=10)


class VerifiedSignature(NamedTuple):
    """A signature that is valid, except that revocation is not checked yet.

    `ocsp_request` is the request for that check.
    """

    signature: bytes
    certificate: Certificate
    issuer: Certificate
    ocsp_request: bytes

    @property
    def certificate_holder(self) -> CertificateHolder:
        return self.certificate.certificate_holder


def decode_signature(signature: str | bytes) -> bytes:
    """Return a signature as DER, from PEM (as NCALayer returns it), bare base64 or DER. Raise SignatureDoesNotMatchText
    otherwise.
    """
    try:
        return decode_to_der(signature.encode("ascii") if isinstance(signature, str) else signature)[0]
    except ValueError as error:
        raise SignatureDoesNotMatchText from error


def verify_cms_signature(
    text: bytes, signature: bytes, issuers: Iterable[Certificate], at: datetime
) -> VerifiedSignature:
    """Verify a CMS signature of this text, and its certificate as of the time `at`.

    Raise SignatureDoesNotMatchText, CertificateIssuerNotTrusted, CertificateNotYetValid, CertificateExpired or
    CertificateNotForSigning.
    """
    try:
        certificate = _verify_and_get_signer_certificate(text, signature)
        issuer = next((issuer for issuer in issuers if issuer.is_issuer_of(certificate)), None)
        (since, until), allows_signing = certificate.validity_period, certificate.allows_signing
    except ASN1_PARSE_ERRORS as error:
        raise SignatureDoesNotMatchText from error
    if issuer is None:
        raise CertificateIssuerNotTrusted
    if at < since:
        raise CertificateNotYetValid(since=since.date())
    if at > until:
        raise CertificateExpired(until=until.date())
    if not issuer.is_valid_at(at):
        raise CertificateIssuerNotTrusted
    if not allows_signing:
        raise CertificateNotForSigning
    return VerifiedSignature(signature, certificate, issuer, build_ocsp_request(certificate, issuer))


def require_certificate_not_revoked(
    certificate: Certificate, issuer: Certificate, ocsp_response: bytes, at: datetime
) -> None:
    """Require a fresh OCSP response, signed by the issuer or its responder, that says the certificate is good.

    Raise CertificateRevoked or CertificateRevocationStatusUnknown otherwise.
    """
    try:
        status = _read_ocsp_certificate_status(certificate, issuer, ocsp_response, at)
    except ASN1_PARSE_ERRORS as error:  # the OCSP response is malformed, not the signature
        raise CertificateRevocationStatusUnknown from error
    if status == "revoked":
        raise CertificateRevoked
    if status != "good":
        raise CertificateRevocationStatusUnknown


def is_ocsp_response(content: bytes) -> bool:
    """Return whether the bytes are an OCSP response of any status, and not, for example, a web page."""
    try:
        return bool(ocsp.OCSPResponse.load(content, strict=True)["response_status"].native)
    except ASN1_PARSE_ERRORS:
        return False


def get_ocsp_response_time(ocsp_response: bytes) -> datetime:
    """Return the time at which the certification authority produced an OCSP response."""
    at: datetime = ocsp.OCSPResponse.load(ocsp_response).response_data["produced_at"].native
    return at


def extract_signer_certificate(signature: bytes) -> Certificate:
    """Return the signer's certificate that is embedded in a CMS signature, without verifying it."""
    content = cms.ContentInfo.load(signature, strict=True)["content"]
    return _find_certificate(content["certificates"], content["signer_infos"][0]["sid"])


def _verify_and_get_signer_certificate(text: bytes, signature: bytes) -> Certificate:
    """Verify that the signature covers this text and return the signer's certificate.

    Raise SignatureDoesNotMatchText otherwise.
    """
    certificate = extract_signer_certificate(signature)
    [info] = cms.ContentInfo.load(signature, strict=True)["content"]["signer_infos"]
    attributes = {entry["type"].native: entry["values"] for entry in info["signed_attrs"]}
    [digest] = attributes["message_digest"]
    hash_name = get_hash_algorithm_name(info["signature_algorithm"], info["digest_algorithm"]["algorithm"].native)
    text_digest = (
        compute_streebog_hash(text) if certificate.uses_gost_algorithm else hashlib.new(hash_name, text).digest()
    )
    signed_attributes = info["signed_attrs"].untag().dump()
    if digest.native != text_digest or not certificate.verify_signature(
        signed_attributes, info["signature"].native, hash_name
    ):
        raise SignatureDoesNotMatchText
    return certificate


def _find_certificate(embedded: Any, sid: Any) -> Certificate:
    for entry in embedded:
        candidate = entry.chosen
        if sid.name == "issuer_and_serial_number":
            matches = (
                candidate.issuer == sid.chosen["issuer"]
                and candidate.serial_number == sid.chosen["serial_number"].native
            )
        else:
            matches = candidate.key_identifier == sid.native
        if matches:
            return Certificate(candidate.dump())
    raise SignatureDoesNotMatchText


def build_ocsp_request(certificate: Certificate, issuer: Certificate) -> bytes:
    """Return an OCSP request for the certificate, identified as in RFC 6960, section 4.1.1."""
    cert_id = {
        "hash_algorithm": {"algorithm": "sha1"},
        "issuer_name_hash": hashlib.sha1(issuer.parsed_certificate.subject.dump()).digest(),  # noqa: S324 - SHA-1 is only an identifier here
        "issuer_key_hash": hashlib.sha1(issuer.public_key_bytes).digest(),  # noqa: S324
        "serial_number": certificate.serial_number,
    }
    return bytes(ocsp.OCSPRequest({"tbs_request": {"request_list": [{"req_cert": cert_id}]}}).dump())


def _read_ocsp_certificate_status(
    certificate: Certificate, issuer: Certificate, ocsp_response: bytes, at: datetime
) -> str:
    """Return the certificate's status from an OCSP response: "good", "revoked" or "unknown"."""
    response = ocsp.OCSPResponse.load(ocsp_response, strict=True)
    basic, data = response.basic_ocsp_response, response.response_data
    embedded = [Certificate(entry.dump()) for entry in basic["certs"] or ()]
    responders = [
        issuer,
        *(
            entry
            for entry in embedded
            if entry.is_ocsp_responder and entry.is_valid_at(at) and issuer.is_issuer_of(entry)
        ),
    ]
    content, signature, digest = (
        data.dump(),
        basic["signature"].native,
        get_hash_algorithm_name(basic["signature_algorithm"]),
    )
    if abs(at - data["produced_at"].native) > MAX_OCSP_RESPONSE_AGE or not any(
        r.verify_signature(content, signature, digest) for r in responders
    ):
        return "unknown"
    matching = (
        entry for entry in data["responses"] if entry["cert_id"]["serial_number"].native == certificate.serial_number
    )
    return str(next((entry["cert_status"].name for entry in matching), "unknown"))
