"""`reglament eds check`: an operator's file tried before anybody signs by it."""

import os
import subprocess
import threading
from collections.abc import Iterator
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from typer.testing import CliRunner

from reglament.cli import app
from reglament.demo.authority import DemonstrationAuthority
from reglament.demo.certificates import OF_AUTHORITIES
from tests.eds.keys import GOOD, Centre
from tests.eds.test_trust import issuing, written
from tests.faults.process import COMMAND
from tests.support.stores import FixedClock

CENTRE = Centre("gost")
ISSUER = issuing(CENTRE.itself)


class Answering(BaseHTTPRequestHandler):
    """The authority's address, on this machine."""

    def do_POST(self) -> None:
        question = self.rfile.read(int(self.headers["Content-Length"]))
        answer = ISSUER.answer(question, datetime.now(UTC), GOOD)
        self.send_response(404 if self.path == "/gone" else 200)
        self.end_headers()
        self.wfile.write(answer if self.path == "/" else b"<html>Welcome</html>")

    def log_message(self, *_: object) -> None: ...


@pytest.fixture
def ocsp() -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), Answering) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def check(*given: object) -> tuple[int, list[str]]:
    done = CliRunner().invoke(app, ["eds", "check", *map(str, given)])
    return done.exit_code, done.output.splitlines()


def test_tells_that_all_holds(tmp_path: Path, ocsp: str) -> None:
    file, signed, signature = written(tmp_path, CENTRE.itself, ISSUER, ocsp=ocsp), tmp_path / "a", tmp_path / "a.cms"
    signed.write_text("Сынақ")
    mine = ISSUER.issue({"common_name": "ОМАРОВА ГҮЛНАР", "serial_number": "IIN900101300017"}, ISSUER.key)
    signature.write_bytes(mine.sign(signed.read_bytes(), datetime.now(UTC)))
    assert check(file, "--signed", signed, "--signature", signature) == (
        0,
        [
            "✓ authorities: ҰЛТТЫҚ КУӘЛАНДЫРУШЫ ОРТАЛЫҚ; signatures: eds",
            "✓ revocation: the authority answers",
            "✓ your signature: ОМАРОВА ГҮЛНАР",
        ],
    )


def test_names_what_fails(tmp_path: Path, nowhere: str) -> None:
    file, signature = written(tmp_path, CENTRE.itself, ISSUER, ocsp=nowhere), tmp_path / "a.cms"
    signature.write_text("не подпись")
    code, told = check(file, "--signed", file, "--signature", signature)
    assert (code, told[1:]) == (
        1,
        [
            "✗ revocation: nobody answers at the address that `ocsp` names",
            "✗ your signature: it isn't a signature (CMS) of the file that --signed names",
        ],
    )


def test_a_file_that_cant_be_used_says_why(tmp_path: Path) -> None:
    code, [told] = check(tmp_path / "nowhere.yaml")
    assert (code, "No such file" in told) == (1, True)


def test_a_web_page_is_no_authority_and_one_whose_term_is_over_is_named(tmp_path: Path, ocsp: str) -> None:
    term = datetime(2015, 1, 1, tzinfo=UTC), datetime(2020, 1, 1, tzinfo=UTC)
    old = CENTRE.itself.issue({"common_name": "ЕСКІ"}, ISSUER.key, term, OF_AUTHORITIES)
    code, told = check(written(tmp_path, CENTRE.itself, old, ocsp=f"{ocsp}home"))
    assert code == 1
    assert told[1:] == [
        "✗ ЕСКІ: its certificate holds only from 01.01.2015 to 01.01.2020",
        "✗ revocation: what answers at `ocsp` is no authority",
        "– your signature: not tried; only --signed and --signature show that this authority answers for your keys",
    ]


def test_a_root_whose_term_is_over_is_named(tmp_path: Path, ocsp: str) -> None:
    term = datetime(2010, 1, 1, tzinfo=UTC), datetime(2015, 1, 1, tzinfo=UTC)
    root = CENTRE.itself.issue({"common_name": "ЕСКІ"}, CENTRE.itself.key, term, OF_AUTHORITIES)
    code, told = check(written(tmp_path, root, issuing(root), ocsp=ocsp))
    assert (code, told[1]) == (1, "✗ ЕСКІ: its certificate holds only from 01.01.2010 to 01.01.2015")


def test_an_address_that_answers_with_an_error_is_told_from_a_silent_one(tmp_path: Path, ocsp: str) -> None:
    _, told = check(written(tmp_path, CENTRE.itself, ISSUER, ocsp=f"{ocsp}gone"))
    assert told[1] == "✗ revocation: the address that `ocsp` names answers with HTTP 404"


@pytest.mark.parametrize("way", ["run", "stack"])
def test_a_real_installation_doesnt_start_with_a_demonstrations_authority(tmp_path: Path, way: str) -> None:
    copied = DemonstrationAuthority(b"somebody's", FixedClock()).itself
    own = {"REGLAMENT_EDS": str(written(tmp_path, copied, copied)), "REGLAMENT_HOME": str(tmp_path / "home")}
    known = {**os.environ, **own, "DEMO": "0", "PORT": "0"}
    done = subprocess.run([COMMAND, way], env=known, capture_output=True, text=True, timeout=200)
    assert (done.returncode, done.stderr.count("belongs to a demonstration")) == (2, 1)
