"""Verify an RSA or GOST signature, its certificate and the issuer, without I/O. `ocsp.py` checks for revocation."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from shared.eds.certificates import Certificate, CertificateHolder
from shared.eds.der import ASN1_PARSE_ERRORS, decode_to_der
from shared.eds.ocsp import build_ocsp_request
from shared.eds.refusals import (
    CertificateExpired,
    CertificateIssuerNotTrusted,
    CertificateNotForSigning,
    CertificateNotYetValid,
    SignatureDoesNotMatchText,
)
from shared.eds.signed_data import SignedData
from shared.eds.time_stamps import TimeStamp, has_time_stamp, verify_time_stamp


class VerifiedSignature(NamedTuple):
    """A digital signature that has passed every check except the one for a revoked certificate.

    - `ocsp_request`: the request for that check.
    - `time_stamp`: the signature's time stamp, if it has one that could be verified.
    - `has_time_stamp`: whether it has a time stamp at all.
    """

    signature: bytes
    certificate: Certificate
    issuer: Certificate
    ocsp_request: bytes
    time_stamp: TimeStamp | None
    has_time_stamp: bool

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
    text: bytes, signature: bytes, issuers: Sequence[Certificate], at: datetime
) -> VerifiedSignature:
    """Verify a CMS signature of this text, and its certificate as of the time `at`.

    Raise SignatureDoesNotMatchText, SignatureHasSeveralSigners, CertificateIssuerNotTrusted, CertificateNotYetValid,
    CertificateExpired or CertificateNotForSigning.
    """
    try:
        signed = SignedData.parse_der(signature)
        if not signed.is_signature_of(text):
            raise SignatureDoesNotMatchText
        certificate = signed.certificate
        issuer = next((issuer for issuer in issuers if issuer.is_issuer_of(certificate)), None)
        if issuer is None:
            raise CertificateIssuerNotTrusted
        _require_usable_certificate(certificate, issuer, at)
        _ = certificate.certificate_holder  # a malformed name must fail here, and not in a caller
        ocsp_request = build_ocsp_request(certificate, issuer)
    except ASN1_PARSE_ERRORS as error:
        raise SignatureDoesNotMatchText from error
    time_stamp = verify_time_stamp(signed, issuers)
    return VerifiedSignature(signature, certificate, issuer, ocsp_request, time_stamp, has_time_stamp(signed))


def _require_usable_certificate(certificate: Certificate, issuer: Certificate, at: datetime) -> None:
    since, until = certificate.validity_period
    if at < since:
        raise CertificateNotYetValid(since=since.date())
    if at > until:
        raise CertificateExpired(until=until.date())
    if not issuer.is_valid_at(at):
        raise CertificateIssuerNotTrusted
    if not certificate.allows_signing:
        raise CertificateNotForSigning


def extract_signer_certificate(signature: bytes) -> Certificate:
    """Return the signer's certificate that is embedded in a CMS signature, without verifying it."""
    return SignedData.parse_der(signature).certificate
