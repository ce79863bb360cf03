"""Why something can't be given."""

from shared.refusal import Refused


class UnknownHelp(Refused):
    """The procedure can't give this."""

    status = 422
    field = "/what"


class AmountMissing(Refused):
    """The act sets the most that can be given; whoever decides says how much it is."""

    status = 422
    field = "/count"
    param_names = ("most",)


class MoreThanAllowed(Refused):
    """The act sets the most that can be given."""

    status = 422
    field = "/count"
    param_names = ("most",)


class AmountPrinted(Refused):
    """The act itself says how much is given."""

    status = 422
    field = "/count"
    param_names = ("count",)


class NothingProposed(Refused):
    """Before the vote it is said what is to be given, and how much."""


class ProposedBefore(Refused):
    """Members have voted on what was proposed."""


class FoundUnneeded(Refused):
    """The body concluded that there is no need, so it can only be refused."""


class GivenAlready(Refused):
    """Somebody whom it is for was given the same this year, in the application `number`."""

    param_names = ("number", "what")


class MonthsGivenAnew(Refused):
    """Months that the stop took away were given by the later application `number`."""

    param_names = ("number",)


class NotInKind(Refused):
    """The act knows no goods in the place of this."""

    status = 422
    field = "/in_kind"


class NoBudget(Refused):
    """The provider has no budget for the year yet."""

    param_names = ("year",)
    is_temporary = True


class BudgetSpent(Refused):
    """The rest of the year's budget is less than that; `left` in tenge."""

    param_names = ("year", "left", "needed")
    is_temporary = True


class LessThanReserved(Refused):
    """A budget covers at least what is granted from it."""

    status = 422
    field = "/amount"
    param_names = ("reserved",)


class NothingDue(Refused):
    """All that was due by then is paid, or it was stopped."""


class NotToldYet(Refused):
    """The applicant hasn't been told of the decision, or the fact of it is still on its way."""

    default_retry_after = 1


class NeverPaid(Refused):
    """For this month nothing was paid, so nothing can have come back."""

    status = 422
    field = "/month"


class StoppedAlready(Refused):
    """It was stopped from this day on, or an earlier one."""

    param_names = ("since",)


class NothingToStop(Refused):
    """The last payment is for an earlier month, or the right ends before."""

    status = 422
    field = "/since"


class ReturnedTooMuch(Refused):
    """No more is owed than that."""

    status = 422
    field = "/sum"
    param_names = ("owed",)


class NotArisenYet(Refused):
    """The day is still to come."""

    status = 422
    field = "/since"


class NotStopped(Refused):
    """On this ground nothing is recorded that could be taken back."""

    status = 422
    field = "/ground"


class GivenBackAlready(Refused):
    """The recipient gave money back because of this stop."""


class NoBankAccount(Refused):
    """It is no IBAN of Kazakhstan, or its check digits are wrong."""

    status = 422
    field = "/iban"


class BeforeApplying(Refused):
    """By more than a year: most likely a slip in the year."""

    status = 422
    field = "/since"


class NothingReturned(Refused):
    """No return stands that could be taken back."""
