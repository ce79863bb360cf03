"""Why a list can't be given, or paid yet."""

from shared.refusal import Refused


class StillGiving(Refused):
    """The list was approved a moment ago; who has it from another list already isn't known of everybody."""

    default_retry_after = 1
    is_temporary = True


class NobodyLeft(Refused):
    """Everybody on the list was struck."""


class NotPaidYet(Refused):
    """Who stands in the bank's table is settled by the payment: until then somebody's share may be stopped."""


class NotPaidByList(Refused):
    """Nobody with this IIN has money from this list."""

    status = 422
    field = "/number"
