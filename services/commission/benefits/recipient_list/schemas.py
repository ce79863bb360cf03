"""The response schema of the people on a list of benefit recipients who have no bank account."""

from pydantic import BaseModel, Field

from services.commission.benefits.entitlement.payee import get_personal_text_or_empty
from services.commission.benefits.recipient_list.unbanked import find_unbanked_people
from shared.case.case import Case
from shared.contracts.people import PeopleListed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork

PEOPLE_PER_PAGE = 50


class UnbankedPersonResponse(BaseModel):
    """A person without a bank account. The fields are empty if the person's data was erased."""

    number: str = Field(description="The IIN")
    name: str
    address: str


class UnbankedPeopleResponse(BaseModel):
    """One page of the people without a bank account. `people` counts them on all pages."""

    people: int
    page: int
    pages: int
    lines: list[UnbankedPersonResponse]


async def build_unbanked_people_response(work: UnitOfWork, case: Case, page: int) -> UnbankedPeopleResponse:
    unbanked = await find_unbanked_people(work, case)
    shown = dict(list(unbanked.items())[(page - 1) * PEOPLE_PER_PAGE : page * PEOPLE_PER_PAGE])
    people = [
        person
        for part in sorted(set(shown.values()))
        for row in await work.load_events(part_of(case.application, part))
        if row.type == PeopleListed.name()
        for person in work.parse_event(PeopleListed, row).people
        if person.person in shown
    ]
    lines = [
        UnbankedPersonResponse(
            **{name: get_personal_text_or_empty(getattr(person, name)) for name in UnbankedPersonResponse.model_fields}
        )
        for person in people
    ]
    pages = -(-len(unbanked) // PEOPLE_PER_PAGE)
    return UnbankedPeopleResponse(people=len(unbanked), page=page, pages=pages, lines=lines)
