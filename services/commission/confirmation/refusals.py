"""Errors for commands that confirm or reject another official's command."""

from shared.refusal import Refused


class SecondOfficialNeeded(Refused):
    """The official who sent a command cannot confirm it."""

    is_temporary = True


class ConfirmationAlreadyClosed(Refused):
    """The request was already confirmed, rejected or replaced by a newer one."""


class ConfirmationOutdated(Refused):
    """The benefit has changed since the request was made, so the request no longer means what its author saw."""


class BankReferenceMissing(Refused):
    """A returned payment can be confirmed only with the reference of the bank's paper."""

    status = 422
    field = "/reference"
