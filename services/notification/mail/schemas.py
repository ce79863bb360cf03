"""The response body that says which channels reach an applicant."""

from pydantic import BaseModel, Field

from services.notification.mail.result_rules import ResultMailState


class NoticeChannelsResponse(BaseModel):
    """The channels through which messages about an application reach its applicant. Paper is always possible."""

    cabinet: bool = Field(description="The applicant or a representative can log in and read the application")
    email: bool = Field(description="There is a mail server and an address, and the last e-mail to it did not fail")
    result_by_email: ResultMailState = Field(description="How far the request for the result by e-mail has come")
