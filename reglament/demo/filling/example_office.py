"""Plan the sample cases of the example office, a small second demo office with hearings, complaints and competitions.

The plan comes from `example_office.yaml`. The main demo office works in 2016, before the law provided for these
features, so the example office works under an invented act in another year.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from functools import cache
from itertools import accumulate
from pathlib import Path
from random import Random
from typing import Any

from pydantic import Field

from reglament.demo.filling.cases import PlannedCase, PlannedCaseTimeline
from reglament.demo.filling.office import BilingualText, CaseScenario, DemoOffice, OfficeFileModel
from reglament.demo.filling.residents import Person, Resident, ResidentGenerator
from reglament.demo.filling.schedule import PAY_LIST_CREATION_TIME_OF_DAY, Action, group_by_day, list_case_actions
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.texts import TrilingualText

MAIN_OFFICE_CASES_PER_EXAMPLE_OFFICE_CASE = 12
"""The small example office gets at most one sample case for this many cases in the main demo office.

This keeps the example office under a tenth of the time needed to create all sample cases.
"""
MIN_MAIN_CASES_FOR_EXAMPLE_OFFICE = 100
"""The minimum number of sample cases in the main demo office at which the small example office is filled too.

With fewer cases, the example office's sittings would take over a tenth of the total time.
"""
FIRST_CASE_INDEX = 100_000
"""The index from which the example office's sample cases are numbered.

It is above every index of the main demo office, because both offices record their abandoned cases in one list.
"""
COMPETITION_ACTION_TIME_OF_DAY = time(10, 0)


class Dispute(OfficeFileModel):
    """The texts and outcomes of one sample case's refusal, objection and complaint."""

    ground: str | None = None
    outcomes: dict[str, str] = Field(default_factory=dict)
    reasons: BilingualText = Field(default_factory=dict)
    objection: BilingualText = Field(default_factory=dict)
    answer: BilingualText = Field(default_factory=dict)
    complaint: BilingualText = Field(default_factory=dict)
    verdict: BilingualText = Field(default_factory=dict)


class CaseActionDates(OfficeFileModel):
    """The planned dates of one sample case's actions.

    `sitting` is the date of the commission's sitting. The dates of earlier steps are counted back from it.
    """

    sitting: date | None = None
    days: dict[str, date]


class CaseStory(CaseActionDates):
    """The plan of one sample application for social assistance.

    `is_granted` is set if the head of the office grants the application although its `dispute` names a ground for
    refusal.
    """

    what: str
    applicant: str | None = None
    dispute: str | None = None
    is_granted: bool = False
    successor: CaseActionDates | None = None


class Project(OfficeFileModel):
    """One application in a competition. `points` holds the total score from each commission member who scores it."""

    day: date
    title: TrilingualText
    amount: int
    points: tuple[int, ...]


class CallStory(OfficeFileModel):
    """The plan of one sample call for applications.

    `announced` is the body of the request that announces the call. It is None if the act itself defines the call.
    """

    call: str
    announced: dict[str, str] | None = None
    days: dict[str, date]
    projects: tuple[Project, ...]


class ExampleOffice(OfficeFileModel):
    """The contents of `example_office.yaml`: the small demo office with hearings, complaints and competitions.

    The comments in that file explain the fields.
    """

    office: DemoOffice
    competition: str
    days_before_sitting: dict[str, int]
    times: dict[str, time]
    pay_lists: tuple[date, ...]
    disputes: dict[str, Dispute]
    stories: tuple[CaseStory | CallStory, ...]


@cache
def load_example_office() -> ExampleOffice:
    main: dict[str, Any] = load_bundled_yaml(Path(__file__).with_name("office.yaml"))
    example = load_bundled_yaml(Path(__file__).with_name("example_office.yaml"))
    return ExampleOffice.model_validate(example | {"office": main | example["office"]})


@dataclass
class ExampleOfficePlan:
    """The demo data to create in the example office: its cases, its calls for applications and each day's actions.

    When a complaint cancels a decision, a new case may be opened to decide again. That new case is in `successors`, not
    in `cases`. It shares the original case's `index`, which is also its key in `successors`.
    """

    cases: list[PlannedCase] = field(default_factory=list)
    disputes: dict[int, Dispute] = field(default_factory=dict)
    successors: dict[int, PlannedCase] = field(default_factory=dict)
    calls: dict[str, CallStory] = field(default_factory=dict)
    call_indexes: dict[str, int] = field(default_factory=dict)
    entrants: dict[Project, Resident] = field(default_factory=dict)
    schedule: list[list[Action]] = field(default_factory=list)


def choose_sample_cases_and_competitions(main_cases: int) -> list[CaseStory | CallStory]:
    """Choose the sample cases and calls for applications to create from `example_office.yaml`.

    Their number grows with `main_cases`, the number of cases in the main demo office.
    """
    stories = load_example_office().stories if main_cases >= MIN_MAIN_CASES_FOR_EXAMPLE_OFFICE else ()
    totals = accumulate(len(story.projects) if isinstance(story, CallStory) else 1 for story in stories)
    return [
        s
        for s, total in zip(stories, totals, strict=True)
        if total * MAIN_OFFICE_CASES_PER_EXAMPLE_OFFICE_CASE <= main_cases
    ]


def plan_example_office(main_cases: int) -> ExampleOfficePlan:
    """Plan the sample cases and daily actions of the small example office.

    The plan depends only on `main_cases`, the number of cases in the main demo office.
    """
    example, stories = load_example_office(), choose_sample_cases_and_competitions(main_cases)
    if not stories:
        return ExampleOfficePlan()
    planner = _ExampleOfficePlanner(example, ResidentGenerator(example.office, Random(0)))  # noqa: S311 - demo data, not secrets
    actions = [
        Action(planner.to_instant(day, PAY_LIST_CREATION_TIME_OF_DAY), "pay", "pay", ()) for day in example.pay_lists
    ]
    for index, story in enumerate(stories, FIRST_CASE_INDEX):
        actions += (
            planner.plan_call_for_applications(index, story)
            if isinstance(story, CallStory)
            else planner.plan_case(index, story)
        )
    planner.plan.schedule = group_by_day(example.office, actions)
    return planner.plan


@dataclass
class _ExampleOfficePlanner:
    example: ExampleOffice
    generator: ResidentGenerator
    plan: ExampleOfficePlan = field(default_factory=ExampleOfficePlan)
    _named_residents: dict[str, Resident] = field(default_factory=dict)

    def to_instant(self, day: date, at: time) -> datetime:
        return self.example.office.to_instant(self.example.office.working_days.index(day), at)

    def plan_call_for_applications(self, index: int, story: CallStory) -> Iterator[Action]:
        """Add a call for applications to the plan, and yield the actions that carry it out. Their `step` is the call's code."""
        self.plan.calls[story.call], self.plan.call_indexes[story.call] = story, index
        for project in story.projects:
            self.plan.entrants[project] = self.generator.generate_resident(self._settlement_code, "family")
        for kind, day in (*(("enter", project.day) for project in story.projects), *story.days.items()):
            yield Action(self.to_instant(day, COMPETITION_ACTION_TIME_OF_DAY), kind, story.call, ())

    def plan_case(self, index: int, story: CaseStory) -> Iterator[Action]:
        office, dispute = self.example.office, self.example.disputes[story.dispute] if story.dispute else Dispute()
        need = next(need for need in office.needs if need.what == story.what)
        if story.applicant and story.applicant not in self._named_residents:
            person = Person(office.people[story.applicant].iin, office.people[story.applicant].name)
            self._named_residents[story.applicant] = self.generator.generate_resident(
                self._settlement_code, need.household, person
            )
        resident = self._named_residents.get(story.applicant or "")
        resident = resident or self.generator.generate_resident(self._settlement_code, need.household)
        ground = None if story.is_granted else dispute.ground
        scenario = CaseScenario(outcomes=dispute.outcomes, ground=ground, reasons=dispute.reasons)
        case = PlannedCase(index, self._build_timeline(index, scenario, story), resident, need)
        self.plan.cases.append(case)
        self.plan.disputes[index] = dispute
        yield from list_case_actions(office, case)
        for kind in story.days.keys() & self.example.times.keys():
            yield Action(self.to_instant(story.days[kind], self.example.times[kind]), kind, kind, (case,))
        if story.successor:
            successor = PlannedCase(index, self._build_timeline(index, CaseScenario(), story.successor), resident, need)
            self.plan.successors[index] = successor
            yield from (action for action in list_case_actions(office, successor) if action.kind != "register")

    @property
    def _settlement_code(self) -> str:
        return next(iter(self.example.office.settlements))

    def _build_timeline(self, index: int, scenario: CaseScenario, story: CaseActionDates) -> PlannedCaseTimeline:
        office = self.example.office
        days = {code: office.working_days.index(day) for code, day in story.days.items() if code in office.steps}
        if story.sitting:
            sitting = office.working_days.index(story.sitting)
            days = {code: sitting - before for code, before in self.example.days_before_sitting.items()} | days
        first_day, opens = min(days.values()), office.counter_hours[0][0]
        registered_at = office.to_instant(first_day, opens) + timedelta(minutes=9 * (index - FIRST_CASE_INDEX))
        return PlannedCaseTimeline(scenario, registered_at, first_day, days, None)
