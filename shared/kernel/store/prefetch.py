"""Prefetch hints. Remember which streams were loaded together, so the next command reads them in one query.

Hints are keyed by the aggregate that a command loaded first or created.
"""

from dataclasses import dataclass, field

MAX_ENTRIES_PER_PREFETCH_HINT = 20
"""The most streams and subjects (such as applications) that a command loads in advance.

If the previous command read more, nothing is loaded in advance, because much of it may not be needed.
"""
MAX_PREFETCH_HINTS = 5_000
"""The maximum number of cached prefetch hints. A hint lists the data to load together with one aggregate."""


@dataclass(slots=True)
class PrefetchHint:
    """A record of what one command read, so that the next similar command can load it all in one query.

    It lists the subjects (such as applications) of integration events, and all aggregate streams, including the one
    read first.
    """

    subjects: list[str] = field(default_factory=list)
    streams: list[str] = field(default_factory=list)


class PrefetchHints:
    """Remembers what recent commands read, so that the next command on the same aggregate can load it in one query.

    Each entry is keyed by the stream of the aggregate that the command started with.
    """

    def __init__(self) -> None:
        self._hints: dict[str, PrefetchHint] = {}

    def get_prefetch_hint(self, stream: str) -> PrefetchHint:
        return self._hints.get(stream) or PrefetchHint()

    def remember_prefetch_hint(self, stream: str, hint: PrefetchHint) -> None:
        self._hints.pop(stream, None)
        if len(hint.subjects) + len(hint.streams) <= MAX_ENTRIES_PER_PREFETCH_HINT:
            self._hints[stream] = hint
        if len(self._hints) > MAX_PREFETCH_HINTS:
            del self._hints[next(iter(self._hints))]
