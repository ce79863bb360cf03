"""Slowing down who guesses: attempts by number that didn't succeed, counted in this process alone.

Several API processes each count for themselves, so an installation with n of them lets through n times as many.
"""

from collections import OrderedDict, deque
from dataclasses import dataclass, field
from time import monotonic

from shared.refusal import TooManyRequests

MAX_TRACKED_KEYS = 100_000


@dataclass
class AttemptLimiter:
    """At most `limit` failures for one name within `seconds`; beyond `NAMES` names the oldest are forgotten.

    An attempt counts as failed from its beginning until it has succeeded, so that many at once aren't let through.
    """

    limit: int = 10
    window_seconds: float = 300
    failures: OrderedDict[str, deque[float]] = field(default_factory=OrderedDict)

    def start_attempt(self, key: str) -> None:
        """Raises TooManyRequests while there are too many recent failures."""
        recent = self.failures.get(key, deque())
        while recent and recent[0] < monotonic() - self.window_seconds:
            recent.popleft()
        if len(recent) >= self.limit:
            raise TooManyRequests(retry_after=int(recent[0] + self.window_seconds - monotonic()) + 1)
        self.failures.setdefault(key, deque(maxlen=self.limit)).append(monotonic())
        self.failures.move_to_end(key)
        if len(self.failures) > MAX_TRACKED_KEYS:
            self.failures.popitem(last=False)

    def record_success(self, key: str) -> None:
        self.failures.pop(key, None)
