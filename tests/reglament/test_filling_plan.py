"""The plan by which a demonstration fills its office."""

from collections import Counter

import pytest

from reglament.demo.filling.cases import plan_sample_cases
from reglament.demo.filling.example_office import load_example_office, plan_example_office
from reglament.demo.filling.office import load_demo_office
from reglament.demo.filling.schedule import build_schedule
from reglament.demo.filling.schemas import MAX_SAMPLE_CASE_COUNT
from shared.identity.number import compute_check_digit
from tests.support.variations import variations


def test_same_number_of_cases_gives_the_same_plan() -> None:
    assert plan_sample_cases(load_demo_office(), 40) == plan_sample_cases(load_demo_office(), 40)


def test_three_hundred_cases_make_a_busy_office() -> None:
    office = load_demo_office()
    cases = plan_sample_cases(office, 300)
    applications_by_person = Counter(case.resident.person for case in cases)
    last_sitting = [action for action in build_schedule(office, cases)[-1] if action.kind == "sit"]
    assert len({person.name for person in applications_by_person}) == len(applications_by_person) > 270
    assert Counter(applications_by_person.values())[2] >= 15
    assert [len(action.cases) for action in last_sitting] == [30]
    assert sum(case.scenario.late for case in cases) == 30


@pytest.mark.parametrize(
    "count", variations([*range(1, 60), *range(60, MAX_SAMPLE_CASE_COUNT + 1, 20)], always=[1, 2, 39, 200])
)
def test_plan_fits_the_period_and_gives_everybody_a_valid_iin_of_their_own(count: int) -> None:
    office = load_demo_office()
    cases = plan_sample_cases(office, count)
    actions = [action for day in build_schedule(office, cases) for action in day]
    numbers = [p.number for r in {case.resident for case in cases} for p in (r.person, *r.relatives)]
    assert len({case.received_at for case in cases}) == sum(action.kind == "register" for action in actions) == count
    assert all(office.edition.provider_calendar.is_working_day(action.at.date()) for action in actions)
    assert len(set(numbers)) == len(numbers)
    assert all(compute_check_digit(number[:11]) == int(number[11]) for number in numbers)
    for case in cases:
        earlier = [other.need for other in cases[: case.index] if other.resident == case.resident]
        assert (case.need in earlier) == (case.scenario.earlier_help == "same")


@pytest.mark.parametrize(("count", "applications"), [(12, 0), (99, 0), (100, 8), (300, 23), (1000, 23)])
def test_example_office_gets_one_application_for_twelve_of_the_main_one(count: int, applications: int) -> None:
    kinds = Counter(action.kind for day in plan_example_office(count).schedule for action in day)
    assert kinds["register"] + kinds["enter"] == applications


def test_example_office_sends_at_most_one_action_of_a_call_a_day() -> None:
    """A call's actions have no cases, so nothing would keep two of one day in order."""
    plan = plan_example_office(MAX_SAMPLE_CASE_COUNT)
    days = [(action.step, action.at.date()) for day in plan.schedule for action in day if action.step in plan.calls]
    assert len(set(days)) == len(days) > 0
    assert plan.schedule[-1][-1].at <= load_example_office().office.end_time
