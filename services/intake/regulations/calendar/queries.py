"""Reads a calendar with its stored amendments, which the process may not have adopted yet."""

from collections.abc import Iterable, Sequence
from datetime import date

from services.intake.regulations.act.figures import list_reference_amount_codes
from services.intake.regulations.calendar import schemas
from shared.calendar.amendments import Amendments, assume_amendments
from shared.calendar.calendar import Calendar, get_calendar
from shared.calendar.days import iter_days_of_year
from shared.calendar.reason import DeadlineReason, load_deadline_explanation_texts
from shared.calendar.rules import get_calendar_rules, load_all_calendar_rules
from shared.calendar.today import DEFAULT_TIME_ZONE
from shared.case.money.figures import load_entered_reference_amounts
from shared.contracts.intake import CalendarAmended
from shared.kernel.calendar_follower import SUBJECT_ID_OF_AMENDMENTS, parse_amendments
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.procedure.figures import find_reference_amount, get_reference_amount_title
from shared.refusal import NotFound
from shared.texts.languages import Language


async def load_calendar(work: UnitOfWork, name: str) -> Calendar:
    """Raises NotFound."""
    if name not in load_all_calendar_rules():
        raise NotFound
    with assume_amendments(Amendments(parse_amendments(await work.load_events(SUBJECT_ID_OF_AMENDMENTS)))):
        return get_calendar(DEFAULT_TIME_ZONE.key, name)


def is_year_confirmed(calendar: Calendar, year: int) -> bool:
    return calendar.is_period_officially_confirmed(date(year, 1, 1), date(year, 12, 31))


async def describe_calendar_year(
    work: UnitOfWork, name: str, year: int, language: Language
) -> schemas.CalendarYearResponse:
    calendar = await load_calendar(work, name)
    in_files = {one.day: one.working for one in get_calendar_rules(name).corrections if one.day.year == year}
    reasons = {
        day: calendar.get_day_off_reason(day) or calendar.get_extra_working_day_reason(day)
        for day in iter_days_of_year(year)
    }
    return schemas.CalendarYearResponse(
        name=name,
        year=year,
        confirmed_by=calendar.rules.confirmed[year].source if is_year_confirmed(calendar, year) else None,
        days_off=[day for day in reasons if not calendar.is_working_day(day)],
        special_days=[
            schemas.CalendarDayResponse(
                day=day, is_working=calendar.is_working_day(day), title=_name_day(reason, language)
            )
            for day, reason in reasons.items()
            if reason and reason.code != "weekend"
        ],
        amendments=await _list_amendments(work, name, year),
        overridden_days=sorted(day for day, working in in_files.items() if working != calendar.is_working_day(day)),
    )


def _name_day(reason: DeadlineReason, language: Language) -> str | None:
    if holiday := reason.params.get("holiday"):
        return str(load_deadline_explanation_texts()["holidays"][holiday][language])
    return reason.params.get("source")


async def _list_amendments(work: UnitOfWork, name: str, year: int) -> list[schemas.CalendarAmendmentResponse]:
    rows = sorted(await work.load_events(SUBJECT_ID_OF_AMENDMENTS), key=lambda row: row.version)
    return [
        schemas.CalendarAmendmentResponse(at=event.happened_at, **event.model_dump())
        for event in (work.parse_event(CalendarAmended, row) for row in rows)
        if event.calendar == name
        and year in (event.confirmed_year, *(day.year for day in event.days_off + event.working_days))
    ]


async def describe_rules_of_year(
    work: UnitOfWork, editions: Iterable[RegulationEdition], year: int, language: Language
) -> schemas.YearRulesResponse:
    in_force = [edition for edition in editions if _find_first_day_in_force(edition, year)]
    return schemas.YearRulesResponse(
        figures=await _list_figures(work, in_force, year, language),
        calendars=[
            schemas.YearCalendarResponse(
                name=name, is_confirmed=is_year_confirmed(await load_calendar(work, name), year)
            )
            for name in sorted({edition.act.calendar for edition in in_force})
        ],
    )


def _find_first_day_in_force(edition: RegulationEdition, year: int) -> date | None:
    day = max(edition.act.in_force.since, date(year, 1, 1))
    return day if day.year == year and edition.act.in_force.includes_day(day) else None


async def _list_figures(
    work: UnitOfWork, editions: Sequence[RegulationEdition], year: int, language: Language
) -> list[schemas.YearFigureResponse]:
    users = {(e.act.code, code): e for e in reversed(editions) for code in list_reference_amount_codes([e])}
    figures = []
    for (act, code), edition in sorted(users.items()):
        since = _find_first_day_in_force(edition, year)
        assert since
        amount = find_reference_amount(code, since, await load_entered_reference_amounts(work, act))
        figures.append(
            schemas.YearFigureResponse(
                code=code,
                title=getattr(get_reference_amount_title(code), language),
                procedure=edition.code,
                provider_title=getattr(get_display_names(edition).provider, language),
                since=since,
                tenge=f"{amount.tenge:.2f}" if amount else None,
            )
        )
    return figures
