"""Load the people whom a case is about: its applicant, or the people on its list of recipients. Erased people are left out."""

from typing import Annotated, NamedTuple
from uuid import UUID

from pydantic import Field

from services.intake.agencies.disclosure.schemas import NamedPersonResponse
from services.intake.cases.recipient_list.domain import RECIPIENTS_PER_BATCH
from shared.case.annulment import is_annulment_pending_or_done
from shared.case.case import Case
from shared.contracts.people import PeopleListed, PeopleProposed, part_of
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import decode_cursor, encode_cursor

RecipientListOffset = Annotated[int, Field(ge=0, lt=2**31)]


class CasePerson(NamedTuple):
    """A case's applicant, or one person on its list of benefit recipients.

    `part` is the number of the person's batch in that list, or None for the applicant.
    """

    id: UUID
    named: NamedPersonResponse
    part: int | None = None


async def load_page_of_people_in_case(
    work: UnitOfWork, case: Case, cursor: str | None, limit: int
) -> tuple[list[CasePerson], str | None]:
    """Return one page of the people whom a case is about, and the cursor of the next page.

    A case that was registered under the wrong IIN is about nobody.
    """
    start = decode_cursor(cursor, tuple[RecipientListOffset])[0] if cursor else 0
    if is_annulment_pending_or_done(case):
        return [], None
    if not case.procedure.people:
        return [] if case.is_erased or start else [
            CasePerson(case.person, get_applicant_id_number_and_name(case))
        ], None
    proposed = case.get_latest_event(PeopleProposed)
    size = proposed.people if proposed else 0
    end = min(start + limit, size)
    return await _load_people_on_recipient_list(work, case, range(start, end)), encode_cursor(
        end
    ) if end < size else None


def get_applicant_id_number_and_name(case: Case) -> NamedPersonResponse:
    """Return the applicant's IIN or BIN and their name, with any later correction. The applicant must not be erased."""
    applicant = case.registered.applicant
    name = case.corrected_fields.get("applicant.name", applicant.name.text)
    return NamedPersonResponse(number=applicant.number.text, name=name)


async def _load_people_on_recipient_list(work: UnitOfWork, case: Case, positions: range) -> list[CasePerson]:
    subjects = [part_of(case.application, part) for part in sorted({p // RECIPIENTS_PER_BATCH + 1 for p in positions})]
    await work.prefetch_events(subjects)
    rows = [row for subject in subjects for row in await work.load_events(subject) if row.type == PeopleListed.name()]
    return [
        CasePerson(listed.person, NamedPersonResponse(number=listed.number.text, name=listed.name.text), batch.part)
        for batch in (work.parse_event(PeopleListed, row) for row in rows)
        for position, listed in enumerate(batch.people, (batch.part - 1) * RECIPIENTS_PER_BATCH)
        if position in positions and listed.number.text
    ]
