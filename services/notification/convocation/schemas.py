"""The response schema of a letter to a member about a sitting."""

from collections.abc import Mapping
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.notification.convocation.letter_text import render_letter_about_sitting
from services.notification.convocation.projections import AgendaLine
from shared.case.refusals import UnknownApplication
from shared.contracts.schema_names import published_as
from shared.kernel.store.event_store import EventRow
from shared.texts.languages import Language


@published_as("LetterShown")
class CommissionMemberLetterResponse(BaseModel):
    """A letter to a commission member about a sitting.

    `at` is when it was sent, on the clock used for legal deadlines.
    """

    id: UUID
    at: AwareDatetime
    sitting: UUID
    starts_at: AwareDatetime
    place: str
    template: str = Field(examples=["convocation-reminder"])
    title: str
    text: str


def build_letter_response(
    row: EventRow, lines: Mapping[UUID, AgendaLine], language: Language
) -> CommissionMemberLetterResponse | None:
    """Render a letter to a commission member as an API response.

    The letter's text comes from the procedure of an application. Return None if that application has not reached this
    service yet.
    """
    try:
        texts = render_letter_about_sitting(row, lines, language)
    except UnknownApplication:
        return None
    return CommissionMemberLetterResponse(
        id=row["id"],
        at=row["goes_at"],
        sitting=UUID(row.subject),
        starts_at=row["starts_at"],
        place=row["place"],
        template=row["template"],
        title=texts["title"],
        text=texts["text"],
    )
