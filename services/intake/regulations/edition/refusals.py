"""Errors raised when a procedure is unknown or not in force."""

from shared.refusal import Refused


class UnknownProcedure(Refused):
    """No procedure with this code was ever published here."""

    status = 422
    field = "/procedure"


class LegalActNotInForce(Refused, code="not-in-force"):
    """The act is not in force on that day. `in_force` lists the periods in which its editions are in force."""

    status = 422
    field = "/procedure"
    param_names = ("procedure", "day", "in_force")
