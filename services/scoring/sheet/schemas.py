"""Response schemas for an evaluation sheet's rows and its missing facts, in one language."""

from pydantic import BaseModel, Field

from shared.contracts.schema_names import published_as


@published_as("services__scoring__evaluation__sheet_reads__RowShown")
class RowShown(BaseModel):
    """A scored row of the evaluation sheet, in the caller's language.

    - `outcome`, `points`: the row's result. Both are null if there is not enough data.
    - `decided`: how many organisations determined the outcome.
    - `organisations`: the business ids (BINs) of the first few of those organisations.
    """

    number: str
    criterion: str
    outcome: str | None
    points: int | None
    max: int
    paragraph: str
    because: str
    organisations: list[str]
    decided: int
    assumed: int = Field(description="Number of organisations with an assumed fact in this row")


@published_as("MissingShown")
class MissingReportedFactResponse(BaseModel):
    """A fact that must still be reported to score an evaluation sheet row, with its organisation and who can supply
    it.
    """

    row: str
    organisation: str | None
    fact: str
    why: str
    what: str
    whom: str = Field(serialization_alias="from")
