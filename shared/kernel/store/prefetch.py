"""What was needed lately beside the aggregate that a command began with, or made: who begins with the same one is likely to
need the same, and reads all of it at once."""

from dataclasses import dataclass, field

# Of so many streams and subjects nobody reads all on a guess; and for so many aggregates it is remembered.
MAX_PREFETCH_ITEMS = 20
MAX_HINTS = 5_000


@dataclass(slots=True)
class PrefetchHint:
    """Subjects whose public facts were read, and streams of aggregates, the first one too."""

    subjects: list[str] = field(default_factory=list)
    streams: list[str] = field(default_factory=list)


class PrefetchHints:
    def __init__(self) -> None:
        self._hints: dict[str, PrefetchHint] = {}

    def get_hint(self, stream: str) -> PrefetchHint:
        return self._hints.get(stream) or PrefetchHint()

    def remember(self, stream: str, hint: PrefetchHint) -> None:
        self._hints.pop(stream, None)
        if len(hint.subjects) + len(hint.streams) <= MAX_PREFETCH_ITEMS:
            self._hints[stream] = hint
        if len(self._hints) > MAX_HINTS:
            del self._hints[next(iter(self._hints))]
