"""The people of each story that has an office with cases."""

from functools import cache
from pathlib import Path

from reglament.demo.filling.example_office import load_example_office
from reglament.demo.filling.office import OfficePerson, OfficeStaff, load_demo_office
from reglament.demo.periods import StoryWithOffice
from shared.texts.bundled_yaml import load_bundled_yaml


@cache
def load_staff_by_story() -> dict[StoryWithOffice, OfficeStaff]:
    grants = load_bundled_yaml(Path(__file__).with_name("grant_staff.yaml"))
    return {
        **{story: OfficeStaff.model_validate(staff) for story, staff in grants.items()},
        "office": load_demo_office(),
        "complaint": load_example_office().office,
    }


def find_story_by_username(handle: str) -> StoryWithOffice | None:
    return next((story for story, staff in load_staff_by_story().items() if handle in staff.people), None)


def find_story_person(handle: str) -> OfficePerson | None:
    story = find_story_by_username(handle)
    return load_staff_by_story()[story].people[handle] if story else None
