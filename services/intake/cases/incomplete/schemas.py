"""The response schema for an application that was not accepted because documents were missing."""

from datetime import datetime
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.incomplete.queries import IncompletePackageWithEdition
from shared.procedure.calls import local_time_to_instant
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language


class MissingDocumentResponse(BaseModel):
    code: str = Field(examples=["business-plan"])
    title: str
    hint: str | None


class IncompletePackageResponse(BaseModel):
    """An application that was turned away for missing documents.

    After the person's data is erased, only the time, the service and the office remain.
    """

    id: UUID
    at: AwareDatetime
    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    service: str = Field(description="Short name of the procedure")
    office: str = Field(description="The code of the provider, or of the other office whose counter it was")
    channel: Literal["paper", "portal"]
    draft: UUID | None = Field(description="The draft that was handed in online")
    number: str | None = Field(description="The applicant's IIN or BIN")
    name: str | None
    missing: list[MissingDocumentResponse]
    note: str | None
    call_closes: AwareDatetime | None = Field(
        description="The closing time of the call for applications that was open at `at`"
    )
    outside_call: bool = Field(description="The procedure accepts applications only during calls, and none was open")


def find_end_of_application_period(loaded: IncompletePackageWithEdition) -> datetime | None:
    calls, zone = loaded.edition.procedure.calls, loaded.edition.act.zone
    call = calls.find_open_application_period(loaded.record.at, zone) if calls else None
    return local_time_to_instant(call.closes, zone).astimezone(loaded.edition.provider_calendar.zone) if call else None


def was_submitted_outside_application_period(loaded: IncompletePackageWithEdition) -> bool:
    return loaded.edition.procedure.calls is not None and find_end_of_application_period(loaded) is None


def build_incomplete_package_response(
    loaded: IncompletePackageWithEdition, language: Language
) -> IncompletePackageResponse:
    record, edition = loaded
    names = get_display_names(edition)
    missing = [(code, names.documents[code]) for code in record.missing]
    return IncompletePackageResponse(
        id=record.id,
        at=record.at.astimezone(edition.provider_calendar.zone),
        procedure=edition.code,
        service=getattr(names.short, language),
        office=record.office,
        channel=record.channel,
        draft=record.draft,
        number=record.number.text,
        name=record.name.text or None,
        missing=[
            MissingDocumentResponse(
                code=code, title=getattr(word.title, language), hint=word.hint and getattr(word.hint, language)
            )
            for code, word in missing
        ],
        note=record.note.text if record.note else None,
        call_closes=find_end_of_application_period(loaded),
        outside_call=was_submitted_outside_application_period(loaded),
    )
