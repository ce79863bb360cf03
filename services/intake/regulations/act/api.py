"""REST routes to validate, publish and download legal acts as ZIP archives, and to announce calls for applications."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request, Response, UploadFile

from services.intake.access import INTAKE_API_PREFIX, OperatorCaller, OperatorCommandRequest
from services.intake.regulations.act import handlers
from services.intake.regulations.act.commands import (
    AnnounceCallForApplications,
)
from services.intake.regulations.act.domain import LegalActAggregate
from services.intake.regulations.act.parsing import parse_act_archive
from services.intake.regulations.act.projections import list_published_legal_acts, list_unpublished_example_acts
from services.intake.regulations.act.schemas import (
    LegalActPublishedResponse,
    LegalActResponse,
    LegalActValidationResponse,
    summarize_validated_legal_act,
)
from services.intake.regulations.diagram.changes import build_edition_diagrams_and_changes
from shared.identity.roles import Role
from shared.refusal import NotFound
from shared.upload_limits import MAX_ACT_ARCHIVE_MEGABYTES
from shared.web import openapi
from shared.web.access import allow_roles
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit

ZIP_MEDIA_TYPE = "application/zip"
ACT_PARSING_CONCURRENCY_LIMIT = Depends(ConcurrencyLimit(1, retry_after_seconds=2))
"""Parsing an act takes about a second of CPU time and several hundred megabytes, so only one is parsed at a time."""

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["acts"])


@router.post(
    "/acts/checks",
    name="check",
    summary="Validate an act and list its open questions, without publishing it",
    openapi_extra=declare_upload_size_limit(MAX_ACT_ARCHIVE_MEGABYTES),
    dependencies=[
        ACT_PARSING_CONCURRENCY_LIMIT,
        Depends(allow_roles(Role.OPERATOR)),
        Depends(allow_without_idempotency_key),
    ],
)
async def validate_act_archive(
    request: Request, file: UploadFile, language: RequestLanguage
) -> LegalActValidationResponse:
    """Validate a ZIP archive of the files that define a legal act.

    Errors are reported with file and line. The diagrams of each procedure are returned with the changes since its last
    published edition. Nothing is stored.
    """
    act = await parse_act_archive(await file.read())
    editions = await handlers.prepare_editions_for_publishing(await get_service_node(request).begin_unit_of_work(), act)
    previews = [
        await asyncio.to_thread(
            build_edition_diagrams_and_changes, new.edition, previous[-1] if previous else None, language
        )
        for new, previous in editions
    ]
    return LegalActValidationResponse(**summarize_validated_legal_act(act, language).model_dump(), previews=previews)


@router.post(
    "/acts",
    name="publish",
    status_code=201,
    summary="Publish an act atomically",
    openapi_extra=declare_upload_size_limit(MAX_ACT_ARCHIVE_MEGABYTES),
    dependencies=[ACT_PARSING_CONCURRENCY_LIMIT],
)
async def publish_act_archive(
    file: UploadFile,
    by: OperatorCommandRequest,
    language: RequestLanguage,
) -> LegalActPublishedResponse:
    """Publish a legal act from a ZIP archive of its files.

    Publishing the same archive again changes nothing. Cases in progress keep the edition of the regulation that they
    started with.
    """
    archive = await file.read()
    act = await parse_act_archive(archive)
    accepted = await by.execute(handlers.publish_legal_act, act, archive)
    return LegalActPublishedResponse(
        **accepted.model_dump(), **summarize_validated_legal_act(act, language).model_dump()
    )


@router.get("/acts", name="list_acts", summary="List all acts with their open questions")
async def list_legal_acts(
    request: Request,
    _: OperatorCaller,
    language: RequestLanguage,
    examples: Annotated[bool, Query(description="Also list the example acts that are not published")] = False,
) -> list[LegalActResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    acts = await list_published_legal_acts(work, language)
    return [*acts, *(list_unpublished_example_acts(acts, work.now, language) if examples else ())]


@router.get(
    "/acts/{act}/archive",
    name="had_back",
    summary="Download an act's most recently published archive, to amend it",
    response_class=Response,
    responses=openapi.describe_file_response(ZIP_MEDIA_TYPE),
)
async def download_act_archive(act: str, request: Request, caller: OperatorCaller) -> Response:
    """Return the ZIP archive from which the act was last published."""
    archive = (
        await (await begin_unit_of_work_for_reading(request, caller)).load_aggregate(
            LegalActAggregate, LegalActAggregate.create_id(act)
        )
    ).archive_bytes
    if archive is None:
        raise NotFound
    headers = {"Content-Disposition": f'attachment; filename="{act}.zip"'}
    return Response(archive, media_type=ZIP_MEDIA_TYPE, headers=headers)


@router.post(
    "/procedures/{act}/{procedure}/calls", name="announce_call", summary="Announce a call for applications, or move one"
)
async def announce_call_for_applications(
    act: str, procedure: str, by: OperatorCommandRequest, command: AnnounceCallForApplications
) -> CommandAcceptedResponse:
    """Announce a call for applications, by publishing a new edition of the procedure that contains it.

    Cases filed earlier keep their edition.
    """
    return await by.execute(handlers.announce_call_for_applications, f"{act}/{procedure}", command)
