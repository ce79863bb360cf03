"""Errors for commands that grant, pay or stop a benefit, or set a budget."""

from shared.refusal import Refused


class UnknownHelp(Refused):
    """The procedure does not offer this benefit."""

    status = 422
    field = "/what"


class AmountMissing(Refused):
    """The act sets only a maximum for this benefit, so the official must state the amount."""

    status = 422
    field = "/count"
    param_names = ("most",)


class MoreThanAllowed(Refused):
    """The amount exceeds the maximum that the act allows."""

    status = 422
    field = "/count"
    param_names = ("most",)


class AmountPrinted(Refused):
    """The act fixes the amount of this benefit, so no other amount can be granted."""

    status = 422
    field = "/count"
    param_names = ("count",)


class NothingProposed(Refused):
    """The benefit and its amount must be proposed before the vote."""


class ProposedBefore(Refused):
    """The proposed benefit cannot be changed because members of the commission have already voted on it."""


class FoundUnneeded(Refused):
    """The commission concluded that the applicant needs no assistance, so the application can only be refused."""


class GivenAlready(Refused):
    """A beneficiary has already been granted the same benefit this year, in application `number`."""

    param_names = ("number", "what")


class MonthsGivenAnew(Refused):
    """Payments cannot be resumed: the stopped months have since been granted again, by the later application
    `number`.
    """

    param_names = ("number",)


class NotInKind(Refused):
    """The act does not allow goods instead of money for this benefit."""

    status = 422
    field = "/in_kind"


class NoBudget(Refused):
    """The provider has no budget for the year yet."""

    param_names = ("year",)
    is_temporary = True


class BudgetSpent(Refused):
    """The remaining budget for the year is too small. `left` is in tenge."""

    param_names = ("year", "left", "needed")
    is_temporary = True


class LessThanReserved(Refused):
    """A budget cannot be set below the amount already granted from it."""

    status = 422
    field = "/amount"
    param_names = ("reserved",)


class NothingDue(Refused):
    """No payment is due: everything has been paid, or the benefit was stopped."""


class NotToldYet(Refused):
    """The applicant has not been notified of the decision, or that event has not reached this service yet."""

    default_retry_after = 1


class NeverPaid(Refused):
    """Nothing was paid for this month, so the bank cannot have sent it back."""

    status = 422
    field = "/month"


class StoppedAlready(Refused):
    """The benefit is already stopped for this reason, from this day or earlier."""

    param_names = ("since",)


class NothingToStop(Refused):
    """The benefit cannot be stopped from this date, because its last payment or last valid day is earlier."""

    status = 422
    field = "/since"


class ReturnedTooMuch(Refused):
    """The repayment is more than the recipient owes."""

    status = 422
    field = "/sum"
    param_names = ("owed",)


class NotArisenYet(Refused):
    """The day on which the reason to stop payments arose cannot be in the future."""

    status = 422
    field = "/since"


class NotStopped(Refused):
    """This reason to stop payments is not recorded for the benefit or the person, so it cannot be cancelled."""

    status = 422
    field = "/ground"


class GivenBackAlready(Refused):
    """Payments cannot be resumed, because the recipient has already repaid money as a result of the stop."""


class NoBankAccount(Refused):
    """The value is not a Kazakhstan IBAN, or its check digits are wrong."""

    status = 422
    field = "/iban"


class BeforeApplying(Refused):
    """The date is more than a year before the application, which suggests a mistyped year."""

    status = 422
    field = "/since"


class NothingReturned(Refused):
    """There is no recorded repayment that could be cancelled."""
