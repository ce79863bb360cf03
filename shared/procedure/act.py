"""The legal act that a procedure stands in, and the edition: one procedure with its act, as it was published."""

from datetime import date, datetime
from functools import cached_property
from typing import Annotated, Self

from pydantic import AfterValidator, Field, model_validator

from shared.calendar.calendar import Calendar, get_calendar, get_zone
from shared.calendar.rules import WorkingTime, get_rules
from shared.procedure.basics import Code, Names, Paragraph, RegulationModel, Sourced
from shared.procedure.format import Procedure
from shared.procedure.text_details import ActPart, Section
from shared.procedure.wording import Wording
from shared.texts.sentences import translate


class Registered(RegulationModel):
    day: date
    number: str


class InForce(RegulationModel):
    """First day in force, and the first day on which it is not any more; assumed where the text prints neither."""

    since: date
    until: date | None = None
    assumed: bool = False

    @model_validator(mode="after")
    def check_ends_after_start(self) -> Self:
        if self.until is not None and self.until <= self.since:
            raise ValueError(
                translate("until is the first day on which the act is no longer in force; it must be after since")
            )
        return self

    def includes(self, day: date) -> bool:
        return self.since <= day and (self.until is None or day < self.until)


class ProviderHours(WorkingTime, Sourced):
    """The working time of one provider or office, as a paragraph states it, or assumed."""

    paragraph: Paragraph | None = None


class Office(Sourced):
    """A body beside the providers whose officials act in their cases; `per_unit`: one in each unit of the territory, of which
    the application names its own."""

    title: Names
    per_unit: bool = False


def _validate_zone_name(name: str) -> str:
    get_zone(name)
    return name


def _validate_calendar_name(name: str) -> str:
    get_rules(name)
    return name


class Act(RegulationModel):
    """The legal act that holds the procedures. `working_time`: of providers and offices whose hours aren't the calendar's;
    `offices`: who else acts in their cases, by code; `units`: the settlements of its territory, where some have one each;
    `paragraphs`: how many each part of it has; `sections`: those that list sub-items, as counted in the text;
    `unnamed_part`: the part whose paragraphs are written without it."""

    code: Code
    title: Names
    number: str
    adopted: date
    registered: Registered
    repealed_by: str | None = None
    in_force: InForce
    zone: Annotated[str, AfterValidator(_validate_zone_name)]
    calendar: Annotated[Code, AfterValidator(_validate_calendar_name)]
    working_time: dict[Code, ProviderHours] = Field(default_factory=dict)
    offices: dict[Code, Office] = Field(default_factory=dict)
    units: dict[Code, Names] = Field(default_factory=dict)
    paragraphs: dict[ActPart, int] = Field(default_factory=dict)
    unnamed_part: ActPart = "act"
    sections: tuple[Section, ...] = ()

    def has_expired(self, now: datetime) -> bool:
        """Whether the last day on which it was in force has passed there."""
        until = self.in_force.until
        return until is not None and until <= now.astimezone(get_zone(self.zone)).date()

    def office_scope(self, code: str, unit: str | None) -> str:
        """For whom the roles of this office are held: itself, or that of the unit."""
        return f"{code}/{unit}" if self.offices[code].per_unit else code

    def office_scopes(self, *, office_code: str | None = None) -> list[str]:
        """For whom roles can be held beside the providers; `of`: one office alone."""
        units_by_office = {code: self.units if office.per_unit else [None] for code, office in self.offices.items()}
        return [
            self.office_scope(code, unit)
            for code, units in units_by_office.items()
            if office_code in (None, code)
            for unit in units
        ]


class Edition(RegulationModel):
    """What a case runs on: one procedure with its act, as it was published. `words`: what people call its things, where it came
    in an archive; of an act in a folder these lie there."""

    act: Act
    procedure: Procedure
    words: Wording | None = None

    @property
    def code(self) -> str:
        return f"{self.act.code}/{self.procedure.code}"

    @cached_property
    def provider_calendar(self) -> Calendar:
        """The calendar that the terms of this procedure's provider run by."""
        return get_calendar(self.act.zone, self.act.calendar, self.act.working_time.get(self.procedure.provider.code))

    def calendar_for_office(self, office_scope: str) -> Calendar:
        """The same for what is done there (`fire`, `akim/taukent`): an office may have hours of its own."""
        office_hours = self.act.working_time.get(office_scope.partition("/")[0])
        return get_calendar(self.act.zone, self.act.calendar, office_hours) if office_hours else self.provider_calendar
