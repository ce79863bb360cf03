"""Drafts over REST: begun, filled in part by part on any device, filed; and each one's scans and paper."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response, UploadFile

from services.intake.access import PREFIX
from services.intake.account.login import secret_of
from services.intake.application.reading_api import scan
from services.intake.draft import commands, filing, handlers
from services.intake.draft.shown import DraftLine, DraftShown, draft_shown, line
from shared.eds.refusals import RevocationUnknown
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel import documents
from shared.refusal import NotFound
from shared.web.access import allow
from shared.web.language import Spoken
from shared.web.openapi import file as file_of
from shared.web.papers import PDF, given, only_specimens
from shared.web.performing import Accepted, node_of
from shared.web.sent import By, by, in_earnest

Applicant = Annotated[Caller, Depends(allow(Role.APPLICANT))]
ByApplicant = Annotated[By, by(Role.APPLICANT)]
ByUploading = Annotated[By, in_earnest(Role.APPLICANT)]

router = APIRouter(prefix=f"{PREFIX}/drafts", tags=["drafts"])


@router.post("", status_code=201, summary="Begin an application, or go on with the one that was begun")
async def begin(by: ByApplicant, command: commands.BeginApplication) -> Accepted:
    return await by.perform(handlers.begin, command)


@router.get("", summary="The caller's own drafts, the last changed first")
async def mine(request: Request, caller: Applicant, language: Spoken) -> list[DraftLine]:
    return [line(found, language) for found in await handlers.all_of(await node_of(request).work(), caller.account)]


@router.get("/{draft}", summary="One draft: what it says, and what it lacks")
async def show(request: Request, draft: UUID, caller: Applicant, language: Spoken) -> DraftShown:
    work = await node_of(request).work()
    found = await handlers.theirs(work, caller.account, draft)
    scans = await documents.kept(work.log.pool, caller.account, [*found.content.documents.values()])
    calls, zone = found.edition.procedure.calls, found.edition.act.zone
    call = (calls.at(work.now, zone), calls.after(work.now, zone)) if calls else (None, None)
    return draft_shown(found, scans, call, language)


@router.post("/{draft}/own-data", summary="Say who applies")
async def give_own_data(draft: UUID, by: ByApplicant, command: commands.GiveOwnData) -> Accepted:
    return await by.perform(handlers.give_own_data, draft, command)


@router.post("/{draft}/project", summary="Say what the application is about")
async def give_project(draft: UUID, by: ByApplicant, command: commands.GiveProject) -> Accepted:
    return await by.perform(handlers.give_project, draft, command)


@router.post("/{draft}/package", summary="Attach documents, or take some out")
async def give_documents(draft: UUID, by: ByApplicant, command: commands.GiveDocuments) -> Accepted:
    return await by.perform(handlers.give_documents, draft, command)


@router.post("/{draft}/representative", summary="Say who acts for the applicant, or nobody")
async def give_representative(draft: UUID, by: ByApplicant, command: commands.GiveRepresentative) -> Accepted:
    return await by.perform(handlers.give_representative, draft, command)


@router.post("/{draft}/documents", status_code=201, summary="Upload a scan: PDF, JPEG or PNG, 20 MB at most")
async def upload(draft: UUID, by: ByUploading, file: UploadFile) -> Accepted:
    content = await file.read()
    documents.media_type_of(content)
    return await by.perform(handlers.keep_scan, draft, content)


@router.get(
    "/{draft}/documents/{digest}",
    summary="The bytes of a scan",
    response_class=Response,
    responses=file_of(*documents.SIGNATURES.values()),
)
async def document(request: Request, draft: UUID, digest: str, caller: Applicant) -> Response:
    found = await handlers.theirs(await node_of(request).work(), caller.account, draft)
    if digest not in found.content.documents.values():
        raise NotFound
    return await scan(request, caller.account, digest)


@router.get("/{draft}/paper", summary="The application as it would be signed", **PDF)
async def paper(request: Request, draft: UUID, caller: Applicant) -> Response:
    work = await node_of(request).work()
    found = await handlers.theirs(work, caller.account, draft)
    return await given(request, await filing.paper_of(work, secret_of(request), found, only_specimens(request)), None)


@router.post("/{draft}/filing", summary="Sign the application and file it")
async def file(request: Request, draft: UUID, by: ByApplicant, command: commands.FileApplication) -> Accepted:
    """Its number is given at once. While the certification authority is silent it counts as handed in, and `after` is empty."""
    at = await node_of(request).clock.now()
    try:
        return await by.perform(filing.file_application, draft, command, at, by.press)
    except RevocationUnknown:
        return await by.perform(filing.hand_in, draft, command, at, by.press)


@router.post("/{draft}/end", summary="Discard a draft")
async def discard(draft: UUID, by: ByApplicant, command: commands.DiscardDraft) -> Accepted:
    return await by.perform(handlers.discard, draft, command)
