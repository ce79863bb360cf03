"""Sending one e-mail by SMTP: a thread a time, so that the loop never waits."""

import asyncio
import re
import smtplib
import ssl
from contextlib import suppress
from dataclasses import dataclass
from email.header import Header
from email.headerregistry import BaseHeader, HeaderRegistry, UniqueUnstructuredHeader
from email.message import EmailMessage
from email.policy import EmailPolicy, Policy
from email.utils import formatdate
from uuid import UUID

from services.notification.settings import MailSettings
from shared.tls import allow_home_made_ca

SECONDS, TAKING = 30.0, 600.0
"""How long each answer may take; and the one to the mail itself, which servers look through first (RFC 5321, 4.5.3.2.6)."""
FOR_GOOD = range(500, 600)
OURS = re.compile(rb"\b5\.7\.\d|^(?!5\.\d+\.\d+ ).*relay", re.IGNORECASE | re.DOTALL)
"""A refusal for want of a permission (RFC 3463, 3.8), or to pass mail on at all: what is set wrong there will be set right. Where
such a code says something else, it counts: Postfix knows nobody "in relay recipient table"."""


class _Subject(UniqueUnstructuredHeader, BaseHeader):  # type: ignore[misc]  # as the registry itself joins them
    """Folded with each blank inside a coded word: Python's own folding leaves some between two, where readers drop them."""

    def fold(self, *, policy: Policy) -> str:
        charset = "us-ascii" if str(self).isascii() else "utf-8"
        folded = Header(str(self), charset, header_name=self.name).encode(linesep=policy.linesep)
        return f"{self.name}: {folded}{policy.linesep}"


_HEADERS = HeaderRegistry()
_HEADERS.map_to_type("subject", _Subject)
POLICY = EmailPolicy(header_factory=_HEADERS)


class NoServer(Exception):
    """The mail server can't be reached, or doesn't let us in: no mail's fault."""


@dataclass(frozen=True)
class NotSent(Exception):
    """`reason`: a code that names nobody; `for_good`: the server won't take it later either."""

    reason: str
    for_good: bool


def compose(settings: MailSettings, message: UUID, to: str, title: str, text: str, language: str) -> EmailMessage:
    """The same message has the same Message-ID however often it is sent."""
    mail = EmailMessage(POLICY)
    sender = _in_ascii(settings.sender)
    mail["From"], mail["To"], mail["Subject"] = sender, _in_ascii(to), title
    mail["Message-ID"] = f"<{message}@{sender.rpartition('@')[2]}>"
    mail["Date"], mail["Auto-Submitted"] = formatdate(localtime=False), "auto-generated"
    mail.set_content(text)
    mail["Content-Language"] = language  # of the content, which drops what was said of another one
    return mail


def _in_ascii(address: str) -> str:
    """The address with its domain as every mail server takes it: `пошта.қаз` is written `xn--80a1acn3a.xn--80ao21a`."""
    name, _, domain = address.rpartition("@")
    with suppress(UnicodeError):  # no domain that there can be
        domain = domain.encode("idna").decode()
    return f"{name}@{domain}"


class Server:
    """A connection to the mail server, for one mail."""

    def __init__(self, connection: smtplib.SMTP) -> None:
        self._connection = connection

    @classmethod
    async def greeted(cls, settings: MailSettings) -> "Server":
        """Raises NoServer."""
        try:
            return cls(await asyncio.to_thread(_connected, settings))
        except (smtplib.SMTPException, OSError) as trouble:
            raise NoServer(type(trouble).__name__) from None

    async def take(self, mail: EmailMessage) -> None:
        """Raises NotSent."""
        try:
            await asyncio.to_thread(self._connection.send_message, mail, to_addrs=[str(mail["To"])])
        except smtplib.SMTPRecipientsRefused as refused:
            [(code, why)] = refused.recipients.values()
            raise NotSent(f"recipient-refused-{code}", _for_good(code, why)) from None
        except smtplib.SMTPDataError as refused:
            for_good = _for_good(refused.smtp_code, refused.smtp_error)
            raise NotSent(f"refused-{refused.smtp_code}", for_good) from None
        except smtplib.SMTPResponseException as refused:  # us, not this mail: our address, too many at once
            raise NotSent(f"refused-{refused.smtp_code}", for_good=False) from None
        except smtplib.SMTPNotSupportedError:  # letters that this server takes in no name before the @
            raise NotSent("address-not-supported", for_good=not str(mail["To"]).isascii()) from None
        except (smtplib.SMTPException, OSError) as trouble:
            raise NotSent(type(trouble).__name__, for_good=False) from None

    async def leave(self) -> None:
        """Whatever the server answers: what it took, it has taken."""
        await asyncio.to_thread(_quit, self._connection)


def _for_good(code: int, why: bytes | str) -> bool:
    """Whether it is this mail or its recipient that the server will never take."""
    return code in FOR_GOOD and not OURS.search(why if isinstance(why, bytes) else why.encode())


def _connected(settings: MailSettings) -> smtplib.SMTP:
    secured = allow_home_made_ca(ssl.create_default_context())
    connection = (
        smtplib.SMTP_SSL(settings.host, settings.port, timeout=SECONDS, context=secured)
        if settings.tls
        else smtplib.SMTP(settings.host, settings.port, timeout=SECONDS)
    )
    try:
        if settings.starttls:
            connection.starttls(context=secured)
        connection.ehlo_or_helo_if_needed()
        if settings.user:
            connection.login(settings.user, settings.password)
    except BaseException:
        connection.close()
        raise
    _patient(connection, TAKING)
    return connection


def _quit(connection: smtplib.SMTP) -> None:
    _patient(connection, SECONDS)
    with suppress(smtplib.SMTPException, OSError):
        connection.quit()
    connection.close()


def _patient(connection: smtplib.SMTP, seconds: float) -> None:
    if connection.sock:
        connection.sock.settimeout(seconds)
