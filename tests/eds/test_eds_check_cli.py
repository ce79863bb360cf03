"""Tests of `reglament eds check`, which verifies an operator's trust file before it is used."""

import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from typer.testing import CliRunner

from reglament.cli import app
from reglament.demo.certificate_authority import DemoCertificateAuthority
from reglament.demo.certificates import CERTIFICATE_AUTHORITY_KEY_USAGE
from tests.eds.keys import OCSP_GOOD, FakeAuthority, build_revocation_list
from tests.eds.trust_files import make_issuer, write_trust_file
from tests.support.cli import run_reglament
from tests.support.stores import FixedClock

AUTHORITY = FakeAuthority("gost")
ISSUER = make_issuer(AUTHORITY.root)


class FakeOcspHandler(BaseHTTPRequestHandler):
    """A local HTTP handler that plays the certification authority's OCSP responder."""

    def do_POST(self) -> None:
        ocsp_request = self.rfile.read(int(self.headers["Content-Length"]))
        ocsp_response = ISSUER.build_ocsp_response(ocsp_request, datetime.now(UTC), OCSP_GOOD)
        if self.path == "/malformed":
            ocsp_response = bytes.fromhex("30030a0101")
        self.send_response(404 if self.path == "/gone" else 200)
        self.end_headers()
        self.wfile.write(ocsp_response if self.path != "/home" else b"<html>Welcome</html>")

    def log_message(self, *_: object) -> None: ...


@pytest.fixture
def ocsp_url() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), FakeOcspHandler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def run_eds_check(*arguments: object) -> tuple[int, list[str]]:
    result = CliRunner().invoke(app, ["eds", "check", *map(str, arguments)])
    return result.exit_code, result.output.splitlines()


def test_eds_check_reports_success_for_a_valid_setup(tmp_path: Path, ocsp_url: str) -> None:
    file, signed, signature = (
        write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=ocsp_url),
        tmp_path / "a",
        tmp_path / "a.cms",
    )
    signed.write_text("Сынақ")
    signer = ISSUER.issue_certificate({"common_name": "ОМАРОВА ГҮЛНАР", "serial_number": "IIN900101300017"}, ISSUER.key)
    signature.write_bytes(signer.sign(signed.read_bytes(), datetime.now(UTC)))
    assert run_eds_check(file, "--signed", signed, "--signature", signature) == (
        0,
        [
            "✓ authorities: ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ; signatures: eds",
            "✓ revocation: the authority answers",
            "✓ your signature: ОМАРОВА ГҮЛНАР",
        ],
    )


def test_eds_check_reports_each_failed_check(tmp_path: Path, unreachable_url: str) -> None:
    file, signature = write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=unreachable_url), tmp_path / "a.cms"
    signature.write_text("не подпись")
    code, output = run_eds_check(file, "--signed", file, "--signature", signature)
    assert (code, output[1:]) == (
        1,
        [
            "✗ revocation: the `ocsp` address does not respond",
            "✗ your signature: it is not a CMS signature of the file given as --signed",
        ],
    )


def test_eds_check_reports_a_missing_trust_file(tmp_path: Path) -> None:
    code, [output] = run_eds_check(tmp_path / "nowhere.yaml")
    assert (code, "No such file" in output) == (1, True)


def test_eds_check_reports_an_expired_issuer_and_a_web_page_at_the_ocsp_url(tmp_path: Path, ocsp_url: str) -> None:
    validity = datetime(2015, 1, 1, tzinfo=UTC), datetime(2020, 1, 1, tzinfo=UTC)
    old = AUTHORITY.root.issue_certificate(
        {"common_name": "ЕСКІ"}, ISSUER.key, validity, CERTIFICATE_AUTHORITY_KEY_USAGE
    )
    code, output = run_eds_check(write_trust_file(tmp_path, AUTHORITY.root, old, ocsp=f"{ocsp_url}home"))
    assert code == 1
    assert output[1:] == [
        "✗ ЕСКІ: its certificate is valid only from 01.01.2015 to 01.01.2020",
        "✗ revocation: the `ocsp` address is not an OCSP responder",
        "– your signature: not tested; pass --signed and --signature to check that this authority covers your keys",
    ]


def test_eds_check_reports_an_expired_root(tmp_path: Path, ocsp_url: str) -> None:
    validity = datetime(2010, 1, 1, tzinfo=UTC), datetime(2015, 1, 1, tzinfo=UTC)
    root = AUTHORITY.root.issue_certificate(
        {"common_name": "ЕСКІ"}, AUTHORITY.root.key, validity, CERTIFICATE_AUTHORITY_KEY_USAGE
    )
    code, output = run_eds_check(write_trust_file(tmp_path, root, make_issuer(root), ocsp=ocsp_url))
    assert (code, output[1]) == (1, "✗ ЕСКІ: its certificate is valid only from 01.01.2010 to 01.01.2015")


def test_eds_check_reports_the_http_error_of_the_ocsp_url(tmp_path: Path, ocsp_url: str) -> None:
    _, output = run_eds_check(write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=f"{ocsp_url}gone"))
    assert output[1] == "✗ revocation: the `ocsp` address responds with HTTP 404"


def test_eds_check_fails_if_the_responder_refuses_the_request(tmp_path: Path, ocsp_url: str) -> None:
    code, output = run_eds_check(write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=f"{ocsp_url}malformed"))
    assert (code, output[1].startswith("✗ revocation"), output[1].endswith(": malformed_request")) == (1, True, True)


@pytest.mark.parametrize(
    ("signer", "days_old", "base_number", "expected"),
    [
        (ISSUER, 0, 14, "list of ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ, valid from"),
        (ISSUER, 2, 14, "it is valid only from"),
        (ISSUER, 0, 15, "it does not continue the `base` list"),
        (ISSUER, 0, None, "it is not a delta list"),
        (AUTHORITY.root, 0, 14, "none of the `issuers` has signed it"),
    ],
)
def test_eds_check_reports_on_revocation_lists(
    tmp_path: Path, signer, days_old: int, base_number: int | None, expected: str
) -> None:
    now, day = datetime.now(UTC), timedelta(days=1)
    (tmp_path / "b.crl").write_bytes(build_revocation_list(ISSUER, term=(now, now + day)))
    term = now - days_old * day, now + (1 - days_old) * day
    (tmp_path / "d.crl").write_bytes(build_revocation_list(signer, term=term, base_number=base_number))
    crls = [{"base": "b.crl", "delta": "d.crl"}]
    code, output = run_eds_check(write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=None, crls=crls))
    assert (code, output[1][0], expected in output[2]) == (0 if expected.startswith("list") else 1, "✓", True)


def test_eds_check_advises_installing_nettle(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shared.eds.streebog.load_nettle_library", lambda: None)
    now = datetime.now(UTC)
    (tmp_path / "b.crl").write_bytes(build_revocation_list(ISSUER, term=(now, now + timedelta(days=1))))
    code, output = run_eds_check(
        write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=None, crls=[{"base": "b.crl"}])
    )
    assert (code, "libnettle8" in output[1]) == (0, True)


def test_eds_check_reports_an_issuer_that_nothing_covers(tmp_path: Path) -> None:
    _, output = run_eds_check(write_trust_file(tmp_path, AUTHORITY.root, ISSUER, ocsp=None, crls=[{"base": "b.crl"}]))
    assert [line.partition(": ")[2] for line in output[1:3]] == [
        "it can't be read: No such file or directory",
        "it has no revocation list, and `ocsp` is not set",
    ]


@pytest.mark.server
@pytest.mark.parametrize("command", ["run", "stack"])
def test_a_real_installation_doesnt_start_with_a_demonstrations_authority(tmp_path: Path, command: str) -> None:
    demo_root = DemoCertificateAuthority(b"somebody's", FixedClock()).root
    settings = {
        "REGLAMENT_EDS": str(write_trust_file(tmp_path, demo_root, demo_root)),
        "REGLAMENT_HOME": str(tmp_path / "home"),
    }
    result = run_reglament(command, DEMO="0", PORT="0", **settings)
    assert (result.returncode, result.stderr.count("belongs to a demonstration")) == (2, 1)
