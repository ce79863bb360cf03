"""A sheet's rows, and the facts that it waits for, as a reader sees them: in one language."""

from pydantic import BaseModel, Field

from shared.contracts.schema_names import published_as


@published_as("services__scoring__evaluation__sheet_reads__RowShown")
class RowShown(BaseModel):
    """A scored row, in the caller's language. `organisations`: the first of those that decided it, by BIN; `decided`: how
    many those are; `outcome` and `points` are absent where there isn't enough data."""

    number: str
    criterion: str
    outcome: str | None
    points: int | None
    max: int
    paragraph: str
    because: str
    organisations: list[str]
    decided: int
    assumed: int = Field(description="How many organisations stand by a fact that was assumed")


class MissingShown(BaseModel):
    """A fact that a row waits for: of whom, and who has it."""

    row: str
    organisation: str | None
    fact: str
    why: str
    what: str
    whom: str = Field(serialization_alias="from")
