"""Request and response schemas of the API routes that fill the demo office with sample cases."""

from datetime import date
from typing import Any
from uuid import UUID

from pydantic import BaseModel, ConfigDict, Field

from reglament.demo.filling.example_office import choose_sample_cases_and_competitions, load_example_office
from reglament.demo.filling.office import DemoOffice, OfficeStaff, load_demo_office
from reglament.demo.filling.runner import FillingState, OfficeFillingStatus
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language

DEFAULT_SAMPLE_CASE_COUNT = 300
MAX_SAMPLE_CASE_COUNT = 1000


class FillOffice(BaseModel):
    model_config = ConfigDict(extra="forbid")

    cases: int = Field(DEFAULT_SAMPLE_CASE_COUNT, ge=1, le=MAX_SAMPLE_CASE_COUNT, strict=True)
    example_office: bool = Field(
        False, description="Leave the legal clock at the time of the example office, if the filling has one"
    )


class FillingResponse(BaseModel):
    """The progress of the job that fills the demo office with sample cases. A failed job resumes when it is requested again."""

    model_config = ConfigDict(populate_by_name=True)

    id: UUID
    state: FillingState
    cases: int
    done: int = Field(description="How many of the cases are registered")
    abandoned: int = Field(description="How many cases were left as they are, because a user changed their course")
    day: date = Field(description="The day that the filling has reached")
    provider: str
    first_day: date = Field(serialization_alias="from")
    last_day: date = Field(serialization_alias="to")
    problem: str | None = Field(description="Why the filling failed, if the API gave a reason")

    @classmethod
    def from_filling(cls, filling: OfficeFillingStatus) -> FillingResponse:
        office, checkpoint = load_demo_office(), filling.checkpoint
        reached = checkpoint.done_until and office.edition.provider_calendar.to_local_date(checkpoint.done_until)
        return cls(
            id=checkpoint.id,
            state=filling.state,
            cases=checkpoint.cases,
            done=checkpoint.registered,
            abandoned=len(checkpoint.abandoned),
            day=reached if reached and reached <= office.last_day else office.first_day,
            provider=office.provider,
            first_day=office.first_day,
            last_day=office.last_day,
            problem=filling.problem,
        )


class OfficeRoleResponse(BaseModel):
    """One of the main roles in the demo office. `handle` is the username for logging in as the person with that role."""

    role: str = Field(examples=["site-commission"])
    handle: str
    name: str


class ExampleOfficeResponse(BaseModel):
    """The small office with hearings, complaints and competitions that is filled along with the main one."""

    provider: str
    title: str
    roles: list[OfficeRoleResponse]


class DemoOfficeResponse(BaseModel):
    """The office that the demo can fill with sample cases. `cases` is their number, or the default before filling starts."""

    provider: str
    title: str
    cases: int
    roles: list[OfficeRoleResponse]
    filling: FillingResponse | None
    example_office: ExampleOfficeResponse | None = Field(description="Null if the filling is too small to have one")

    @classmethod
    def from_filling(cls, filling: OfficeFillingStatus | None, language: Language) -> DemoOfficeResponse:
        cases = filling.checkpoint.cases if filling else DEFAULT_SAMPLE_CASE_COUNT
        has_example_office = (
            filling.has_example_office if filling else bool(choose_sample_cases_and_competitions(cases))
        )
        example_office = ExampleOfficeResponse(**_describe_office(load_example_office().office, language))
        return cls(
            **_describe_office(load_demo_office(), language),
            cases=cases,
            filling=FillingResponse.from_filling(filling) if filling else None,
            example_office=example_office if has_example_office else None,
        )


def _describe_office(office: DemoOffice, language: Language) -> dict[str, Any]:
    return {
        "provider": office.provider,
        "title": getattr(get_display_names(office.edition).provider, language),
        "roles": list_main_roles(office),
    }


def list_main_roles(staff: OfficeStaff) -> list[OfficeRoleResponse]:
    return [
        OfficeRoleResponse(role=role, handle=handle, name=staff.get_person_name(handle))
        for role, handle in staff.main_roles.items()
    ]
