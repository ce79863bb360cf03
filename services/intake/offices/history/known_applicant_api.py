"""The route with which a clerk looks up the person at the counter, before registering their application."""

from fastapi import APIRouter, Request

from services.intake.access import INTAKE_API_PREFIX, OfficialCaller
from services.intake.cases.application.schemas import get_corrected_registration_fields
from services.intake.identity.account.accounts import find_account_by_iin_or_bin
from services.intake.identity.account.login import get_installation_secret
from services.intake.offices.history.commands import SearchApplicant
from services.intake.offices.history.queries import (
    EMPTY_HISTORY,
    build_history,
    is_own_application,
    load_cases_of_person,
)
from services.intake.offices.history.schemas import KnownApplicantDetails, KnownApplicantResponse, KnownHouseholdMember
from shared.case.case import Case
from shared.case.people.address import get_applicant_address
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.identity.tokens import Caller
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents_by_code import READ_ONLY_POST
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["applications"])


@router.post("/applicants/searches", summary="Find a person's details and earlier cases", dependencies=READ_ONLY_POST)
async def search_applicant(
    request: Request, caller: OfficialCaller, language: RequestLanguage, search: SearchApplicant
) -> KnownApplicantResponse:
    """Only the cases that the caller may open are used, and each of them is recorded in the access log."""
    work = await begin_unit_of_work_for_reading(request, caller)
    account = await find_account_by_iin_or_bin(work, get_installation_secret(request), search.who)
    if account is None or account.erased:
        return KnownApplicantResponse(details=None, history=EMPTY_HISTORY)
    cases = [case for case in await load_cases_of_person(work, account) if _may_read(caller, case)]
    history = await build_history(work, account, cases, language)
    own = [case for case in cases if is_own_application(case, account.account)]
    latest = max(reversed(own), key=lambda case: case.registered.happened_at, default=None)
    await log_data_access(request, caller, {account.account if item.by_list else item.id for item in history.items})
    return KnownApplicantResponse(details=_build_details(latest) if latest else None, history=history)


def _may_read(caller: Caller, case: Case) -> bool:
    parts = (CasePart.EARLIER_HELP,) if case.procedure.people else (CasePart.SUMMARY, CasePart.FILE)
    return all(can_read_case_part(caller, part, CaseAccessScope.from_case(case)) for part in parts)


def _build_details(case: Case) -> KnownApplicantDetails:
    registered, fields = case.registered, get_corrected_registration_fields(case)
    return KnownApplicantDetails(
        application=case.application,
        application_number=registered.number,
        received_at=case.format_local_time(registered.moments["receipt"]),
        kind=registered.applicant.kind,
        **{name: fields[f"applicant.{name}"] for name in ("name", "phone", "language")},
        email=fields["applicant.email"] or None,
        unit=registered.unit,
        address=get_applicant_address(case),
        household=[
            KnownHouseholdMember(number=member.number.text, name=member.name.text)
            for member in case.household
            if member.number.text and member.name.text
        ],
    )
