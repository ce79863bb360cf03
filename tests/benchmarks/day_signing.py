"""Part of the `day` benchmark: a certificate authority with an OCSP responder, and the officials' GOST keys."""

import asyncio
import re
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime
from functools import cache
from pathlib import Path

from asn1crypto import core

from reglament.demo.certificate_authority import INDIVIDUAL_KEY_USAGE_OIDS
from reglament.demo.certificates import CertificateWithKey, GostKey, create_root_certificate_authority
from tests.eds.trust_files import make_issuer, write_trust_file

KEY_SECRET = b"benchmark"


@cache
def _create_root_and_issuer() -> tuple[CertificateWithKey, CertificateWithKey]:
    root = create_root_certificate_authority("ROOT", GostKey(KEY_SECRET, "root"))
    return root, make_issuer(root)


@cache
def _issue_certificate(iin: str) -> CertificateWithKey:
    subject = {"common_name": "МАМАН", "serial_number": f"IIN{iin}", "country_name": "KZ"}
    purposes = ("email_protection", *INDIVIDUAL_KEY_USAGE_OIDS)
    return _create_root_and_issuer()[1].issue_certificate(subject, GostKey(KEY_SECRET, iin), purposes=purposes)


async def sign_text(iin: str, text: str) -> str:
    """Sign in a thread, so that the load generator keeps time."""
    signature = await asyncio.to_thread(lambda: _issue_certificate(iin).sign(text.encode(), datetime.now(UTC)))
    return b64encode(signature).decode()


async def _answer_ocsp_request(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    length = re.search(rb"content-length: *(\d+)", await reader.readuntil(b"\r\n\r\n"), re.IGNORECASE)
    assert length
    request, issuer = await reader.readexactly(int(length[1])), _create_root_and_issuer()[1]
    answer = await asyncio.to_thread(issuer.build_ocsp_response, request, datetime.now(UTC), {"good": core.Null()})
    writer.write(b"HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%b" % (len(answer), answer))
    writer.close()


@asynccontextmanager
async def run_certificate_authority(folder: Path) -> AsyncIterator[Path]:
    """Yield the `eds.yaml` that trusts it."""
    async with await asyncio.start_server(_answer_ocsp_request, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/"
        yield write_trust_file(folder, *_create_root_and_issuer(), signatures="either", ocsp=url)
