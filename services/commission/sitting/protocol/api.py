"""Routes to read a protocol, and to record signatures on paper with their scans."""

import asyncio
from dataclasses import replace
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, File, Form, Request, Response

from services.commission.access import (
    COMMISSION_API_PREFIX,
    SecretaryCommandRequest,
    SittingViewerCaller,
)
from services.commission.body.domain import DecidingBody
from services.commission.sitting import commands
from services.commission.sitting.access import load_cases, load_sitting_for_reader
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.model.protocol_text import build_protocol_json_to_sign
from services.commission.sitting.protocol import documents
from services.commission.sitting.protocol import paper as paper_protocol
from services.commission.sitting.protocol.packet import build_protocol_packet
from services.commission.sitting.schemas import SittingProtocolResponse, build_protocol_response
from shared.case.loading import load_case
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.documents.issuing import (
    add_act_templates_and_office_details,
    build_document_location,
    build_pdf_file_name,
    build_signed_pdf_for_download,
)
from shared.documents.rendering import PdfDocument
from shared.documents.scans import SCAN_FILE_DESCRIPTION
from shared.documents.seal import add_system_signature_to_pdf
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import MEDIA_TYPE_BY_MAGIC_BYTES, load_document
from shared.refusal import NotFound
from shared.upload_limits import MAX_PROTOCOL_SCAN_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.commands import PlausibleDatetime, Sha256HexDigest
from shared.web.documents import (
    PDF_ROUTE_OPTIONS,
    build_pdf_response,
    get_seal_secret,
    issues_specimens,
    register_verification_code,
    serve_pdf_with_verification_code,
)
from shared.web.etag import format_etag
from shared.web.openapi import describe_file_response

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/sittings/{sitting}", tags=["protocols"])


@router.get("/protocol", name="protocol", summary="The protocol: its text, digest and signatures")
async def get_protocol(
    sitting: UUID, request: Request, response: Response, caller: SittingViewerCaller
) -> SittingProtocolResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    await log_data_access(request, caller, loaded_sitting.items)
    response.headers["ETag"] = format_etag(loaded_sitting.version)
    return build_protocol_response(loaded_sitting, body)


@router.get("/protocol/paper", name="protocol_paper", summary="The protocol to print", **PDF_ROUTE_OPTIONS)
async def download_protocol(sitting: UUID, request: Request, caller: SittingViewerCaller) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    await log_data_access(request, caller, loaded_sitting.items)
    location = build_document_location("protocol", sitting, version=len(loaded_sitting.protocol_drafted_at))
    return await serve_pdf_with_verification_code(
        request, await build_printable_protocol_or_annex(request, work, loaded_sitting, body), location
    )


@router.get(
    "/protocol/packet", summary="The list of decisions, the protocol and its annexes as one PDF", **PDF_ROUTE_OPTIONS
)
async def download_protocol_packet(sitting: UUID, request: Request, caller: SittingViewerCaller) -> Response:
    """The list gives each applicant's name, benefit and sum as the annex states them, and the total.

    An erased applicant's annex, name and sum are left out. To check a digest, download that document by itself.
    """
    work, secret = await begin_unit_of_work_for_reading(request, caller), request.app.state.secret
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    await log_data_access(request, caller, loaded_sitting.items)

    async def load_part(*application: UUID) -> tuple[PdfDocument, bytes]:
        version = len(loaded_sitting.protocol_drafted_at)
        location = build_document_location("protocol", sitting, *application, version=version)
        document = await build_printable_protocol_or_annex(request, work, loaded_sitting, body, *application)
        document, issued = await register_verification_code(request, document, location)
        return document, await build_signed_pdf_for_download(work, secret, document, issued)

    (protocol, file), annexes = await load_part(), {}
    for item in loaded_sitting.active_agenda_items:
        if not (await load_case(work, item.application)).is_erased:
            _, annexes[item.application] = await load_part(item.application)
    protocol = await add_act_templates_and_office_details(work, protocol)
    packet = await asyncio.to_thread(build_protocol_packet, loaded_sitting, protocol, file, annexes)
    name = build_pdf_file_name("protocol-packet", loaded_sitting.drafted_protocol.number)
    return build_pdf_response(add_system_signature_to_pdf(packet, get_seal_secret(request)), name)


@router.get(
    "/items/{application}/paper",
    name="annex_paper",
    summary="The protocol's annex for one application",
    **PDF_ROUTE_OPTIONS,
)
async def download_protocol_annex(
    sitting: UUID, application: UUID, request: Request, caller: SittingViewerCaller
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    await log_data_access(request, caller, [application])
    location = build_document_location(
        "protocol", sitting, application, version=len(loaded_sitting.protocol_drafted_at)
    )
    return await serve_pdf_with_verification_code(
        request, await build_printable_protocol_or_annex(request, work, loaded_sitting, body, application), location
    )


async def build_printable_protocol_or_annex(
    request: Request, work: UnitOfWork, sitting: Sitting, body: DecidingBody, application: UUID | None = None
) -> PdfDocument:
    """Build the printable protocol or, given an application, its annex. Raises SittingProtocolNotDrafted.

    The caller must have checked read access.
    """
    protocol, specimen = sitting.drafted_protocol, issues_specimens(request)
    if application is None:
        cases = await load_cases(work, sitting.items.keys())
        document = documents.build_protocol_document(sitting, protocol, body, cases, specimen)
        return replace(document, signed_text=build_protocol_json_to_sign(sitting, protocol))
    [case] = await load_cases(work, [sitting.get_agenda_item(application).application])
    case.require_not_erased()
    return documents.build_annex_document(sitting, protocol, body, case, specimen)


@router.post(
    "/protocol/paper-signatures",
    summary="Record the signatures and the approval on the printed protocol, with its scan",
    openapi_extra=declare_upload_size_limit(MAX_PROTOCOL_SCAN_MEGABYTES),
)
async def record_paper_signatures(
    sitting: UUID,
    by: SecretaryCommandRequest,
    scan: Annotated[bytes, File(description=SCAN_FILE_DESCRIPTION)],
    digest: Annotated[Sha256HexDigest, Form()],
    members: Annotated[list[UUID] | None, Form(max_length=1000, description="The signers who have signed")] = None,
    dissenting: Annotated[
        list[UUID] | None, Form(max_length=1000, description="The signers whose dissenting opinion is in the scan")
    ] = None,
    approved: Annotated[bool, Form(description="Whether the scan also shows the approver's signature")] = False,
    at: Annotated[PlausibleDatetime | None, Form(description="When it was signed; now unless stated")] = None,
    more_scans: Annotated[list[bytes] | None, File(description="The scan's further files, in order")] = None,
) -> CommandAcceptedResponse:
    command = commands.RecordPaperSignatures(
        digest=digest, members=tuple(members or ()), dissenting=tuple(dissenting or ()), approved=approved, at=at
    )
    files = [scan, *(more_scans or ())]
    return await by.execute(paper_protocol.record_paper_signatures, sitting, command, files, by.document_issuer)


@router.post(
    "/protocol/scans",
    summary="Add files to the scan of a protocol that was signed on paper",
    openapi_extra=declare_upload_size_limit(MAX_PROTOCOL_SCAN_MEGABYTES),
)
async def add_protocol_scan(
    sitting: UUID,
    by: SecretaryCommandRequest,
    scan: Annotated[bytes, File(description=SCAN_FILE_DESCRIPTION)],
    digest: Annotated[Sha256HexDigest, Form()],
    more_scans: Annotated[list[bytes] | None, File(description="The scan's further files, in order")] = None,
) -> CommandAcceptedResponse:
    return await by.execute(paper_protocol.add_protocol_scan, sitting, digest, [scan, *(more_scans or ())])


@router.get(
    "/protocol/scans/{file}",
    summary="One file of a scan of the signatures on paper, by its digest",
    response_class=Response,
    responses=describe_file_response(*MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_signatures_scan(sitting: UUID, file: str, request: Request, caller: SittingViewerCaller) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    loaded_sitting, body = await load_sitting_for_reader(work, sitting, caller)
    if file not in loaded_sitting.drafted_protocol.scans:
        raise NotFound
    await log_data_access(request, caller, loaded_sitting.items)
    office = derive_provider_encryption_key_id(body.provider)
    await work.load_person_keys([office])
    attachment = await load_document(work.store.pool, work.key_ring, office, file)
    return Response(attachment.content, media_type=attachment.media_type)
