"""The routes that show a calendar's year, and what the acts need for a new year."""

from datetime import date
from typing import Annotated

from fastapi import APIRouter, Depends, Path, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.regulations.calendar.queries import describe_calendar_year, describe_rules_of_year
from services.intake.regulations.calendar.schemas import CalendarYearResponse, YearRulesResponse
from services.intake.regulations.edition.editions import list_current_editions
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.language import RequestLanguage

router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["calendars"])
Year = Annotated[int, Path(ge=2000, le=2098)]
OperatorOrHeadCaller = Annotated[Caller, Depends(allow_roles(Role.OPERATOR, Role.HEAD))]


@router.get("/calendars/{name}/years/{year}", summary="A year's days off and amendments")
async def get_calendar_year(
    name: str, year: Year, request: Request, caller: OperatorOrHeadCaller, language: RequestLanguage
) -> CalendarYearResponse:
    return await describe_calendar_year(await begin_unit_of_work_for_reading(request, caller), name, year, language)


@router.get("/new-year/{year}", summary="The reference amounts and calendars that a year needs")
async def get_rules_of_year(
    year: Year, request: Request, caller: OperatorOrHeadCaller, language: RequestLanguage
) -> YearRulesResponse:
    """An operator gets those of all acts, and a head those of their own provider's acts."""
    work = await begin_unit_of_work_for_reading(request, caller)
    editions = (
        published.edition
        for published, _ in await list_current_editions(work.store, work.now, date(year, 1, 1))
        if caller.has_role(Role.OPERATOR)
        or caller.has_role(Role.HEAD, provider=published.edition.procedure.provider.code)
    )
    return await describe_rules_of_year(work, editions, year, language)
