"""Response schemas for the pages of a list of people, as officials and the proposer read them."""

from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.people.domain import ListEntry
from services.intake.people.queries import PAGE_SIZE, ListState
from shared.case.case import Case
from shared.case.payment_status import get_stop_ground_titles
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language


@published_as("services__intake__people__shown__PersonShown")
class PersonShown(BaseModel):
    """A person on a list. Personal fields are null if the person was erased.

    `struck` is the reason why they get no benefit. `elsewhere` is the number of another list that already gave it to
    them.
    """

    person: UUID
    number: str | None
    name: str | None
    address: str | None
    struck: str | None
    elsewhere: str | None


class PeopleShown(BaseModel):
    """One page of a list."""

    people: int = Field(description="On the whole list")
    struck: int = Field(description="From the whole list, those too who have it from another")
    repeated: int = Field(description="Stood in the table more than once, and are on the list once")
    units: list[tuple[str, int]] = Field(
        description="How many live in each; a unit is asked for by its place here, from 1 on"
    )
    page: int
    pages: int
    letters: int = Field(description="To how many on this page there is a letter to print")
    lines: list[PersonShown]


def build_people_page(
    case: Case, state: ListState, people: list[ListEntry], page: int, total: int, language: Language
) -> PeopleShown:
    """Build one page of a list. `total` is the number of people on all pages of this selection."""
    grounds = get_stop_ground_titles(case, language)

    def build_line(entry: ListEntry) -> PersonShown:
        exclusion = state.exclusions.get(entry.person)
        return PersonShown(
            person=entry.person,
            number=entry.number.text,
            name=entry.name.text,
            address=entry.address.text if entry.address else None,
            struck=grounds[exclusion.ground] if exclusion and exclusion.ground else None,
            elsewhere=exclusion.elsewhere if exclusion else None,
        )

    return PeopleShown(
        people=state.people_list.people,
        struck=len(state.exclusions),
        repeated=len(state.people_list.repeated),
        units=state.units,
        page=page,
        pages=-(-total // PAGE_SIZE),
        letters=len(state.letter_recipients(people)),
        lines=[build_line(entry) for entry in people],
    )
