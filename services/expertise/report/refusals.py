"""Why an official can't report so."""

from shared.refusal import Refused


class IncomesMissing(Refused):
    """Each member of the household has an income, if only none."""

    status = 422
    field = "/incomes"
    param_names = ("members",)


class NothingReported(Refused):
    """Only what was filed can be corrected."""


class DecidedOnIt(Refused):
    """The application was decided with the report as it stands."""


class OutcomeSetTheWay(Refused):
    """Steps were opened or passed over by the report's outcome, and a correction reopens nothing."""

    status = 422
    field = "/outcome"
