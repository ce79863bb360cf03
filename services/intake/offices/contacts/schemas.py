"""The response with an office's details."""

from pydantic import BaseModel, Field

from services.intake.offices.contacts.directory import Office
from shared.contracts.offices import OfficeDetailsSet, TranslatedText
from shared.texts.languages import Language


class OfficeTranslationsResponse(BaseModel):
    """An office's texts in all languages, for editing."""

    address: TranslatedText
    hours: TranslatedText
    head_post: TranslatedText | None
    eligibility: dict[str, TranslatedText]


class OfficeDetailsResponse(BaseModel):
    """An office's address, hours and other public details, in the caller's language. Details not entered yet are null."""

    office: str = Field(examples=["sozak-social", "akim/shu"])
    title: str
    services: dict[str, str] = Field(description="Short names of the services that it provides, by `act/procedure`")
    address: str | None = None
    hours: str | None = None
    telephone: str | None = Field(None, examples=["+77254641234"])
    head_post: str | None = None
    eligibility: dict[str, str] = Field({}, description="Who qualifies for each service, by `act/procedure`")
    translations: OfficeTranslationsResponse | None = None


def build_office_response(
    office: Office, details: OfficeDetailsSet | None, language: Language
) -> OfficeDetailsResponse:
    services = {code: getattr(title, language) for code, title in office.services.items()}
    response = OfficeDetailsResponse(office=office.code, title=getattr(office.title, language), services=services)
    if details:
        response.address, response.hours = getattr(details.address, language), getattr(details.hours, language)
        response.telephone = details.telephone
        response.head_post = getattr(details.head_post, language) if details.head_post else None
        response.eligibility = {code: getattr(text, language) for code, text in details.eligibility.items()}
        response.translations = OfficeTranslationsResponse.model_validate(details, from_attributes=True)
    return response
