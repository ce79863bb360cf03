"""Public routes that look up a document by the verification code printed on it. No account is needed."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from datetime import date
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import BaseModel, Field

from shared.case.case import Case
from shared.case.disputes.revocation import (
    REVOCATION_DOCUMENT_KIND,
    find_standing_revocation,
    is_revoked_in_chain,
    list_revocations,
)
from shared.case.loading import load_case
from shared.case.money.demands import DEMAND_DOCUMENT_KIND, list_demands
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.schema_names import published_as
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import access_log
from shared.refusal import NotFound, Refused
from shared.texts.languages import Language
from shared.texts.pasted_numbers import extract_document_code
from shared.texts.texts import get_display_name_for_code
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.commands import STORABLE_TEXT_PATTERN, Command
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage

ANONYMOUS_ACCOUNT = UUID(int=0)
READ_ONLY_POST = [Depends(allow_without_idempotency_key)]
"""The dependencies of a POST route that changes nothing, and therefore needs no idempotency key."""
DOCUMENT_KINDS_THAT_STATE_DECISION = ("refusal", "decision", "notice", "extract", "protocol-annex", "cover-letter")
DOCUMENT_KINDS_THAT_STATE_GRANT = {*DOCUMENT_KINDS_THAT_STATE_DECISION, "contract"} - {"refusal"}
DocumentFinder = Callable[..., Awaitable[PdfDocument]]
"""A function that loads the current state of a document, for a lookup by verification code.

Its arguments are:

- the request;
- a unit of work;
- the document's version number, or None to use the current version (for a document that has no stored file);
- the segments of the path that identifies the document.

It may raise NotFound, DocumentNotYetSignedOrIssued or DocumentReplacedByNewerVersion.
"""


class DocumentNotYetSignedOrIssued(Refused, code="not-complete-yet"):
    """The document is not fully signed or not issued yet, so its verification code does not work yet."""


class ContractClosedWithoutSigning(Refused, code="never-completed"):
    """The contract was declined or closed without being signed, so its verification code does not work."""


@published_as("shared__web__papers_by_code__SignatureShown")
class SignatureShown(BaseModel):
    """The name of a person who signed a document, and when they signed."""

    name: str = Field(examples=["Гүлнар Омарова"])
    at: str = Field(description="The date and time, as text")


class DocumentCancellationResponse(BaseModel):
    """Says that the decision in a document was cancelled.

    `on` is the day of the cancellation. `replaced_by` is the number of the new case that decides the application again.
    """

    on: date
    replaced_by: str = Field(examples=["SZK/2026/000042"])


@published_as("shared__web__papers_by_code__PaperShown")
class PaperShown(BaseModel):
    """A summary of a valid document, found by its verification code."""

    kind: str = Field(examples=["contract"])
    title: str = Field(examples=["шарт"])
    number: str | None = Field(examples=["KRG/2019/000001"])
    provider: str = Field(description="The provider that issued it")
    drawn: date
    signed: list[SignatureShown]
    cancelled: DocumentCancellationResponse | None = None
    is_revoked: bool = Field(False, description="The head has revoked the grant that the document states")
    is_quashed: bool = Field(False, description="The document states a revocation or a demand that has been undone")


class DocumentLookup(Command):
    """A request to find a document by its printed verification code.

    The code gives access to the document, so it is sent in the body and not in the URL.
    """

    code: str = Field(max_length=100, pattern=STORABLE_TEXT_PATTERN, examples=["7K3Q-DM0X-RT9AB"])


def build_document_lookup_router(prefix: str, finders: Mapping[str, DocumentFinder]) -> APIRouter:
    """Build the routes that look up documents by verification code.

    A code leads to a path that identifies the document. The path's first segment selects a function from `finders`,
    which receives the remaining segments.
    """
    router = APIRouter(prefix=f"{prefix}/papers/codes", tags=["papers"], dependencies=[Depends(allow_anyone)])

    @router.post("/searches", summary="Look up a document by its verification code", dependencies=READ_ONLY_POST)
    async def look_up_document(request: Request, lookup: DocumentLookup, language: RequestLanguage) -> PaperShown:
        """Return a summary of the document. No login is needed, because a 65-bit code cannot be guessed."""
        work = await get_service_node(request).begin_unit_of_work()
        found = await _find_document_by_code(request, work, finders, lookup.code)
        return await _summarize_document(work, *found, language)

    @router.post(
        "/downloads", summary="Download the current PDF of a document", dependencies=READ_ONLY_POST, **PDF_ROUTE_OPTIONS
    )
    async def download_document(request: Request, lookup: DocumentLookup) -> Response:
        work = await get_service_node(request).begin_unit_of_work()
        document, issued, _ = await _find_document_by_code(request, work, finders, lookup.code)
        printed_code = derive_document_lookup_code(request.app.state.secret, issued.place)
        return await serve_pdf(request, replace(document, code=printed_code), issued)

    return router


async def _find_document_by_code(
    request: Request, work: UnitOfWork, finders: Mapping[str, DocumentFinder], code: str
) -> tuple[PdfDocument, IssuedDocument, Case | None]:
    """Find a document by its verification code. Return the document, its `IssuedDocument` record and its case.

    The case is None unless the document belongs to exactly one.
    """
    digest = hash_document_lookup_code(request.app.state.secret, extract_document_code(code))
    issued = await work.find_aggregate(IssuedDocument, IssuedDocument.create_id(digest))
    if issued is None:
        raise NotFound
    location, _, rendering_number = issued.place.partition("#")
    kind, *location_parts = location.split("/")
    rendering = int(rendering_number or 1) if issued.file else None
    document = await finders[kind](request, work, rendering, *location_parts)
    loaded = (work.loaded_subjects.get(part) for part in location_parts)
    return document, issued, next((case for case in loaded if isinstance(case, Case)), None)


def _describe_decision_cancellation(document: PdfDocument, case: Case | None) -> DocumentCancellationResponse | None:
    if not (
        case
        and document.kind in DOCUMENT_KINDS_THAT_STATE_DECISION
        and (cancellation := find_decision_cancelled_event(case))
    ):
        return None
    day = case.calendar.to_local_date(cancellation.happened_at)
    return DocumentCancellationResponse(on=day, replaced_by=cancellation.number)


def _is_quashed(document: PdfDocument, issued: IssuedDocument, case: Case) -> bool:
    if document.kind == DEMAND_DOCUMENT_KIND:
        return any(
            issued.place == build_document_location(DEMAND_DOCUMENT_KIND, case.application, version=ordinal)
            for ordinal, demand in enumerate(list_demands(case), 1)
            if demand.cancellation
        )
    return document.kind == REVOCATION_DOCUMENT_KIND and _is_quashed_revocation(issued, case)


def _is_quashed_revocation(issued: IssuedDocument, case: Case) -> bool:
    """Only the latest revocation can stand."""
    latest = build_document_location(REVOCATION_DOCUMENT_KIND, case.application, version=len(list_revocations(case)))
    return issued.place != latest or find_standing_revocation(case) is None


async def _summarize_document(
    work: UnitOfWork, document: PdfDocument, issued: IssuedDocument, case: Case | None, language: Language
) -> PaperShown:
    document_language = "kk" if language == "kk" else "ru"  # documents exist only in Kazakh and Russian
    return PaperShown(
        kind=document.kind,
        title=get_display_name_for_code("papers", document.kind, language),
        number=document.number,
        provider=getattr(document.edition.procedure.provider.title, language),
        drawn=document.issued_on,
        cancelled=_describe_decision_cancellation(document, case),
        is_revoked=bool(
            case and document.kind in DOCUMENT_KINDS_THAT_STATE_GRANT and await is_revoked_in_chain(work, case)
        ),
        is_quashed=bool(case and _is_quashed(document, issued, case)),
        signed=[
            SignatureShown(name=s["name"], at=s["at"][document_language]) for s in document.values.get("signed", ())
        ],
    )


async def load_case_and_log_anonymous_access(request: Request, work: UnitOfWork, application: str) -> Case:
    """Load a document's case for a visitor who is not logged in, and record the read in the access log.

    Raises NotFound if the applicant was erased, because their documents are gone.
    """
    case = await load_case(work, UUID(application))
    case.require_not_erased()
    await access_log.record_personal_data_access(
        work.store.pool, ANONYMOUS_ACCOUNT, [case.application], request.scope["route"].path
    )
    return case
