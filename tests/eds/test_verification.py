"""Tests of signature verification and its refusals, for both RSA and GOST."""

from datetime import timedelta

import pytest

from reglament.demo.certificates import SIGNER_KEY_USAGE, CertificateWithKey
from shared.eds.ocsp import require_certificate_not_revoked
from shared.eds.refusals import (
    CertificateExpired,
    CertificateIssuerNotTrusted,
    CertificateNotForSigning,
    CertificateNotYetValid,
    CertificateRevocationStatusUnknown,
    CertificateRevoked,
    SignatureDoesNotMatchText,
)
from shared.eds.verification import verify_cms_signature
from tests.eds.keys import BIN, IIN, NOW, OCSP_GOOD, OCSP_REVOKED, OTHERS_IIN, FakeAuthority

TEXT = b'{"file":"7eab16","number":"KRG/2019/000002"}'
DAY = timedelta(days=1)


@pytest.fixture(params=["rsa", "gost"])
def authority(request: pytest.FixtureRequest) -> FakeAuthority:
    return FakeAuthority(request.param)


def sign_and_verify(authority: FakeAuthority, person: CertificateWithKey, text: bytes = TEXT, at=NOW):
    return verify_cms_signature(text, person.sign(TEXT, NOW), [authority.root.certificate], at)


class TestSignatureVerification:
    def test_verified_signature_identifies_the_signer(self, authority: FakeAuthority) -> None:
        holder = sign_and_verify(authority, authority.issue_person()).certificate_holder
        assert (holder.name, holder.iin, holder.bin) == ("БЕЙСЕНОВ АСҚАР", IIN, None)

    def test_organisation_certificate_gives_its_bin_and_signing_authority(self, authority: FakeAuthority) -> None:
        head = authority.issue_person(organisation=BIN, purposes=("1.2.398.3.3.4.1.2", "1.2.398.3.3.4.1.2.1"))
        clerk = authority.issue_person(organisation=BIN, purposes=("1.2.398.3.3.4.1.2", "1.2.398.3.3.4.1.2.5"))
        assert [sign_and_verify(authority, signer).certificate_holder[1:] for signer in (head, clerk)] == [
            (IIN, BIN, "«Тұмар» ЖШС", True),
            (IIN, BIN, "«Тұмар» ЖШС", False),
        ]

    def test_signature_of_another_text_is_refused(self, authority: FakeAuthority) -> None:
        with pytest.raises(SignatureDoesNotMatchText):
            sign_and_verify(authority, authority.issue_person(), TEXT + b" ")

    def test_flipped_bit_is_refused_or_leaves_the_signer_unchanged(self, authority: FakeAuthority) -> None:
        """Some bytes are not covered by any signature. Changing them must not change the signer."""
        signature, issuers = authority.issue_person().sign(TEXT, NOW), [authority.root.certificate]
        for offset in range(0, len(signature), 97):
            corrupted = bytearray(signature)
            corrupted[offset] ^= 4
            try:
                signer_iin = verify_cms_signature(TEXT, bytes(corrupted), issuers, NOW).certificate_holder.iin
            except SignatureDoesNotMatchText, CertificateIssuerNotTrusted:
                continue
            assert signer_iin == IIN

    def test_signature_outside_the_certificates_validity_is_refused(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateExpired) as expired:
            sign_and_verify(authority, authority.issue_person(term=(NOW - 400 * DAY, NOW - DAY)))
        with pytest.raises(CertificateNotYetValid) as early:
            sign_and_verify(authority, authority.issue_person(term=(NOW + DAY, NOW + 400 * DAY)))
        dates = expired.value.params["until"], early.value.params["since"]
        assert [str(day) for day in dates] == ["2026-03-01", "2026-03-03"]

    def test_signature_with_a_login_only_key_is_refused(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateNotForSigning):
            sign_and_verify(authority, authority.issue_person(usage=SIGNER_KEY_USAGE - {"non_repudiation"}))

    def test_certificate_from_another_authority_of_the_same_name_is_refused(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateIssuerNotTrusted):
            sign_and_verify(authority, FakeAuthority(authority.kind, "another").issue_person())


class TestOcspResponse:
    def test_good_ocsp_status_is_accepted(self, authority: FakeAuthority) -> None:
        assert self.check_revocation(authority, OCSP_GOOD) is None

    def test_revoked_ocsp_status_is_refused(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateRevoked):
            self.check_revocation(authority, OCSP_REVOKED)

    def test_ocsp_response_from_a_delegated_responder_is_accepted(self, authority: FakeAuthority) -> None:
        assert (
            self.check_revocation(authority, OCSP_GOOD, responder=authority.issue_person(purposes=("ocsp_signing",)))
            is None
        )

    @pytest.mark.parametrize("late", [timedelta(minutes=11), -timedelta(minutes=11)])
    def test_stale_or_future_ocsp_response_counts_as_unknown(self, authority: FakeAuthority, late: timedelta) -> None:
        with pytest.raises(CertificateRevocationStatusUnknown):
            self.check_revocation(authority, OCSP_GOOD, at=NOW - late)

    def test_ocsp_response_about_another_certificate_counts_as_unknown(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateRevocationStatusUnknown):
            self.check_revocation(authority, OCSP_GOOD, subject=authority.issue_person(OTHERS_IIN))

    def test_ocsp_response_signed_by_a_citizen_counts_as_unknown(self, authority: FakeAuthority) -> None:
        with pytest.raises(CertificateRevocationStatusUnknown):
            self.check_revocation(authority, OCSP_GOOD, responder=authority.issue_person(OTHERS_IIN))

    def test_malformed_ocsp_response_counts_as_unknown(self, authority: FakeAuthority) -> None:
        verified = sign_and_verify(authority, authority.issue_person())
        with pytest.raises(CertificateRevocationStatusUnknown):
            require_certificate_not_revoked(verified.certificate, verified.issuer, b"<html>", NOW)

    def check_revocation(
        self,
        authority: FakeAuthority,
        status,
        responder: CertificateWithKey | None = None,
        subject: CertificateWithKey | None = None,
        at=NOW,
    ):
        verified, queried = (
            sign_and_verify(authority, authority.issue_person()),
            sign_and_verify(authority, subject or authority.issue_person()),
        )
        ocsp_response = (responder or authority.root).build_ocsp_response(queried.ocsp_request, at, status)
        return require_certificate_not_revoked(verified.certificate, verified.issuer, ocsp_response, NOW)
