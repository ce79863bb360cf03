"""Errors for the sum that a commission or council grants."""

from shared.refusal import Refused


class SumAboveRequest(Refused):
    """A sum cannot be proposed for the commission's vote, because it is more than the applicant requested."""

    status = 422
    field = "/sum"


class SumNotDecidedHere(Refused):
    """A sum of money cannot be proposed for the commission's vote, because this procedure grants a benefit.

    A benefit's sum is calculated from its code (`what`) and quantity (`count`).
    """

    status = 422
    field = "/sum"


class CallMoneyExceeded(Refused):
    """The sum cannot be granted, because the total granted in the call for applications would exceed the call's budget."""

    param_names = ("money", "needed")
    is_temporary = True
