"""Response schemas for a person's earlier applications and the benefits granted to them."""

from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from services.intake.cases.application.covered_period import CoveredPeriodResponse
from services.intake.offices.register.filters import RegisterOutcome


class EarlierCaseResponse(BaseModel):
    """One case in a person's history: their own application, or a list of benefit recipients that includes them."""

    id: UUID
    number: str = Field(examples=["SZK/2015/000001"])
    procedure: str = Field(examples=["sozak-2015/hardship"])
    service: str = Field(description="Short name of the procedure")
    about: str | None = Field(description="The application's subject; null for a list")
    by_list: bool = Field(description="Whether the person did not apply, but is on this list of recipients")
    received_at: AwareDatetime
    outcome: RegisterOutcome
    ended_at: AwareDatetime | None
    benefit: str | None = Field(description="The title of the benefit that was granted")
    sum: str | None = Field(
        description="Tenge granted to this person in all. For a successor, only what it added", examples=["29730.00"]
    )
    this_year: bool = Field(description="Whether it was granted in the current year, and is not revoked")
    is_revoked: bool = Field(False, description="Whether the grant is cancelled for false documents")
    stopped_because: str | None = Field(None, description="The title of the ground, if an own benefit is stopped")
    owed: str | None = Field(None, description="Tenge that is still owed for an own benefit, if any")
    covered: CoveredPeriodResponse | None = Field(None, description="Set while it is too early to apply for it again")
    anew_of: str | None = Field(
        None, description="The number of the case whose cancelled decision this one makes again"
    )
    successor: str | None = Field(
        None, description="The number of the new case that was opened when this case's decision was cancelled"
    )


class PersonHistoryResponse(BaseModel):
    """An applicant's other cases at the same service provider, and the total granted in those cases this year."""

    items: list[EarlierCaseResponse] = Field(description="Newest first")
    helped_this_year: bool
    sum_this_year: str = Field(description="Tenge granted in the current year", examples=["29730.00"])


class KnownHouseholdMember(BaseModel):
    number: str
    name: str


class KnownApplicantDetails(BaseModel):
    """What a person gave in their latest application, with its corrections. The bank account is never included."""

    application: UUID
    application_number: str
    received_at: AwareDatetime
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    name: str
    phone: str = Field(description="Empty if the person has no telephone")
    email: str | None
    language: str
    unit: str | None = Field(description="The code of the settlement")
    address: str | None
    household: list[KnownHouseholdMember]


class KnownApplicantResponse(BaseModel):
    """What the cases that the caller may read say about a person. It is empty for an unknown or erased person."""

    details: KnownApplicantDetails | None
    history: PersonHistoryResponse
