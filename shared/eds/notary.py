"""Verify a signature when it is received, including the online revocation check.

The arithmetic takes more than 0.1 seconds, so it runs in a worker process.
"""

import asyncio
import signal
from base64 import b64encode
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache

from shared.eds.evidence import DigitalSignatureEvidence, RevocationListEvidence
from shared.eds.ocsp import require_good_ocsp_status, verify_ocsp_status
from shared.eds.ocsp_memory import NegativeOcspStatusStore
from shared.eds.refusals import (
    CertificateRevocationStatusUnknown,
    DigitalSignaturesNotAccepted,
    SignatureDoesNotMatchText,
)
from shared.eds.revocation_list_archive import archive_revocation_list
from shared.eds.revocation_list_sources import load_revocation_lists
from shared.eds.revocation_lists import RevocationList, require_not_on_revocation_lists
from shared.eds.trust import SignatureTrustConfig
from shared.eds.verification import VerifiedSignature, decode_signature, verify_cms_signature
from shared.kernel.postgres.pool import DbPool
from shared.kernel.projections.fold import start_worker_process_pool
from shared.refusal import Refused
from shared.telemetry.spans import start_span

MAX_VERIFY_CPU_SECONDS = 5
"""The CPU time limit for one check. No genuine signature takes this long."""


@cache
def _get_shared_worker_pool() -> ProcessPoolExecutor:
    """Return the worker pool shared by this process. It is started for the first signature."""
    return start_worker_process_pool(1)


@dataclass(frozen=True)
class SignatureVerifier:
    """Verifies signatures in a worker process, against the installation's trusted certification authorities."""

    trust: SignatureTrustConfig
    _ocsp_memory: NegativeOcspStatusStore = field(default_factory=NegativeOcspStatusStore, init=False, compare=False)

    async def verify_signature(self, text: str | bytes, signature: str | bytes, at: datetime) -> VerifiedSignature:
        """Verify a signature of this text as of the time `at`, without checking revocation.

        Raise DigitalSignaturesNotAccepted or a refusal of `verify_cms_signature`.
        """
        self.require_trusted_issuers()
        content = text.encode() if isinstance(text, str) else text
        with start_span("verify signature", expected=(Refused,)):
            return await _run_check_in_worker_process(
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

    async def collect_signature_evidence(
        self, signed: VerifiedSignature, now: datetime, pool: DbPool | None = None, archive_lists: bool = False
    ) -> DigitalSignatureEvidence:
        """Check that the certificate is not revoked, by OCSP or else by revocation lists, and return the evidence.

        `pool` is the service's database. It remembers OCSP's refusals and, with `archive_lists`, keeps each list that
        is too large to be part of the evidence. Raise the refusals of `require_good_ocsp_status`.
        """
        crl = None
        try:
            ocsp_response = await self.trust.query_ocsp(signed.ocsp_request)
            arguments = signed.certificate, signed.issuer, ocsp_response, now
            status = await _run_check_in_worker_process(
                CertificateRevocationStatusUnknown, verify_ocsp_status, *arguments
            )
        except CertificateRevocationStatusUnknown:
            lists = await self._check_against_revocation_lists(signed, now, pool)
            ocsp_response, crl = b"", RevocationListEvidence.from_revocation_lists(lists, now)
            for each in lists:
                if pool and archive_lists and each.digest not in crl.contents:
                    await archive_revocation_list(pool, each)
        else:
            if self.trust.revocation_lists:
                await self._ocsp_memory.save_status(pool, signed.ocsp_request, status)
            require_good_ocsp_status(status)
        stamp_issuer = signed.time_stamp.issuer if signed.time_stamp else signed.issuer
        return DigitalSignatureEvidence(
            signature=b64encode(signed.signature).decode(),
            issuer=b64encode(signed.issuer.der).decode(),
            answer=b64encode(ocsp_response).decode(),
            crl=crl,
            time_stamp_issuer=None if stamp_issuer == signed.issuer else b64encode(stamp_issuer.der).decode(),
        )

    async def _check_against_revocation_lists(
        self, signed: VerifiedSignature, now: datetime, pool: DbPool | None
    ) -> list[RevocationList]:
        lists = await load_revocation_lists(self.trust.revocation_lists, signed.issuer)
        if not lists:
            raise CertificateRevocationStatusUnknown
        if last_status := await self._ocsp_memory.find_status(pool, signed.ocsp_request):
            require_good_ocsp_status(last_status)
        await asyncio.to_thread(require_not_on_revocation_lists, signed.certificate, signed.issuer, lists, now)
        return lists


async def _run_check_in_worker_process[ResultT](
    crash_refusal: type[Refused], check: Callable[..., ResultT], *args: object
) -> ResultT:
    """Run a signature check in the shared worker process.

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
    retry_pool = start_worker_process_pool(1)
    try:
        return await loop.run_in_executor(retry_pool, _run_with_cpu_limit, MAX_VERIFY_CPU_SECONDS, check, *args)
    except BrokenProcessPool as error:
        raise crash_refusal from error
    finally:
        retry_pool.shutdown(wait=False)


def _run_with_cpu_limit[ResultT](seconds: float, check: Callable[..., ResultT], *args: object) -> ResultT:
    """Run a signature check, and kill the worker process if the check exceeds its CPU time limit.

    Time spent waiting for a busy machine does not count.
    """
    signal.setitimer(signal.ITIMER_PROF, seconds)
    try:
        return check(*args)
    finally:
        signal.setitimer(signal.ITIMER_PROF, 0)
