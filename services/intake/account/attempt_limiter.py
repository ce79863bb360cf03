"""Rate limiting of failed login and one-time-code attempts, counted per IIN or BIN.

Each API process counts separately, so an installation with n processes allows n times as many attempts.
"""

from collections import OrderedDict, deque
from dataclasses import dataclass, field
from time import monotonic

from shared.refusal import TooManyRequests

MAX_RATE_LIMITER_KEYS = 100_000


@dataclass
class FailedAttemptRateLimiter:
    """A rate limiter that allows at most `limit` failed attempts per key within `window_seconds`.

    An attempt counts as failed from its start until it succeeds, so parallel attempts cannot pass the limit. Beyond
    `MAX_RATE_LIMITER_KEYS` keys, the oldest are dropped.
    """

    limit: int = 10
    window_seconds: float = 300
    failures: OrderedDict[str, deque[float]] = field(default_factory=OrderedDict)

    def start_attempt(self, key: str) -> None:
        """Count a new attempt, or raise TooManyRequests if the key has too many recent failures."""
        recent = self.failures.get(key, deque())
        while recent and recent[0] < monotonic() - self.window_seconds:
            recent.popleft()
        if len(recent) >= self.limit:
            raise TooManyRequests(retry_after=int(recent[0] + self.window_seconds - monotonic()) + 1)
        self.failures.setdefault(key, deque(maxlen=self.limit)).append(monotonic())
        self.failures.move_to_end(key)
        if len(self.failures) > MAX_RATE_LIMITER_KEYS:
            self.failures.popitem(last=False)

    def record_success(self, key: str) -> None:
        self.failures.pop(key, None)
