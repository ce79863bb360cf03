"""Routes to list an executor's absences."""

from uuid import UUID

from fastapi import APIRouter, Request

from services.intake.access import INTAKE_API_PREFIX, OfficeHeadCaller
from services.intake.identity.absence.domain import ExecutorAbsences
from services.intake.identity.absence.schemas import ExecutorAbsenceResponse
from shared.identity.roles import Role
from shared.web.command_execution import get_service_node

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/executors/{{executor}}", tags=["executors"])


@router.get("/absences", name="absences", summary="List an executor's absences")
async def list_absences(
    request: Request, executor: UUID, provider: str, caller: OfficeHeadCaller
) -> list[ExecutorAbsenceResponse]:
    caller.require_service_provider_role(Role.HEAD, provider=provider)
    aggregate = await (await get_service_node(request).begin_unit_of_work()).find_aggregate(
        ExecutorAbsences, ExecutorAbsences.create_id(executor, provider)
    )
    return [ExecutorAbsenceResponse(**period._asdict()) for period in (aggregate.periods if aggregate else [])]
