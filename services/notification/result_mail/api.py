"""The HTTP route with which an applicant, or a clerk for them, asks for the signed result by e-mail."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Request

from services.notification.result_mail import handlers
from services.notification.result_mail.commands import ChooseResultByEmail
from shared.documents.result_copies import MAX_MAILED_RESULT_MEGABYTES
from shared.identity.roles import Role
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import CommandRequest, command_request_for_roles

router = APIRouter(prefix="/api/notification/v1/applications/{application}", tags=["notices"])


@router.post(
    "/result-by-email",
    summary=f"Ask for the signed result as an e-mail attachment of up to {MAX_MAILED_RESULT_MEGABYTES} MB",
)
async def choose_result_by_email(
    request: Request,
    application: UUID,
    command: ChooseResultByEmail,
    by: Annotated[CommandRequest, command_request_for_roles(Role.APPLICANT, Role.CHANCELLERY)],
) -> CommandAcceptedResponse:
    """Ask for the result by e-mail. It is sent to the address used for notices, as soon as the case has ended."""
    has_mail_server = "mail" in get_service_node(request).loops
    return await by.execute(handlers.choose_result_by_email, application, command, has_mail_server)
