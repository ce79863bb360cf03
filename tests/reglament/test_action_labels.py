"""Tests for demo playback data: every scripted action has a title and an actor."""

import pytest

from reglament.demo.action_labels import get_action_title, list_demo_users_for_action
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.people import DEMO_USERS
from reglament.demo.periods import PERIODS
from reglament.examples.format import WAIT_FOR_ESCALATION_ACTION, parse_local_time
from reglament.examples.loading import find_example_case_files, read_example_case
from reglament.storage.demonstration_start import choose_initial_clock_time
from shared.procedure.editions import load_all_editions
from shared.texts.languages import LANGUAGES


@pytest.mark.parametrize("code", sorted(load_all_editions()))
def test_every_scripted_action_has_translated_titles_and_an_actor(code: str) -> None:
    procedure = load_all_editions()[code].edition.procedure
    for path in find_example_case_files(code).values():
        for act in read_example_case(path, procedure).acts:
            assert len({get_action_title(act.do, language) for language in LANGUAGES}) == 3
            assert bool(list_demo_users_for_action(act, procedure)) is (act.do != WAIT_FOR_ESCALATION_ACTION), act


def test_paper_contract_is_signed_by_the_applicant_and_recorded_by_the_clerk() -> None:
    procedure = load_all_editions()["karaganda-2019/new-business-ideas"].edition.procedure
    path = find_example_case_files("karaganda-2019/new-business-ideas")["granted"]
    signing = [act for act in read_example_case(path, procedure).acts if act.do == "sign-contract"]
    handles = [[person.handle for person in list_demo_users_for_action(act, procedure)] for act in signing]
    assert handles == [["agency"], ["applicant", "clerk"], ["head"]]


def test_demo_users_have_distinct_iins() -> None:
    numbers = [person.number for person in DEMO_USERS.values()]
    numbers += [person.iin for staff in load_staff_by_story().values() for person in staff.people.values()]
    assert len(set(numbers)) == len(numbers)


@pytest.mark.parametrize("code", sorted(load_all_editions()))
def test_no_example_case_crosses_the_end_of_a_story(code: str) -> None:
    edition = load_all_editions()[code].edition
    for path in find_example_case_files(code).values():
        times = [parse_local_time(act.at, edition.act.zone) for act in read_example_case(path, edition.procedure).acts]
        assert not [ends for _, ends in PERIODS.values() if min(times) < ends <= max(times)], path


def test_demo_clock_starts_on_the_morning_shared_by_most_procedures() -> None:
    assert choose_initial_clock_time().isoformat() == "2019-11-25T09:00:00+06:00"
