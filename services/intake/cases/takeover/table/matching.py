"""What a user says about a table, and what the reader found in it."""

from decimal import Decimal
from typing import Annotated, Literal, NamedTuple

from pydantic import BaseModel, ConfigDict, Field

from services.intake.cases.takeover.table.vocabulary import ChoiceField

LEAVE_OUT = "-"
MAX_MATCHED_TEXT_LENGTH = 300
MatchedText = Annotated[str, Field(max_length=MAX_MATCHED_TEXT_LENGTH)]
Answer = Literal["no-bearing", "paid", "unpaid", "ended", "paid-only", "leave-out"]
Topic = Literal[
    "titles",
    "subtitle",
    "column",
    "comment",
    "cut",
    "set-aside",
    "payment",
    "rest",
    "spending",
    "conflict",
    "changed",
    "ended-elsewhere",
]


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
    answers: dict[MatchedText, Answer] = Field(
        {}, description="By the `id` of a question, of one of its texts, or of a row. The narrowest answer counts"
    )
    reopened: set[MatchedText] = Field(set(), description="Questions that a column's empty meaning does not answer")
    ignore_missing: bool = Field(False, description="Accept sheets and columns that a corrected file no longer has")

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
    is_guess: bool = Field(False, description="It decides about money, and its heading only resembles the meaning")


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


class QuestionSource(BaseModel):
    """A part of a sheet that the reader does not understand."""

    topic: Topic
    sheet: str
    column: str = Field("", description="The letter of an unread column")
    heading: str = ""
    lines: list[str] = Field([], description="Of `titles`: the sheet's name, and the text above and below its table")


class Note(NamedTuple):
    """What one row contributes to a question. While it `is_alarming` and unanswered, it can block the import."""

    question: str
    text: str
    answer: Answer | None
    is_alarming: bool


class ReadRow(BaseModel):
    """`fields` are those of a `TakeoverRow`, not yet validated. `paid` is a sum that they must add up to.

    `effect` is what the user's answers have done to the row. `quote` has its cells, if that may leave it out.
    `lasting_id` outlasts a corrected period. The preview shows it for a row with a problem.
    """

    id: str = ""
    lasting_id: str = ""
    fields: dict[str, object]
    paid: Decimal | None = None
    has_errors: bool = False
    is_one_time: bool = False
    notes: list[Note] = []
    effect: Answer | None = None
    quote: str = ""

    @property
    def is_ended(self) -> bool:
        return any(note.answer == "ended" for note in self.notes)

    @property
    def is_partly_paid(self) -> bool:
        return bool(self.is_one_time and self.paid and self.paid < Decimal(str(self.fields.get("sum", 0))))


class ReadTable(BaseModel):
    """- `rows`: each a `ReadRow` as JSON, which takes a fifth of the memory.
    - `left_out`: the numbers of the rows that the matching excludes, by sheet.
    - `unused_matches`: the texts of the matching that the file does not have, each with its field.
    """

    rows: list[bytes] = []
    sheets: list[MatchedSheet] = []
    values: list[MatchedValue] = []
    questions: dict[str, QuestionSource] = {}
    problems: list[TableFinding] = []
    left_out: dict[str, list[int]] = {}
    unused_matches: list[tuple[ChoiceField, str]] = []
