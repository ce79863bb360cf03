"""Renders a diagram as a file. Anybody may ask for one, so each is rendered once, and one at a time."""

import asyncio
from dataclasses import dataclass, field

from shared.diagrams.formats import DiagramFormat, render_diagram_file
from shared.diagrams.model import DiagramKind
from shared.procedure.editions import PublishedEdition
from shared.texts.languages import Language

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
                    content = await asyncio.to_thread(
                        render_diagram_file, published.edition, kind, file_format, language
                    )
                    self._files = dict([*self._files.items(), (key, content)][-MAX_CACHED_FILES:])
        return self._files[key]
