"""What a user says about a table, and what the reader found in it."""

from decimal import Decimal
from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field

from services.intake.cases.takeover.table.vocabulary import ChoiceField

LEAVE_OUT = "-"
MAX_MATCHED_TEXT_LENGTH = 300
MatchedText = Annotated[str, Field(max_length=MAX_MATCHED_TEXT_LENGTH)]


class SheetMatching(BaseModel):
    model_config = ConfigDict(extra="forbid")

    skip: bool = False
    columns: dict[MatchedText, MatchedText] = Field(
        {}, description="The meaning of a column, by its letter or heading. An empty meaning leaves it unread"
    )
    defaults: dict[ChoiceField, MatchedText] = Field({}, description="The codes for rows that name none")


class TableMatching(BaseModel):
    """Corrections to the guesses of a preview."""

    model_config = ConfigDict(extra="forbid")

    sheets: dict[MatchedText, SheetMatching] = Field(
        {}, description="By name. The empty name stands for a CSV file, and for all sheets of a workbook"
    )
    values: dict[ChoiceField, dict[MatchedText, MatchedText]] = Field(
        {}, description="The code for a cell's text. An empty code reads it as empty, and `-` leaves its rows out"
    )

    def get_sheet(self, name: str) -> SheetMatching:
        common, own = (self.sheets.get(key, SheetMatching()) for key in ("", name))
        return SheetMatching(
            skip=own.skip, columns=common.columns | own.columns, defaults=common.defaults | own.defaults
        )


class MatchedColumn(BaseModel):
    letter: str
    heading: str
    example: str = Field(description="The start of its first value")
    meaning: str = Field(description="Empty if the column is not read", examples=["paid-through"])


class MatchedSheet(BaseModel):
    """A visible sheet with content. A CSV file has one, with an empty name."""

    name: str
    skip: bool = False
    columns: list[MatchedColumn] = []
    defaults: dict[ChoiceField, str] = {}
    rows: int = Field(0, description="The rows that were read as records, including those with problems")
    sum: Decimal = Field(Decimal(0), description="The total of the column of sums in those rows")


class MatchedValue(BaseModel):
    field: ChoiceField
    text: str
    code: str | None = Field(description="Null if the text still has to be matched")
    is_guess: bool = Field(description="The text only resembles the code's title")
    rows: int = 0


class TableFinding(BaseModel):
    """A problem or a warning that is not yet put into words. `column` is the code of a column's meaning."""

    sheet: str
    row: int
    column: str
    code: str
    params: dict[str, object] = {}


class ReadRow(BaseModel):
    """`fields` are those of a `TakeoverRow`, not yet validated. `paid` is a sum that they must add up to.

    `mentions_end` says that a note or a title speaks of a refusal, a stop, a death or a move.
    """

    fields: dict[str, object]
    paid: Decimal | None = None
    mentions_end: bool = False


class ReadTable(BaseModel):
    """- `rows`: each a `ReadRow` as JSON, which takes a fifth of the memory.
    - `left_out`: the numbers of the rows that the matching excludes, by sheet.
    - `unused_matches`: the texts of the matching that the file does not have, each with its field.
    """

    rows: list[bytes] = []
    sheets: list[MatchedSheet] = []
    values: list[MatchedValue] = []
    problems: list[TableFinding] = []
    left_out: dict[str, list[int]] = {}
    unused_matches: list[tuple[ChoiceField, str]] = []
