"""Whose certificates count, and whether signatures are asked for: the operator's data, in a file that REGLAMENT_EDS names.

    signatures: either
    roots: [root_gost_2022.cer]
    issuers: [nca_gost_2022.cer]
    ocsp: http://ocsp.pki.gov.kz/

The certificates lie beside it, as PEM or DER. Without the file signatures are the acts of accounts, recorded as such.
"""

import asyncio
import os
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from ssl import SSLContext
from typing import Annotated, Literal

import httpx
from pydantic import AfterValidator, BeforeValidator, Field, HttpUrl

from shared.eds.certificates import UNREADABLE, Certificate
from shared.eds.refusals import RevocationUnknown
from shared.procedure.basics import Data
from shared.procedure.editions import FileFault, InvalidRegulation, read_file
from shared.tls import allow_home_made_ca

Signatures = Literal["recorded", "either", "eds"]
"""How steps are signed: by whoever is logged in, as the log records; with a certificate; or as they like."""
Ask = Callable[[bytes], Awaitable[bytes]]
"""Asks an authority whether a certificate was revoked. Raises RevocationUnknown."""
DEMONSTRATION = "2.25.166314705202637987793591768852030435089"
"""An extension of the certificates that demonstrations issue, by which a real installation knows them."""
PATIENCE = 10.0


def _an_address(text: str) -> str:
    """Raises ValueError."""
    try:
        HttpUrl(text)
    except ValueError:
        raise ValueError("this is no address; write it as http://ocsp.pki.gov.kz/") from None
    return text


Files = Annotated[
    tuple[str, ...], BeforeValidator(lambda said: [said] if isinstance(said, str) else said), Field(min_length=1)
]


class EdsFile(Data):
    signatures: Signatures
    roots: Files
    issuers: Files
    ocsp: Annotated[str, AfterValidator(_an_address)]


@dataclass(frozen=True)
class Trust:
    """`issuers`: whose certificates count; `roots`: who vouches for those."""

    signatures: Signatures
    issuers: tuple[Certificate, ...]
    ask: Ask
    roots: tuple[Certificate, ...] = ()


async def nobody_answers(_: bytes) -> bytes:
    raise RevocationUnknown


NOBODY = Trust("recorded", (), nobody_answers)


def trusted() -> Trust:
    """By the operator's file. Raises InvalidRegulation, with what is wrong there."""
    path = os.environ.get("REGLAMENT_EDS", "")
    return read_trust(Path(path)) if path else NOBODY


def read_trust(path: Path) -> Trust:
    """Raises InvalidRegulation."""
    said = read_file(path, EdsFile)
    roots, issuers = (
        tuple(one for name in names for one in _certificates(path.parent / name))
        for names in (said.roots, said.issuers)
    )
    if wrong := [*_against(path, roots, issuers)]:
        raise InvalidRegulation(wrong)
    return Trust(said.signatures, issuers, partial(_asked, said.ocsp), roots)


def _certificates(path: Path) -> list[Certificate]:
    """Raises InvalidRegulation."""
    try:
        return Certificate.of_file(path.read_bytes())
    except OSError as error:
        raise InvalidRegulation([FileFault(path, None, "", f"can't be read: {error.strerror}")]) from None
    except ValueError as error:
        raise InvalidRegulation([FileFault(path, None, "", str(error))]) from None


def _against(path: Path, roots: Iterable[Certificate], issuers: Iterable[Certificate]) -> Iterator[FileFault]:
    for one in dict.fromkeys((*roots, *issuers)):
        if one.has(DEMONSTRATION):
            what = f"{one.holder.name} belongs to a demonstration, where anybody can sign as anybody"
            yield FileFault(path, None, "issuers", what)
    for issuer in issuers:
        if not issuer.said.ca:
            yield FileFault(path, None, "issuers", f"{issuer.holder.name} is no authority: it can't issue certificates")
        if not any(_issued(root, issuer) for root in roots):
            yield FileFault(path, None, "issuers", f"none of the roots vouches for {issuer.holder.name}")


def _issued(root: Certificate, issuer: Certificate) -> bool:
    try:
        return root.issued(issuer)
    except UNREADABLE:
        return False


async def _asked(address: str, question: bytes) -> bytes:
    """Raises RevocationUnknown."""
    said = {"Content-Type": "application/ocsp-request"}
    try:
        # By the office's proxy where there is one: what comes back is signed, and the question names nobody.
        async with (
            asyncio.timeout(PATIENCE),
            httpx.AsyncClient(verify=_context(), timeout=PATIENCE, trust_env=True) as http,
        ):
            answer = await http.post(address, content=question, headers=said)
            return answer.raise_for_status().content
    except (httpx.HTTPError, httpx.InvalidURL, TimeoutError) as error:
        raise RevocationUnknown from error


@cache
def _context() -> SSLContext:
    """Made once: it takes longer than what is asked."""
    return allow_home_made_ca(httpx.create_ssl_context())
