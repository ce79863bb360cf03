"""Answers a deadline query given as a JSON object, such as one line of a JSON Lines file."""

from collections.abc import Callable, Mapping
from datetime import datetime
from typing import Any

from pydantic import ValidationError

from shared.calendar.calendar import Calendar, get_calendar
from shared.calendar.deadline import compute_deadline
from shared.calendar.reason import Locale
from shared.calendar.rules import InvalidCalendar
from shared.calendar.term import Term

DEADLINE_QUERY_KEYS = ("zone", "from", "term")
ProviderCalendarLookup = Callable[[str], Calendar]
"""A function that returns a provider's calendar by the provider's code, or raises ValueError."""
EXAMPLE_DEADLINE_QUERY = '{"zone": "Asia/Almaty", "from": "2019-03-07T05:00Z", "term": {"working_days": 3}}'


class InvalidDeadlineQuery(ValueError):
    """The deadline query is invalid. The message says what is wrong, in which field, and how to fix it."""


def answer_deadline_query(
    query: Mapping[str, Any], providers: ProviderCalendarLookup, locale: Locale = "en"
) -> dict[str, Any]:
    """Return the deadline in the query's time zone, with the sentences that explain it."""
    keys = set(query) if isinstance(query, Mapping) else set()
    implied_keys = {"zone"} if "provider" in keys else set()
    if (keys | implied_keys) - {"provider"} != set(DEADLINE_QUERY_KEYS):
        raise InvalidDeadlineQuery(
            f"a query is an object with {', '.join(DEADLINE_QUERY_KEYS)} and nothing else, such as {EXAMPLE_DEADLINE_QUERY}; "
            "a provider may stand beside the zone or in its place"
        )
    work_calendar, moment, term = (
        _select_calendar_for_query(query, providers),
        _parse_start_time(query["from"]),
        _parse_time_limit(query["term"]),
    )
    try:
        deadline = compute_deadline(moment, term, work_calendar)
    except (ValueError, OverflowError) as error:
        raise InvalidDeadlineQuery(f"from: {error}") from None
    because = [reason.render(locale, work_calendar.zone) for reason in deadline.because]
    return {"due": deadline.at.astimezone(work_calendar.zone).isoformat(), "because": because}


def _select_calendar_for_query(query: Mapping[str, Any], providers: ProviderCalendarLookup) -> Calendar:
    key = "provider" if "provider" in query else "zone"
    try:
        work_calendar = providers(str(query["provider"])) if key == "provider" else get_calendar(str(query["zone"]))
    except InvalidCalendar as error:
        raise InvalidDeadlineQuery(f"the calendar can't be read: {error}") from None
    except ValueError as error:
        raise InvalidDeadlineQuery(f"{key}: {error}") from None
    if query.get("zone", work_calendar.zone.key) != work_calendar.zone.key:
        raise InvalidDeadlineQuery(
            f"zone: the provider's is {work_calendar.zone.key}; leave the zone out, or state that one"
        )
    return work_calendar


def _parse_start_time(value: Any) -> datetime:
    try:
        moment = datetime.fromisoformat(str(value))
    except ValueError:
        raise InvalidDeadlineQuery(
            f"from: {value!r} is not an ISO 8601 instant; write it as 2019-03-07T05:00Z"
        ) from None
    if moment.tzinfo is None:
        raise InvalidDeadlineQuery(f"from: {value!r} has no offset; add Z for UTC or an offset such as +06:00")
    return moment


def _parse_time_limit(value: Any) -> Term:
    try:
        return Term.model_validate(value)
    except ValidationError as error:
        problems = "; ".join(": ".join([".".join(map(str, ("term", *e["loc"]))), e["msg"]]) for e in error.errors())
        raise InvalidDeadlineQuery(f'{problems}; write for example {{"working_days": 3}}') from None
