"""The legal act that a procedure stands in, and the edition: one procedure with its act, as it was published."""

from datetime import date, datetime
from functools import cached_property
from typing import Annotated, Self

from pydantic import AfterValidator, Field, model_validator

from shared.calendar.calendar import Calendar, calendar, zone_of
from shared.calendar.rules import WorkingTime, rules
from shared.procedure.basics import Code, Data, Names, Paragraph, Sourced
from shared.procedure.format import Procedure
from shared.procedure.text import Part, Section
from shared.procedure.wording import Wording
from shared.texts.sentences import say


class Registered(Data):
    day: date
    number: str


class InForce(Data):
    """First day in force, and the first day on which it is not any more; assumed where the text prints neither."""

    since: date
    until: date | None = None
    assumed: bool = False

    @model_validator(mode="after")
    def ends_after_it_begins(self) -> Self:
        if self.until is not None and self.until <= self.since:
            raise ValueError(
                say("until is the first day on which the act is no longer in force; it must be after since")
            )
        return self

    def on(self, day: date) -> bool:
        return self.since <= day and (self.until is None or day < self.until)


class ProviderHours(WorkingTime, Sourced):
    """The working time of one provider or office, as a paragraph states it, or assumed."""

    paragraph: Paragraph | None = None


class Office(Sourced):
    """A body beside the providers whose officials act in their cases; `per_unit`: one in each unit of the territory, of which
    the application names its own."""

    title: Names
    per_unit: bool = False


def _known_zone(name: str) -> str:
    zone_of(name)
    return name


def _known_calendar(name: str) -> str:
    rules(name)
    return name


class Act(Data):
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
    zone: Annotated[str, AfterValidator(_known_zone)]
    calendar: Annotated[Code, AfterValidator(_known_calendar)]
    working_time: dict[Code, ProviderHours] = Field(default_factory=dict)
    offices: dict[Code, Office] = Field(default_factory=dict)
    units: dict[Code, Names] = Field(default_factory=dict)
    paragraphs: dict[Part, int] = Field(default_factory=dict)
    unnamed_part: Part = "act"
    sections: tuple[Section, ...] = ()

    def is_over(self, now: datetime) -> bool:
        """Whether the last day on which it was in force has passed there."""
        until = self.in_force.until
        return until is not None and until <= now.astimezone(zone_of(self.zone)).date()

    def office(self, code: str, unit: str | None) -> str:
        """For whom the roles of this office are held: itself, or that of the unit."""
        return f"{code}/{unit}" if self.offices[code].per_unit else code

    def all_offices(self, *, of: str | None = None) -> list[str]:
        """For whom roles can be held beside the providers; `of`: one office alone."""
        per_unit = {code: self.units if office.per_unit else [None] for code, office in self.offices.items()}
        return [self.office(code, unit) for code, each in per_unit.items() if of in (None, code) for unit in each]


class Edition(Data):
    """What a case runs on: one procedure with its act, as it was published. `words`: what people call its things, where it came
    in an archive; of an act in a folder these lie there."""

    act: Act
    procedure: Procedure
    words: Wording | None = None

    @property
    def code(self) -> str:
        return f"{self.act.code}/{self.procedure.code}"

    @cached_property
    def days(self) -> Calendar:
        """The calendar that the terms of this procedure's provider run by."""
        return calendar(self.act.zone, self.act.calendar, self.act.working_time.get(self.procedure.provider.code))

    def days_at(self, place: str) -> Calendar:
        """The same for what is done there (`fire`, `akim/taukent`): an office may have hours of its own."""
        own = self.act.working_time.get(place.partition("/")[0])
        return calendar(self.act.zone, self.act.calendar, own) if own else self.days
