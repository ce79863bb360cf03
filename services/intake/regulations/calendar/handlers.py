"""The command with which an operator amends a working calendar."""

from services.intake.access import INTAKE_API_PREFIX
from services.intake.regulations.calendar import refusals
from services.intake.regulations.calendar.commands import AmendCalendar
from services.intake.regulations.calendar.queries import is_year_confirmed, load_calendar
from shared.calendar.calendar import Calendar
from shared.contracts.intake import CalendarAmended
from shared.identity.roles import Role
from shared.kernel.calendar_follower import SUBJECT_ID_OF_AMENDMENTS
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["calendars"])


@router.command(
    "/calendars/{name}/amendments",
    "Move days off or confirm a year",
    roles=[Role.OPERATOR],
    description="All services recalculate their open deadlines within moments. To undo a moved day, move it back.",
)
async def amend_calendar(work: UnitOfWork, _: ActorContext, name: str, command: AmendCalendar) -> str:
    calendar = await load_calendar(work, name)
    _require_near_years(command, calendar.to_local_date(work.now).year)
    _require_days_change(command, calendar)
    year = command.confirmed_year
    event = CalendarAmended(
        happened_at=work.now,
        calendar=name,
        days_off=tuple(sorted(set(command.days_off))),
        working_days=tuple(sorted(set(command.working_days))),
        confirmed_year=year if year and not is_year_confirmed(calendar, year) else None,
        source=command.source,
    )
    if not (event.days_off or event.working_days or event.confirmed_year):
        raise refusals.CalendarAmendmentEmpty
    work.record_integration_event(SUBJECT_ID_OF_AMENDMENTS, event)
    return name


def _require_near_years(command: AmendCalendar, this_year: int) -> None:
    years_by_field = {
        "/days_off": [day.year for day in command.days_off],
        "/working_days": [day.year for day in command.working_days],
        "/confirmed_year": [command.confirmed_year or this_year],
    }
    for field, years in years_by_field.items():
        if far := [year for year in years if abs(year - this_year) > 1]:
            raise refusals.CalendarYearTooFar(year=far[0]).attach_to_field(field)


def _require_days_change(command: AmendCalendar, calendar: Calendar) -> None:
    """A day that would not change is most likely mistyped, or the two lists are swapped."""
    for day in command.days_off:
        if not calendar.is_working_day(day):
            raise refusals.AlreadyDayOff(day=day)
    for day in command.working_days:
        if calendar.is_working_day(day):
            raise refusals.AlreadyWorkingDay(day=day)
