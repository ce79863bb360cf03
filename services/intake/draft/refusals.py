"""Errors raised when a draft application cannot be edited or filed."""

from shared.refusal import Refused


class DraftChangedOnAnotherDevice(Refused, code="draft-changed"):
    """The draft was changed on another device since the client read it."""


class DraftIncomplete(Refused):
    """Required sections of the draft are still empty."""


class DraftAlreadySubmitted(Refused, code="draft-handed-in"):
    """The draft is signed and waits for the certification authority, so it cannot be changed."""
