"""What the command that pays many brings."""

from pydantic import Field

from shared.web.commands import Command

MAX_PAY_LIST_LINES = 1000
"""Lines of a pay list, which is one commit."""


class DrawPayList(Command):
    """Pay all that is due by today, to so many at `most`; the others stand on the next pay list."""

    most: int = Field(MAX_PAY_LIST_LINES, ge=1, le=MAX_PAY_LIST_LINES)
