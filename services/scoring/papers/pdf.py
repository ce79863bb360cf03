"""Render an evaluation sheet as an archivable, accessible PDF (PDF/A-2a and PDF/UA-1). Output is deterministic.

Why: docs/decisions/0021-render-with-typst-and-leather.md
"""

import json
from collections.abc import Sequence
from datetime import UTC, date, datetime, time
from pathlib import Path
from typing import Any

from typst import Compiler

from services.scoring.papers.form import PrintableSheet, PrintableSheetLine
from services.scoring.sheet.schemas import RowShown
from shared.documents.fonts import load_fonts, replace_unprintable_characters

_TEMPLATE = Path(__file__).with_name("sheet.typ")
_LABEL_CODES = ("form", "sheet", "body", "period", "number", "criterion", "points", "total", "max", "reasons", "paragraph",
         "because", "organisations", "missing", "row", "organisation", "what", "whom")  # fmt: skip
MAX_LISTED_ORGANISATIONS = 12
"""How many organisations the PDF lists per row of the evaluation sheet. The XLSX workbook lists more."""
MAX_LISTED_MISSING_FACTS = 200


def render_pdf(*forms: PrintableSheet, specimen: bool = False) -> bytes:
    """Render an evaluation sheet and the explanations of its scores as a PDF. This takes about 30 ms of CPU time.

    If several forms are given, they must be parts of one sheet, with the same state body, year and language.
    """
    computed_on = datetime.combine(max(form.computed_on for form in forms), time(), UTC)
    inputs = {
        "sheet": json.dumps(
            replace_unprintable_characters(_build_template_data(forms, computed_on)), ensure_ascii=False
        ),
        "specimen": json.dumps(specimen),
    }
    compiler = Compiler(_TEMPLATE, font_paths=load_fonts(), ignore_system_fonts=True, sys_inputs=inputs)
    content = compiler.compile(format="pdf", pdf_standards=["a-2a", "ua-1"], timestamp=computed_on)
    assert isinstance(content, bytes)
    return content


def _build_template_data(forms: Sequence[PrintableSheet], computed_on: date) -> dict[str, Any]:
    first = forms[0]
    return {
        "language": first.language,
        "words": {code: first.label(code) for code in _LABEL_CODES},
        "body": first.body,
        "period": first.period,
        "drawn": {"year": computed_on.year, "month": computed_on.month, "day": computed_on.day},
        "parts": [_build_sheet_part_template_data(form) for form in forms],
    }


def _build_sheet_part_template_data(form: PrintableSheet) -> dict[str, Any]:
    more = len(form.missing) - MAX_LISTED_MISSING_FACTS
    return {
        "title": form.part,
        "lines": [{"number": line.number, "title": line.title, "points": line.points} for line in form.lines],
        "total": form.total,
        "reasons": [_build_score_explanation_data(form, line, line.scored) for line in form.lines if line.scored],
        "missing": [
            {"row": m.row, "organisation": m.organisation or "", "what": m.what, "whom": m.whom} for m in form.missing
        ][:MAX_LISTED_MISSING_FACTS],
        "more": form.label("others", count=more) if more > 0 else "",
        "notes": form.notes,
    }


def _build_score_explanation_data(form: PrintableSheet, line: PrintableSheetLine, row: RowShown) -> dict[str, str]:
    return {
        "number": line.number,
        "points": f"{line.points} / {row.max}",
        "paragraph": form.format_legal_paragraph_reference(row),
        "because": row.because,
        "organisations": form.format_organisations(row, MAX_LISTED_ORGANISATIONS),
    }
