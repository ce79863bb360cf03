"""The description of the demo office that is filled with sample cases, loaded from `office.yaml`."""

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
"""A text in Kazakh and Russian that a fictional user types. Each case uses the version in its applicant's language."""
HouseholdKind = Literal["family", "elder"]


class OfficeFileModel(BaseModel):
    """The base class of the models for the YAML files that describe the demo offices."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class OfficePerson(OfficeFileModel):
    name: str
    number: str
    role: Role
    office: str | None = None

    @property
    def iin(self) -> str:
        return make_valid_iin_or_bin(self.number)


class Settlement(OfficeFileModel):
    """A town or village where sample applicants live. `weight` sets how often it is chosen."""

    weight: int
    executor: str
    name: BilingualText


class StepTiming(OfficeFileModel):
    """When the demo office performs one procedure step.

    `at` is the time of day. `days` lists the possible delays after the previous step, in working days.
    """

    at: time
    days: tuple[int, ...]


class CaseScenario(OfficeFileModel):
    """One path that a sample case can take through the procedure. By default the application is granted on time.

    - `cases`: how many of every 300 cases follow this scenario.
    - `registered`: the first and the last working day on which such a case may be registered, counted from 0.
    - `stops_at`: the step at which the case waits when the filling ends, or at which it is `withdrawn`.
    - `days`: by step, the possible waits in working days, instead of the usual ones. Set `late` if they miss a deadline.
    - `outcomes`: the outcomes of steps, where they differ from the usual ones.
    - `earlier_help`: the applicant was granted the same benefit, or another one, in an earlier case.
    - `applicant`: the applicant's username, if visitors can log in as that person.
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
    def is_case_left_open(self) -> bool:
        return self.stops_at is not None and not self.withdrawn


class Need(OfficeFileModel):
    """A reason to apply for a benefit. `proof` is the code of an extra document that such an application includes."""

    what: str
    weight: int
    household: HouseholdKind
    subjects: tuple[BilingualText, ...]
    counts: tuple[int, ...] = ()
    proof: str | None = None


class Question(OfficeFileModel):
    """A question that a sample applicant sends to the office, with the office's answer."""

    question: BilingualText
    answer: BilingualText


class OfficeStaff(OfficeFileModel):
    """An office's procedure, contact details and people. `main_roles` and `commission` give usernames by role and seat."""

    procedure: str
    details: dict[str, Any]
    people: dict[str, OfficePerson]
    main_roles: dict[str, str]
    commission: dict[str, str]

    @cached_property
    def edition(self) -> RegulationEdition:
        return load_all_editions()[self.procedure].edition

    @property
    def provider(self) -> str:
        return self.edition.procedure.provider.code

    @property
    def member_usernames(self) -> list[str]:
        return [handle for seat, handle in self.commission.items() if seat != "secretary"]

    @property
    def secretary_username(self) -> str:
        return self.commission["secretary"]

    def get_person_name(self, handle: str) -> str:
        return (self.people.get(handle) or DEMO_USERS[handle]).name

    def find_official_username(self, role: Role, office: str | None = None) -> str:
        """Return the username of the first person with this role at the given office, by default the provider's main office."""
        return next(handle for handle, person in self.people.items() if (person.role, person.office) == (role, office))


class DemoOffice(OfficeStaff):
    """A demo office: its procedure, staff, timetable and typical cases. The comments in `office.yaml` explain the fields."""

    first_day: date = Field(alias="from")
    last_day: date = Field(alias="to")
    ends_at: time
    budget_per_case: int
    settlements: dict[str, Settlement]
    steps: dict[str, StepTiming]
    counter_hours: tuple[tuple[time, time], ...]
    sittings_every_days: int
    sitting_place: str
    decision_days: int
    scenarios: tuple[CaseScenario, ...]
    documents: tuple[str, ...]
    income_per_head: dict[str, tuple[int, int]]
    needs: tuple[Need, ...]
    findings: dict[str, tuple[BilingualText, ...]]
    questions: tuple[Question, ...]

    @cached_property
    def working_days(self) -> list[date]:
        days = (self.first_day + timedelta(days=n) for n in range((self.last_day - self.first_day).days + 1))
        return [day for day in days if self.edition.provider_calendar.is_working_day(day)]

    @property
    def start_time(self) -> datetime:
        return self.to_instant(0, self.ends_at)

    @property
    def end_time(self) -> datetime:
        """The time that the simulated clock shows once all of this office's sample cases have been created."""
        return self.to_instant(len(self.working_days) - 1, self.ends_at)

    def to_instant(self, working_day: int, at: time) -> datetime:
        return datetime.combine(self.working_days[working_day], at, ZoneInfo(self.edition.act.zone))


@cache
def load_demo_office() -> DemoOffice:
    return DemoOffice.model_validate(load_bundled_yaml(Path(__file__).with_name("office.yaml")))
