"""Draw a procedure's diagram as SVG, BPMN or PDF."""

import sys
from pathlib import Path
from typing import Literal

from reglament.law.input import InvalidArgument, parse_language
from reglament.law.procedures.find import find_procedure_edition
from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram, list_diagram_kinds
from shared.diagrams.model import DiagramKind
from shared.diagrams.pdf import render_annex_pdf
from shared.diagrams.sheet import render_svg_sheet


def write_diagram(
    code: str, kind: DiagramKind, file_format: Literal["svg", "bpmn", "pdf"] | None, language: str, output: Path | None
) -> None:
    """Write the diagram to the file, or else to standard output. Raises InvalidArgument or InvalidRegulation.

    Without a format, the file's extension decides. Standard output gets SVG.
    """
    extension = file_format or (output.suffix.lower().removeprefix(".") if output else "svg")
    if extension not in ("svg", "bpmn", "pdf"):
        raise InvalidArgument(f"{output}: cannot tell the format from this name; add --format svg, bpmn or pdf")
    edition = find_procedure_edition(code)
    if kind not in list_diagram_kinds(edition):
        raise InvalidArgument(
            f"{edition.code} has no portal steps, so it has no interaction diagram; use --kind directory"
        )
    diagram = build_diagram(edition, kind, parse_language(language))
    if extension != "pdf":
        content = (render_bpmn if extension == "bpmn" else render_svg_sheet)(diagram).encode()
    elif output is None and sys.stdout.isatty():
        raise InvalidArgument("a terminal cannot show a PDF; add -o FILE, or redirect the output")
    else:
        content = render_annex_pdf(diagram, edition.act.adopted)
    if output is None:
        sys.stdout.buffer.write(content)
        return
    try:
        output.write_bytes(content)
    except OSError as error:
        raise InvalidArgument(f"{output}: cannot write the file: {error.strerror}") from None
