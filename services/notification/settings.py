"""The mail server settings. No other module of this service reads environment variables."""

import os
from collections.abc import Mapping
from pathlib import Path

from pydantic import BaseModel, ConfigDict, Field, model_validator

from shared.environment import load_settings


class MailSettings(BaseModel):
    """The SMTP server that e-mails are sent through. `sender` is their From address.

    `tls` encrypts the connection from the start. `starttls` upgrades it after the server's greeting.
    """

    model_config = ConfigDict(frozen=True, hide_input_in_errors=True)

    host: str
    port: int = Field(25, gt=0, lt=65536)
    sender: str = Field("reglament@localhost", pattern=r"^[^@\s]+@[^@\s]+$")
    tls: bool = False
    starttls: bool = False
    user: str = ""
    password: str = ""

    @model_validator(mode="after")
    def _require_encryption_for_login(self) -> "MailSettings":
        if self.user and not (self.tls or self.starttls):
            raise ValueError("SMTP_USER needs SMTP_TLS=1 or SMTP_STARTTLS=1: the password must not be sent unencrypted")
        return self

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> "MailSettings | None":
        """Read SMTP_HOST, SMTP_PORT, SMTP_SENDER and so on. Return None, which disables e-mail, if SMTP_HOST is not
        set.

        The password may instead be in the file `smtp-password` in the folder SECRETS. Raise an error if a value is
        invalid.
        """
        if not environment.get("SMTP_HOST"):
            return None
        file = Path(environment.get("SECRETS", "")) / "smtp-password"
        from_file = {"password": file.read_text().strip()} if "SECRETS" in environment and file.exists() else {}
        return load_settings(cls, environment, "SMTP_", **from_file)
