"""Errors for commands that record a reason to stop a person's benefits, such as death or moving away."""

from shared.refusal import Refused
from shared.tables.refusals import TableImportError


class BenefitStopDateTooLongAgo(Refused, code="too-long-ago"):
    """The date is too long ago, probably a mistyped year or a date of birth.

    It would turn all past payments into a debt.
    """

    status = 422
    field = "/since"


class InvalidRowsInBenefitStopTable(Refused, code="wrong-registry"):
    """The uploaded table of people who died or moved away has invalid rows.

    Each error is listed with its cell. No payments were stopped.
    """

    status = 422
    field = "/table"
    param_names = ("problems",)


class TableHeadingContradictsStopReason(TableImportError, code="of-another-ground"):
    """The heading of the table's date column contradicts the chosen reason to stop payments.

    For example, the heading says "date of death" but the chosen reason is moving away, or the reverse.
    """
