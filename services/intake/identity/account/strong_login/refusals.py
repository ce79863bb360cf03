"""Errors raised when a second factor is needed, checked or changed."""

from shared.refusal import Forbidden, Refused, Unauthenticated


class SecondFactorNeeded(Unauthenticated):
    """The password is right, but the account also needs a TOTP code or a recovery code."""


class SecondFactorNotSetUp(Unauthenticated):
    """The password is right, but the `strong-login` policy requires a second factor and the account has none yet."""


class LoginTicketNoLongerValid(Unauthenticated):
    """The login ticket was already used, has expired, or was not issued by this installation for this step of the login."""


class SecondFactorWrong(Refused):
    """The TOTP code or recovery code is wrong or was already used."""

    status = 422
    field = "/code"


class NoSecondFactor(Refused):
    """The account has no second factor."""


class SecondFactorRequiredByPolicy(Refused):
    """The holder cannot remove the second factor while the `strong-login` policy applies to them."""


class SecondFactorOnlyForOfficials(Forbidden):
    """Only an account with an official role can have a second factor."""


class CannotResetOwnSecondFactor(Forbidden):
    """An operator cannot reset their own second factor, because that would let them remove it without entering a code."""
