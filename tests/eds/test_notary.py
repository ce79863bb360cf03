"""Tests of the stored signature evidence, which must be verifiable long after the certificate has expired."""

import os
import signal
from base64 import encodebytes
from dataclasses import replace
from datetime import timedelta

import pytest

from shared.eds import notary
from shared.eds.notary import SignatureVerifier
from shared.eds.refusals import (
    CertificateRevocationStatusUnknown,
    CertificateRevoked,
    DigitalSignaturesNotAccepted,
    SignatureDoesNotMatchText,
)
from shared.eds.trust import EMPTY_TRUST_CONFIG, raise_ocsp_unavailable
from tests.eds.endless import loop_forever
from tests.eds.keys import NOW, OCSP_REVOKED, FakeAuthority
from tests.support.signatures import TEXT, make_trust_config, sign_as_pem, verify_and_collect_evidence


@pytest.mark.parametrize("kind", ["rsa", "gost"])
async def test_evidence_verifies_as_of_the_day_of_signing(kind: str) -> None:
    """The certificate expires a month after the signature was made."""
    authority = FakeAuthority(kind)
    person = authority.issue_person(term=(NOW - timedelta(days=300), NOW + timedelta(days=30)))
    evidence = await verify_and_collect_evidence(make_trust_config(authority), sign_as_pem(person))
    signed, at = evidence.verify_at_signing_time(TEXT)
    assert (signed.certificate_holder.name, at) == ("БЕЙСЕНОВ АСҚАР", NOW)
    with pytest.raises(SignatureDoesNotMatchText):
        evidence.verify_at_signing_time(TEXT + ".")
    with pytest.raises(SignatureDoesNotMatchText):  # the signed cover text does not list the digest of the other text
        evidence.model_copy(update={"text": TEXT}).verify_at_signing_time("Шарт № 2")


async def test_base64_signature_may_contain_line_breaks() -> None:
    authority = FakeAuthority("rsa")
    assert await verify_and_collect_evidence(
        make_trust_config(authority), encodebytes(authority.issue_person().sign(TEXT.encode(), NOW)).decode()
    )


async def test_signature_is_valid_if_the_certificate_expired_before_the_ocsp_response() -> None:
    authority, hour = FakeAuthority("rsa"), timedelta(hours=1)
    person, verifier = (
        authority.issue_person(term=(NOW - 99 * hour, NOW - hour)),
        SignatureVerifier(make_trust_config(authority)),
    )
    evidence = await verifier.collect_signature_evidence(
        await verifier.verify_signature(TEXT, sign_as_pem(person), NOW - 2 * hour), NOW
    )
    assert evidence.verify_at_signing_time(TEXT)[1] == NOW


class TestUnconfirmedCertificate:
    async def test_a_revoked_certificate_is_refused(self) -> None:
        authority = FakeAuthority("gost")
        with pytest.raises(CertificateRevoked):
            await verify_and_collect_evidence(
                make_trust_config(authority, OCSP_REVOKED), sign_as_pem(authority.issue_person())
            )

    async def test_unreachable_authority_gives_a_retryable_503(self) -> None:
        authority = FakeAuthority("gost")
        silent = replace(make_trust_config(authority), query_ocsp=raise_ocsp_unavailable)
        with pytest.raises(CertificateRevocationStatusUnknown) as unknown:
            await verify_and_collect_evidence(silent, sign_as_pem(authority.issue_person()))
        assert (unknown.value.status, unknown.value.retry_after) == (503, 10)

    async def test_installation_without_trusted_authorities_accepts_no_signature(self) -> None:
        with pytest.raises(DigitalSignaturesNotAccepted):
            await verify_and_collect_evidence(EMPTY_TRUST_CONFIG, sign_as_pem(FakeAuthority("gost").issue_person()))


async def test_endless_verification_is_killed_and_the_next_one_works(monkeypatch: pytest.MonkeyPatch) -> None:
    authority = FakeAuthority("gost")
    with monkeypatch.context() as patch:
        patch.setattr(notary, "MAX_VERIFY_CPU_SECONDS", 0.1)
        patch.setattr(notary, "verify_cms_signature", loop_forever)
        with pytest.raises(SignatureDoesNotMatchText):
            await verify_and_collect_evidence(make_trust_config(authority), sign_as_pem(authority.issue_person()))
    assert await verify_and_collect_evidence(make_trust_config(authority), sign_as_pem(authority.issue_person()))


async def test_verification_is_retried_after_the_worker_process_was_killed() -> None:
    authority = FakeAuthority("gost")
    os.kill(notary._get_shared_worker_pool().submit(os.getpid).result(), signal.SIGKILL)
    assert await verify_and_collect_evidence(make_trust_config(authority), sign_as_pem(authority.issue_person()))
