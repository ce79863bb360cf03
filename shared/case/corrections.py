"""Correction requests to the applicant, the applicant's replies, and the resulting package of documents."""

from collections.abc import Iterator, Mapping
from datetime import datetime

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.conversation import DocumentRemoved, DocumentReplaced, MessagePosted
from shared.contracts.intake import (
    CorrectionsAsked,
    Document,
    MaterialsSent,
    PackageCorrected,
    PapersBrought,
    RepresentativeNamed,
)
from shared.contracts.obligations import ObligationReported

EVENT_TYPES_WITH_DOCUMENTS = (PackageCorrected, PapersBrought, RepresentativeNamed, DocumentReplaced)
"""The event types that add or replace documents after the registration."""
DocumentsByCode = Mapping[str, Document]


def list_correction_requests(case: Case) -> list[tuple[CaseEvent, CorrectionsAsked]]:
    """Return all correction requests that were sent to the applicant, oldest first."""
    requests = [(e, e.body) for e in case.events.values() if isinstance(e.body, CorrectionsAsked)]
    return sorted(requests, key=lambda pair: pair[0].version)


def list_correction_replies(case: Case) -> list[tuple[CaseEvent, PackageCorrected]]:
    """Return the applicant's replies to correction requests, oldest first."""
    replies = [(e, e.body) for e in case.events.values() if isinstance(e.body, PackageCorrected)]
    return sorted(replies, key=lambda pair: pair[0].version)


def find_unanswered_correction_request(case: Case) -> tuple[CaseEvent, CorrectionsAsked] | None:
    """Return the latest correction request if it has no reply, even if the time to reply is over."""
    answered = {body.stopped_by for _, body in list_correction_replies(case)}
    return next((pair for pair in list_correction_requests(case)[-1:] if pair[0].id not in answered), None)


def get_end_of_wait_for_corrections(case: Case) -> datetime | None:
    """Return when the wait for the applicant's corrected documents ends, or None if none were requested.

    While a request is unanswered, this is the deadline for the reply. Otherwise it is the time of the last reply. The
    step in which the corrections were requested cannot be completed before this time.
    """
    if request := find_unanswered_correction_request(case):
        return request[1].until
    return max((event.at for event, _ in list_correction_replies(case)), default=None)


def get_current_application_documents(case: Case) -> tuple[Document, ...]:
    """Return the application's current documents.

    A corrected document replaces the old one; new documents come last. A document whose files were all removed keeps
    its place, with neither a scan nor sheets.
    """
    documents_by_code: DocumentsByCode = {d.code: d for d in case.registered.documents}
    for _, _, after in iter_document_versions(case):
        documents_by_code = after
    return tuple(documents_by_code.values())


def iter_document_versions(case: Case) -> Iterator[tuple[CaseEvent, DocumentsByCode, DocumentsByCode]]:
    """Yield the case's events in order, each with the application's documents before and after it."""
    before = {d.code: d for d in case.registered.documents}
    for event in sorted(case.events.values(), key=lambda e: e.version):
        after = before
        if isinstance(event.body, EVENT_TYPES_WITH_DOCUMENTS):
            after = before | {d.code: d for d in event.body.documents}
        elif isinstance(event.body, DocumentRemoved):
            after = {code: _remove_file_from_document(d, event.body.digest) for code, d in before.items()}
        yield event, before, after
        before = after


def list_digests_of_removed_files(case: Case) -> set[str]:
    """Return the digests of the files that were removed from the case and not attached again."""
    removed: set[str] = set()
    for event in sorted(case.events.values(), key=lambda e: e.version):
        if isinstance(event.body, DocumentRemoved):
            removed.add(event.body.digest)
        elif isinstance(event.body, EVENT_TYPES_WITH_DOCUMENTS):
            removed.difference_update(*(d.digests for d in event.body.documents))
        elif isinstance(event.body, MaterialsSent):
            removed.difference_update(event.body.digests)
        elif isinstance(event.body, MessagePosted | ObligationReported):
            removed.difference_update(event.body.scans)
    return removed


def _remove_file_from_document(document: Document, digest: str) -> Document:
    remaining = [other for other in document.digests if other != digest]
    if digest != document.digest:
        return document.model_copy(update={"more_digests": tuple(remaining[1:])})
    if not remaining:
        return Document(code=document.code)
    # The media type and the size described the removed first file.
    return Document(
        code=document.code, digest=remaining[0], more_digests=tuple(remaining[1:]), compared=document.compared
    )
