"""A period of whole days that may have no end."""

from datetime import date
from typing import TYPE_CHECKING


class DateRangeMixin:
    """A mixin for a model with the fields `since`, the period's first day, and `until`, the first day after it."""

    if TYPE_CHECKING:  # Each model declares the fields itself, because their order is part of its published schema.
        since: date
        until: date | None

    def includes_day(self, day: date) -> bool:
        return self.since <= day and (self.until is None or day < self.until)
