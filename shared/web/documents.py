"""HTTP responses for documents: list an application's documents, serve each as PDF and verify a PDF's electronic
seal.
"""

from dataclasses import replace
from functools import partial
from typing import Annotated, Any, Literal

from fastapi import Query, Request, Response
from pydantic import BaseModel, Field

from shared.contracts.schema_names import published_as
from shared.documents.codes import IssuedDocument, derive_document_lookup_code, hash_document_lookup_code
from shared.documents.issuing import build_pdf_file_name, build_signed_pdf_for_download
from shared.documents.rendering import PdfDocument
from shared.documents.seal import (
    PdfChangedAfterSigning,
    PdfSystemSignatureMissing,
    choose_seal_secret,
    derive_pdf_signing_public_key,
    verify_pdf_system_signature,
)
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.command_execution import get_service_node
from shared.web.openapi import describe_file_response

PDF_ROUTE_OPTIONS: dict[str, Any] = {"response_class": Response, "responses": describe_file_response("application/pdf")}
"""Keyword arguments for the decorator of a route that returns a PDF."""

DocumentListScope = Annotated[
    Literal["printable", "file"],
    Query(description="`file` lists what belongs in the case's file: also the scans, and nothing about other people"),
]


@published_as("PaperListed")
class PrintableDocumentListItem(BaseModel):
    """An entry in a list of the documents that the caller may read and print."""

    kind: str = Field(examples=["contract"])
    title: str = Field(examples=["шарт"])
    href: str = Field(description="The URL of the PDF or scan, or of the XLSX for a payment list")


@published_as("PaperKey")
class DocumentVerificationKeyResponse(BaseModel):
    """The public key that verifies this installation's documents, also offline."""

    key: str = Field(description="Ed25519, 64 hexadecimal digits", examples=["787a18f51005309e45ae5fcace0108be…"])


@published_as("PaperChecked")
class DocumentVerificationResponse(BaseModel):
    """The result of checking whether a file is an unchanged document from this installation."""

    found: Literal["genuine", "changed", "of-others", "without-seal"] = Field(
        description="`genuine`: issued here and unchanged; `of-others`: issued by another installation;"
        " `without-seal`: issued by none, issued before seals existed, or saved again by another program"
    )


def verify_document(file: bytes, secret: bytes) -> DocumentVerificationResponse:
    try:
        return DocumentVerificationResponse(
            found="genuine"
            if verify_pdf_system_signature(file) == derive_pdf_signing_public_key(secret)
            else "of-others"
        )
    except PdfSystemSignatureMissing:
        return DocumentVerificationResponse(found="without-seal")
    except PdfChangedAfterSigning:
        return DocumentVerificationResponse(found="changed")


def build_document_list_item(
    kind: str, href: str, language: Language, qualifier: str = ""
) -> PrintableDocumentListItem:
    """Build a document's list entry. `qualifier` is added to the title when there may be several of this kind."""
    title = get_display_name_for_code("papers", kind, language)
    return PrintableDocumentListItem(kind=kind, title=f"{title}, {qualifier}" if qualifier else title, href=href)


async def serve_pdf_with_verification_code(request: Request, document: PdfDocument, location: str) -> Response:
    """Return the document as a PDF with a verification code printed on it. The code lets its holder look it up.

    `location` is the path that identifies the document.
    """
    return await serve_pdf(request, *await register_verification_code(request, document, location))


async def register_verification_code(
    request: Request, document: PdfDocument, location: str
) -> tuple[PdfDocument, IssuedDocument | None]:
    """Return the document with its code, and its earlier record. The first call records which path the code stands for."""
    secret, node = request.app.state.secret, get_service_node(request)
    code = derive_document_lookup_code(secret, location)
    digest = hash_document_lookup_code(secret, code)
    issued = await (await node.begin_unit_of_work()).find_aggregate(IssuedDocument, IssuedDocument.create_id(digest))
    if issued is None:
        await node.execute_command(partial(_record_document_issued, digest=digest, location=location), SYSTEM_ACTOR)
    return replace(document, code=code), issued


async def serve_pdf(request: Request, document: PdfDocument, issued: IssuedDocument | None) -> Response:
    """Return an HTTP response with the document's PDF, signed with the installation's electronic seal.

    The stored file is used if there is one. Otherwise the PDF is rendered. The response must not be cached.
    Raises NotFound if the stored file belongs to a person whose data was erased.
    """
    name = build_pdf_file_name(document.kind, document.number or document.values["application"])
    work = await get_service_node(request).begin_unit_of_work()
    return build_pdf_response(
        await build_signed_pdf_for_download(work, request.app.state.secret, document, issued), name
    )


def build_pdf_response(content: bytes, name: str) -> Response:
    headers = {"Cache-Control": "private, no-store", "Content-Disposition": f'inline; filename="{name}"'}
    return Response(content, media_type="application/pdf", headers=headers)


async def _record_document_issued(work: UnitOfWork, digest: str, location: str) -> str:
    if await work.find_aggregate(IssuedDocument, IssuedDocument.create_id(digest)) is None:
        work.save_aggregate(IssuedDocument(digest, location))
    return ""


def issues_specimens(request: Request) -> bool:
    return get_service_node(request).issues_specimens


def is_copy_for_trials(request: Request) -> bool:
    return get_service_node(request).vault.restoration.is_copy


def get_seal_secret(request: Request) -> bytes:
    return choose_seal_secret(request.app.state.secret, is_copy=is_copy_for_trials(request))
