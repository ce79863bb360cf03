"""The route by which applicants find their cases, to complain, while the cabinet is down."""

from typing import Annotated

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.schemas import OwnCaseListItem
from services.intake.identity.account.accounts import load_account_by_id
from shared.case.loading import load_case
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["accounts"])


@router.get("/accounts/me/applications", summary="The numbers of the cases in which the caller may act")
async def list_own_cases(
    request: Request, caller: Annotated[Caller, Depends(allow_roles(Role.APPLICANT))]
) -> list[OwnCaseListItem]:
    work = await begin_unit_of_work_for_reading(request, caller)
    account = await load_account_by_id(work, caller.account)
    applications = dict.fromkeys((*account.applications, *account.represented_applications))
    await work.prefetch_events(map(str, applications))
    cases = [await load_case(work, application) for application in reversed(applications)]
    return [
        OwnCaseListItem(id=case.application, number=case.registered.number)
        for case in cases
        if can_act_for_applicant(case, caller, work.now)
    ]
