"""Why a search is refused."""

from shared.refusal import Refused


class TooManyFound(Refused):
    """Words that so many applications have that they can't be sorted at once."""

    status = 422
    field = "/sought"
