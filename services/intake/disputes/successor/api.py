"""The REST route with which an office's head cancels a refusal, so that the application is decided again."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.successor import commands, handlers
from shared.identity.roles import Role
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles

HeadCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.HEAD)]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.post("/{application}/cancellation", summary="Cancel a refusal unasked, and have the application decided again")
async def cancel_refusal(
    application: UUID, by: HeadCommandRequest, command: commands.CancelRefusal
) -> CommandAcceptedResponse:
    """Cancel a refusal and register a new case for the same application. The response's `id` is the new case's id.

    The refused case stays ended.
    """
    return await by.execute(handlers.cancel_refusal, application, command)
