"""Tables that people send: kept while they are checked, and what is wrong in them told cell by cell."""

import hashlib
from pathlib import Path
from typing import Any, BinaryIO

from fastapi import Request, Response

from shared.refusal import Refused
from shared.tables.check import TableProblem, WrongTable
from shared.texts.languages import Language, choose_locale
from shared.web.problem import FieldProblem, build_problem_response

MAX_REPORTED_PROBLEMS = 1000
"""How many of a file's problems are listed."""
_CHUNK_BYTES = 1 << 20


def build_table_field_schema(template_url: str, progress_url: str | None = None) -> dict[str, Any]:
    """How a form asks for a table: where there is one to fill in, and where it is told how far those that were sent have come."""
    progress_entry = {"progress": progress_url} if progress_url else {}
    return {"format": "file", "accept": [".xlsx", ".csv", ".txt"], "empty": template_url, **progress_entry}


def save_upload(upload: BinaryIO, destination: Path) -> str:
    """Writes there what was sent; returns what the file is known by."""
    digest = hashlib.sha256()
    with destination.open("wb") as output:
        while chunk := upload.read(_CHUNK_BYTES):
            digest.update(chunk)
            output.write(chunk)
    return digest.hexdigest()


def build_cell_errors_response(
    request: Request, refused: Refused, table_error: WrongTable, field: str = "file"
) -> Response:
    """The refusal with each wrong cell, in the caller's language; `field`: of the request that they came in."""
    language = choose_locale(request.headers.get("accept-language"))
    errors = [
        _build_cell_problem(problem, field, language)
        for problem in table_error.checked.problems[:MAX_REPORTED_PROBLEMS]
    ]
    return build_problem_response(request.scope, refused, errors=errors)


def _build_cell_problem(problem: TableProblem, field: str, language: Language) -> FieldProblem:
    """A wrong cell by the address that the spreadsheet program shows."""
    texts = problem.localize(language)
    cell_path = "/".join(part.replace("~", "~0").replace("/", "~1") for part in (texts["sheet"], texts["cell"]) if part)
    return FieldProblem(
        place="body",
        pointer=f"/{field}/{cell_path}".rstrip("/"),
        what=texts["what"] or "",
        how=texts["how"] or "",
        code=texts["code"],
        title=problem.heading,
    )
