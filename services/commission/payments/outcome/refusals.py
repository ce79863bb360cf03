"""Errors for a treasury's report on a payment order. Each error names the `line` of the order that it concerns."""

from shared.refusal import Refused


class UnknownOrderLine(Refused):
    """A payment's outcome cannot be reported, because the payment order has no such line that this agency may access."""

    status = 422
    field = "/lines"
    param_names = ("line",)


class OrderLineReportedTwice(Refused):
    """A treasury's report is refused, because it gives two different outcomes for one line of the payment order."""

    status = 422
    field = "/lines"
    param_names = ("line",)


class OutcomeDateInFuture(Refused):
    """A treasury's report is refused, because it dates a payment or its return in the future."""

    status = 422
    field = "/lines"
    param_names = ("line", "today")


class OutcomeDateTooEarly(Refused):
    """A treasury's report is refused, because its date precedes the payment order or the previous report on the same line."""

    status = 422
    field = "/lines"
    param_names = ("line", "earliest")


class PaymentAlreadyReturned(Refused):
    """A treasury cannot report this payment as paid, because it has reported it as returned.

    A later payment order will send the money again, unless an executor cancels the return.
    """

    param_names = ("line",)


class NoLineToCheck(Refused):
    """There is nothing to confirm, because no line of the benefit with a replaced account lacks an outcome."""
