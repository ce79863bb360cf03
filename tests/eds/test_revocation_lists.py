"""Tests of revocation lists, which confirm a certificate while OCSP is silent."""

import asyncio
import sys
import threading
from collections.abc import Iterator
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from asn1crypto import pem

from shared.eds import download, revocation_list_sources
from shared.eds.certificates import Certificate
from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.notary import SignatureVerifier
from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.eds.revocation_list_sources import RevocationListSource, RevocationListSources
from shared.eds.trust import SignatureTrustConfig, raise_ocsp_unavailable
from shared.eds.verification import verify_cms_signature
from shared.refusal import Refused
from tests.eds.keys import (
    HOUR,
    NOW,
    OCSP_GOOD,
    OCSP_NEVER_ISSUED,
    OCSP_REVOKED,
    OCSP_UNKNOWN,
    FakeAuthority,
    build_list_entries,
    build_revocation_list,
    write_list_sources,
)
from tests.support.waiting import TEST_TIMEOUT_SECONDS

TEXT = "Шарт № 1"
AUTHORITY = FakeAuthority("rsa")
ROOT, PERSON = AUTHORITY.root, AUTHORITY.issue_person()
SERIAL = PERSON.certificate.serial_number
SIGNED = verify_cms_signature(TEXT.encode(), PERSON.sign(TEXT.encode(), NOW), [ROOT.certificate], NOW)
STALE, EARLIER, FUTURE = (NOW - 2 * HOUR, NOW - HOUR), (NOW - 2 * HOUR, NOW + HOUR), (NOW + HOUR, NOW + 2 * HOUR)
GOOD, REVOKED, UNKNOWN = "good", "certificate-revoked", "revocation-unknown"
PARTITION = {"extn_id": "issuing_distribution_point", "critical": True, "extn_value": {"only_contains_ca_certs": True}}


def base(*reason: str | None, **options: Any) -> bytes:
    """Return a base list. It lists the person if a reason is given."""
    return build_revocation_list(ROOT, dict.fromkeys([SERIAL] if reason else [], *reason), **options)


def delta(*reason: str | None, **options: Any) -> bytes:
    return base(*reason, **{"base_number": 14, "number": 10, **options})  # real delta lists are numbered separately


def build_verifier(sources: RevocationListSources, query_ocsp=raise_ocsp_unavailable) -> SignatureVerifier:
    return SignatureVerifier(SignatureTrustConfig("eds", (ROOT.certificate,), query_ocsp, (), (sources,)))


async def get_verdict(verifier: SignatureVerifier) -> str:
    try:
        await verifier.collect_signature_evidence(SIGNED, NOW)
    except Refused as refusal:
        return refusal.code()
    return GOOD


CASES = {
    "not listed": ([base()], GOOD),
    "in PEM": ([pem.armor("X509 CRL", base())], GOOD),
    "a longer serial number is listed": ([build_revocation_list(ROOT, {SERIAL * 256: None})], GOOD),
    "listed": ([base(None)], REVOKED),
    "listed in the delta": ([base(), delta("key_compromise")], REVOKED),
    "listed only in the base": ([base("superseded"), delta()], REVOKED),
    "suspension lifted": ([base("certificate_hold"), delta("remove_from_crl")], GOOD),
    "suspended again since": ([base("certificate_hold"), delta("remove_from_crl", term=EARLIER)], REVOKED),
    "a revocation is final": ([base("key_compromise"), delta("remove_from_crl")], REVOKED),
    "stale": ([base(term=STALE)], UNKNOWN),
    "from the future": ([base(term=FUTURE)], UNKNOWN),
    "without an end": ([base(term=[NOW])], UNKNOWN),
    "stale delta": ([base(), delta(term=STALE)], UNKNOWN),
    "delta of a newer base": ([base(), delta(base_number=15)], UNKNOWN),
    "delta as base": ([delta()], UNKNOWN),
    "broken delta": ([base(), delta()[:-1]], UNKNOWN),
    "forged": ([build_revocation_list(replace(ROOT, key=PERSON.key))], UNKNOWN),
    "covers only some certificates": ([base(extensions=[PARTITION])], UNKNOWN),
    "a web page": ([b"<html>"], UNKNOWN),
}


@pytest.mark.parametrize(("lists", "expected"), CASES.values(), ids=CASES)
async def test_verdict_of_the_lists(tmp_path: Path, lists: list[bytes], expected: str) -> None:
    assert await get_verdict(build_verifier(write_list_sources(tmp_path, ROOT, *lists))) == expected


async def test_list_of_another_trusted_issuer_does_not_count(tmp_path: Path) -> None:
    other = FakeAuthority("gost").root
    assert (
        await get_verdict(build_verifier(write_list_sources(tmp_path, other, build_revocation_list(other)))) == UNKNOWN
    )


async def test_list_issued_after_the_certificate_expired_does_not_count(tmp_path: Path) -> None:
    """An authority drops expired certificates from its lists."""
    expired = SIGNED._replace(certificate=AUTHORITY.issue_person(term=(NOW - 9 * HOUR, NOW - 2 * HOUR)).certificate)
    with pytest.raises(CertificateRevocationStatusUnknown):
        await build_verifier(write_list_sources(tmp_path, ROOT, base())).collect_signature_evidence(expired, NOW)


async def test_newer_file_counts_at_once_and_an_older_one_never(tmp_path: Path) -> None:
    verifier, verdicts = build_verifier(write_list_sources(tmp_path, ROOT, b"")), []
    for content in (base(term=EARLIER), base(None), base(term=EARLIER)):
        (tmp_path / "0.crl").write_bytes(content)
        verdicts.append(await get_verdict(verifier))
    assert verdicts == [GOOD, REVOKED, REVOKED]


@pytest.mark.parametrize(
    ("first", "second"),
    [(base(None, number=15), base()), (base(term=FUTURE), base(None, number=15))],
    ids=["an older list of the same date is ignored", "a misdated list is replaced"],
)
async def test_numbers_order_the_lists_too(tmp_path: Path, first: bytes, second: bytes) -> None:
    verifier = build_verifier(write_list_sources(tmp_path, ROOT, first))
    await get_verdict(verifier)
    (tmp_path / "0.crl").write_bytes(second)
    assert await get_verdict(verifier) == REVOKED


async def test_signature_does_not_wait_for_the_list_of_another_issuer(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    [source] = sources = write_list_sources(tmp_path, ROOT, base())
    await source.refresh()
    monkeypatch.setattr(source, "_load_revocation_list", asyncio.Event().wait)
    monkeypatch.setattr(asyncio, "wait", lambda *_, **__: pytest.fail("waited"))
    assert await revocation_list_sources.load_revocation_lists([sources], PERSON.certificate) == []
    source.refresh().cancel()


@pytest.mark.parametrize(
    ("status", "code"), [(OCSP_REVOKED, REVOKED), (OCSP_NEVER_ISSUED, "certificate-unknown"), (OCSP_UNKNOWN, UNKNOWN)]
)
async def test_lists_do_not_override_ocsp_even_after_it_falls_silent(tmp_path: Path, status: Any, code: str) -> None:
    statuses = [status, None, OCSP_GOOD, None]

    async def answer(request: bytes) -> bytes:
        return ROOT.build_ocsp_response(request, NOW, current) if (current := statuses.pop(0)) else b"<html>"

    verifier = build_verifier(write_list_sources(tmp_path, ROOT, base()), answer)
    assert [await get_verdict(verifier) for _ in range(4)] == [code, code, GOOD, GOOD]


async def test_evidence_repeats_the_verdict_and_keeps_the_time_stamp(tmp_path: Path) -> None:
    stamper = FakeAuthority("gost")
    signature = PERSON.sign(TEXT.encode(), NOW, stamper.issue_service("time_stamping"))
    signed = verify_cms_signature(TEXT.encode(), signature, [ROOT.certificate, stamper.root.certificate], NOW)
    verifier = build_verifier(write_list_sources(tmp_path, ROOT, base(), delta()))
    stored = (await verifier.collect_signature_evidence(signed, NOW)).model_dump_json()
    again, at = DigitalSignatureEvidence.model_validate_json(stored).verify_at_signing_time(TEXT)
    assert (at, again.time_stamp.at) == (NOW, NOW)
    later = DigitalSignatureEvidence.model_validate_json(stored.replace("2026-03-02", "2026-03-03"))
    with pytest.raises(CertificateRevocationStatusUnknown):
        later.verify_at_signing_time(TEXT)


@pytest.mark.exhaustive
async def test_list_of_production_size(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(revocation_list_sources, "MAX_WAIT_FOR_REVOCATION_LIST_SECONDS", TEST_TIMEOUT_SECONDS)
    content = base(None, encoded_entries=build_list_entries(800_000))
    assert await get_verdict(build_verifier(write_list_sources(tmp_path, ROOT, content))) == REVOKED


class TestDownload:
    @pytest.fixture
    def server(self) -> Iterator[tuple[RevocationListSource, list[int]]]:
        """A source whose URL serves a base list, and the statuses of the responses so far."""
        statuses, content = [], base()

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                statuses.append(304 if self.headers["If-None-Match"] == '"1"' else 200)
                self.send_response(statuses[-1])
                self.send_header("ETag", '"1"')
                self.end_headers()
                self.wfile.write(content if statuses[-1] == 200 else b"")

            def log_message(self, *_: object) -> None: ...

        with HTTPServer(("127.0.0.1", 0), Handler) as server:
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            yield RevocationListSource(f"http://127.0.0.1:{server.server_port}/", [ROOT.certificate], False), statuses
            server.shutdown()

    @pytest.mark.parametrize(("interval", "expected"), [(600, [200]), (0, [200, 304])])
    async def test_list_is_downloaded_once(
        self, server: Any, monkeypatch: pytest.MonkeyPatch, interval: int, expected: list[int]
    ) -> None:
        monkeypatch.setattr(revocation_list_sources, "DOWNLOAD_INTERVAL_SECONDS", interval)
        source, statuses = server
        assert ([await get_verdict(build_verifier((source,))) for _ in range(2)], statuses) == ([GOOD, GOOD], expected)

    async def test_oversized_download_is_given_up(self, server: Any, monkeypatch: pytest.MonkeyPatch) -> None:
        monkeypatch.setattr(download, "MAX_REVOCATION_LIST_BYTES", 100)
        source, _ = server
        assert await get_verdict(build_verifier((source,))) == UNKNOWN
        assert source.problem == "the address sends more than 100 bytes"


async def test_base_and_delta_lists_load_at_the_same_time(tmp_path: Path) -> None:
    """Two threads read the issuer's certificate. Frequent switches between them make a race likely."""
    root = FakeAuthority("rsa").root
    files = write_list_sources(tmp_path, root, build_revocation_list(root), build_revocation_list(root, base_number=14))
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    try:
        for _ in range(200):
            issuer = Certificate(root.certificate.der)
            sources = tuple(RevocationListSource(file.location, [issuer], file.is_delta) for file in files)
            await revocation_list_sources.load_revocation_lists([sources], issuer)
            assert [source.problem for source in sources] == [None, None]
    finally:
        sys.setswitchinterval(interval)
