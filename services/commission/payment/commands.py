"""The request body of the command that creates a pay list."""

from pydantic import Field

from shared.web.commands import Command

MAX_PAY_LIST_LINES = 1000
"""The maximum number of lines on a pay list, because a pay list is written in one commit."""


class DrawPayList(Command):
    """Pays everything that is due by today, to at `most` this many people. The others go on the next pay list."""

    most: int = Field(MAX_PAY_LIST_LINES, ge=1, le=MAX_PAY_LIST_LINES)
