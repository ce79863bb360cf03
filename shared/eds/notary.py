"""Verify a signature when it is received, including the online revocation check.

The arithmetic takes more than 0.1 seconds, so it runs in a worker process.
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

from shared.eds.evidence import DigitalSignatureEvidence
from shared.eds.refusals import (
    CertificateRevocationStatusUnknown,
    DigitalSignaturesNotAccepted,
    SignatureDoesNotMatchText,
)
from shared.eds.trust import SignatureTrustConfig
from shared.eds.verification import (
    VerifiedSignature,
    decode_signature,
    require_certificate_not_revoked,
    verify_cms_signature,
)
from shared.kernel.projections.fold import start_projection_worker_pool
from shared.refusal import Refused

ResultT = TypeVar("ResultT")
MAX_VERIFY_CPU_SECONDS = 5
"""The CPU time limit for one check. No genuine signature takes this long."""


@cache
def _get_shared_worker_pool() -> ProcessPoolExecutor:
    """Return the worker pool shared by this process. It is started for the first signature."""
    return start_projection_worker_pool(1)


@dataclass(frozen=True)
class SignatureVerifier:
    """Verifies signatures in a worker process, against the installation's trusted certification authorities."""

    trust: SignatureTrustConfig

    async def verify_signature(self, text: str | bytes, signature: str | bytes, at: datetime) -> VerifiedSignature:
        """Verify a signature of this text as of the time `at`, without checking revocation.

        Raise DigitalSignaturesNotAccepted or a refusal of `verify_cms_signature`.
        """
        self.require_trusted_issuers()
        content = text.encode() if isinstance(text, str) else text
        return await _run_in_worker(
            SignatureDoesNotMatchText,
            verify_cms_signature,
            content,
            decode_signature(signature),
            self.trust.issuers,
            at,
        )

    def require_trusted_issuers(self) -> None:
        """Raise DigitalSignaturesNotAccepted if this installation trusts no certification authority."""
        if not self.trust.issuers:
            raise DigitalSignaturesNotAccepted

    async def collect_signature_evidence(self, signed: VerifiedSignature, now: datetime) -> DigitalSignatureEvidence:
        """Check with the authority that the certificate is not revoked, and return the evidence to store.

        Raise CertificateRevoked or CertificateRevocationStatusUnknown.
        """
        ocsp_response = await self.trust.query_ocsp(signed.ocsp_request)
        await _run_in_worker(
            CertificateRevocationStatusUnknown,
            require_certificate_not_revoked,
            signed.certificate,
            signed.issuer,
            ocsp_response,
            now,
        )
        signature, issuer, encoded_response = (
            b64encode(part).decode() for part in (signed.signature, signed.issuer.der, ocsp_response)
        )
        return DigitalSignatureEvidence(signature=signature, issuer=issuer, answer=encoded_response)


async def _run_in_worker(crash_refusal: type[Refused], check: Callable[..., ResultT], *args: object) -> ResultT:
    """Run a check in the shared worker process.

    That process may have been killed, possibly by another request's check. The check is then retried once in a new
    process. Raise `crash_refusal` if that process dies too.
    """
    loop = asyncio.get_running_loop()
    try:
        return await loop.run_in_executor(
            _get_shared_worker_pool(), _run_with_cpu_limit, MAX_VERIFY_CPU_SECONDS, check, *args
        )
    except BrokenProcessPool:
        _get_shared_worker_pool.cache_clear()
    retry_pool = start_projection_worker_pool(1)
    try:
        return await loop.run_in_executor(retry_pool, _run_with_cpu_limit, MAX_VERIFY_CPU_SECONDS, check, *args)
    except BrokenProcessPool as error:
        raise crash_refusal from error
    finally:
        retry_pool.shutdown(wait=False)


def _run_with_cpu_limit(seconds: float, check: Callable[..., ResultT], *args: object) -> ResultT:
    """Run a check under a CPU timer that kills the process. Time spent waiting for a busy machine does not count."""
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        return check(*args)
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
