"""Plan the sample cases that fill a demo office: who applies for what, and on which day each step is done.

The plan depends only on the number of cases, so an interrupted run can compute the same plan again and continue.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import accumulate
from random import Random

from reglament.demo.filling.office import CaseScenario, DemoOffice, HouseholdKind, Need
from reglament.demo.filling.residents import Person, Resident, ResidentGenerator

SCENARIO_PROPORTION_DENOMINATOR = 300
"""The number of sample cases for which the scenarios' counts in `office.yaml` are written.

A scenario with `cases: 30` gets 30 of every 300 cases, however many cases are created.
"""
SMALL_OFFICE_CASE_COUNT = 40
"""The number of sample cases below which the demo office counts as small.

A small office holds fewer commission sittings, and no applicant applies twice.
"""
SHARE_OF_APPLICANTS_WITH_FAMILY = 0.68
MIN_DAYS_BETWEEN_APPLICATIONS = 5
MAX_ATTEMPTS_TO_GENERATE_CASE_TIMELINE = 10_000


@dataclass(frozen=True, slots=True)
class PlannedCaseTimeline:
    """When the steps of one planned case happen. Days are indexes into the office's list of working days.

    `step_days` maps the code of each step that gets done to its day.
    """

    scenario: CaseScenario
    registered_at: datetime
    first_day: int
    step_days: dict[str, int]
    withdrawal_day: int | None


@dataclass(frozen=True, slots=True)
class PlannedCase:
    """One sample case that is to be created. `index` is its position in the order of registration."""

    index: int
    timeline: PlannedCaseTimeline
    resident: Resident
    need: Need

    @property
    def scenario(self) -> CaseScenario:
        return self.timeline.scenario

    @property
    def received_at(self) -> datetime:
        """The time at which the sample application was received.

        Each case has a different time, so a restarted job uses it to recognise the cases that already exist.
        """
        return self.timeline.registered_at - timedelta(minutes=4, seconds=17)

    def make_seeded_random(self, purpose: str) -> Random:
        """Return a random generator seeded by this case and purpose, so that a repeated run makes the same choices."""
        return Random(f"{self.index} {purpose}")  # noqa: S311 - generates demo data, not secrets


def plan_sample_cases(office: DemoOffice, count: int) -> list[PlannedCase]:
    """Plan `count` sample cases for the office, and return them in the order of registration."""
    rng = Random(count)  # noqa: S311 - generates demo data, not secrets
    timeline_generator = _TimelineGenerator(office, rng, _list_past_sitting_days(office, count))
    timelines = [timeline_generator.generate_timeline(scenario) for scenario in _choose_scenarios(office, count)]
    applicants = _choose_applicants(office, rng, timelines)
    order = sorted(range(count), key=lambda position: timelines[position].registered_at)
    return [PlannedCase(index, timelines[position], *applicants[position]) for index, position in enumerate(order)]


def _choose_scenarios(office: DemoOffice, count: int) -> list[CaseScenario]:
    """Return a scenario, which is a path through the procedure, for each of `count` sample cases.

    Each essential scenario is used at least once. The others follow in the proportions of `office.yaml`, and the
    remaining cases get the default scenario.
    """
    totals = [
        round(total * count / SCENARIO_PROPORTION_DENOMINATOR)
        for total in accumulate(c.cases for c in office.scenarios)
    ]
    chosen = [scenario for scenario in office.scenarios if scenario.essential]
    for scenario, total, previous_total in zip(office.scenarios, totals, [0, *totals], strict=False):
        if not (scenario.applicant or (scenario.earlier_help and count < SMALL_OFFICE_CASE_COUNT)):
            chosen += [scenario] * (total - previous_total - scenario.essential)
    return [*chosen, *[CaseScenario()] * count][:count]


def _list_past_sitting_days(office: DemoOffice, count: int) -> list[int]:
    """Return the days on which the commission has sat, latest first, as indexes into the demo office's working days.

    If there are only a few cases, two of every three sittings are left out.
    """
    every = office.sittings_every_days
    return list(range(len(office.working_days) - 1 - every, 0, -every))[:: 3 if count < SMALL_OFFICE_CASE_COUNT else 1]


@dataclass
class _TimelineGenerator:
    office: DemoOffice
    rng: Random
    past_sitting_days: list[int]
    _taken_times: set[datetime] = field(default_factory=set)

    def generate_timeline(self, scenario: CaseScenario) -> PlannedCaseTimeline:
        """Choose random days for a case's steps, and retry until they fit the period, the sittings and the time limits."""
        for _ in range(MAX_ATTEMPTS_TO_GENERATE_CASE_TIMELINE):
            if timeline := self._try_generating_timeline(scenario):
                self._taken_times.add(timeline.registered_at)
                return timeline
        raise ValueError(f"no days fit the scenario {scenario!r}")

    def _try_generating_timeline(self, scenario: CaseScenario) -> PlannedCaseTimeline | None:
        office, last_day = self.office, len(self.office.working_days) - 1
        waits = {
            code: self.rng.choice(scenario.days.get(code, office.steps[code].days))
            for code in self._iter_step_codes(scenario)
        }
        offsets = dict(zip(waits, accumulate(waits.values()), strict=True))
        kinds = {office.edition.procedure.steps[code][1].kind: code for code in offsets}
        length, sitting = max(offsets.values()), offsets.get(kinds.get("sit", ""))
        first_day = self._choose_case_start_day_index(scenario, length, sitting)
        earliest, latest = scenario.registered or (0, last_day)
        is_decided_late = offsets.get(kinds.get("determine", ""), length) > (
            scenario.decision_days or office.decision_days
        )
        if not earliest <= first_day <= min(latest, last_day - length) or (is_decided_late and not scenario.late):
            return None
        if sitting is not None and (last_day - first_day - sitting) % office.sittings_every_days:
            return None
        days = {code: first_day + offset for code, offset in offsets.items()}
        stop_day = days.pop(scenario.stops_at or "", None)
        registered_at = self._choose_registration_time(first_day)
        times = [registered_at, *(office.to_instant(day, office.steps[code].at) for code, day in days.items())]
        if max(times) > office.end_time or registered_at in self._taken_times:
            return None
        return PlannedCaseTimeline(scenario, registered_at, first_day, days, stop_day if scenario.withdrawn else None)

    def _iter_step_codes(self, scenario: CaseScenario) -> Iterator[str]:
        """Yield the codes of the procedure steps that a case with this scenario goes through, up to its `stops_at` step."""
        for code in self.office.steps:
            conditions = self.office.edition.procedure.steps[code][1].only
            if all(scenario.outcomes.get(condition.step) == condition.outcome for condition in conditions):
                yield code
            if code == scenario.stops_at:
                return

    def _choose_case_start_day_index(self, scenario: CaseScenario, length: int, days_until_sitting: int | None) -> int:
        last_day = len(self.office.working_days) - 1
        if scenario.is_case_left_open:
            return last_day - length
        if days_until_sitting is None:
            return self.rng.randrange(last_day - length)
        weights = [last_day + day for day in self.past_sitting_days]  # The office gets busier as the weeks pass.
        return self.rng.choices(self.past_sitting_days, weights)[0] - days_until_sitting

    def _choose_registration_time(self, day: int) -> datetime:
        opens, closes = (self.office.to_instant(day, at) for at in self.rng.choice(self.office.counter_hours))
        return opens + timedelta(minutes=self.rng.randrange((closes - opens) // timedelta(minutes=1)))


def _choose_applicants(
    office: DemoOffice, rng: Random, timelines: list[PlannedCaseTimeline]
) -> dict[int, tuple[Resident, Need]]:
    """Return the applicant and the reason for applying, for each position in `timelines`. Some applicants apply twice."""
    generator, chosen = ResidentGenerator(office, rng), dict[int, tuple[Resident, Need]]()
    unused_units = list(office.settlements)
    for position in sorted(range(len(timelines)), key=lambda p: not timelines[p].scenario.earlier_help):
        if position in chosen:
            continue
        scenario = timelines[position].scenario
        named = office.people[scenario.applicant] if scenario.applicant else None
        household: HouseholdKind = "family" if named or rng.random() < SHARE_OF_APPLICANTS_WITH_FAMILY else "elder"
        unit = _choose_applicant_town_or_village(office, rng, scenario, unused_units)
        resident = generator.generate_resident(unit, household, Person(named.iin, named.name) if named else None)
        needs = [need for need in office.needs if need.household == household]
        chosen[position] = resident, (need := _choose_reason_for_applying(rng, needs))
        grants = [
            p
            for p, t in enumerate(timelines)
            if p not in chosen and _can_be_earlier_case_of_same_applicant(t, timelines[position])
        ]
        if scenario.earlier_help and grants:
            others = [other for other in needs if other != need]
            chosen[rng.choice(grants)] = (
                resident,
                need if scenario.earlier_help == "same" else _choose_reason_for_applying(rng, others),
            )
    return chosen


def _choose_applicant_town_or_village(
    office: DemoOffice, rng: Random, scenario: CaseScenario, unused_units: list[str]
) -> str:
    """Choose the applicant's settlement from those that the scenario allows.

    If the scenario names none, prefer a settlement that has no case yet.
    """
    weights = [settlement.weight for settlement in office.settlements.values()]
    unit = rng.choice(scenario.settlements or unused_units or rng.choices(list(office.settlements), weights))
    if unit in unused_units:
        unused_units.remove(unit)
    return unit


def _choose_reason_for_applying(rng: Random, needs: list[Need]) -> Need:
    return rng.choices(needs, [need.weight for need in needs])[0]


def _can_be_earlier_case_of_same_applicant(earlier: PlannedCaseTimeline, later: PlannedCaseTimeline) -> bool:
    """Return whether two sample cases can share an applicant, who gets a benefit in `earlier` and reapplies in `later`.

    `earlier` must be an ordinary granted case, tied to no settlement, that ends several days before `later` begins.
    """
    scenario = earlier.scenario
    if (
        not later.scenario.earlier_help
        or scenario.stops_at
        or scenario.ground
        or scenario.settlements
        or scenario.earlier_help
    ):
        return False
    return max(earlier.step_days.values()) + MIN_DAYS_BETWEEN_APPLICATIONS <= later.first_day
