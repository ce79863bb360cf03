"""Errors raised when a package cannot be recorded as incomplete."""

from shared.refusal import Refused


class NoDocumentMissing(Refused):
    """The draft has every required document."""
