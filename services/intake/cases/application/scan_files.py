"""The files that make up a scanned document, such as the photos of both sides of an identity card."""

from collections.abc import Iterable, Mapping
from typing import Protocol

from shared.kernel.store.documents import require_allowed_file_count

ScanDigestsByDocumentCode = dict[str, tuple[str, ...]]
"""The digests of each document's files, in order, by the document's code."""
OneOrSeveralDigests = str | tuple[str, ...]
"""The digests of a document's files. A single digest is a plain string, because earlier releases stored it that way."""


class ScannedDocument(Protocol):
    @property
    def code(self) -> str: ...

    @property
    def digests(self) -> tuple[str, ...]: ...


def group_scan_digests_by_document_code(documents: Iterable[ScannedDocument]) -> ScanDigestsByDocumentCode:
    """Return the digests of the scanned files by document code. Entries with the same code are merged.

    Raise TooManyFiles.
    """
    grouped: ScanDigestsByDocumentCode = {}
    for document in documents:
        if document.digests:
            grouped[document.code] = merge_scan_digests_of_document(grouped.get(document.code, ()), document.digests)
    return grouped


def merge_scan_digests_of_document(first: Iterable[str], then: Iterable[str]) -> tuple[str, ...]:
    """Concatenate two lists of digests and drop duplicates. Raise TooManyFiles if there are too many for one document."""
    joined = tuple(dict.fromkeys((*first, *then)))
    require_allowed_file_count(len(joined))
    return joined


def list_scan_digests_of_all_documents(files: Mapping[str, Iterable[str]]) -> list[str]:
    return [digest for digests in files.values() for digest in digests]


def wrap_single_digests_in_tuples(files: Mapping[str, OneOrSeveralDigests]) -> ScanDigestsByDocumentCode:
    return {code: (digests,) if isinstance(digests, str) else digests for code, digests in files.items()}


def unwrap_single_digests(files: ScanDigestsByDocumentCode) -> dict[str, OneOrSeveralDigests]:
    """Return each document's scan digests, with a single digest as a plain string. Documents without files are left out."""
    return {code: digests[0] if len(digests) == 1 else digests for code, digests in files.items() if digests}
