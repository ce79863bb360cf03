"""REST routes of the hearing before a refusal."""

from uuid import UUID

from fastapi import APIRouter

from services.intake.access import INTAKE_API_PREFIX, OfficialCommandRequest
from services.intake.cases.application.api import ApplicantOrChancelleryCommandRequest
from services.intake.disputes.hearing import handlers
from services.intake.disputes.hearing.commands import ObjectToRefusal, WaiveHearing
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.hearing_routes import AnnounceRefusal

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/hearing", tags=["hearing"])


@router.post("/announcements", summary="Announce that the check is going to refuse the application")
async def announce_refusal(
    application: UUID, by: OfficialCommandRequest, command: AnnounceRefusal
) -> CommandAcceptedResponse:
    return await by.execute(handlers.announce_refusal, application, command, by.document_issuer)


@router.post("/objections", summary="Object to the announced refusal")
async def object_to_refusal(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: ObjectToRefusal
) -> CommandAcceptedResponse:
    return await by.execute(handlers.object_to_refusal, application, command)


@router.post("/waiver", summary="Waive the hearing, so that the office may decide at once")
async def waive_hearing(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: WaiveHearing
) -> CommandAcceptedResponse:
    return await by.execute(handlers.waive_hearing, application, command)
