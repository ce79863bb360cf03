"""The request body of an estimate."""

from pydantic import Field

from shared.web.commands import Command


class EstimateRequest(Command):
    """Answers to the questions in the guide's `estimate_form`."""

    answers: dict[str, str] = Field(
        description="By path, as in a registration", examples=[{"household": "1", "household.1.income": "90000"}]
    )
    what: str | None = Field(None, max_length=64, description="The benefit; by default the first that applies")
