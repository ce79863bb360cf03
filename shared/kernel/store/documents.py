"""Storage for document files.

The service that receives a file stores it, encrypted with its owner's key. A file is identified by its SHA-256.
"""

import asyncio
import hashlib
import re
from collections.abc import Sequence
from typing import NamedTuple
from uuid import UUID

from shared.kernel.postgres.pool import DbPool
from shared.kernel.store.vault import KeyRing
from shared.refusal import NotFound, Refused, RequestBodyTooLarge
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES

INSERT_DOCUMENT_SQL = (
    "insert into documents(person, digest, media_type, size, sealed) values($1, $2, $3, $4, $5) on conflict do nothing"
)
SELECT_DOCUMENT_SQL = "select media_type, sealed from documents where person = $1 and digest = $2"
SELECT_DOCUMENT_INFO_SQL = (
    "select digest, media_type, size from documents where person = $1 and digest = any($2::text[])"
)
DELETE_DOCUMENT_SQL = "delete from documents where person = $1 and digest = $2"
DELETE_ALL_DOCUMENTS_OF_PERSON_SQL = "delete from documents where person = $1"

MAX_DOCUMENT_BATCH_BYTES = 10_000_000
"""The maximum total size of the documents that are encrypted and inserted as one batch."""
MAX_FILES_PER_DOCUMENT = 20
"""The maximum number of files in one document, which may have a separate photo of each page."""
MEDIA_TYPE_BY_MAGIC_BYTES = {
    rb"\xff\xd8\xff": "image/jpeg",
    rb"\x89PNG\r\n\x1a\n": "image/png",
    rb"(?s:.{0,1019})%PDF-": "application/pdf",
}
"""The first bytes of each accepted file format.

PDF readers accept a header anywhere in the first 1024 bytes, for example after an empty line.
"""
ARCHIVE_OR_PROGRAM_PATTERN = re.compile(
    rb"PK\x03\x04|Rar!|7z\xbc\xaf|\x1f\x8b|\xd0\xcf\x11\xe0|MZ|\x7fELF|.{257}ustar", re.DOTALL
)
"""Matches the first bytes of an archive or a program. Such a file is rejected even if it contains a PDF."""
UNSUPPORTED_FORMAT_BY_BYTE_PATTERN = {
    rb"\Z": "empty",
    rb"....ftyp(hei[cxms]|hev[cx]|m[is]f1|avif)": "heic",
    rb"RIFF....WEBP|II\*\x00|MM\x00\*|GIF8|BM": "picture",
    rb"\xd0\xcf\x11\xe0|\{\\rtf|PK\x03\x04.{26}(\[Content_Types]|_rels/|docProps/|word/|xl/|ppt/|mimetype)": "office",
    rb"PK\x03\x04|Rar!|7z\xbc\xaf|\x1f\x8b|.{257}ustar": "archive",
}
"""Maps the first bytes of a rejected upload to its kind of file, so that the error can give specific advice."""


class UnsupportedDocumentFormat(Refused, code="unknown-format"):
    """The content is not a PDF, JPEG or PNG file, whatever the file name says. `kind` says what it is instead."""

    status = 422
    field = "/file"
    param_names = ("kind",)


class TooManyFiles(Refused):
    """The upload is rejected, because one document may not consist of more than `files` files."""

    status = 422
    field = "/documents"
    param_names = ("files",)


class FileNotUploaded(Refused):
    """The command names the digest of a file that was not uploaded for this case or evaluation."""

    status = 422
    field = "/scans"


class StoredDocumentMetadata(NamedTuple):
    """The metadata of a stored document. `size` is in bytes."""

    digest: str
    media_type: str
    size: int


class DocumentContent(NamedTuple):
    media_type: str
    content: bytes


def detect_media_type(content: bytes) -> str:
    """Detect the media type from the first bytes.

    Raises UnsupportedDocumentFormat, or RequestBodyTooLarge for a file over the size limit.
    """
    if len(content) > MAX_DOCUMENT_MEGABYTES * 1_000_000:
        raise RequestBodyTooLarge(megabytes=MAX_DOCUMENT_MEGABYTES)
    for signature, media_type in MEDIA_TYPE_BY_MAGIC_BYTES.items():
        if re.match(signature, content) and not ARCHIVE_OR_PROGRAM_PATTERN.match(content):
            return media_type
    kinds = (
        kind for pattern, kind in UNSUPPORTED_FORMAT_BY_BYTE_PATTERN.items() if re.match(pattern, content, re.DOTALL)
    )
    raise UnsupportedDocumentFormat(kind=next(kinds, "other"))


def require_allowed_file_count(count: int, field: str = "/documents") -> None:
    """Raise TooManyFiles for this request field if one document cannot have so many files."""
    if count > MAX_FILES_PER_DOCUMENT:
        raise TooManyFiles(files=MAX_FILES_PER_DOCUMENT).attach_to_field(field)


async def store_document(pool: DbPool, keys: KeyRing, person: UUID, content: bytes) -> StoredDocumentMetadata:
    """Encrypt and store a person's document. Storing the same bytes again changes nothing.

    Raises UnsupportedDocumentFormat or RequestBodyTooLarge.
    """
    document, encrypted = await asyncio.to_thread(_build_metadata_and_encrypt_document, keys, person, content)
    await pool.execute(INSERT_DOCUMENT_SQL, person, *document, encrypted)
    return document


async def store_documents(pool: DbPool, keys: KeyRing, documents: Sequence[tuple[UUID, bytes]]) -> None:
    """Encrypt and store each (person, content) pair.

    Small documents share one commit, because a sitting's protocol can produce very many at once.
    """
    if len(documents) < 2 or sum(len(content) for _, content in documents) > MAX_DOCUMENT_BATCH_BYTES:
        for person, content in documents:
            await store_document(pool, keys, person, content)
        return
    encrypted = await asyncio.to_thread(
        lambda: [(p, *_build_metadata_and_encrypt_document(keys, p, c)) for p, c in documents]
    )
    async with pool.acquire() as connection:
        await connection.executemany(INSERT_DOCUMENT_SQL, [(p, *document, sealed) for p, document, sealed in encrypted])


async def find_document_metadata_by_digest(
    pool: DbPool, person: UUID, digests: list[str]
) -> dict[str, StoredDocumentMetadata]:
    """Return the metadata of this person's stored documents among `digests`, keyed by digest."""
    rows = await pool.fetch(SELECT_DOCUMENT_INFO_SQL, person, digests) if digests else []
    return {r["digest"]: StoredDocumentMetadata(r["digest"], r["media_type"], r["size"]) for r in rows}


async def require_stored_documents(pool: DbPool, owner: UUID, digests: Sequence[str]) -> tuple[str, ...]:
    """Return the digests without duplicates. Raises FileNotUploaded."""
    unique = list(dict.fromkeys(digests))
    if len(await find_document_metadata_by_digest(pool, owner, unique)) < len(unique):
        raise FileNotUploaded
    return tuple(unique)


async def load_document(pool: DbPool, keys: KeyRing, person: UUID, digest: str) -> DocumentContent:
    """Return a document's decrypted content. Raises NotFound if it does not exist or the person was erased."""
    row = await pool.fetchrow(SELECT_DOCUMENT_SQL, person, digest)
    content = await asyncio.to_thread(keys.decrypt_bytes, person, row["sealed"]) if row else None
    if row is None or content is None:
        raise NotFound
    return DocumentContent(row["media_type"], content)


async def delete_document(pool: DbPool, person: UUID, digest: str) -> None:
    await pool.execute(DELETE_DOCUMENT_SQL, person, digest)


async def delete_all_documents_of_person(pool: DbPool, person: UUID) -> None:
    """Delete every document of a person."""
    await pool.execute(DELETE_ALL_DOCUMENTS_OF_PERSON_SQL, person)


def _build_metadata_and_encrypt_document(
    keys: KeyRing, person: UUID, content: bytes
) -> tuple[StoredDocumentMetadata, bytes]:
    document = StoredDocumentMetadata(hashlib.sha256(content).hexdigest(), detect_media_type(content), len(content))
    return document, keys.encrypt_bytes(person, content)
