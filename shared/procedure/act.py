"""Models of a legal act and of a regulation edition (one published procedure together with its legal act)."""

from datetime import date, datetime
from typing import Annotated, Self

from pydantic import AfterValidator, Field, model_validator

from shared.calendar.calendar import Calendar, get_calendar, get_time_zone
from shared.calendar.period import DateRangeMixin
from shared.calendar.rules import WorkingTime, get_calendar_rules
from shared.contracts.schema_names import published_as
from shared.procedure.basics import Code, Paragraph, RegulationModel, RuleWithLegalSource, TrilingualName
from shared.procedure.format import Procedure
from shared.procedure.text_details import ActOrAnnexName, Section
from shared.procedure.wording import DisplayNamesFile
from shared.texts.sentences import translate_message


@published_as("Registered")
class LegalActRegistration(RegulationModel):
    """The date and number under which a legal act was officially registered."""

    day: date
    number: str


@published_as("InForce")
class LegalActValidityPeriod(RegulationModel, DateRangeMixin):
    """The period in which a legal act is in force.

    `since` is the first day in force, and `until` is the first day no longer in force. Set `assumed` if the act's text
    states neither date.
    """

    since: date
    until: date | None = None
    assumed: bool = False

    @model_validator(mode="after")
    def check_period_ends_after_start(self) -> Self:
        if self.until is not None and self.until <= self.since:
            raise ValueError(
                translate_message(
                    "until is the first day on which the act is no longer in force; it must be after since"
                )
            )
        return self


@published_as("ProviderHours")
class OfficeWorkingHours(WorkingTime, RuleWithLegalSource):
    """The working hours of a service provider (government office) or of another office.

    They are either stated in a paragraph of the legal act or assumed.
    """

    paragraph: Paragraph | None = None


@published_as("Office")
class ParticipatingOffice(RuleWithLegalSource):
    """An organisation that takes part in cases but is not the service provider, such as the fire service.

    With `per_unit`, every settlement (town or village) has its own office, and the application names the settlement.
    """

    title: TrilingualName
    per_unit: bool = False


def _validate_time_zone_name(name: str) -> str:
    get_time_zone(name)
    return name


def _validate_calendar_name(name: str) -> str:
    get_calendar_rules(name)
    return name


@published_as("Act")
class LegalAct(RegulationModel):
    """The legal act that defines one or more procedures.

    - `example`: the act is invented. Its names and documents say so, and only a demonstration publishes it by itself.
    - `template`: the act is a law that applies everywhere, with a sample office. Only a demonstration publishes it by
      itself. A copy keeps its title and number.
    - `caveat`: what readers must know about how far this data can be trusted. Pages show it, and a copy keeps it.
    - `registered`: omit it for an act that needs no state registration.
    - `repealed_by`: the act that repeals this one, if any.
    - `zone`: a tzdata time zone, such as `Asia/Almaty`.
    - `calendar`: the name of the calendar of working days and hours, such as `kz-2015`.
    - `working_time`: the hours of each service provider or office whose hours differ from the calendar's.
    - `offices`: other organisations that take part in cases, by code.
    - `units`: the settlements (towns or villages), if some offices exist once per settlement.
    - `paragraphs`: the number of paragraphs in each part of the act (the main text or an annex), or of articles.
    - `unnamed_part`: the part that is meant when a paragraph is cited by its number alone.
    - `sections`: the paragraphs that contain a list, each with its number of items.
    """

    code: Code
    example: bool = False
    template: bool = False
    title: TrilingualName
    caveat: TrilingualName | None = None
    number: str
    adopted: date
    registered: LegalActRegistration | None = None
    repealed_by: str | None = None
    in_force: LegalActValidityPeriod
    zone: Annotated[str, AfterValidator(_validate_time_zone_name)]
    calendar: Annotated[Code, AfterValidator(_validate_calendar_name)]
    working_time: dict[Code, OfficeWorkingHours] = Field(default_factory=dict)
    offices: dict[Code, ParticipatingOffice] = Field(default_factory=dict)
    units: dict[Code, TrilingualName] = Field(default_factory=dict)
    paragraphs: dict[ActOrAnnexName, int] = Field(default_factory=dict)
    unnamed_part: ActOrAnnexName = "act"
    sections: tuple[Section, ...] = ()

    @property
    def is_only_for_copying(self) -> bool:
        return self.example or self.template

    def get_local_date(self, instant: datetime) -> date:
        """Return the date of an instant in the act's time zone."""
        return instant.astimezone(get_time_zone(self.zone)).date()

    def has_expired(self, now: datetime) -> bool:
        """Return True if the act's last day in force has passed in the act's time zone."""
        until = self.in_force.until
        return until is not None and until <= self.get_local_date(now)

    def has_office_per_settlement(self, procedure: Procedure) -> bool:
        """Return whether any step of the procedure is done by an office that exists separately in each settlement."""
        named = (
            step.office if isinstance(step.office, tuple) else [step.office] for _, step in procedure.steps.values()
        )
        codes = {code for offices in named for code in offices}
        return any(office.per_unit and code in codes for code, office in self.offices.items())

    def get_role_scope_for_office(self, code: str, unit: str | None) -> str:
        """Return the scope string that ties an official's role to this office.

        It is the office's code, such as `fire`. If each settlement has its own office, it is `code/unit`, such as
        `akim/taukent`.
        """
        return f"{code}/{unit}" if self.offices[code].per_unit else code

    def list_role_scopes_of_offices(self, *, office_code: str | None = None) -> list[str]:
        """Return the scope strings, such as `akim/taukent`, that tie officials' roles to the offices of this legal act.

        With `office_code`, return only the scopes of that office.
        """
        units_by_office = {code: self.units if office.per_unit else [None] for code, office in self.offices.items()}
        return [
            self.get_role_scope_for_office(code, unit)
            for code, units in units_by_office.items()
            if office_code in (None, code)
            for unit in units
        ]


class RegulationEdition(RegulationModel):
    """An edition of a regulation: a published version of one procedure, together with its legal act.

    Every case runs on one edition. `words` holds the short names that users see for procedures, documents and form
    fields. It is set only if the act was uploaded as an archive. An act that is loaded from a folder keeps these names
    in that folder.
    """

    act: LegalAct
    procedure: Procedure
    words: DisplayNamesFile | None = None

    @property
    def code(self) -> str:
        return f"{self.act.code}/{self.procedure.code}"

    @property
    def is_unlisted_example(self) -> bool:
        return self.act.example and self.procedure.demonstration.unlisted

    @property
    def provider_calendar(self) -> Calendar:
        """The working-day calendar in which the time limits of the service provider (government office) are counted."""
        return get_calendar(self.act.zone, self.act.calendar, self.act.working_time.get(self.procedure.provider.code))

    def calendar_for_office(self, office_scope: str) -> Calendar:
        """Return the working-day calendar of an office (such as `fire` or `akim/taukent`), which may have its own
        hours.
        """
        office_hours = self.act.working_time.get(office_scope.partition("/")[0])
        return get_calendar(self.act.zone, self.act.calendar, office_hours) if office_hours else self.provider_calendar
