"""Errors of the route that takes delivery reports."""

from shared.refusal import NotFound


class UnknownSms(NotFound):
    """The delivery report names no SMS that this installation sent, or its digest is wrong."""
