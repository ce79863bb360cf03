"""REST routes that remove a scan attached by mistake, and annul a case registered under the wrong IIN or BIN."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.mistake import annulment, commands, removal
from services.intake.cases.mistake.access import ROLES_THAT_UNDO_DATA_ENTRY_ERRORS
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles

UndoMistakeCommandRequest = Annotated[CommandRequest, command_request_for_roles(*ROLES_THAT_UNDO_DATA_ENTRY_ERRORS)]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.post("/{application}/documents/{digest}/removal", summary="Remove a scan that was attached by mistake")
async def remove_wrong_scan(
    application: UUID, digest: str, by: UndoMistakeCommandRequest, command: commands.RemoveWrongScan
) -> CommandAcceptedResponse:
    """Remove the scan permanently. Downloading it then returns 410, and the right file can be sent as a replacement."""
    return await by.execute(removal.remove_wrong_scan, application, digest, command)


@router.post("/{application}/annulment", summary="Annul a case that was registered under the wrong IIN or BIN")
async def annul_registration(
    application: UUID, by: UndoMistakeCommandRequest, command: commands.AnnulRegistration
) -> CommandAcceptedResponse:
    """End the case as registered by mistake. It disappears from the wrong person's account, the register and all counts."""
    return await by.execute(annulment.annul_registration, application, command)
