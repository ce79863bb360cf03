"""A signature checked once, when it comes.

The reckoning takes more than a tenth of a second, so it is done by a process of its own.
"""

import asyncio
import signal
from base64 import b64encode
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from typing import TypeVar

from shared.eds.evidence import Evidence
from shared.eds.refusals import RevocationUnknown, SignatureBroken, SignatureNotTaken
from shared.eds.trust import TrustConfig
from shared.eds.verification import VerifiedSignature, decode_signature, require_not_revoked, verify_cms_signature
from shared.kernel.projections.fold import start_fold_workers
from shared.refusal import Refused

T = TypeVar("T")
MAX_VERIFY_CPU_SECONDS = 5
"""Seconds of CPU for a check: no signature that somebody made takes so long."""


@cache
def _shared_pool() -> ProcessPoolExecutor:
    """One for all of this process, started by the first signature."""
    return start_fold_workers(1)


@dataclass(frozen=True)
class SignatureVerifier:
    trust: TrustConfig

    async def verify(self, text: str | bytes, signature: str | bytes, at: datetime) -> VerifiedSignature:
        """Whose signature of this text it is, as of this instant. Raises SignatureNotTaken, and what `read` refuses with."""
        self.require_trusted_issuers()
        content = text.encode() if isinstance(text, str) else text
        return await _run_in_worker(
            SignatureBroken, verify_cms_signature, content, decode_signature(signature), self.trust.issuers, at
        )

    def require_trusted_issuers(self) -> None:
        """Raises SignatureNotTaken."""
        if not self.trust.issuers:
            raise SignatureNotTaken

    async def collect_evidence(self, signed: VerifiedSignature, now: datetime) -> Evidence:
        """What is kept of it, once the authority says that the certificate stands. Raises what `must_stand` refuses with."""
        ocsp_response = await self.trust.query_ocsp(signed.ocsp_request)
        await _run_in_worker(
            RevocationUnknown, require_not_revoked, signed.certificate, signed.issuer, ocsp_response, now
        )
        signature, issuer, encoded_response = (
            b64encode(part).decode() for part in (signed.signature, signed.issuer.der, ocsp_response)
        )
        return Evidence(signature=signature, issuer=issuer, answer=encoded_response)


async def _run_in_worker(crash_refusal: type[Refused], check: Callable[..., T], *args: object) -> T:
    """In the process that helps. That may have been killed, or ended by somebody else's check, so it is tried once more in one
    of its own. Raises `endless` where that ends too."""
    loop = asyncio.get_running_loop()
    try:
        return await loop.run_in_executor(_shared_pool(), _run_with_cpu_limit, MAX_VERIFY_CPU_SECONDS, check, *args)
    except BrokenProcessPool:
        _shared_pool.cache_clear()
    retry_pool = start_fold_workers(1)
    try:
        return await loop.run_in_executor(retry_pool, _run_with_cpu_limit, MAX_VERIFY_CPU_SECONDS, check, *args)
    except BrokenProcessPool as error:
        raise crash_refusal from error
    finally:
        retry_pool.shutdown(wait=False)


def _run_with_cpu_limit(seconds: float, check: Callable[..., T], *args: object) -> T:
    """The timer ends the process; waiting for a busy machine doesn't count."""
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        return check(*args)
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
