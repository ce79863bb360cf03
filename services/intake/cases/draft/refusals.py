"""Errors raised when a draft application cannot be edited or filed."""

from shared.refusal import Refused


class DraftChangedOnAnotherDevice(Refused, code="draft-changed"):
    """The draft application cannot be saved or filed, because it was changed on another device after the client read it."""


class DraftIncomplete(Refused):
    """The draft application cannot be filed or previewed, because required sections are still empty."""


class DraftAlreadySubmitted(Refused, code="draft-handed-in"):
    """The draft is signed and waits for the certification authority, so it cannot be changed."""
