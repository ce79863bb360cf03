"""Errors for commands that record a reason to stop a person's benefits, such as death or moving away."""

from shared.refusal import Refused
from shared.tables.refusals import TableImportError


class BenefitStopDateTooLongAgo(Refused, code="too-long-ago"):
    """A reason to stop benefits, such as death, cannot be recorded, because its date is too far in the past.

    It is probably a mistyped year or a date of birth. Stopping benefits from that date would turn all past payments
    into a debt.
    """

    status = 422
    field = "/since"


class GroundIsPermanent(Refused):
    """A permanent reason to stop benefits, such as death, can be cancelled only as a mistake, not as no longer applying."""

    status = 422
    field = "/why"


class InvalidRowsInBenefitStopTable(Refused, code="wrong-registry"):
    """The uploaded table of people who died or moved away has invalid rows.

    Each error is listed with its cell. No payments were stopped.
    """

    status = 422
    field = "/table"
    param_names = ("problems",)


class TableHeadingContradictsStopReason(TableImportError, code="of-another-ground"):
    """The uploaded table seems to be about a different reason to stop payments than the one that the user chose.

    For example, the user chose "moved away", but the table's date column is headed "date of death".
    """


class OwnBenefit(Refused):
    """The executor may not record or cancel a reason to stop their own benefits, or those of a case they are a party to."""

    status = 422


class GrantIsRevoked(Refused):
    """The benefit cannot be resumed, because the head cancelled the grant. Only a satisfied complaint restores it."""
