"""Record whose personal data is disclosed to another agency. A route must do this before it returns the data."""

from collections.abc import Iterable
from hashlib import sha256
from uuid import UUID

from shared.contracts.disclosures import DisclosedPerson, NamesDisclosed
from shared.kernel.commands.unit_of_work import UnitOfWork


def group_people_by_case(people: Iterable[DisclosedPerson]) -> dict[UUID, list[UUID]]:
    people_by_case: dict[UUID, list[UUID]] = {}
    for disclosed in people:
        people_by_case.setdefault(disclosed.application, []).append(disclosed.person)
    return people_by_case


async def record_names_disclosed_to_agency(work: UnitOfWork, agency: str, people: Iterable[DisclosedPerson]) -> str:
    """Record a `NamesDisclosed` event, which says that an outside agency read these people's data.

    Record nothing if the agency has read exactly the same people before. Return the event's subject id.
    """
    ordered = tuple(sorted(set(people), key=lambda disclosed: (disclosed.application, disclosed.person)))
    event = NamesDisclosed(happened_at=work.now, agency=agency, people=ordered)
    subject = f"disclosure:{sha256(event.model_dump_json(exclude={'happened_at'}).encode()).hexdigest()}"
    if not await work.load_events(subject):
        work.record_integration_event(subject, event)
    return subject
