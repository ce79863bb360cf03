"""Models of the calendar data: working hours, confirmed years and corrections. Unknown keys are rejected.

An operator can confirm a year or correct a day in an overlay file, named by REGLAMENT_CALENDAR.

See docs/decisions/0018-load-calendar-data-at-startup.md.
"""

import os
from datetime import date, time
from functools import cache
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    WithJsonSchema,
    model_validator,
)

from shared.operator_files import InvalidRegulation, build_fault_with_line_from_file, load_operator_yaml_file
from shared.texts.sentences import translate_message

WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")


class UnknownCalendar(ValueError):
    """There is no calendar of that name."""


class InvalidCalendar(InvalidRegulation):
    """The calendar overlay file cannot be read or does not fit its calendar."""


class CalendarBaseModel(BaseModel):
    model_config = ConfigDict(frozen=True, extra="forbid")


def _require_time_of_day_as_string(value: Any) -> Any:
    if not isinstance(value, str | time):  # pydantic would read 9 as seconds after midnight
        raise ValueError(translate_message('write the hour in quotes, such as "09:00"'))
    return value


def _require_no_utc_offset(value: time) -> time:
    if value.tzinfo is not None:
        raise ValueError(translate_message("write the local time of the calendar's zone, without an offset"))
    return value


TimeOfDay = Annotated[
    time,
    BeforeValidator(_require_time_of_day_as_string),
    AfterValidator(_require_no_utc_offset),
    WithJsonSchema({"type": "string", "examples": ["09:00"]}, mode="validation"),
    WithJsonSchema({"type": "string", "format": "time-local"}, mode="serialization"),
]
"""A time of day without an offset. The JSON Schema format `time` would require one."""


class WorkingTime(CalendarBaseModel):
    """Working days and hours in the calendar's local time. Each pair of times is a half-open interval.

    `paragraph` cites the act that states them. `assumed` means that no legal text does.
    """

    paragraph: str | None = None
    assumed: bool = False
    week: tuple[Literal["mon", "tue", "wed", "thu", "fri", "sat", "sun"], ...] = Field(min_length=1)
    hours: tuple[TimeOfDay, TimeOfDay]
    pause: tuple[TimeOfDay, TimeOfDay] | None = Field(None, alias="break")

    @model_validator(mode="after")
    def check_break_is_within_working_hours(self) -> Self:
        if self.pause is None and self.hours[1] <= self.hours[0]:
            raise ValueError(translate_message("the hours must begin before they end"))
        if self.pause and not self.hours[0] < self.pause[0] < self.pause[1] < self.hours[1]:
            raise ValueError(
                translate_message("the break must be within the working hours, and each must begin before it ends")
            )
        return self

    def is_weekend(self, day: date) -> bool:
        return WEEKDAYS[day.weekday()] not in self.week

    @property
    def working_intervals(self) -> tuple[tuple[time, time], ...]:
        if self.pause is None:
            return (self.hours,)
        return (self.hours[0], self.pause[0]), (self.pause[1], self.hours[1])


class TimeLimitCountingRule(CalendarBaseModel):
    """A legal rule on how time limits are counted, described in words for human readers.

    The rule is implemented in deadline.py.
    """

    assumed: bool
    says: str


class CalendarYearConfirmation(CalendarBaseModel):
    """Records that a year was checked against the official calendar: up to which day, by which source, and in which
    revision.
    """

    until: date
    source: str
    revision: int = 1


class CalendarDayCorrection(CalendarBaseModel):
    """A correction of one day that the `holidays` library classifies wrongly, with its legal source."""

    day: date
    working: bool
    source: str


class CalendarRevision(CalendarBaseModel):
    """One revision of the calendar data: years checked against the official calendar, and corrected days.

    If a day is corrected twice, the later correction applies.
    """

    revision: int
    confirmed: dict[int, CalendarYearConfirmation] = Field(default_factory=dict)
    corrections: tuple[CalendarDayCorrection, ...] = ()

    @model_validator(mode="after")
    def check_confirmations_match_years(self) -> Self:
        for year, confirmation in self.confirmed.items():
            if confirmation.until.year != year:
                raise ValueError(f"confirmed: {year} is confirmed until a day of that year, not {confirmation.until}")
        return self


class CalendarRules(CalendarRevision):
    """The full definition of one calendar. `holidays` maps the library's holiday names to codes in reasons.yaml."""

    confirmed: dict[int, CalendarYearConfirmation] = Field(min_length=1)
    working_time: WorkingTime
    rules: dict[str, TimeLimitCountingRule]
    holidays: dict[str, str]


class CalendarOverlay(CalendarRevision):
    """An operator's additions to a working-day calendar.

    The revision number must be higher than that of the built-in calendar. The years that the operator confirms are
    marked with this revision number.
    """

    def apply_to_calendar_rules(self, rules: CalendarRules) -> CalendarRules:
        added = {
            year: confirmation.model_copy(update={"revision": self.revision})
            for year, confirmation in self.confirmed.items()
        }
        return rules.model_copy(
            update={
                "revision": self.revision,
                "confirmed": rules.confirmed | added,
                "corrections": (*rules.corrections, *self.corrections),
            }
        )


@cache
def load_all_calendar_rules() -> dict[str, CalendarRules]:
    """Return every calendar by name, with the operator's overlay applied.

    Raise InvalidCalendar if the overlay is invalid.
    """
    built_in = load_operator_yaml_file(Path(__file__).with_name("kz.yaml"), dict[str, CalendarRules])
    overlay_path = os.environ.get("REGLAMENT_CALENDAR")
    return apply_calendar_overlay_file(built_in, Path(overlay_path)) if overlay_path else built_in


def apply_calendar_overlay_file(built_in: dict[str, CalendarRules], path: Path) -> dict[str, CalendarRules]:
    """Return the calendars with the overlay file applied. Raise InvalidCalendar if the file is invalid."""
    try:
        overlays = load_operator_yaml_file(path, dict[str, CalendarOverlay])
    except InvalidRegulation as invalid:
        raise InvalidCalendar(invalid.errors) from None
    for name, overlay in overlays.items():
        if name not in built_in:
            loc, message = [name], f"unknown calendar {name}; known: {', '.join(built_in)}"
        elif overlay.revision <= built_in[name].revision:
            loc, message = [name, "revision"], f"must be above the built-in revision, {built_in[name].revision}"
        else:
            continue
        raise InvalidCalendar([build_fault_with_line_from_file(path, loc, message)])
    return built_in | {name: overlay.apply_to_calendar_rules(built_in[name]) for name, overlay in overlays.items()}


def get_calendar_rules(name: str) -> CalendarRules:
    try:
        return load_all_calendar_rules()[name]
    except KeyError:
        raise UnknownCalendar(
            translate_message("unknown calendar '{name}'; known: {known}", name=name, known=load_all_calendar_rules())
        ) from None
