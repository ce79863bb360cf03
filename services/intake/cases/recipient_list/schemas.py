"""Response schemas for the pages of a list of benefit recipients, read by officials and by the organisation that
proposed it.
"""

from uuid import UUID

from pydantic import BaseModel, Field

from services.intake.cases.recipient_list.domain import RecipientListEntry
from services.intake.cases.recipient_list.queries import RECIPIENTS_PER_PAGE, RecipientListState
from shared.case.case import Case
from shared.case.money.payment_status import get_titles_of_reasons_to_stop_benefit
from shared.contracts.schema_names import published_as
from shared.texts.languages import Language


@published_as("services__intake__people__shown__PersonShown")
class PersonShown(BaseModel):
    """A person on a list of benefit recipients. Personal fields are null if the person's data was erased.

    - `struck`: the reason why the person gets no benefit, if they were excluded.
    - `elsewhere`: the number of another application under which the person already got the benefit.
    """

    person: UUID
    number: str | None
    name: str | None
    address: str | None
    struck: str | None
    elsewhere: str | None


@published_as("PeopleShown")
class BenefitRecipientPageResponse(BaseModel):
    """One page of an application's list of benefit recipients."""

    people: int = Field(description="Number of people on the whole list")
    struck: int = Field(description="Excluded from the whole list, also as served by another list")
    repeated: int = Field(description="People who were in the table more than once; listed once")
    units: list[tuple[str, int]] = Field(
        description="Settlements with their numbers of people; filter by position here, from 1"
    )
    page: int
    pages: int
    letters: int = Field(description="Number of letters to print for this page")
    lines: list[PersonShown]


def build_recipient_page_response(
    case: Case, state: RecipientListState, people: list[RecipientListEntry], page: int, total: int, language: Language
) -> BenefitRecipientPageResponse:
    """Build one page of a list of benefit recipients. `total` is the number of matching people on all pages."""
    grounds = get_titles_of_reasons_to_stop_benefit(case, language)

    def build_recipient_response(entry: RecipientListEntry) -> PersonShown:
        exclusion = state.exclusions.get(entry.person)
        return PersonShown(
            person=entry.person,
            number=entry.number.text,
            name=entry.name.text,
            address=entry.address.text if entry.address else None,
            struck=grounds[exclusion.ground] if exclusion and exclusion.ground and entry.number.text else None,
            elsewhere=exclusion.elsewhere if exclusion else None,
        )

    return BenefitRecipientPageResponse(
        people=state.people_list.people,
        struck=len(state.exclusions),
        repeated=len(state.people_list.repeated),
        units=state.units,
        page=page,
        pages=-(-total // RECIPIENTS_PER_PAGE),
        letters=len(state.select_people_who_get_a_letter(people)),
        lines=[build_recipient_response(entry) for entry in people],
    )
