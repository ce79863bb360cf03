"""The request body of the command that undoes a reduction."""

from shared.web.commands import Command, Signature
from shared.web.printed_text import PrintedText


class UndoReduction(Command):
    """Takes back the answers and sums of a reduction that a complaint has cancelled. Other changes stay."""

    reasons: PrintedText
    signature: Signature | None = None
