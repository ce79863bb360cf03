"""Correlation ids: one id for everything that a request or an event causes, to match log lines with events."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from uuid import UUID, uuid4

_current_correlation_id: ContextVar[UUID | None] = ContextVar("correlation", default=None)


def get_current_correlation_id() -> UUID | None:
    """Return the current correlation id, or None if there is none."""
    return _current_correlation_id.get()


@contextmanager
def use_correlation_id(correlation: UUID) -> Iterator[UUID]:
    """Make `correlation` the current correlation id inside the `with` block."""
    token = _current_correlation_id.set(correlation)
    try:
        yield correlation
    finally:
        _current_correlation_id.reset(token)


def parse_or_create_correlation_id(header: str | None) -> UUID:
    """Return the caller's correlation id if it is a UUID, or else a new one.

    Any other text might contain personal data.
    """
    try:
        return UUID(header or "")
    except ValueError:
        return uuid4()
