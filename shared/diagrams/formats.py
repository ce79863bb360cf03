"""Renders a procedure's diagram as a file in one of the formats that can be downloaded."""

from typing import Literal

from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram
from shared.diagrams.model import DiagramKind
from shared.diagrams.pdf import render_diagram_as_pdf_annex
from shared.diagrams.sheet import render_svg_with_heading_and_legend
from shared.procedure.act import RegulationEdition
from shared.texts.languages import Language

DiagramFormat = Literal["svg", "pdf", "bpmn"]
MEDIA_TYPE_BY_FORMAT: dict[DiagramFormat, str] = {
    "svg": "image/svg+xml",
    "pdf": "application/pdf",
    "bpmn": "application/xml",
}


def render_diagram_file(
    edition: RegulationEdition,
    kind: DiagramKind,
    file_format: DiagramFormat,
    language: Language,
    with_contradictions: bool = True,
) -> bytes:
    diagram = build_diagram(edition, kind, language)
    diagram = diagram if with_contradictions else diagram.without_contradictions()
    if file_format == "pdf":
        return render_diagram_as_pdf_annex(diagram, edition.act.adopted)
    return (render_bpmn if file_format == "bpmn" else render_svg_with_heading_and_legend)(diagram).encode()
