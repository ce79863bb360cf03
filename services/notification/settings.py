"""The mail server, as it is set. The only reader of the environment."""

import os
from collections.abc import Mapping
from pathlib import Path

from pydantic import BaseModel, ConfigDict, Field, model_validator

from shared.environment import load_settings


class MailSettings(BaseModel):
    """The mail server that notices go to; `sender`: the address that they come from.

    `tls`: encrypted from the first byte; `starttls`: as soon as the server has greeted.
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
            raise ValueError("SMTP_USER needs SMTP_TLS=1 or SMTP_STARTTLS=1: a password isn't sent in clear")
        return self

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> "MailSettings | None":
        """From SMTP_HOST, SMTP_PORT, SMTP_SENDER …; none without SMTP_HOST: nothing is mailed then. The password may
        stand in a file instead, `smtp-password` in the folder SECRETS. Raises Unset."""
        if not environment.get("SMTP_HOST"):
            return None
        file = Path(environment.get("SECRETS", "")) / "smtp-password"
        from_file = {"password": file.read_text().strip()} if "SECRETS" in environment and file.exists() else {}
        return load_settings(cls, environment, "SMTP_", **from_file)
