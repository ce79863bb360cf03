"""The plans of the grant offices' cases, from `grant_office.yaml` and `competition.yaml`."""

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import cache
from pathlib import Path
from typing import Literal, get_args

from pydantic import Field

from reglament.demo.filling.office import OfficeFileModel
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.texts import TrilingualText

GrantStep = Literal[
    "register", "check", "refuse", "withdraw", "send", "name-experts", "first-opinion", "second-opinion", "conclude",
    "convene", "sit", "score", "decide", "approve", "notify", "offer-contract", "accept-contract", "pay",
]  # fmt: skip
STEPS_IN_ORDER: tuple[GrantStep, ...] = get_args(GrantStep)
MIN_RECOMMENDED_POINTS = 18
HOURS_OF_WORK = (10, 11, 15, 16)
"""The hours at which a day's steps are taken, in turns."""


class GrantProject(OfficeFileModel):
    """One application. `applicant` is a name, or the username of a person as whom visitors can log in."""

    applicant: str
    title: TrilingualText
    activity: str
    amount: int
    own: int = 0
    months: int = 0
    points: tuple[int, ...] = ()
    stops_after: GrantStep = "pay"

    @property
    def is_recommended(self) -> bool:
        return sum(self.points) >= MIN_RECOMMENDED_POINTS

    def takes_step(self, step: GrantStep) -> bool:
        last = "notify" if self.points and not self.is_recommended else self.stops_after
        return STEPS_IN_ORDER.index(step) <= STEPS_IN_ORDER.index(last)


class GrantRound(OfficeFileModel):
    days: dict[GrantStep, date]
    projects: tuple[GrantProject, ...]


@dataclass(frozen=True, slots=True)
class GrantOfficeDay:
    """The time of one day's work, and the steps that each round takes then."""

    at: datetime
    steps_by_round: list[tuple[GrantRound, list[GrantStep]]]


class GrantOfficePlan(OfficeFileModel):
    ends_at: datetime
    sitting_place: TrilingualText
    calls: tuple[dict[str, str], ...] = ()
    opinions: dict[Literal["recommended", "not-recommended"], tuple[TrilingualText, ...]]
    comments: dict[int, TrilingualText]
    refusals: dict[Literal["check", "vote"], TrilingualText]
    activities: dict[str, TrilingualText]
    budget_items: dict[Literal["equipment", "materials"], TrilingualText] = Field(default_factory=dict)
    rounds: tuple[GrantRound, ...]

    @property
    def projects(self) -> list[GrantProject]:
        return [project for round_ in self.rounds for project in round_.projects]

    def get_time_of_work(self, day: date) -> datetime:
        hour = HOURS_OF_WORK[day.toordinal() % len(HOURS_OF_WORK)]
        return min(datetime.combine(day, time(hour, 20), self.ends_at.tzinfo), self.ends_at - timedelta(minutes=30))

    def list_days(self) -> list[GrantOfficeDay]:
        return [
            GrantOfficeDay(
                self.get_time_of_work(day),
                [(round_, [step for step in STEPS_IN_ORDER if round_.days.get(step) == day]) for round_ in self.rounds],
            )
            for day in sorted({day for round_ in self.rounds for day in round_.days.values()})
        ]


@cache
def load_grant_office_plan() -> GrantOfficePlan:
    return GrantOfficePlan.model_validate(load_bundled_yaml(Path(__file__).with_name("grant_office.yaml")))


@cache
def load_competition_plan() -> GrantOfficePlan:
    own = load_bundled_yaml(Path(__file__).with_name("competition.yaml"))
    return GrantOfficePlan.model_validate({**dict(load_grant_office_plan()), **own})
