"""Whether a signature holds: one way for RSA and GOST. Nothing is fetched here: what the authority says is given.

First the signature itself, its certificate and who issued that; then, with the authority's answer, whether it was revoked.
"""

import hashlib
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from asn1crypto import cms, ocsp

from shared.eds.certificates import UNREADABLE, Certificate, Holder, hash_of, unpacked
from shared.eds.refusals import (
    CertificateExpired,
    CertificateNotForSigning,
    CertificateNotYetValid,
    CertificateRevoked,
    ChainUntrusted,
    RevocationUnknown,
    SignatureBroken,
)
from shared.eds.streebog import streebog

FRESH = timedelta(minutes=10)
"""How old an answer of the authority may be."""


class Signed(NamedTuple):
    """A signature that holds but for what the authority says. `question`: what it is asked."""

    signature: bytes
    certificate: Certificate
    issuer: Certificate
    question: bytes

    @property
    def holder(self) -> Holder:
        return self.certificate.holder


def unwrapped(signature: str | bytes) -> bytes:
    """From PEM, as NCALayer gives it, or base 64 alone; from a file as it is. Raises SignatureBroken."""
    try:
        return unpacked(signature.encode("ascii") if isinstance(signature, str) else signature)[0]
    except ValueError as error:
        raise SignatureBroken from error


def read(text: bytes, signature: bytes, issuers: Iterable[Certificate], at: datetime) -> Signed:
    """What this signature (CMS) says of this text, as of this instant. Raises SignatureBroken, ChainUntrusted,
    CertificateNotYetValid, CertificateExpired, CertificateNotForSigning."""
    try:
        certificate = _signer(text, signature)
        issuer = next((issuer for issuer in issuers if issuer.issued(certificate)), None)
        (since, until), signs = certificate.term, certificate.signs
    except UNREADABLE as error:
        raise SignatureBroken from error
    if issuer is None:
        raise ChainUntrusted
    if at < since:
        raise CertificateNotYetValid(since=since.date())
    if at > until:
        raise CertificateExpired(until=until.date())
    if not issuer.in_term(at):
        raise ChainUntrusted
    if not signs:
        raise CertificateNotForSigning
    return Signed(signature, certificate, issuer, question_about(certificate, issuer))


def must_stand(certificate: Certificate, issuer: Certificate, answer: bytes, at: datetime) -> None:
    """The answer is about this certificate, of that moment, and the issuer's or its responder's. Raises CertificateRevoked,
    RevocationUnknown."""
    try:
        status = _status(certificate, issuer, answer, at)
    except UNREADABLE as error:  # it is the answer that is broken, not the signature
        raise RevocationUnknown from error
    if status == "revoked":
        raise CertificateRevoked
    if status != "good":
        raise RevocationUnknown


def is_an_answer(said: bytes) -> bool:
    """Whether an authority said this, be it that it doesn't know, and not some web server."""
    try:
        return bool(ocsp.OCSPResponse.load(said, strict=True)["response_status"].native)
    except UNREADABLE:
        return False


def produced_at(answer: bytes) -> datetime:
    """When the authority gave it."""
    at: datetime = ocsp.OCSPResponse.load(answer).response_data["produced_at"].native
    return at


def enclosed(signature: bytes) -> Certificate:
    """The certificate by which it claims to be made."""
    content = cms.ContentInfo.load(signature, strict=True)["content"]
    return _named(content["certificates"], content["signer_infos"][0]["sid"])


def _signer(text: bytes, signature: bytes) -> Certificate:
    """Whose signature of this text it is. Raises SignatureBroken."""
    certificate = enclosed(signature)
    [info] = cms.ContentInfo.load(signature, strict=True)["content"]["signer_infos"]
    attributes = {each["type"].native: each["values"] for each in info["signed_attrs"]}
    [digest] = attributes["message_digest"]
    digested = hash_of(info["signature_algorithm"], info["digest_algorithm"]["algorithm"].native)
    hashed = streebog(text) if certificate.is_gost else hashlib.new(digested, text).digest()
    said = info["signed_attrs"].untag().dump()
    if digest.native != hashed or not certificate.signed(said, info["signature"].native, digested):
        raise SignatureBroken
    return certificate


def _named(enclosed: Any, sid: Any) -> Certificate:
    for each in enclosed:
        known = each.chosen
        if sid.name == "issuer_and_serial_number":
            named = known.issuer == sid.chosen["issuer"] and known.serial_number == sid.chosen["serial_number"].native
        else:
            named = known.key_identifier == sid.native
        if named:
            return Certificate(known.dump())
    raise SignatureBroken


def question_about(certificate: Certificate, issuer: Certificate) -> bytes:
    """As the authority's protocol names a certificate (RFC 6960, 4.1.1)."""
    asked = {
        "hash_algorithm": {"algorithm": "sha1"},
        "issuer_name_hash": hashlib.sha1(issuer.said.subject.dump()).digest(),  # noqa: S324 - a name, no proof
        "issuer_key_hash": hashlib.sha1(issuer.key).digest(),  # noqa: S324
        "serial_number": certificate.serial,
    }
    return bytes(ocsp.OCSPRequest({"tbs_request": {"request_list": [{"req_cert": asked}]}}).dump())


def _status(certificate: Certificate, issuer: Certificate, answer: bytes, at: datetime) -> str:
    """good, revoked or unknown."""
    response = ocsp.OCSPResponse.load(answer, strict=True)
    basic, data = response.basic_ocsp_response, response.response_data
    enclosed = [Certificate(each.dump()) for each in basic["certs"] or ()]
    responders = [issuer, *(each for each in enclosed if each.answers and each.in_term(at) and issuer.issued(each))]
    content, signature, digest = data.dump(), basic["signature"].native, hash_of(basic["signature_algorithm"])
    if abs(at - data["produced_at"].native) > FRESH or not any(
        r.signed(content, signature, digest) for r in responders
    ):
        return "unknown"
    about = (each for each in data["responses"] if each["cert_id"]["serial_number"].native == certificate.serial)
    return str(next((each["cert_status"].name for each in about), "unknown"))
