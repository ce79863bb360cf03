"""Admits an application and sends its materials to the experts with one button. They remain two commands and two steps."""

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.api_types import CommandResult
from services.portal.sent_command import SentCommand, build_half_done_error
from services.portal.visit import PortalRequestContext

SEND_TOO_BUTTON_NAME = "send-too"


async def admit(sent: SentCommand) -> CommandResult:
    result = await sent.send()
    if sent.dry_run or not sent.offer.get("followed_by") or SEND_TOO_BUTTON_NAME not in sent.submitted:
        return result
    return await send_admitted_materials(sent.visit, result["id"], sent.key)


async def send_admitted_materials(visit: PortalRequestContext, application: str, admission_key: str) -> CommandResult:
    """A repeated form repeats the admission's result, and so gets here again."""
    path = f"{INTAKE_API_PATH}/applications/{application}/materials"
    try:
        return await visit.api.send_command("POST", path, f"{admission_key}:send", json={})
    except ApiError as error:
        raise build_half_done_error(visit, "admitted-not-sent", error) from error
