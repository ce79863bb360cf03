"""Errors raised when a search of applications is refused."""

from shared.refusal import Refused


class TooManySearchResults(Refused, code="too-many-found"):
    """The search is refused, because it matches too many applications to sort. It needs more specific words."""

    status = 422
    field = "/sought"
