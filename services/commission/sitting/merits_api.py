"""Routes to read the merits of one case or of several."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Query, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.projections import MAX_CASES_PER_QUERY, query_readable_case_entries
from services.commission.sitting.merits import MeritsResponse, calculate_merits
from shared.case.loading import load_case
from shared.case.people.expert_secrecy import can_know_experts
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_read_access,
)
from shared.case.people.representation import can_act_for_applicant
from shared.identity.tokens import Caller
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading, identify_caller, log_data_access
from shared.web.language import RequestLanguage

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["sittings"])


@router.get("/applications/{application}/merits", summary="The institute's verdict, the grounds that hold and the sum")
async def get_merits(
    application: UUID,
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.FILE]))],
    language: RequestLanguage,
) -> MeritsResponse:
    """The verdict is null for an official who may not read the conclusion. The caller's own case answers 404."""
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    await require_read_access(work.store, case, caller, work.now)
    if can_act_for_applicant(case, caller, work.now):
        raise NotFound
    merits = (await calculate_merits(work, [case], language))[application]
    await log_data_access(request, caller, [application])
    reads_sittings = can_read_case_part(caller, CasePart.SITTINGS, CaseAccessScope(case.registered.provider))
    if reads_sittings or await can_know_experts(work, identify_caller(request, caller), case, CasePart.CONCLUSION):
        return merits
    return merits.model_copy(update={"recommended": None, "is_corrected": False, "awarded": None})


@router.get("/merits", summary="The merits of several applications that a body decides, by application")
async def list_merits(
    request: Request,
    application: Annotated[list[UUID], Query(default_factory=list, max_length=MAX_CASES_PER_QUERY)],
    caller: Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.SITTINGS]))],
    language: RequestLanguage,
) -> dict[UUID, MeritsResponse]:
    """Another provider's applications and the caller's own are left out."""
    work = await begin_unit_of_work_for_reading(request, caller)
    entries = await query_readable_case_entries(work.store, application, caller)
    merits = await calculate_merits(work, (entry.summary for entry in entries), language)
    await log_data_access(request, caller, merits)
    return merits
