"""Routes to upload, download and remove the files of a state body's objections.

Scoring has no people's keys, so an evaluation's files are encrypted with a key derived from the installation's secret.
"""

import hmac
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Request, Response, UploadFile

from services.scoring.access import API_PREFIX, CallerWithFullEvaluationAccess, require_visible_evaluation
from services.scoring.aggregates import load_evaluation
from services.scoring.evaluation.commands import RemoveObjectionScan
from services.scoring.evaluation.domain import Evaluation
from services.scoring.evaluation.handlers import load_callers_own_evaluation
from shared.documents.scans import SCAN_FILE_DESCRIPTION, require_readable_scan
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store import documents
from shared.kernel.store.vault import KeyRing
from shared.refusal import NotFound
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    command_request_without_dry_run,
    log_data_access,
)
from shared.web.commands import ActorContext
from shared.web.openapi import describe_file_response

EvaluatedBodyUpload = Annotated[CommandRequest, command_request_without_dry_run(Role.EVALUATED_BODY)]
RemovalRequest = Annotated[CommandRequest, command_request_for_roles(Role.EVALUATOR, Role.EVALUATED_BODY)]

router = APIRouter(prefix=API_PREFIX + "/evaluations/{evaluation}/documents", tags=["evaluations"])


@router.post(
    "",
    status_code=201,
    summary=f"Upload a file for an objection: {SCAN_FILE_DESCRIPTION}",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_objection_scan(
    request: Request, evaluation: UUID, by: EvaluatedBodyUpload, file: UploadFile
) -> CommandAcceptedResponse:
    """The response's `id` is the file's digest. Name it in the objection's `scans`."""
    content = await file.read()
    await require_readable_scan(content)
    return await by.execute(_store_scan, evaluation, _derive_key(request, evaluation), content)


@router.get(
    "/{digest}",
    summary="Download a file of an objection",
    response_class=Response,
    responses=describe_file_response(*documents.MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_objection_scan(
    request: Request, evaluation: UUID, digest: str, caller: CallerWithFullEvaluationAccess
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    await _load_evaluation_with_scan(work, caller, evaluation, digest)
    await log_data_access(request, caller, [evaluation])
    stored = await documents.load_document(work.store.pool, _derive_key(request, evaluation), evaluation, digest)
    headers = {"Cache-Control": "private, no-store", "X-Content-Type-Options": "nosniff"}
    return Response(stored.content, media_type=stored.media_type, headers=headers)


@router.post("/{digest}/removal", summary="Destroy a file of an objection")
async def remove_objection_scan(
    request: Request, evaluation: UUID, digest: str, by: RemovalRequest, command: RemoveObjectionScan
) -> CommandAcceptedResponse:
    accepted = await by.execute(_remove_scan, evaluation, digest, command)
    work = await get_service_node(request).begin_unit_of_work()
    if not (await load_evaluation(work, evaluation)).has_scan(digest):  # A late retry may find it attached again.
        await documents.delete_document(work.store.pool, evaluation, digest)
    return accepted


async def _store_scan(work: UnitOfWork, acting: ActorContext, evaluation: UUID, key: KeyRing, content: bytes) -> str:
    await load_callers_own_evaluation(work, acting, evaluation)
    return (await documents.store_document(work.store.pool, key, evaluation, content)).digest


async def _remove_scan(
    work: UnitOfWork, acting: ActorContext, evaluation: UUID, digest: str, command: RemoveObjectionScan
) -> str:
    aggregate = await _load_evaluation_with_scan(work, acting.caller, evaluation, digest)
    if not acting.caller.has_role(Role.EVALUATOR):
        acting.caller.require_commission_or_council_role(Role.EVALUATED_BODY, body=aggregate.body)
    acting.require_current_version(aggregate)
    aggregate.remove_scan(digest, command.reason)
    work.save_aggregate(aggregate)
    return str(evaluation)


async def _load_evaluation_with_scan(work: UnitOfWork, caller: Caller, evaluation: UUID, digest: str) -> Evaluation:
    aggregate = await load_evaluation(work, evaluation)
    require_visible_evaluation(caller, aggregate.body)
    if not aggregate.has_scan(digest):
        raise NotFound
    return aggregate


def _derive_key(request: Request, evaluation: UUID) -> KeyRing:
    return KeyRing({evaluation: hmac.digest(request.app.state.secret, b"objection-scans" + evaluation.bytes, "sha256")})
