"""Papers by the code that stands on them: for whoever holds one, without an account."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace
from datetime import date
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import BaseModel, Field

from shared.case.case import Case
from shared.case.loading import load_case
from shared.contracts.schema_names import published_as
from shared.documents.codes import IssuedDocument, derive_document_code, hash_document_code
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import access_log
from shared.refusal import NotFound, Refused
from shared.texts.texts import display_name
from shared.web.access import allow_anyone
from shared.web.command_execution import get_node
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf
from shared.web.language import RequestLanguage

ANONYMOUS_ACCOUNT = UUID(int=0)
DocumentFinder = Callable[..., Awaitable[PdfDocument]]
"""Gives the paper as it stands now, from the request, a unit of work, which drawing of it is asked for (None: of before papers
were kept, the one that stands), and where it belongs.
Raises NotFound, NotCompleteYet, Replaced."""


class NotCompleteYet(Refused):
    """The paper was drawn, but not everybody has signed it, or it wasn't issued."""


class NeverCompleted(Refused):
    """The contract was declined, or closed unsigned."""


@published_as("shared__web__papers_by_code__SignatureShown")
class SignatureShown(BaseModel):
    name: str = Field(examples=["Гүлнар Омарова"])
    at: str = Field(description="The day and the hour, in words")


@published_as("shared__web__papers_by_code__PaperShown")
class PaperShown(BaseModel):
    """A paper that stands."""

    kind: str = Field(examples=["contract"])
    title: str = Field(examples=["шарт"])
    number: str | None = Field(examples=["KRG/2019/000001"])
    provider: str = Field(description="Who gave it out")
    drawn: date
    signed: list[SignatureShown]


def build_document_lookup_router(prefix: str, finders: Mapping[str, DocumentFinder]) -> APIRouter:
    """`finders`: by the kind with which a paper's place begins; each takes the rest of the place."""
    router = APIRouter(prefix=f"{prefix}/papers/codes/{{code}}", tags=["papers"], dependencies=[Depends(allow_anyone)])

    async def find_document(request: Request, code: str) -> tuple[PdfDocument, IssuedDocument]:
        work = await get_node(request).begin_work()
        issued = await work.find(
            IssuedDocument, IssuedDocument.create_id(hash_document_code(request.app.state.secret, code))
        )
        if issued is None:
            raise NotFound
        location, _, rendering_number = issued.place.partition("#")
        kind, *location_parts = location.split("/")
        return await finders[kind](
            request, work, int(rendering_number or 1) if issued.file else None, *location_parts
        ), issued

    @router.get("", name="show", summary="Which paper has this code")
    async def describe_document_by_code(request: Request, code: str, language: RequestLanguage) -> PaperShown:
        """Whoever holds the paper may know: nobody guesses 65 bits."""
        document, _ = await find_document(request, code)
        document_language = "kk" if language == "kk" else "ru"  # as papers have it
        return PaperShown(
            kind=document.kind,
            title=display_name("papers", document.kind, language),
            number=document.number,
            provider=getattr(document.edition.procedure.provider.title, language),
            drawn=document.issued_on,
            signed=[
                SignatureShown(name=s["name"], at=s["at"][document_language]) for s in document.values.get("signed", ())
            ],
        )

    @router.get("/file", name="read", summary="The paper with this code, as it stands now", **PDF_ROUTE_OPTIONS)
    async def download_document_by_code(request: Request, code: str) -> Response:
        document, issued = await find_document(request, code)
        return await serve_pdf(
            request, replace(document, code=derive_document_code(request.app.state.secret, issued.place)), issued
        )

    return router


async def load_case_anonymously(request: Request, work: UnitOfWork, application: str) -> Case:
    """The case, for a paper of it. That it was opened is recorded, by nobody who is known. Raises NotFound for an applicant who
    was erased, whose papers are gone."""
    case = await load_case(work, UUID(application))
    if case.registered.applicant.name.text is None:
        raise NotFound
    await access_log.record_access(work.store.pool, ANONYMOUS_ACCOUNT, [case.application], request.scope["route"].path)
    return case
