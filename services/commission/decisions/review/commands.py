"""The request bodies of the commands that end a review."""

from pydantic import Field

from shared.web.commands import Command
from shared.web.printed_text import PrintedText


class KeepBenefit(Command):
    """Ends the review without a recalculation. A later change opens a new one."""

    reasons: PrintedText
    causes_digest: str = Field(max_length=64, description="The review's `digest`, so that no cause is closed unseen")


class RecalculateList(Command):
    """Brings a list of recipients to the corrected MCI. Nobody's sum falls below what was sent to them."""

    causes_digest: str = Field(max_length=64, description="The review's `digest`, so that no figure is applied unseen")


class ApplyCorrectedFigures(Command):
    """Indexes each benefit whose only cause for a review is a corrected figure that lowers none of its payments."""
