"""The description of the office that a demonstration fills, loaded from `office.yaml`."""

from datetime import date, datetime, time, timedelta
from functools import cache, cached_property
from pathlib import Path
from typing import Any, Literal
from zoneinfo import ZoneInfo

from pydantic import BaseModel, ConfigDict, Field

from reglament.demo.people import DEMO_USERS, make_valid_iin_or_bin
from shared.identity.roles import Role
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import load_all_editions
from shared.texts.bundled_yaml import load_bundled_yaml

SpokenLanguage = Literal["kk", "ru"]
BilingualText = dict[SpokenLanguage, str]
"""A text that a person types. Each case uses its applicant's language."""
HouseholdKind = Literal["family", "elder"]


class OfficeData(BaseModel):
    """The base class of the models that the filling's data files are read into."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class OfficePerson(OfficeData):
    name: str
    number: str
    role: Role
    office: str | None = None

    @property
    def iin(self) -> str:
        return make_valid_iin_or_bin(self.number)


class Settlement(OfficeData):
    weight: int
    executor: str
    name: BilingualText


class StepTiming(OfficeData):
    at: time
    days: tuple[int, ...]


class Course(OfficeData):
    """A way that a case can take through the procedure. By default it is granted on time.

    - `cases`: how many of 300 cases take it.
    - `registered`: the first and the last working day on which such a case may be registered, counted from 0.
    - `stops_at`: the step at which the case waits when the filling ends, or at which it is `withdrawn`.
    - `days`: the working days before some steps, in place of the usual ones. If they miss a limit, `late` says so.
    - `outcomes`: the outcomes of steps, where they differ from the usual ones.
    - `earlier_help`: the applicant was granted the same benefit, or another one, in an earlier case.
    - `applicant`: the applicant's handle, if visitors can log in as that person.
    """

    cases: int = 0
    essential: bool = False
    registered: tuple[int, int] | None = None
    stops_at: str | None = None
    withdrawn: bool = False
    days: dict[str, tuple[int, ...]] = {}
    late: bool = False
    decision_days: int | None = None
    outcomes: dict[str, str] = {}
    ground: str | None = None
    reasons: BilingualText = {}
    settlements: tuple[str, ...] = ()
    earlier_help: Literal["same", "other"] | None = None
    applicant: str | None = None
    question: Literal["answered", "unanswered"] | None = None
    note: BilingualText = {}

    @property
    def is_running_at_end(self) -> bool:
        return self.stops_at is not None and not self.withdrawn


class Need(OfficeData):
    """A reason to apply. `proof` is the code of a further document that such an application has."""

    what: str
    weight: int
    household: HouseholdKind
    subjects: tuple[BilingualText, ...]
    counts: tuple[int, ...] = ()
    proof: str | None = None


class Question(OfficeData):
    question: BilingualText
    answer: BilingualText


class DemoOffice(OfficeData):
    """The office's procedure, staff and habits. The comments in `office.yaml` explain the fields."""

    procedure: str
    first_day: date = Field(alias="from")
    last_day: date = Field(alias="to")
    ends_at: time
    budget_per_case: int
    details: dict[str, Any]
    people: dict[str, OfficePerson]
    main_roles: dict[str, str]
    commission: dict[str, str]
    settlements: dict[str, Settlement]
    steps: dict[str, StepTiming]
    counter_hours: tuple[tuple[time, time], ...]
    sittings_every_days: int
    sitting_place: str
    decision_days: int
    courses: tuple[Course, ...]
    documents: tuple[str, ...]
    income_per_head: dict[str, tuple[int, int]]
    needs: tuple[Need, ...]
    findings: dict[str, tuple[BilingualText, ...]]
    questions: tuple[Question, ...]

    @cached_property
    def edition(self) -> RegulationEdition:
        return load_all_editions()[self.procedure].edition

    @property
    def provider(self) -> str:
        return self.edition.procedure.provider.code

    @property
    def member_handles(self) -> list[str]:
        return [handle for seat, handle in self.commission.items() if seat != "secretary"]

    @property
    def secretary_handle(self) -> str:
        return self.commission["secretary"]

    @cached_property
    def working_days(self) -> list[date]:
        days = (self.first_day + timedelta(days=n) for n in range((self.last_day - self.first_day).days + 1))
        return [day for day in days if self.edition.provider_calendar.is_working_day(day)]

    @property
    def end_time(self) -> datetime:
        """The legal time at which a filling leaves the clock."""
        return self.to_instant(len(self.working_days) - 1, self.ends_at)

    def is_office_time(self, now: datetime) -> bool:
        """Return whether this is after the end of the filling, while the office's act is still in force."""
        return now >= self.end_time and not self.edition.act.has_expired(now)

    def get_name(self, handle: str) -> str:
        return (self.people.get(handle) or DEMO_USERS[handle]).name

    def to_instant(self, working_day: int, at: time) -> datetime:
        return datetime.combine(self.working_days[working_day], at, ZoneInfo(self.edition.act.zone))

    def find_official(self, role: Role, office: str | None = None) -> str:
        """Return the handle of the first person with this role at this office, or at the provider."""
        return next(handle for handle, person in self.people.items() if (person.role, person.office) == (role, office))


@cache
def load_demo_office() -> DemoOffice:
    return DemoOffice.model_validate(load_bundled_yaml(Path(__file__).with_name("office.yaml")))
