"""Renders a diagram as a file. Anybody may ask for one, so each is rendered once, and one at a time."""

import asyncio
from dataclasses import dataclass, field
from typing import Literal

from shared.diagrams.bpmn import render_bpmn
from shared.diagrams.build import build_diagram
from shared.diagrams.model import DiagramKind
from shared.diagrams.pdf import render_annex_pdf
from shared.diagrams.sheet import render_svg_sheet
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import PublishedEdition
from shared.texts.languages import Language

DiagramFormat = Literal["svg", "pdf", "bpmn"]
MEDIA_TYPE_BY_FORMAT: dict[DiagramFormat, str] = {
    "svg": "image/svg+xml",
    "pdf": "application/pdf",
    "bpmn": "application/xml",
}
MAX_CACHED_FILES = 512


@dataclass
class DiagramFileCache:
    """Keeps the files that were rendered last. An edition never changes, so they never become outdated."""

    _files: dict[tuple[str, ...], bytes] = field(default_factory=dict)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def load(
        self, published: PublishedEdition, kind: DiagramKind, file_format: DiagramFormat, language: Language
    ) -> bytes:
        key = published.digest, kind, file_format, language
        if key not in self._files:
            async with self._lock:
                if key not in self._files:
                    content = await asyncio.to_thread(_render_file, published.edition, kind, file_format, language)
                    self._files = dict([*self._files.items(), (key, content)][-MAX_CACHED_FILES:])
        return self._files[key]


def _render_file(
    edition: RegulationEdition, kind: DiagramKind, file_format: DiagramFormat, language: Language
) -> bytes:
    diagram = build_diagram(edition, kind, language)
    if file_format == "pdf":
        return render_annex_pdf(diagram, edition.act.adopted)
    return (render_bpmn if file_format == "bpmn" else render_svg_sheet)(diagram).encode()
