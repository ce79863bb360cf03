"""The REST route that lists an applicant's earlier applications and the benefits granted to them."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.queries_api import load_case_without_access_check
from services.intake.offices.history.queries import load_applicant_case_history
from services.intake.offices.history.schemas import PersonHistoryResponse
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import log_data_access
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

CallerAllowedToReadHistory = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.EARLIER_HELP]))]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])


@router.get(
    "/{application}/history",
    summary="The applicant's other applications and help at this provider",
    dependencies=[Depends(ReadYourWrites())],
)
async def get_person_history(
    request: Request, application: UUID, caller: CallerAllowedToReadHistory, language: RequestLanguage
) -> PersonHistoryResponse:
    """List the applicant's other cases at this provider.

    The provider's officials and auditors may read the list, but a settlement's offices may not.
    """
    case = await load_case_without_access_check(request, application)
    require_may_read_case_part(caller, CasePart.EARLIER_HELP, CaseAccessScope(case.registered.provider))
    history = await load_applicant_case_history(await get_service_node(request).begin_unit_of_work(), case, language)
    await log_data_access(request, caller, [application, *(item.id for item in history.items if not item.by_list)])
    return history
