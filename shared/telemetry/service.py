"""Track the current service in a context variable. One process can run several services, so it is tracked per task."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_current_service_name: ContextVar[str | None] = ContextVar("service", default=None)


def current_service() -> str | None:
    """Return the name of the service that the current task works for, or None."""
    return _current_service_name.get()


@contextmanager
def use_service_name(service: str | None) -> Iterator[None]:
    """Make `service` the current service inside the `with` block."""
    token = _current_service_name.set(service)
    try:
        yield
    finally:
        _current_service_name.reset(token)
