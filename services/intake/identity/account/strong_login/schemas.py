"""Response schemas for the second factor."""

from typing import Annotated

import segno
from pydantic import BaseModel, Field

from services.intake.identity.account.domain import Account
from services.intake.identity.account.schemas import SessionTokensResponse
from services.intake.identity.account.strong_login.codes import build_totp_generator

RecoveryCodes = Annotated[
    list[str],
    Field(
        description="Each replaces a TOTP code once. They are never shown again",
        examples=[["MZXW-6YTB-ON2G-K4TF-MFZW-K3TE"]],
    ),
]


class SecondFactorStatusResponse(BaseModel):
    """The state of the caller's second factor."""

    enrolled: bool = Field(description="A login by password also needs a code")
    required: bool = Field(description="The caller's role needs a second factor or a certificate")
    recovery_codes_left: int


class EnrolmentTicketResponse(BaseModel):
    """A short-lived token that lets the user set up a second factor.

    Send it to `/second-factor/enrolments` and then to `/second-factor/confirmations`.
    """

    ticket: str


class EnrolmentResponse(BaseModel):
    """A TOTP secret, in the three forms in which an authenticator app can take it."""

    secret: str = Field(description="In base 32, for typing", examples=["JBSWY3DPEHPK3PXPJBSWY3DPEHPK3PXP"])
    uri: str = Field(description="The `otpauth:` link")
    qr_code: str = Field(description="The link as a QR code: an SVG image in a `data:` URL")


class RecoveryCodesResponse(BaseModel):
    """New recovery codes. The earlier ones no longer work."""

    recovery_codes: RecoveryCodes


class EnrolledSessionResponse(SessionTokensResponse):
    """The response to confirming a new second factor: the tokens of a new session, and the account's recovery codes."""

    recovery_codes: RecoveryCodes


def build_enrolment_response(account: Account, totp_secret: str) -> EnrolmentResponse:
    """Return a TOTP secret as text, as a link and as a QR code.

    The label that the authenticator app shows has only the last four digits of the IIN, because such apps often copy
    their data to a cloud.
    """
    uri = build_totp_generator(totp_secret).get_provisioning_uri(f"...{(account.number.text or '')[-4:]}", "Reglament")
    qr_code = segno.make_qr(uri, error="m").svg_data_uri(light="white", omitsize=True)
    return EnrolmentResponse(secret=totp_secret, uri=uri, qr_code=qr_code)
