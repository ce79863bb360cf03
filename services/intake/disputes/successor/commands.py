"""The request body of the command that cancels a refusal."""

from typing import Annotated

from pydantic import Field

from shared.web.commands import BackdatableCommand
from shared.web.printed_text import VisibleText


class CancelRefusal(BackdatableCommand):
    """Cancel the refusal of an application on the office's own initiative. `reason` is shown to the applicant."""

    reason: Annotated[VisibleText, Field(max_length=2000, examples=["The income was counted twice."])]
