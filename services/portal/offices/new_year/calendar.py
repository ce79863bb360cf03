"""The page on which an operator moves days off and confirms a year, after a preview of the deadlines that change."""

from calendar import Calendar
from typing import TypedDict

from starlette.datastructures import FormData
from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import PortalRequestContext

MIN_DATE_ROWS = 3
FIELD_LABEL_KEYS = {"source": "calendar-source"}


class EnteredAmendment(TypedDict):
    days_off: list[str]
    working_days: list[str]
    confirmed_year: int | None
    source: str


async def calendar_page(visit: PortalRequestContext) -> Response:
    """The first button only previews. The preview's own form carries the same values on, so what is saved was shown."""
    name, year = visit.request.path_params["name"], visit.request.path_params["year"]
    if visit.request.method != "POST":
        return await _render_calendar(visit, _read_amendment(FormData(), year))
    form = await visit.request.form()
    entered, path = _read_amendment(form, year), f"{INTAKE_API_PATH}/calendars/{name}/amendments"
    if "edit" in form:
        return await _render_calendar(visit, entered)
    try:
        await visit.api.send_command(
            "POST", path, str(form.get("key", "")), None if "save" in form else "1", json=entered
        )
    except ApiError as problem:
        if problem.status not in (409, 422):
            raise
        return await _render_calendar(visit, entered, problem)
    if "save" in form:
        return visit.redirect_with_message(visit.translate("calendar-saved"), visit.request.url.path)
    preview = await visit.api.read(
        "/api/notification/v1/calendars/{name}/preview",
        name=name,
        days_off=entered["days_off"],
        working_days=entered["working_days"],
    )
    return visit.render_page("offices/new_year/preview.html", year=year, entered=entered, preview=preview)


def _read_amendment(form: FormData, year: int) -> EnteredAmendment:
    return {
        "days_off": [str(day) for day in form.getlist("days_off") if day],
        "working_days": [str(day) for day in form.getlist("working_days") if day],
        "confirmed_year": year if form.get("confirm") else None,
        "source": str(form.get("source", "")),
    }


async def _render_calendar(
    visit: PortalRequestContext, entered: EnteredAmendment, error: ApiError | None = None
) -> Response:
    name, year = visit.request.path_params["name"], visit.request.path_params["year"]
    found = await visit.api.read("/api/intake/v1/calendars/{name}/years/{year}", name=name, year=year)
    problem = visit.describe_error(error) if error else None
    return visit.render_page(
        "offices/new_year/calendar.html",
        error.status if error else 200,
        found=found,
        months={month: Calendar().monthdatescalendar(year, month) for month in range(1, 13)},
        entered=entered,
        rows=max(MIN_DATE_ROWS, len(entered["days_off"]) + 1, len(entered["working_days"]) + 1),
        problem=problem,
        summary=visit.field_errors(problem, FIELD_LABEL_KEYS) if problem else [],
    )
