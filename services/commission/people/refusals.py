"""Errors for commands that grant or pay a list of people."""

from shared.refusal import Refused


class StillGiving(Refused):
    """The list was approved a moment ago and is still being checked for people who have the benefit from another
    list.
    """

    default_retry_after = 1
    is_temporary = True


class NobodyLeft(Refused):
    """Everybody on the list was struck out."""


class NotPaidYet(Refused):
    """The bank's table exists only after the payment, because a person's share may be stopped until then."""


class NotPaidByList(Refused):
    """This list paid nothing to the person with this IIN."""

    status = 422
    field = "/number"
