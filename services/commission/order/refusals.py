"""Errors for a treasury's report on a payment order. Each error names the `line` of the order that it concerns."""

from shared.refusal import Refused


class UnknownOrderLine(Refused):
    """The payment order has no such line, or the line belongs to a procedure that the agency may not access."""

    status = 422
    field = "/lines"
    param_names = ("line",)


class OrderLineReportedTwice(Refused):
    """One report gives two different outcomes for the same line."""

    status = 422
    field = "/lines"
    param_names = ("line",)


class OutcomeDateInFuture(Refused):
    """The date that a treasury reported for a payment or its return is in the future."""

    status = 422
    field = "/lines"
    param_names = ("line", "today")


class OutcomeDateTooEarly(Refused):
    """The date that a treasury reported is before the payment order was issued, or before the line's previous report."""

    status = 422
    field = "/lines"
    param_names = ("line", "earliest")


class PaymentAlreadyReturned(Refused):
    """The line cannot be reported as paid, because it is recorded as returned and will be paid by a later payment order."""

    param_names = ("line",)


class ReturnedPaymentWasRepaid(Refused):
    """The line cannot be reported as returned, because the recipient has repaid its money as an overpayment."""

    param_names = ("line",)
