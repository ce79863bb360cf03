"""The settings of the mail server and the SMS gateway. No other module of this service reads environment variables."""

import os
import re
import ssl
from collections.abc import Mapping
from email.errors import MessageError
from email.headerregistry import HeaderRegistry
from ipaddress import ip_address
from pathlib import Path

from pydantic import BaseModel, ConfigDict, Field, FilePath, field_validator
from pydantic_core import PydanticCustomError

from shared.address import PUBLIC_URL_PATTERN
from shared.environment import ConfigurationError, is_http_url, load_settings
from shared.paths import is_present
from shared.tls import is_other_machine, is_unprotected_url

HOST_NAME_PATTERN = re.compile(rb"[\w.-]+")
INVALID_CREDENTIAL_CHARACTER_PATTERN = re.compile("[\0\ud800-\udfff]")
"""Matches what SMTP cannot send in a login (RFC 4616): NUL, and bytes of the environment that are not UTF-8."""
SMS_SENDER_PATTERN = re.compile(r"[A-Za-z0-9]([A-Za-z0-9 ._-]{0,9}[A-Za-z0-9])?|\+?[0-9]{1,15}")
VISIBLE_ASCII_PATTERN = re.compile("[!-~]*")


class MailSettings(BaseModel):
    """The SMTP server that e-mails are sent through. `sender` is their From address.

    `tls` encrypts the connection from the start. `ca` holds the certificates that verify the server, in place of the
    system's. Settings that can never work are refused.
    """

    model_config = ConfigDict(frozen=True, hide_input_in_errors=True)

    host: str
    port: int = Field(25, gt=0, lt=65536)
    sender: str = "reglament@localhost"
    tls: bool = False
    ca: FilePath | None = None
    user: str = ""
    password: str = Field("", repr=False)

    @field_validator("host")
    @classmethod
    def _validate_host(cls, host: str) -> str:
        if not _is_host_name_or_ip_address(host):
            raise PydanticCustomError("host", "write only a host name or an IP address; the port goes into SMTP_PORT")
        return host

    @field_validator("sender")
    @classmethod
    def _validate_sender(cls, sender: str) -> str:
        if not _is_single_email_address(sender):
            raise PydanticCustomError("sender", "write one e-mail address without a name, such as grants@example.kz")
        return sender

    @field_validator("ca")
    @classmethod
    def _validate_ca_certificate_file(cls, file: Path | None) -> Path | None:
        try:
            if file:
                ssl.create_default_context(cafile=file)
        except ssl.SSLError:
            raise PydanticCustomError("ca", "the file holds no certificate in PEM format") from None
        except OSError:
            raise PydanticCustomError("ca", "this user may not read the file") from None
        return file

    @field_validator("user", "password")
    @classmethod
    def _validate_smtp_credential(cls, text: str) -> str:
        if INVALID_CREDENTIAL_CHARACTER_PATTERN.search(text):
            raise PydanticCustomError("credential", "write it in UTF-8, without a NUL character")
        return text

    @property
    def needs_starttls(self) -> bool:
        """Only a relay on this machine that takes no password may be used unencrypted."""
        return not self.tls and bool(is_other_machine(self.host) or self.user or self.ca)

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> MailSettings | None:
        """Read SMTP_HOST, SMTP_PORT, SMTP_SENDER and so on. Return None, which disables e-mail, if SMTP_HOST is not
        set.

        The password may instead be in the file `smtp-password` in the folder SECRETS. Raises ConfigurationError.
        """
        if not environment.get("SMTP_HOST"):
            return None
        return load_settings(cls, environment, "SMTP_", password=_read_password_file(environment, "smtp-password"))


def check_mail_settings(environment: Mapping[str, str] = os.environ) -> MailSettings | None:
    """Return the settings, or raise ConfigurationError if e-mail is enabled but could never be sent.

    Call this only in a process that sends e-mail, because other processes are not given the SMTP password.
    """
    settings = MailSettings.from_environment(environment)
    if settings and settings.user and not settings.password:
        raise ConfigurationError(
            "SMTP_USER needs a password: in SMTP_PASSWORD for `reglament run`, or else in the secret smtp-password"
        )
    return settings


class SmsSettings(BaseModel):
    """The Kannel gateway that SMS are sent through. `report_address` is where it reaches Reglament."""

    model_config = ConfigDict(frozen=True, hide_input_in_errors=True, validate_default=True)

    url: str
    user: str = "reglament"
    password: str = Field("", repr=False)
    sender: str = ""
    report_address: str = ""
    daily_limit: int = Field(1000, gt=0)

    @field_validator("url")
    @classmethod
    def _validate_url(cls, url: str) -> str:
        if not _is_plain_url(url):
            raise PydanticCustomError("url", "write it as http://127.0.0.1:13013/cgi-bin/sendsms, without a login")
        return url

    @field_validator("user", "password")
    @classmethod
    def _validate_credential(cls, text: str) -> str:
        if not VISIBLE_ASCII_PATTERN.fullmatch(text):
            raise PydanticCustomError("credential", "use only Latin letters, digits and punctuation")
        return text

    @field_validator("sender")
    @classmethod
    def _validate_sender(cls, sender: str) -> str:
        if not SMS_SENDER_PATTERN.fullmatch(sender):
            hint = "write the name that your provider registered (up to 11 Latin letters or digits), or a number"
            raise PydanticCustomError("sender", hint)
        return sender

    @field_validator("report_address")
    @classmethod
    def _validate_report_address(cls, address: str) -> str:
        address = address.strip().rstrip("/")
        if not (_is_plain_url(address) and PUBLIC_URL_PATTERN.fullmatch(address)):
            hint = "write where the gateway reaches Reglament, such as http://127.0.0.1:8000; the default is ADDRESS"
            raise PydanticCustomError("address", hint)
        return address

    @field_validator("url", "report_address")
    @classmethod
    def _require_tls_between_machines(cls, url: str) -> str:
        if is_unprotected_url(url):
            raise PydanticCustomError("tls", "write https://, because only this machine may be reached unencrypted")
        return url

    @classmethod
    def from_environment(cls, environment: Mapping[str, str] = os.environ) -> SmsSettings | None:
        """Read SMS_URL, SMS_SENDER and so on. Return None, which disables SMS, if SMS_URL is not set.

        The password may instead be in the file `sms-password` in the folder SECRETS. Raises ConfigurationError.
        """
        if not environment.get("SMS_URL"):
            return None
        password = _read_password_file(environment, "sms-password")
        return load_settings(cls, environment, "SMS_", password=password, report_address=environment.get("ADDRESS", ""))


def check_sms_settings(environment: Mapping[str, str] = os.environ) -> SmsSettings | None:
    """Return the settings of a process that sends SMS, and so needs the password. Raises ConfigurationError."""
    settings = SmsSettings.from_environment(environment)
    if settings and not settings.password:
        raise ConfigurationError(
            "SMS_URL needs a password: in SMS_PASSWORD for `reglament run`, or else in the secret sms-password"
        )
    return settings


def _is_plain_url(url: str) -> bool:
    """Return True for an ASCII URL without a login, a query or a percent sign, which Kannel would expand."""
    return is_http_url(url) and bool(VISIBLE_ASCII_PATTERN.fullmatch(url)) and set(url).isdisjoint("@?#%")


def _read_password_file(environment: Mapping[str, str], name: str) -> str:
    file = Path(environment.get("SECRETS", "")) / name
    try:
        return file.read_text("utf-8-sig").strip() if "SECRETS" in environment and is_present(file) else ""
    except UnicodeError:
        raise ConfigurationError(f"{file}: save the password in UTF-8") from None
    except OSError as error:
        raise ConfigurationError(f"{file}: {error.strerror}") from None


def _is_host_name_or_ip_address(host: str) -> bool:
    try:
        return bool(HOST_NAME_PATTERN.fullmatch(host.encode("idna")) or ip_address(host))
    except ValueError:
        return False


def _is_single_email_address(text: str) -> bool:
    """Return True if the text is exactly one e-mail address without a name. It is parsed in the same way as a From header."""
    try:
        [address] = HeaderRegistry()("from", text).addresses  # type: ignore[attr-defined]
        text.encode()
    except ValueError, IndexError, AttributeError, MessageError:
        return False
    is_bare = text.strip("<>") == address.addr_spec
    return (
        is_bare
        and bool(address.username)
        and _is_host_name_or_ip_address(address.domain.strip("[]").removeprefix("IPv6:"))
    )
