"""The response schema for the questions that outside agencies were asked about an applicant."""

from pydantic import BaseModel, Field

from services.intake.cases.application.answers import CaseFeeResponse, CaseQuestionResponse


class CaseQuestionsResponse(BaseModel):
    """The questions that outside agencies were asked in a case, with their answers, and the status of the case's fee."""

    items: list[CaseQuestionResponse] = Field(description="Oldest first")
    fee: CaseFeeResponse | None = Field(description="Only if the procedure has a fee")
