"""Routes to read an office's address, opening hours and telephone number."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.offices.contacts.directory import load_office, load_offices
from services.intake.offices.contacts.handlers import OfficeCode
from services.intake.offices.contacts.schemas import OfficeDetailsResponse, build_office_response
from shared.case.people.offices import load_details_of_offices, load_office_details
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.language import RequestLanguage

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/offices", tags=["offices"])


@router.get("", summary="List the offices with their details", dependencies=[Depends(allow_anyone)])
async def list_offices(
    request: Request,
    language: RequestLanguage,
    provider: Annotated[str | None, Query(description="Only this provider and the other offices of its acts")] = None,
) -> list[OfficeDetailsResponse]:
    work = await get_service_node(request).begin_unit_of_work()
    offices = [o for o in (await load_offices(work.store)).values() if provider is None or provider in o.providers]
    details = await load_details_of_offices(work, [office.code for office in offices])
    return [build_office_response(office, details[office.code], language) for office in offices]


@router.get(
    "/{office:path}/details", summary="An office's address, hours and telephone", dependencies=[Depends(allow_anyone)]
)
async def get_office_details(request: Request, office: OfficeCode, language: RequestLanguage) -> OfficeDetailsResponse:
    work = await get_service_node(request).begin_unit_of_work()
    known_office = await load_office(work.store, office)
    return build_office_response(known_office, await load_office_details(work, office), language)
