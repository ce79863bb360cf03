"""Render a sample document, for authors of document templates."""

from pathlib import Path

from reglament.law.input import InvalidArgument
from reglament.law.procedures.find import find_procedure_edition
from shared.documents.rendering import render_sample_pdf
from shared.documents.samples import build_sample_document
from shared.documents.templates import DOCUMENT_KINDS, list_legal_act_templates


def render_sample_document(code: str, kind: str, output: Path) -> Path:
    """Render a sample of one document to a PDF file and return its path.

    `code` is a procedure's code or file path; with a path, the templates in that folder are used. Raises
    InvalidArgument or InvalidRegulation.
    """
    if kind not in DOCUMENT_KINDS:
        raise InvalidArgument(f"there is no document {kind}; there are: {', '.join(DOCUMENT_KINDS)}")
    found, file = find_procedure_edition(code), Path(code)
    custom_templates = (
        dict(list_legal_act_templates(file.parent, found.procedure.code)) if file.suffix == ".yaml" else {}
    )
    written = output / f"{kind}.pdf" if output.is_dir() else output
    written.write_bytes(render_sample_pdf(build_sample_document(found, kind), custom_templates.get(kind)))
    return written
