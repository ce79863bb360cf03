"""The people on a list as officials and whoever proposed them read them, page by page."""

from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.people.domain import Listed
from services.intake.people.reading import PAGE, ListRead
from shared.case.case import Case
from shared.case.standing import stop_titles
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language


@published_as("services__intake__people__shown__PersonShown")
class PersonShown(BaseModel):
    """Personal texts are absent once somebody was erased. `struck`: why they get nothing; `elsewhere`: the number of the list
    by which they have it already."""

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


def people_shown(
    case: Case, listed: ListRead, people: list[Listed], page: int, of: int, language: Language
) -> PeopleShown:
    """`of`: how many there are on all such pages."""
    grounds = stop_titles(case, language)

    def line(one: Listed) -> PersonShown:
        why = listed.left_out.get(one.person)
        return PersonShown(
            person=one.person,
            number=one.number.text,
            name=one.name.text,
            address=one.address.text if one.address else None,
            struck=grounds[why.ground] if why and why.ground else None,
            elsewhere=why.elsewhere if why else None,
        )

    return PeopleShown(
        people=listed.found.people,
        struck=len(listed.left_out),
        repeated=len(listed.found.repeated),
        units=listed.units,
        page=page,
        pages=-(-of // PAGE),
        letters=len(listed.written_to(people)),
        lines=[line(one) for one in people],
    )
