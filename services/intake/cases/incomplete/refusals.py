"""Errors raised when the list of an application's missing documents cannot be issued."""

from shared.refusal import Refused


class NoDocumentMissing(Refused):
    """There is no list of missing documents to issue, because the draft has every required document."""
