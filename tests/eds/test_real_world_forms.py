"""Forms that the real certification authority produces, rebuilt with the test authority."""

import hashlib
from base64 import b64encode
from dataclasses import replace
from datetime import timedelta
from string import ascii_letters
from typing import Any

import pytest
from asn1crypto import core, ocsp

from reglament.demo.certificates import CertificateWithKey, GostKey, append_signature
from shared.eds import gost
from shared.eds.certificates import Certificate
from shared.eds.der import SEQUENCE_TAG, encode_der, get_original_der_bytes
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.ocsp import build_ocsp_request, require_certificate_not_revoked
from shared.eds.refusals import (
    CertificateRevocationStatusUnknown,
    CertificateRevoked,
    CertificateUnknownToAuthority,
    SignatureDoesNotMatchText,
    SignatureHasSeveralSigners,
)
from shared.eds.revocation_lists import verify_revocation_list
from shared.eds.signed_data import SignedData
from shared.eds.verification import verify_cms_signature
from tests.eds.fuzz.mutations import replace_encoded_value
from tests.eds.keys import (
    HOUR,
    NOW,
    OCSP_GOOD,
    OCSP_NEVER_ISSUED,
    OCSP_REVOKED,
    OCSP_UNKNOWN,
    FakeAuthority,
    build_revocation_list,
)

TEXT = "Шарт № 1".encode()
AUTHORITY = FakeAuthority("rsa")
ROOT, PERSON = AUTHORITY.root, AUTHORITY.issue_person()
REQUEST = build_ocsp_request(PERSON.certificate, ROOT.certificate)


def verify(signature: bytes) -> Any:
    return verify_cms_signature(TEXT, signature, [ROOT.certificate], NOW)


def check_response(response: bytes) -> None:
    require_certificate_not_revoked(PERSON.certificate, ROOT.certificate, response, NOW)


def use_every_part(root: CertificateWithKey, name_length: int) -> int:
    """Use one certificate as issuer, signer, responder and time-stamping service. Return its length."""
    usage, purposes = {"non_repudiation", "crl_sign"}, ("ocsp_signing", "time_stamping")
    subjects = ({"common_name": letter * name_length} for letter in ascii_letters)
    holders = (root.issue_certificate(subject, root.key, usage=usage, purposes=purposes) for subject in subjects)
    holder = next(each for each in holders if each.certificate.serial_number >> 119)  # a serial number of fixed length
    signed = verify_cms_signature(TEXT, holder.sign(TEXT, NOW, holder), [root.certificate], NOW)
    response = holder.build_ocsp_response(signed.ocsp_request, NOW, OCSP_GOOD)
    require_certificate_not_revoked(signed.certificate, signed.issuer, response, NOW)
    assert (signed.certificate, signed.time_stamp and signed.time_stamp.at) == (holder.certificate, NOW)
    assert verify_revocation_list(build_revocation_list(holder), [holder.certificate])
    return len(holder.certificate.der)


@pytest.mark.exhaustive
def test_gost_certificates_of_all_256_lengths_are_read(monkeypatch: pytest.MonkeyPatch) -> None:
    """A digest stands in for the slow curve arithmetic. It still shows that exactly the signed bytes are verified."""
    monkeypatch.setattr(GostKey, "sign", lambda _, content: hashlib.sha512(content).digest() * 2)
    monkeypatch.setattr(
        gost, "verify_gost_signature", lambda _, text, value: hashlib.sha512(text).digest() * 2 == value
    )
    root = FakeAuthority("gost").root
    assert len({use_every_part(root, length) % 256 for length in range(300, 556)}) == 256


@pytest.mark.exhaustive
@pytest.mark.parametrize(("kind", "shortest"), [("gost", 300), ("rsa", 1)])
def test_certificates_of_all_lengths_verify(kind: str, shortest: int) -> None:
    """Short names skip some certificate lengths, because DER's length fields grow. Only RSA is fast enough for them."""
    root = FakeAuthority(kind).root
    assert len({use_every_part(root, length) % 256 for length in range(shortest, 556)}) == 256


def test_responder_with_an_empty_no_check_extension_is_understood() -> None:
    responder = AUTHORITY.issue_service("ocsp_signing")
    body = responder.certificate.parsed_certificate["tbs_certificate"]
    first = get_original_der_bytes(body["extensions"][0])
    no_check = encode_der(SEQUENCE_TAG, core.ObjectIdentifier("1.3.6.1.5.5.7.48.1.5").dump(), b"\x04\0")
    changed = append_signature(replace_encoded_value(get_original_der_bytes(body), first, no_check + first), ROOT.key)
    check_response(replace(responder, certificate=Certificate(changed)).build_ocsp_response(REQUEST, NOW, OCSP_GOOD))


def test_request_identifies_the_certificate_by_sha256() -> None:
    cert_id = ocsp.OCSPRequest.load(REQUEST)["tbs_request"]["request_list"][0]["req_cert"].native
    issuer = ROOT.certificate.parsed_certificate
    assert (cert_id["issuer_name_hash"], cert_id["issuer_key_hash"]) == (
        issuer.subject.sha256,
        issuer.public_key.sha256,
    )


def test_stored_response_that_identifies_the_certificate_by_sha1_still_counts() -> None:
    issuer = ROOT.certificate.parsed_certificate
    hashes = {"issuer_name_hash": issuer.subject.sha1, "issuer_key_hash": issuer.public_key.sha1}
    cert_id = {"hash_algorithm": {"algorithm": "sha1"}, "serial_number": PERSON.certificate.serial_number, **hashes}
    request = ocsp.OCSPRequest({"tbs_request": {"request_list": [{"req_cert": cert_id}]}}).dump()
    check_response(ROOT.build_ocsp_response(request, NOW, OCSP_GOOD))


def test_response_about_the_same_serial_number_of_another_issuer_does_not_count() -> None:
    request = build_ocsp_request(PERSON.certificate, FakeAuthority("gost").root.certificate)
    with pytest.raises(CertificateRevocationStatusUnknown):
        check_response(ROOT.build_ocsp_response(request, NOW, OCSP_GOOD))


@pytest.mark.parametrize(
    ("status", "refusal"),
    [(OCSP_NEVER_ISSUED, CertificateUnknownToAuthority), (OCSP_UNKNOWN, CertificateRevocationStatusUnknown)],
)
def test_certificate_that_the_authority_does_not_know_is_not_called_revoked(status: Any, refusal: Any) -> None:
    with pytest.raises(refusal):
        check_response(ROOT.build_ocsp_response(REQUEST, NOW, status))


@pytest.mark.parametrize(
    "term", [{"this_update": NOW - 2 * HOUR, "next_update": NOW - HOUR}, {"this_update": NOW + HOUR}]
)
def test_new_response_with_a_status_out_of_its_term_counts_only_as_stored_evidence(term: Any) -> None:
    data = ocsp.OCSPResponse.load(ROOT.build_ocsp_response(REQUEST, NOW, OCSP_GOOD)).response_data
    entry = {"cert_id": data["responses"][0]["cert_id"], "cert_status": ocsp.CertStatus(OCSP_GOOD), **term}
    changed = ocsp.ResponseData({"responder_id": data["responder_id"], "produced_at": NOW, "responses": [entry]})
    response = ROOT.sign_ocsp_response_data(changed.dump())
    with pytest.raises(CertificateRevocationStatusUnknown):
        check_response(response)
    signature, issuer, answer = (b64encode(part) for part in (PERSON.sign(TEXT, NOW), ROOT.certificate.der, response))
    assert DigitalSignatureEvidence(signature=signature, issuer=issuer, answer=answer).verify_at_signing_time(
        TEXT.decode()
    )


def test_revoked_counts_even_if_the_clocks_differ() -> None:
    with pytest.raises(CertificateRevoked):
        check_response(ROOT.build_ocsp_response(REQUEST, NOW - HOUR, OCSP_REVOKED))


def test_two_signers_have_their_own_refusal() -> None:
    signature = PERSON.sign(TEXT, NOW)
    signer = get_original_der_bytes(SignedData.parse_der(signature).signer_info)
    with pytest.raises(SignatureHasSeveralSigners):
        verify(replace_encoded_value(signature, signer, signer * 2))


def test_attached_content_may_be_split_into_parts() -> None:
    signature = PERSON.build_signed_data(TEXT, NOW, "data", attach=True)
    parts = encode_der(0x24, encode_der(0x04, TEXT[:3]), encode_der(0x04, TEXT[3:]))
    assert verify(replace_encoded_value(signature, encode_der(0x04, TEXT), parts))


def test_attached_content_must_be_the_signed_text() -> None:
    signature = PERSON.build_signed_data(TEXT, NOW, "data", attach=True)
    assert verify(signature)
    with pytest.raises(SignatureDoesNotMatchText):
        verify(signature.replace(TEXT, TEXT[:-1] + b"2"))


def test_declared_content_type_must_be_the_signed_one() -> None:
    data, other = (core.ObjectIdentifier(oid).dump() for oid in ("1.2.840.113549.1.7.1", "1.2.3"))
    with pytest.raises(SignatureDoesNotMatchText):
        verify(replace_encoded_value(PERSON.sign(TEXT, NOW), data, other))


def test_overlong_oid_is_refused_before_it_is_parsed() -> None:
    """The fuzzer found that one takes seconds. Here it stands where nothing else would refuse it."""
    signature = PERSON.sign(TEXT, NOW)
    algorithms = get_original_der_bytes(SignedData.parse_der(signature).body["digest_algorithms"])
    long_oid = encode_der(0x31, encode_der(SEQUENCE_TAG, encode_der(0x06, b"\x81" * 60_000, b"\1")))
    with pytest.raises(SignatureDoesNotMatchText):
        verify(replace_encoded_value(signature, algorithms, long_oid))


class TestTimeStamp:
    SERVICE = AUTHORITY.issue_service("time_stamping")

    def test_signature_may_have_none(self) -> None:
        assert verify(PERSON.sign(TEXT, NOW))[-2:] == (None, False)

    @pytest.mark.parametrize(
        "service",
        [
            PERSON,
            FakeAuthority("gost").issue_service("time_stamping"),
            AUTHORITY.issue_service("time_stamping", term=(NOW - timedelta(days=9), NOW - HOUR)),
            replace(SERVICE, key=PERSON.key),
        ],
        ids=["citizen", "untrusted", "expired", "forged"],
    )
    def test_bad_time_stamp_proves_nothing_and_spoils_nothing(self, service: CertificateWithKey) -> None:
        assert verify(PERSON.sign(TEXT, NOW, service))[-2:] == (None, True)

    def test_time_stamp_of_another_signature_proves_nothing(self) -> None:
        signature = PERSON.sign(TEXT, NOW, self.SERVICE)
        own, other = (
            self.SERVICE.build_time_stamp(value, NOW)
            for value in (SignedData.parse_der(signature).signature_value, b"")
        )
        assert verify(signature).time_stamp.at == NOW
        assert verify(replace_encoded_value(signature, own, other)).time_stamp is None


def test_certificate_file_with_a_malformed_extension_is_refused_when_it_is_read() -> None:
    """The malformed extension comes last, where reading the holder and the constraints does not reach it."""
    certificate = AUTHORITY.issue_service("ocsp_signing").certificate
    _, key_usage, purposes = map(
        get_original_der_bytes, certificate.parsed_certificate["tbs_certificate"]["extensions"]
    )
    with_constructed_oid = key_usage[:2] + b"\x26" + key_usage[3:]
    reordered = certificate.der.replace(key_usage + purposes, purposes + key_usage)
    assert Certificate.parse_certificate_file(reordered) == [Certificate(reordered)]
    with pytest.raises(ValueError, match="this is not a certificate"):
        Certificate.parse_certificate_file(reordered.replace(key_usage, with_constructed_oid))
