"""Archive large certificate revocation lists, and re-check the signatures that were verified against lists.

A list is archived if it is too large to include in a signature's evidence.

Each list is stored once, among the service's documents. It is public and belongs to nobody, so it is not encrypted and
no erasure deletes it.
"""

import asyncio
import json
from base64 import b64decode
from contextlib import suppress
from uuid import UUID

from shared.eds.certificates import Certificate
from shared.eds.evidence import DigitalSignatureEvidence, RevocationListEvidence
from shared.eds.revocation_list_sources import verify_revocation_list_without_blocking
from shared.eds.revocation_lists import InvalidRevocationList, RevocationList, require_not_on_revocation_lists
from shared.kernel.checks.finding import CONSISTENCY_CHECK_TIMEOUT_SECONDS, ConsistencyProblem
from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.documents import INSERT_DOCUMENT_SQL, SELECT_DOCUMENT_SQL, find_document_metadata_by_digest
from shared.kernel.store.vault import KeyVault
from shared.refusal import Refused

REVOCATION_LIST_ARCHIVE_OWNER_ID = UUID(int=0)
REVOCATION_LIST_MEDIA_TYPE = "application/pkix-crl"
SIGNED_TEXT_STREAM_PREFIX = "signed-text:"
SIGNED_TEXTS_CHECKED_PER_BATCH = 200
MAX_REVOCATION_LISTS_VERIFIED_PER_BATCH = 4
SELECT_SIGNATURE_EVENTS_SQL = """select stream, data from events where stream in (
    select stream from events where stream > $1 and stream like 'signed-text:%' and version = 1 order by stream limit $2
  ) order by stream, version"""


async def archive_revocation_list(pool: DbPool, revocation_list: RevocationList) -> None:
    """Store a certificate revocation list in the archive, unless it is stored already."""
    digest, der = revocation_list.digest, revocation_list.der
    if not await find_document_metadata_by_digest(pool, REVOCATION_LIST_ARCHIVE_OWNER_ID, [digest]):
        async with pool.acquire() as connection:
            row = REVOCATION_LIST_ARCHIVE_OWNER_ID, digest, REVOCATION_LIST_MEDIA_TYPE, len(der), der
            await connection.execute(INSERT_DOCUMENT_SQL, *row, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS)


async def load_archived_revocation_list(pool: DbPool, digest: str) -> bytes | None:
    async with pool.acquire() as connection:
        row = await connection.fetchrow(
            SELECT_DOCUMENT_SQL, REVOCATION_LIST_ARCHIVE_OWNER_ID, digest, timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS
        )
    return row["sealed"] if row else None


async def find_signatures_with_lost_revocation_list(
    pool: DbPool, vault: KeyVault, after: str
) -> tuple[list[ConsistencyProblem], str | None]:
    """Report stored signatures whose certificate revocation list is missing from the archive or was altered.

    Check one page of the signatures that were accepted on the evidence of such lists.

    Also return the next cursor, or None after the last page. A page ends early once it has verified several lists.
    """
    async with pool.acquire() as connection:
        rows = await connection.fetch(
            SELECT_SIGNATURE_EVENTS_SQL,
            after,
            SIGNED_TEXTS_CHECKED_PER_BATCH,
            timeout=CONSISTENCY_CHECK_TIMEOUT_SECONDS,
        )
    keys = await vault.load_keys_to_decrypt_texts(row["data"] for row in rows)
    problems: list[ConsistencyProblem] = []
    verified_lists: dict[str, RevocationList] = {}
    for row in rows:
        if row["stream"] != after and len(verified_lists) >= MAX_REVOCATION_LISTS_VERIFIED_PER_BATCH:
            return problems, after
        after, kept = row["stream"], json.loads(row["data"])["proof"]["kept"]
        text = keys.open(UUID(kept["person"]), kept["sealed"])
        evidence = DigitalSignatureEvidence.model_validate_json(text) if text else None
        if (
            evidence
            and evidence.crl
            and not await _is_signer_confirmed_as_not_revoked(pool, evidence, evidence.crl, verified_lists)
        ):
            problems.append(ConsistencyProblem("paper", after, "a signature's revocation list is missing or changed"))
    return problems, after if len({row["stream"] for row in rows}) == SIGNED_TEXTS_CHECKED_PER_BATCH else None


async def _is_signer_confirmed_as_not_revoked(
    pool: DbPool, evidence: DigitalSignatureEvidence, crl: RevocationListEvidence, verified: dict[str, RevocationList]
) -> bool:
    certificate, issuer = evidence.certificates
    with suppress(InvalidRevocationList, Refused):
        for digest in crl.digests:
            verified[digest] = verified.get(digest) or await _load_and_verify_revocation_list(pool, crl, digest, issuer)
        lists = [verified[digest] for digest in crl.digests]
        await asyncio.to_thread(require_not_on_revocation_lists, certificate, issuer, lists, crl.checked_at)
        return [each.digest for each in lists] == crl.digests
    return False


async def _load_and_verify_revocation_list(
    pool: DbPool, crl: RevocationListEvidence, digest: str, issuer: Certificate
) -> RevocationList:
    included = crl.contents.get(digest)
    content = b64decode(included) if included else await load_archived_revocation_list(pool, digest)
    return await verify_revocation_list_without_blocking(content or b"", [issuer])
