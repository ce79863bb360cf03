"""Request bodies for logging in with a second factor and for managing it."""

from typing import Annotated

from pydantic import Field

from services.intake.identity.account.commands import DeviceToken, SecondFactorCode
from shared.web.commands import Command

LoginTicket = Annotated[str, Field(max_length=200, description="Valid once, for 15 minutes")]


class LogInWithSecondFactor(Command):
    """Request to finish a login with a TOTP code or a recovery code.

    `ticket` comes from the error response `second-factor-needed` to the login by password.
    """

    ticket: LoginTicket
    code: SecondFactorCode
    device: DeviceToken = None


class BeginEnrolment(Command):
    """Request for the TOTP secret to put into an authenticator app.

    The ticket comes with the problem `second-factor-not-set-up`, or from `/accounts/me/second-factor/tickets`.
    """

    ticket: LoginTicket


class ConfirmEnrolment(Command):
    """Request to switch the second factor on, with the first code that the authenticator app shows."""

    ticket: LoginTicket
    code: SecondFactorCode
    device: DeviceToken = None


class Reauthenticate(Command):
    """The caller's password and, if they have a second factor, a TOTP or recovery code.

    They are asked for again, because being logged in is not enough to change the second factor.
    """

    password: str = Field(min_length=1, max_length=200, examples=["correct horse battery"])
    code: SecondFactorCode = ""
