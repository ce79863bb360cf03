"""View model for printed evaluation sheets: the official form (order 47, annex 2) in one language.

It includes the explanation of each row's score.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from functools import cache
from pathlib import Path

from pydantic import TypeAdapter

from services.scoring.sheet.result import ComputedSheetPart
from services.scoring.sheet.scale import EvaluationSheetLineDefinition, EvaluationSheetPartDefinition
from services.scoring.sheet.schemas import MissingReportedFactResponse, RowShown
from shared.procedure.basics import TrilingualName
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_value_in_language

_LABELS_FILE = Path(__file__).with_name("words.yaml")


@dataclass(frozen=True, slots=True)
class SheetMetadata:
    """The details that are printed on an evaluation sheet besides its scores.

    - `drawn`: the official date on which the scores were computed.
    - `objections`: the state body's deadline for objections.
    - `days_to_object`: the working days for objections, printed instead while the sheet is not delivered.
    - `behind`: the number of organisations whose latest facts are not included yet.
    - `approved`, `digest`, `version`: the approval date, hash and version number. They are None before approval.
    """

    body: TrilingualName
    drawn: date
    approved: date | None = None
    objections: date | None = None
    days_to_object: int | None = None
    digest: str | None = None
    version: int | None = None
    behind: int = 0


@dataclass(frozen=True, slots=True)
class PrintableSheetLine:
    """A line of the printed evaluation sheet: a heading (`scored` is None), or a row with its points."""

    number: str
    title: str
    scored: RowShown | None
    points: str


@dataclass(frozen=True, slots=True)
class PrintableSheet:
    """Everything that the PDF, XLSX and HTML documents show, in one language. `notes` are (label, value) footnotes."""

    language: Language
    body: str
    period: str
    part: str
    computed_on: date
    lines: tuple[PrintableSheetLine, ...]
    total: str
    max: int
    missing: tuple[MissingReportedFactResponse, ...]
    notes: tuple[tuple[str, str], ...]

    def label(self, code: str, **params: object) -> str:
        return translate_label(code, self.language, **params)

    def format_legal_paragraph_reference(self, row: RowShown) -> str:
        return format_paragraph_reference(row.paragraph, self.language)

    def format_organisations(self, row: RowShown, limit: int) -> str:
        """Format the business ids (BINs) of up to `limit` organisations that determined a row's score.

        The text also says how many more there are.
        """
        listed, more = row.organisations[:limit], self.count_unlisted_organisations(row, limit)
        return ", ".join([*listed, self.label("others", count=more)] if more else listed)

    def count_unlisted_organisations(self, row: RowShown, limit: int) -> int:
        """Return how many of the organisations that determined a row's score are not listed, given the `limit`."""
        return row.decided - min(len(row.organisations), limit)


def build_sheet_view_model(
    sheet: ComputedSheetPart, part: EvaluationSheetPartDefinition, metadata: SheetMetadata, language: Language
) -> PrintableSheet:
    """Build the printable view model of an evaluation sheet.

    `part` supplies the headings and titles from the scoring rules.
    """
    rows = {row.number: row.to_response(language) for row in sheet.rows}
    placeholder = translate_label(_choose_no_points_label_code(sheet), language)
    return PrintableSheet(
        language=language,
        body=getattr(metadata.body, language),
        period=translate_label("year", language, year=sheet.period),
        part=getattr(part.title, language),
        computed_on=metadata.drawn,
        lines=tuple(_build_printable_line(line, rows.get(line.number), language, placeholder) for line in part.rows),
        total=placeholder if sheet.total is None or not sheet.rows else str(sheet.total),
        max=sheet.max,
        missing=tuple(missing.to_response(language) for missing in sheet.missing),
        notes=tuple(_build_footnotes(sheet, metadata, language)),
    )


def _choose_no_points_label_code(sheet: ComputedSheetPart) -> str:
    """Return the code of the label that explains why a row of the printed evaluation sheet has no points.

    - "not-opened": no evaluation was opened for this part of the sheet.
    - "nobody": the evaluation has no organisations.
    - "unknown": facts are missing.
    """
    if not sheet.rows:
        return "not-opened"
    return "nobody" if {m.fact for m in sheet.missing} == {"organisation"} else "unknown"


def translate_label(code: str, language: Language, **params: object) -> str:
    """Return a label from words.yaml with its placeholders filled in."""
    return str(getattr(_load_labels()[code], language)).format(**params)


@cache
def _load_labels() -> Mapping[str, TrilingualName]:
    return TypeAdapter(dict[str, TrilingualName]).validate_python(load_bundled_yaml(_LABELS_FILE))


def _build_printable_line(
    line: EvaluationSheetLineDefinition, row: RowShown | None, language: Language, placeholder: str
) -> PrintableSheetLine:
    points = "" if row is None else placeholder if row.points is None else str(row.points)
    return PrintableSheetLine(line.number, getattr(line.title, language), row, points)


def _build_footnotes(sheet: ComputedSheetPart, metadata: SheetMetadata, language: Language) -> list[tuple[str, str]]:
    approved = (
        format_value_in_language(metadata.approved, language)
        if metadata.approved
        else translate_label("draft", language)
    )
    entries = [
        ("drawn", format_value_in_language(metadata.drawn, language)),
        ("approved", approved),
        ("objections", format_value_in_language(metadata.objections, language) if metadata.objections else ""),
        ("days-to-object", str(metadata.days_to_object or "")),
        ("behind", str(metadata.behind or "")),
        ("version", str(metadata.version or "")),
        ("digest", metadata.digest or ""),
        ("edition", sheet.edition),
    ]
    return [(translate_label(code, language), value) for code, value in entries if value]
