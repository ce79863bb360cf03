"""Errors raised when a second factor is needed, checked or changed."""

from shared.refusal import Forbidden, Refused, Unauthenticated


class SecondFactorNeeded(Unauthenticated):
    """The password is right, but the account also needs a TOTP code or a recovery code."""


class SecondFactorNotSetUp(Unauthenticated):
    """The password is right, but an official also needs a second factor, and the account has none yet."""


class SecondFactorNeedsOperatorCode(Unauthenticated):
    """The password is right, but too old to set up a second factor with. Choose a new one with the operator's code."""


class LoginTicketNoLongerValid(Unauthenticated):
    """The login ticket was already used, has expired, or was not issued by this installation for this step of the login."""


class SecondFactorWrong(Refused):
    """The TOTP code or recovery code is wrong or was already used."""

    status = 422
    field = "/code"


class NoSecondFactor(Refused):
    """The account has no second factor."""


class SecondFactorRequired(Refused, code="second-factor-required-by-policy"):
    """The holder cannot remove the second factor, because their role requires one."""


class SecondFactorOnlyForOfficials(Forbidden):
    """Only an account with an official role can have a second factor."""


class CannotResetOwnSecondFactor(Forbidden):
    """An operator cannot reset their own second factor, because that would let them remove it without entering a code."""
