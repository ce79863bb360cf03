"""The fuzzer's samples. Each is a genuine input, and a function that returns the verdict on a changed copy of it."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from asn1crypto import cms, core, ocsp, pem

from reglament.demo.certificates import CertificateWithKey, append_signature
from shared.eds import gost
from shared.eds.certificates import Certificate
from shared.eds.der import ASN1_PARSE_ERRORS, get_original_der_bytes, iterate_der_elements
from shared.eds.ocsp import (
    build_ocsp_request,
    get_ocsp_response_time,
    read_ocsp_response_status,
    require_certificate_not_revoked,
)
from shared.eds.revocation_lists import InvalidRevocationList, require_not_on_revocation_lists, verify_revocation_list
from shared.eds.signed_data import SignedData, find_cms_attribute_values
from shared.eds.time_stamps import verify_time_stamp
from shared.eds.verification import decode_signature, verify_cms_signature
from shared.refusal import Refused
from tests.eds.fuzz.mutations import replace_encoded_value
from tests.eds.keys import (
    BIN,
    NOW,
    OCSP_GOOD,
    OCSP_NEVER_ISSUED,
    OCSP_REVOKED,
    OTHERS_IIN,
    FakeAuthority,
    build_revocation_list,
    get_test_key,
)

TEXT = '{"шарт":1}'.encode()
OWN_REFUSALS = (Refused, InvalidRevocationList)


@dataclass(frozen=True)
class Sample:
    """A genuine input for one target.

    `judge` returns all that a good verdict asserts. For a bad verdict it returns None or raises one of our refusals.
    If `is_signed_afterwards`, the authority signs the changed input, so that the code behind the signature check is
    reached. Any verdict is then right.
    """

    target: str
    data: bytes
    judge: Callable[[bytes], object]
    is_signed_afterwards: bool = False

    def get_verdict(self, data: bytes) -> object:
        try:
            return self.judge(data)
        except OWN_REFUSALS:
            return None


def build_own_samples() -> Iterator[Sample]:
    """Yield samples made by the test authority, with RSA and GOST keys."""
    for kind in ("gost", "rsa"):
        authority = FakeAuthority(kind)
        root, person = authority.root, authority.issue_person(organisation=BIN)
        issuers, stamped = [root.certificate], person.sign(TEXT, NOW, authority.issue_service("time_stamping"))
        yield from _build_signature_samples(stamped, TEXT, issuers, NOW)
        for signature in (
            pem.armor("CMS", person.sign(TEXT, NOW)),
            person.build_signed_data(TEXT, NOW, "data", attach=True),
            authority.issue_person(OTHERS_IIN).sign(b"another text", NOW),
            FakeAuthority(kind, "another").issue_person().sign(TEXT, NOW),
        ):
            yield Sample("signature", signature, partial(_judge_signature, TEXT, issuers, NOW))
        yield Sample("certificate", person.certificate.der, partial(_judge_certificate, issuers))
        request = build_ocsp_request(person.certificate, root.certificate)
        for status in (OCSP_GOOD, OCSP_REVOKED, OCSP_NEVER_ISSUED):
            for responder in (root, authority.issue_service("ocsp_signing")):
                response = responder.build_ocsp_response(request, NOW, status)
                yield Sample("ocsp", response, partial(_judge_ocsp, person.certificate, root.certificate, NOW))
        for listed in ({5: None}, {5: "superseded", person.certificate.serial_number: "certificate_hold"}):
            for base_number in (None, 14):
                content = build_revocation_list(root, listed, base_number=base_number)
                yield Sample("crl", content, partial(_judge_list, root, person.certificate))
    yield from _build_samples_signed_afterwards()
    key = get_test_key("gost", "ҰКО")
    public_key = core.OctetString.load(FakeAuthority("gost").root.certificate.public_key_bytes).native
    yield Sample("gost", public_key + key.sign(TEXT) + TEXT, _judge_gost)


def load_corpus_samples(folder: Path) -> Iterator[Sample]:
    """Yield samples from the certificates, signatures, OCSP responses and revocation lists in a folder.

    Its authorities are trusted. A detached signature is tried with each `.txt` file, at the time when it was made.
    """
    paths = sorted(path for path in folder.rglob("*") if path.is_file())
    texts = [path.read_bytes() for path in paths if path.suffix == ".txt"]
    files, certificates = [path.read_bytes() for path in paths], []
    for content in files:
        with suppress(ValueError):
            certificates += Certificate.parse_certificate_file(content)
    issuers = [certificate for certificate in certificates if certificate.is_certification_authority]
    yield from (Sample("certificate", each.der, partial(_judge_certificate, issuers)) for each in certificates)
    for content in files:
        if read_ocsp_response_status(content) == "successful":
            yield _build_corpus_ocsp_sample(content, issuers)
        with suppress(InvalidRevocationList):
            verify_revocation_list(content, issuers)
            yield Sample("crl", content, lambda data: _describe_list(verify_revocation_list(data, issuers)))
        with suppress(*ASN1_PARSE_ERRORS, Refused):
            signed = SignedData.parse_der(content)
            text = signed.attached_content or next(filter(signed.is_signature_of, texts), b"")
            yield from _build_signature_samples(content, text, issuers, signed.certificate.validity_period[0])


def _build_corpus_ocsp_sample(response: bytes, issuers: Sequence[Certificate]) -> Sample:
    cert_id = ocsp.OCSPResponse.load(response).response_data["responses"][0]["cert_id"]
    subject: Any = SimpleNamespace(serial_number=cert_id["serial_number"].native)
    key_hash = cert_id["issuer_key_hash"].native
    issuer = next((each for each in issuers if key_hash in build_ocsp_request(subject, each)), issuers[0])
    return Sample("ocsp", response, partial(_judge_ocsp, subject, issuer, get_ocsp_response_time(response)))


def _build_signature_samples(
    signature: bytes, text: bytes, issuers: Sequence[Certificate], at: datetime
) -> Iterator[Sample]:
    yield Sample("signature", signature, partial(_judge_signature, text, issuers, at))
    attributes = SignedData.parse_der(signature).signer_info["unsigned_attrs"]
    for token in map(get_original_der_bytes, find_cms_attribute_values(attributes, "signature_time_stamp_token")):
        embed = partial(replace_encoded_value, signature, token)
        yield Sample("time-stamp", token, lambda data, embed=embed: _judge_time_stamp(issuers, embed(data)))


def _build_samples_signed_afterwards() -> Iterator[Sample]:
    """Yield the bodies of signed structures. They use RSA, which signs fifty times faster than our GOST code."""
    authority = FakeAuthority("rsa")
    root, person, service = authority.root, authority.issue_person(), authority.issue_service("time_stamping")
    issuers, certificate = [root.certificate], person.certificate
    stamped = person.sign(TEXT, NOW, service)
    token = service.build_time_stamp(SignedData.parse_der(stamped).signature_value, NOW)
    plain = person.sign(TEXT, NOW)

    def judge_certificate(body: bytes) -> object:
        der = append_signature(body, root.key)
        _judge_certificate(issuers, der)
        return _judge_signature(TEXT, issuers, NOW, replace_encoded_value(plain, certificate.der, der))

    def judge_ocsp(body: bytes) -> object:
        return _judge_ocsp(certificate, root.certificate, NOW, root.sign_ocsp_response_data(body))

    def judge_list(body: bytes) -> object:
        return _judge_list(root, certificate, append_signature(body, root.key))

    def judge_time_stamp(body: bytes) -> object:
        changed_token = service.build_signed_data(body, NOW, "tst_info", attach=True)
        return _judge_time_stamp(issuers, replace_encoded_value(stamped, token, changed_token))

    yield Sample("signed-certificate", _get_signed_body(certificate.der), judge_certificate, True)
    yield Sample("signed-time-stamp", SignedData.parse_der(token).attached_content or b"", judge_time_stamp, True)
    for status in (OCSP_GOOD, OCSP_REVOKED):
        response = root.build_ocsp_response(build_ocsp_request(certificate, root.certificate), NOW, status)
        yield Sample(
            "signed-ocsp", get_original_der_bytes(ocsp.OCSPResponse.load(response).response_data), judge_ocsp, True
        )
    for base_number in (None, 14):
        content = build_revocation_list(root, {certificate.serial_number: "certificate_hold"}, base_number=base_number)
        yield Sample("signed-crl", _get_signed_body(content), judge_list, True)


def _get_signed_body(der: bytes) -> bytes:
    body = next(iterate_der_elements(der, next(iterate_der_elements(der))))
    return der[body.start : body.end]


def _judge_signature(text: bytes, issuers: Sequence[Certificate], at: datetime, data: bytes) -> object:
    signed = verify_cms_signature(text, decode_signature(data), issuers, at)
    body = cms.ContentInfo.load(signed.signature)["content"]
    try:
        attached = body["encap_content_info"]["content"]
        content = text if isinstance(attached, core.Void) else bytes(attached)
    except ValueError:  # asn1crypto cannot read content that BER has split into parts with a definite length
        content = SignedData.parse_der(signed.signature).attached_content
    declared = content, body["encap_content_info"]["content_type"].native
    return declared, signed.certificate_holder, signed.ocsp_request, body["signer_infos"][0]["signed_attrs"].contents


def _judge_certificate(issuers: Sequence[Certificate], data: bytes) -> object:
    try:
        certificate = Certificate.parse_certificate_file(data)[0]
    except ValueError:
        return None
    facts = certificate.certificate_holder, certificate.validity_period, certificate.is_certification_authority
    _ = certificate.extension_oids
    with suppress(*ASN1_PARSE_ERRORS):  # as its callers do
        if any(issuer.is_issuer_of(certificate) for issuer in issuers):
            return facts, certificate.serial_number, certificate.public_key_bytes
    return None


def _judge_ocsp(certificate: Certificate, issuer: Certificate, at: datetime, data: bytes) -> object:
    read_ocsp_response_status(data)
    require_certificate_not_revoked(certificate, issuer, data, at)
    return "good", get_ocsp_response_time(data)


def _judge_list(root: CertificateWithKey, certificate: Certificate, data: bytes) -> object:
    lists = [found := verify_revocation_list(data, [root.certificate])]
    if found.base_number is not None:
        lists.insert(0, verify_revocation_list(build_revocation_list(root), [root.certificate]))
    require_not_on_revocation_lists(certificate, root.certificate, lists, NOW)
    return _describe_list(found)


def _describe_list(found: Any) -> object:
    return found.issuer, _get_signed_body(found.der)


def _judge_time_stamp(issuers: Sequence[Certificate], signature: bytes) -> object:
    try:
        signed = SignedData.parse_der(signature)
    except ASN1_PARSE_ERRORS:  # as `verify_cms_signature` does
        return None
    stamp = verify_time_stamp(signed, issuers)
    return stamp and (stamp.at, stamp.service.certificate_holder, stamp.issuer)


def _judge_gost(data: bytes) -> object:
    """Judge a public key, a signature and a text, written one after the other."""
    return data if gost.verify_gost_signature(data[:128], data[256:], data[128:256]) else None
