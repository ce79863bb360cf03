"""Errors raised when a package cannot be recorded as incomplete."""

from shared.refusal import Refused


class NoDocumentMissing(Refused):
    """There is no list of missing documents to issue, because the draft has every required document."""
