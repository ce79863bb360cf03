"""The response schema of a payee in a queued command."""

from uuid import UUID

from pydantic import BaseModel, Field


class ConfirmationLineResponse(BaseModel):
    """One payee in a queued command that creates a pay list or pays a list of recipients."""

    application: UUID
    entitlement: UUID | None = None
    name: str
    iin: str
    account: str = Field(description="The account, the word for cash, or a dash")
    sum: str
    left_off: bool = Field(False, description="The benefit changed after the list was drawn, so it is not paid now")
    account_changed: bool = Field(False, description="An official has set the payment details since the last payment")
    repeated: bool = Field(False, description="One of the months was sent before, and recorded as returned")
