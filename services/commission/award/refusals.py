"""Errors for the sum that a commission or council grants."""

from shared.refusal import Refused


class SumAboveRequest(Refused):
    """The proposed sum is more than the applicant requested."""

    status = 422
    field = "/sum"


class SumNotDecidedHere(Refused):
    """A sum was proposed, but the procedure grants a benefit. A benefit's sum is calculated from `what` and `count`."""

    status = 422
    field = "/sum"


class CallMoneyExceeded(Refused):
    """The total granted in a call for applications would exceed the call's money limit."""

    param_names = ("money", "needed")
