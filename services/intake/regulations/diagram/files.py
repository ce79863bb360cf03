"""Renders and caches diagram files. Downloads need no login, so files are rendered one at a time to limit the load."""

import asyncio
from dataclasses import dataclass, field

from shared.diagrams.formats import DiagramFormat, render_diagram_file
from shared.diagrams.model import DiagramKind
from shared.procedure.editions import PublishedEdition
from shared.texts.languages import Language

MAX_CACHED_DIAGRAM_FILES = 512


@dataclass
class DiagramFileCache:
    """In-memory cache of the most recently rendered diagram files. An edition never changes, so its files never go stale."""

    _files: dict[tuple[object, ...], bytes] = field(default_factory=dict)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def load(
        self,
        published: PublishedEdition,
        kind: DiagramKind,
        file_format: DiagramFormat,
        language: Language,
        with_contradictions: bool,
    ) -> bytes:
        key = published.digest, kind, file_format, language, with_contradictions
        if key not in self._files:
            async with self._lock:
                if key not in self._files:
                    content = await asyncio.to_thread(
                        render_diagram_file, published.edition, kind, file_format, language, with_contradictions
                    )
                    self._files = dict([*self._files.items(), (key, content)][-MAX_CACHED_DIAGRAM_FILES:])
        return self._files[key]
