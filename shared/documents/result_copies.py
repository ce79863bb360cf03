"""Passes the files of a case's result from the service that issued them to the one that e-mails them.

The files travel as events, encrypted with the applicant's key, so an erasure makes every copy unreadable.
"""

from base64 import b64decode, b64encode
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace

from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.personal import Personal
from shared.contracts.result_mail import ResultCopyOrdered, ResultFileCopied
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.documents.issuing import build_signed_pdf_for_download
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing

MAX_MAILED_RESULT_MEGABYTES = 2
"""The limit for all files of one result together. A usual document has less than a tenth of that."""
MAX_FILE_BYTES_PER_EVENT = 120_000
"""How many bytes of a file one event carries. Encoding in base64 twice makes it 16/9 as large, which still fits an event."""

ResultDocumentsLoader = Callable[[UnitOfWork, Case, bytes, bool], Awaitable[dict[str, PdfDocument]]]
"""A function that loads an ended case's result documents, keyed by location.

Its last two arguments are the document secret and whether to mark the documents as specimens.
"""


def register_result_document_publisher(node: ServiceNode, load_documents: ResultDocumentsLoader) -> None:
    """Register the event handler that publishes a case's result documents when they are needed for an e-mail."""
    reaction = _ResultDocumentPublisher(node, load_documents).when_copy_is_ordered_then_publish_files
    node.reactions = {**node.reactions, ResultCopyOrdered.name(): reaction}


@dataclass(frozen=True, slots=True)
class _ResultDocumentPublisher:
    """Handles `ResultCopyOrdered` by publishing a case's result documents as events.

    They are the same files as a download.
    """

    node: ServiceNode
    load_documents: ResultDocumentsLoader

    async def when_copy_is_ordered_then_publish_files(self, work: UnitOfWork, row: EventRow) -> None:
        order = work.parse_event(ResultCopyOrdered, row)
        if order.issuer != work.service.name:
            return
        case = await load_case(work, row.subject or "")
        if case.progress.ended is None:  # the event that ended the case has not arrived here yet
            raise EventDependencyMissing(case.subject)
        if case.is_erased or await work.load_events(str(order.files)):
            return
        documents = await self.load_documents(work, case, self.node.document_secret, self.node.issues_specimens)
        files = {d.kind: await self._build_result_pdf(work, d, location) for location, d in documents.items()}
        for part in _split_files_into_events(work, case, files):
            work.record_integration_event(str(order.files), part)

    async def _build_result_pdf(self, work: UnitOfWork, document: PdfDocument, location: str) -> bytes:
        """Return the PDF of a case's result document. If it is issued for the first time, register its lookup code."""
        secret = self.node.document_secret
        code = derive_document_lookup_code(secret, location)
        digest = hash_document_lookup_code(secret, code)
        issued = await work.find_aggregate(IssuedDocument, IssuedDocument.create_id(digest))
        content = await build_signed_pdf_for_download(work, secret, replace(document, code=code), issued)
        if issued is None:
            work.save_aggregate(IssuedDocument(digest, location))
        return content


def _split_files_into_events(work: UnitOfWork, case: Case, files: dict[str, bytes]) -> list[ResultFileCopied]:
    if sum(map(len, files.values())) > MAX_MAILED_RESULT_MEGABYTES * 1_000_000:
        return [ResultFileCopied(happened_at=work.now, document=kind, content=None, parts=len(files)) for kind in files]
    parts = [
        (kind, Personal(person=case.person, text=b64encode(file[start : start + MAX_FILE_BYTES_PER_EVENT]).decode()))
        for kind, file in files.items()
        for start in range(0, len(file), MAX_FILE_BYTES_PER_EVENT)
    ]
    return [ResultFileCopied(happened_at=work.now, document=k, content=part, parts=len(parts)) for k, part in parts]


async def load_result_files_from_events(work: UnitOfWork, order: ResultCopyOrdered) -> dict[str, bytes] | None:
    """Reassemble a case's result documents from the events that carry their parts, and return them by kind of document.

    The result is empty if the files were too large to e-mail, and None if the applicant's data was erased. Raise
    EventDependencyMissing until all parts have arrived.
    """
    rows = sorted(await work.load_events(str(order.files)), key=lambda row: row.version)
    parts = [ResultFileCopied.model_validate_json(row.data, context=work.key_ring) for row in rows]
    if not parts or len(parts) < parts[0].parts:
        raise EventDependencyMissing(str(order.files))
    files: dict[str, bytes] = {}
    for kind, content in ((part.document, part.content) for part in parts if part.content):
        if content.text is None:
            return None
        files[kind] = files.get(kind, b"") + b64decode(content.text)
    return files
