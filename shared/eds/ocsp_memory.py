"""Remember the certificates that the authority's online status service (OCSP) reported as revoked or unknown.

Revocation lists lag behind OCSP. When OCSP is unavailable and the lists are used instead, such a certificate must still
be rejected.
"""

import hashlib
from dataclasses import dataclass, field
from datetime import timedelta

from shared.eds.ocsp import OcspStatus
from shared.kernel.postgres.pool import DbPool

STORED_OCSP_STATUS_LIFETIME = timedelta(days=30)
"""How long a bad OCSP status is stored. We assume that after this time every revocation list includes the certificate."""
SAVE_STATUS_SQL = """insert into unconfirmed_certificates(digest, status) values($1, $2)
  on conflict (digest) do update set status = excluded.status, at = now()"""
DELETE_STATUS_SQL = "delete from unconfirmed_certificates where digest = $1"
DELETE_OLD_STATUSES_SQL = "delete from unconfirmed_certificates where at < now() - $1::interval"
SELECT_STATUS_SQL = "select status from unconfirmed_certificates where digest = $1 and at >= now() - $2::interval"


@dataclass(frozen=True)
class NegativeOcspStatusStore:
    """Stores the last OCSP status of each revoked or unknown certificate, by the digest of its OCSP request.

    The status is kept in memory, for the other services in this process. It is also kept in the service's database
    (`pool`), for the service's other processes and for after a restart.
    """

    _status_by_digest: dict[bytes, OcspStatus] = field(default_factory=dict)

    async def save_status(self, pool: DbPool | None, ocsp_request: bytes, status: OcspStatus) -> None:
        digest = hashlib.sha256(ocsp_request).digest()
        if status == "good":
            self._status_by_digest.pop(digest, None)
            if pool:
                await pool.execute(DELETE_STATUS_SQL, digest)
        else:
            self._status_by_digest[digest] = status
            if pool:
                await pool.execute(SAVE_STATUS_SQL, digest, status)
                await pool.execute(DELETE_OLD_STATUSES_SQL, STORED_OCSP_STATUS_LIFETIME)

    async def find_status(self, pool: DbPool | None, ocsp_request: bytes) -> OcspStatus | None:
        digest = hashlib.sha256(ocsp_request).digest()
        stored = await pool.fetchval(SELECT_STATUS_SQL, digest, STORED_OCSP_STATUS_LIFETIME) if pool else None
        return stored or self._status_by_digest.get(digest)
