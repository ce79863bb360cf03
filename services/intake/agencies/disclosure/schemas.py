"""Response bodies that give personal data to outside agencies.

Each field is listed explicitly, so that a field added to a case is never disclosed by accident.
"""

from datetime import date
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field


class NamedPersonResponse(BaseModel):
    number: str = Field(description="IIN or BIN", examples=["900101300017"])
    name: str = Field(examples=["Асқар Бейсенов"])


class HelpPeriodResponse(BaseModel):
    """The period of a benefit or grant that a person received in one case. The sum and the category are not disclosed."""

    case: UUID = Field(description="The case's id, which is the `subject` of its events")
    number: str = Field(description="The case's number", examples=["SZK/2015/000001"])
    procedure: str = Field(examples=["sozak-2015/hardship"])
    provider: str = Field(examples=["sozak-social"])
    since: date = Field(description="The first day of the help")
    until: date = Field(description="The last day of the help")
    stopped: bool = Field(description="Whether the help was stopped before the end of the granted period")


class LookupResponse(BaseModel):
    items: list[HelpPeriodResponse] = Field(description="Oldest first. Empty for an unknown or erased person too")


class BenefitStopResponse(BaseModel):
    since: date = Field(description="The first day without the benefit")
    ground: str = Field(description="The code of the legal ground in the procedure", examples=["moved-away"])


class GivenBenefitResponse(BaseModel):
    """The benefit or grant that one person was awarded in a case. It does not say how much has been paid so far."""

    person: NamedPersonResponse
    kind: str | None = Field(description="The benefit's code; null for a business grant", examples=["sanatorium"])
    title: str = Field(description="The benefit's title, or else the procedure's, in the caller's language")
    sum: str | None = Field(
        description="Tenge in each payment, or in the first if `sums` differ; null without money",
        examples=["51532.00"],
    )
    goods: str | None = Field(description="The goods that are given instead of the sum")
    months: list[date] = Field(description="The first day of the month of each granted payment, even if it was stopped")
    sums: list[str] = Field(description="Tenge for each of `months`. A calculated benefit's payments may differ")
    since: date = Field(description="The first day of the benefit as granted")
    until: date = Field(description="The last day of the benefit as granted")
    stop: BenefitStopResponse | None


class FilingApplicantResponse(NamedPersonResponse):
    kind: Literal["citizen", "entrepreneur", "legal-entity"]
    phone: str | None
    email: str | None
    address: str | None
    language: str = Field(examples=["kk"])


class FilingDocumentResponse(BaseModel):
    code: str = Field(examples=["business-plan"])
    title: str = Field(examples=["Business plan"])
    sheets: int | None = Field(description="The number of sheets, if it was filed on paper")
    files: list[str] = Field(description="The paths of its scans. Each ends with the SHA-256 digest of the file")


class FilingResponse(BaseModel):
    """A filed application with its later corrections."""

    number: str = Field(examples=["KRG/2019/000001"])
    procedure: str = Field(examples=["karaganda-2019/new-business-ideas"])
    provider: str = Field(examples=["karaganda-region"])
    channel: Literal["paper", "portal"]
    received_at: AwareDatetime
    registered_at: AwareDatetime
    applicant: FilingApplicantResponse
    representative: NamedPersonResponse | None
    household: list[NamedPersonResponse]
    project: dict[str, str] = Field(description="The answers to the procedure's form")
    form: str | None = Field(description="The path of the PDF form that the applicant signed online")
    documents: list[FilingDocumentResponse]
