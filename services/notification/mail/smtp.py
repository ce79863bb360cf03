"""Sends one e-mail by SMTP. Blocking calls run in a thread, so the event loop never waits."""

import asyncio
import hmac
import re
import smtplib
import ssl
import weakref
from base64 import b64decode, b64encode
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from email.header import Header
from email.headerregistry import BaseHeader, HeaderRegistry, UniqueUnstructuredHeader
from email.message import EmailMessage
from email.policy import EmailPolicy, Policy
from email.utils import formatdate
from uuid import UUID

from services.notification.settings import MailSettings
from shared.tls import allow_self_made_certificate_authority

SMTP_REPLY_TIMEOUT_SECONDS = 30.0
SMTP_DATA_TIMEOUT_SECONDS = 600.0
"""How long to wait for the SMTP server's reply after sending the e-mail's content.

Servers scan the content before they reply (RFC 5321, 4.5.3.2.6).
"""

SMTP_LOGGED_IN_CODE = 235
SMTP_CHALLENGE_CODE = 334
SMTP_PERMANENT_FAILURE_CODES = range(500, 600)
SMTP_CONFIGURATION_ERROR_PATTERN = re.compile(rb"\b5\.7\.\d|^(?!5\.\d+\.\d+ ).*relay", re.IGNORECASE | re.DOTALL)
"""Matches SMTP replies that deny permission (RFC 3463, 3.8) or relaying. An operator can fix these, so the e-mail is
retried.

The word "relay" is ignored if the reply has another enhanced status code. For example, Postfix reports an unknown user
with the words "in relay recipient table".
"""


class _SubjectHeader(UniqueUnstructuredHeader, BaseHeader):  # type: ignore[misc]  # HeaderRegistry combines the classes the same way
    """A Subject header that keeps spaces inside encoded words when folded.

    Python's own folding puts some spaces between encoded words, where mail clients drop them.
    """

    def fold(self, *, policy: Policy) -> str:
        charset = "us-ascii" if str(self).isascii() else "utf-8"
        folded = Header(str(self), charset, header_name=self.name).encode(linesep=policy.linesep)
        return f"{self.name}: {folded}{policy.linesep}"


_EMAIL_HEADER_REGISTRY = HeaderRegistry()
_EMAIL_HEADER_REGISTRY.map_to_type("subject", _SubjectHeader)
EMAIL_POLICY = EmailPolicy(header_factory=_EMAIL_HEADER_REGISTRY)


class MailServerUnavailable(Exception):
    """The mail server cannot be reached or rejects the login. The failure is not specific to any e-mail."""


@dataclass(frozen=True)
class EmailSendFailed(Exception):
    """The server did not accept an e-mail. `reason` is a code without personal data. If `permanent`, do not retry."""

    reason: str
    permanent: bool


def compose_email(
    settings: MailSettings, message_id: UUID, to: str, title: str, text: str, language: str
) -> EmailMessage:
    """Build an e-mail. Its Message-ID is derived from `message_id`, so it is the same on every attempt."""
    mail = EmailMessage(EMAIL_POLICY)
    sender = _encode_address_domain(settings.sender)
    mail["From"], mail["To"], mail["Subject"] = sender, _encode_address_domain(to), title
    mail["Message-ID"] = f"<{message_id}@{sender.rpartition('@')[2]}>"
    mail["Date"], mail["Auto-Submitted"] = formatdate(localtime=False), "auto-generated"
    mail.set_content(text)
    mail["Content-Language"] = language  # Set this after set_content, which clears all Content-* headers.
    return mail


def _encode_address_domain(address: str) -> str:
    """Encode the address's domain with IDNA, which all servers accept: `пошта.қаз` becomes
    `xn--80a1acn3a.xn--80ao21a`.
    """
    name, _, domain = address.rpartition("@")
    with suppress(UnicodeError):  # The domain is invalid; leave it unchanged.
        domain = domain.encode("idna").decode()
    return f"{name}@{domain}"


class SmtpConnection:
    """A connection to the mail server, used for one e-mail."""

    def __init__(self, connection: smtplib.SMTP) -> None:
        self._connection = connection
        # A caller that is cancelled while the thread connects never gets this object, so nobody else would close it.
        weakref.finalize(self, connection.close)

    @classmethod
    async def connect(cls, settings: MailSettings) -> SmtpConnection:
        """Connect and log in to the mail server. Raise MailServerUnavailable on failure."""
        try:
            return await asyncio.to_thread(lambda: cls(_open_connection(settings)))
        except (smtplib.SMTPException, OSError) as error:
            raise MailServerUnavailable(type(error).__name__) from None

    async def send_email(self, mail: EmailMessage) -> None:
        """Send the e-mail. Raise EmailSendFailed if the server does not accept it."""
        try:
            await asyncio.to_thread(self._connection.send_message, mail, to_addrs=[str(mail["To"])])
        except smtplib.SMTPRecipientsRefused as refused:
            [(code, reply)] = refused.recipients.values()
            raise EmailSendFailed(f"recipient-refused-{code}", _is_permanent_failure(code, reply)) from None
        except smtplib.SMTPDataError as refused:
            permanent = _is_permanent_failure(refused.smtp_code, refused.smtp_error)
            raise EmailSendFailed(f"refused-{refused.smtp_code}", permanent) from None
        except (
            smtplib.SMTPResponseException
        ) as refused:  # Not about this e-mail: for example, the sender address or a rate limit.
            raise EmailSendFailed(f"refused-{refused.smtp_code}", permanent=False) from None
        except smtplib.SMTPNotSupportedError:  # The server does not accept non-ASCII characters before the @.
            raise EmailSendFailed("address-not-supported", permanent=not str(mail["To"]).isascii()) from None
        except (smtplib.SMTPException, OSError) as error:
            raise EmailSendFailed(type(error).__name__, permanent=False) from None

    async def close(self) -> None:
        """Close the connection and ignore errors. An e-mail that the server accepted stays accepted."""
        await asyncio.to_thread(_quit_smtp_session, self._connection)


def _is_permanent_failure(code: int, reply: bytes | str) -> bool:
    """Return True if the reply means that the server will never accept this e-mail or its recipient."""
    return code in SMTP_PERMANENT_FAILURE_CODES and not SMTP_CONFIGURATION_ERROR_PATTERN.search(
        reply if isinstance(reply, bytes) else reply.encode()
    )


def _create_tls_context(settings: MailSettings) -> ssl.SSLContext:
    return allow_self_made_certificate_authority(ssl.create_default_context(cafile=settings.ca))


def _open_connection(settings: MailSettings) -> smtplib.SMTP:
    connection = (
        smtplib.SMTP_SSL(
            settings.host, settings.port, timeout=SMTP_REPLY_TIMEOUT_SECONDS, context=_create_tls_context(settings)
        )
        if settings.tls
        else smtplib.SMTP(settings.host, settings.port, timeout=SMTP_REPLY_TIMEOUT_SECONDS)
    )
    try:
        if settings.needs_starttls:
            connection.starttls(context=_create_tls_context(settings))
        connection.ehlo_or_helo_if_needed()
        if settings.user:
            _log_in(connection, settings.user, settings.password)
    except BaseException:
        connection.close()
        raise
    _set_socket_timeout(connection, SMTP_DATA_TIMEOUT_SECONDS)
    return connection


def _log_in(connection: smtplib.SMTP, user: str, password: str) -> None:
    """Log in. A name or password that is not ASCII is sent as UTF-8 (RFC 4616), which smtplib cannot do."""
    if (user + password).isascii():
        connection.login(user, password)
        return
    name, secret = user.encode(), password.encode()
    answers_by_mechanism: dict[str, list[Callable[[bytes], bytes]]] = {
        "PLAIN": [lambda _: b"\0" + name + b"\0" + secret],
        "LOGIN": [lambda _: name, lambda _: secret],
        "CRAM-MD5": [lambda challenge: name + b" " + hmac.digest(secret, b64decode(challenge), "md5").hex().encode()],
    }
    offered = connection.esmtp_features.get("auth", "").upper().split()
    if (mechanism := next((m for m in answers_by_mechanism if m in offered), None)) is None:
        raise smtplib.SMTPNotSupportedError
    code, reply = connection.docmd("AUTH", mechanism)
    for answer in answers_by_mechanism[mechanism]:
        if code == SMTP_CHALLENGE_CODE:
            code, reply = connection.docmd(b64encode(answer(reply)).decode())
    if code != SMTP_LOGGED_IN_CODE:
        raise smtplib.SMTPAuthenticationError(code, reply)


def _quit_smtp_session(connection: smtplib.SMTP) -> None:
    _set_socket_timeout(connection, SMTP_REPLY_TIMEOUT_SECONDS)
    with suppress(smtplib.SMTPException, OSError):
        connection.quit()
    connection.close()


def _set_socket_timeout(connection: smtplib.SMTP, seconds: float) -> None:
    if connection.sock:
        connection.sock.settimeout(seconds)
