"""The REST routes that tell when the installation was last backed up, and whether it was restored."""

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.backup.queries import find_last_backup
from services.intake.offices.backup.schemas import BackupStatusResponse, RestorationResponse
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.operations.access import OperatorOrAuditorCaller

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["operations"])


@router.get("/backups", summary="Show when the last backup was taken")
async def get_backup_status(request: Request, _: OperatorOrAuditorCaller) -> BackupStatusResponse:
    return BackupStatusResponse(last=await find_last_backup(get_service_node(request).store))


@router.get(
    "/restoration",
    summary="Show whether this is a restored installation or a copy",
    dependencies=[Depends(allow_anyone)],
)
async def get_restoration(request: Request) -> RestorationResponse:
    return RestorationResponse(state=await get_service_node(request).vault.restoration.read_state())
