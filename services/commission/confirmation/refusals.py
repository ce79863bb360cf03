"""Errors for commands that confirm or reject another official's command."""

from shared.refusal import Refused


class SecondOfficialNeeded(Refused):
    """The official who sent a command cannot confirm it."""

    is_temporary = True


class ConfirmationAlreadyClosed(Refused):
    """The queued command was already confirmed, rejected or replaced by a newer one."""


class ConfirmationOutdated(Refused):
    """The benefit has changed since the command was queued, so the command would no longer do what its author intended."""


class BankReferenceMissing(Refused):
    """To confirm that the bank returned a payment, the second official must enter the bank document's number and date."""

    status = 422
    field = "/reference"
