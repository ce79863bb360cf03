"""Errors for commands that confirm or reject another official's command."""

from shared.refusal import Refused


class SecondOfficialNeeded(Refused):
    """The official who sent a command cannot confirm it."""

    is_temporary = True


class ConfirmationAlreadyClosed(Refused):
    """The queued command cannot be confirmed or rejected, because it was already confirmed, rejected or replaced."""


class ConfirmationOutdated(Refused):
    """The queued command cannot be confirmed, because its benefit or payment order has changed since it was queued."""


class BankReferenceMissing(Refused):
    """To confirm that the bank returned a payment, the second official must enter the bank document's number and date."""

    status = 422
    field = "/reference"


class DepartureNotConfirmed(Refused):
    """Nothing is paid, recalculated or signed for the office until a second official confirms the departure in case `number`."""

    is_temporary = True
    param_names = ("number",)


class DepartureStillGrants(Refused):
    """A departure cannot leave the queue unconfirmed while its decision grants money, because nobody could pay that."""

    is_temporary = True


class RaiseNotConfirmed(Refused):
    """Nothing is paid until a second official confirms the recalculation that raised a payment in case `number`."""

    is_temporary = True
    param_names = ("number",)


class RaiseStillGrants(Refused):
    """A raise cannot leave the queue unconfirmed while money is due, or while it has lowered a debt."""

    is_temporary = True
