"""Spreadsheet uploads: save the file for validation, and report its errors cell by cell."""

import hashlib
import re
from pathlib import Path
from typing import Annotated, BinaryIO

from fastapi import Form, Request, Response
from pydantic import Field

from shared.refusal import Refused
from shared.tables.check import TableErrorWithLocation, TableHasInvalidRows, TableValidationResult
from shared.tables.people import NameDiffersFromKnown
from shared.tables.remarks import IgnoredColumn, SkippedRows
from shared.texts.languages import Language, choose_locale
from shared.texts.pasted import normalize_pasted_text
from shared.web.available_commands.fields import text_field
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.problem import RequestFieldError, build_problem_response

MAX_REPORTED_SPREADSHEET_PROBLEMS = 1000
"""At most this many of a file's errors are listed in the response."""
_UPLOAD_READ_CHUNK_BYTES = 1 << 20
MAX_NAME_MISMATCH_CONFIRMATION_CHARS = 100_000

IinsConfirmedDespiteNameMismatch = Annotated[
    str,
    Form(
        max_length=MAX_NAME_MISMATCH_CONFIRMATION_CHARS,
        description="After the error `name-differs`: the IINs, separated by spaces or commas, of the rows that are about"
        " the known person although the name differs",
    ),
]
CONFIRMED_IINS_FIELD_SCHEMA = text_field(
    max_length=MAX_NAME_MISMATCH_CONFIRMATION_CHARS, is_optional=True, shown_after=NameDiffersFromKnown
)
"""The schema of the form field in which a user confirms people whose names differ from the known ones.

A page shows the field only after the error `name-differs`.
"""
SpreadsheetImportRemarks = Annotated[
    list[str], Field(description="What was ignored in the table, in the caller's language")
]


class TableAcceptedResponse(CommandAcceptedResponse):
    """The response to a successful spreadsheet import. `remarks` says which parts of the file were ignored."""

    remarks: SpreadsheetImportRemarks


def parse_confirmed_iins(text: str) -> set[str]:
    """Return the id numbers (IINs) in the text, restoring leading zeros that a spreadsheet dropped."""
    return {digits.zfill(12) for digits in re.findall("[0-9]+", normalize_pasted_text(text))}


def build_remarks_on_unread_parts(checked: TableValidationResult, language: Language) -> list[str]:
    parts: list[SkippedRows | IgnoredColumn] = [*checked.skipped_rows, *checked.ignored_columns]
    return [part.localize(language) for part in parts[:MAX_REPORTED_SPREADSHEET_PROBLEMS]]


def save_upload_and_compute_sha256(upload: BinaryIO, destination: Path) -> str:
    """Write the uploaded file to `destination` and return its SHA-256."""
    digest = hashlib.sha256()
    with destination.open("wb") as output:
        while chunk := upload.read(_UPLOAD_READ_CHUNK_BYTES):
            digest.update(chunk)
            output.write(chunk)
    return digest.hexdigest()


def build_cell_errors_response(
    request: Request, refused: Refused, table_error: TableHasInvalidRows, field: str = "file"
) -> Response:
    """Build a problem response that lists each invalid cell in the caller's language.

    `field` is the upload's form field.
    """
    language = choose_locale(request.headers.get("accept-language"))
    errors = [
        _build_spreadsheet_cell_error(problem, field, language)
        for problem in table_error.checked.problems[:MAX_REPORTED_SPREADSHEET_PROBLEMS]
    ]
    return build_problem_response(request.scope, refused, errors=errors)


def _build_spreadsheet_cell_error(problem: TableErrorWithLocation, field: str, language: Language) -> RequestFieldError:
    """Describe an invalid cell by the sheet and cell address that a spreadsheet program shows."""
    texts = problem.localize(language)
    cell_path = "/".join(part.replace("~", "~0").replace("/", "~1") for part in (texts["sheet"], texts["cell"]) if part)
    return RequestFieldError(
        place="body",
        pointer=f"/{field}/{cell_path}".rstrip("/"),
        what=texts["what"] or "",
        how=texts["how"] or "",
        code=texts["code"],
        title=problem.heading,
    )
