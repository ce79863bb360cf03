"""Logging in to a mail server with its own certificate authority, and settings that are refused at the start."""

import asyncio
import hmac
from base64 import b64decode, b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

import pytest

from services.notification.mail.smtp import MailServerUnavailable, SmtpConnection
from services.notification.settings import MailSettings, check_mail_settings
from shared.environment import ConfigurationError
from tests.support.home_made_ca import HOST, create_home_made_ca

USER, PASSWORD = "кеңсе", "Құпия сөз 1"
DIALOGUE_BY_MECHANISM = {
    "PLAIN": [(b"", f"\0{USER}\0{PASSWORD}")],
    "LOGIN": [(b"Username:", USER), (b"Password:", PASSWORD)],
    "CRAM-MD5": [(b"<1@mail>", f"{USER} {hmac.digest(PASSWORD.encode(), b'<1@mail>', 'md5').hex()}")],
}
"""The server's challenges and the right answers."""


async def serve_login(mechanism: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    writer.write(b"220 ready\r\n")
    await reader.readline()
    writer.write(f"250-hello\r\n250 AUTH GSSAPI {mechanism}\r\n".encode())
    is_right = await reader.readline() == f"AUTH {mechanism}\r\n".encode()
    for challenge, answer in DIALOGUE_BY_MECHANISM.get(mechanism, ()):
        writer.write(b"334 " + b64encode(challenge) + b"\r\n")
        is_right &= b64decode(await reader.readline()) == answer.encode()
    writer.write(b"235 welcome\r\n221 bye\r\n" if is_right else b"535 5.7.8 wrong\r\n")
    await reader.readline()
    writer.close()


@asynccontextmanager
async def run_mail_server(folder: Path, mechanism: str) -> AsyncIterator[MailSettings]:
    tls = create_home_made_ca(folder)
    async with await asyncio.start_server(partial(serve_login, mechanism), HOST, ssl=tls) as server:
        port = server.sockets[0].getsockname()[1]
        yield MailSettings(host=HOST, port=port, tls=True, ca=folder / "ca.pem", user=USER, password=PASSWORD)


@pytest.mark.parametrize("mechanism", DIALOGUE_BY_MECHANISM)
async def test_name_and_password_are_sent_as_utf8(tmp_path: Path, mechanism: str) -> None:
    async with run_mail_server(tmp_path, mechanism) as settings:
        await (await SmtpConnection.connect(settings)).close()


@pytest.mark.parametrize(
    ("mechanism", "changes", "reason"),
    [
        ("PLAIN", {"password": "басқа"}, "SMTPAuthenticationError"),
        ("PLAIN", {"ca": None}, "SSLCertVerificationError"),
        ("NTLM", {}, "SMTPNotSupportedError"),
    ],
)
async def test_failed_login_names_its_reason(
    tmp_path: Path, mechanism: str, changes: dict[str, object], reason: str
) -> None:
    async with run_mail_server(tmp_path, mechanism) as settings:
        with pytest.raises(MailServerUnavailable, match=reason):
            await SmtpConnection.connect(settings.model_copy(update=changes))


@pytest.mark.parametrize(
    ("variables", "message"),
    [
        *(({"SMTP_HOST": host}, "SMTP_HOST: ") for host in ("mail:587", "smtp://mail", "mail ", "mail..kz", "\udcff")),
        *(
            ({"SMTP_SENDER": sender}, "SMTP_SENDER: ")
            for sender in ("grants", "a@", "a@b..kz", "a,b@c.kz", "a@b.kz;", "Гранты <a@b.kz>", "a@[", "\udcff@b.kz")
        ),
        ({"SMTP_CA": "no-such.pem"}, "SMTP_CA: there is no such file"),
        ({"SMTP_CA": __file__}, "SMTP_CA: .* PEM"),
        ({"SMTP_USER": "grants"}, "needs a password"),
        ({"SMTP_USER": "grants", "SMTP_PASSWORD": "\udcef\udce0"}, "SMTP_PASSWORD: .*UTF-8"),
    ],
)
def test_setting_that_cannot_work_is_refused(variables: dict[str, str], message: str) -> None:
    with pytest.raises(ConfigurationError, match=message):
        check_mail_settings({"SMTP_HOST": "mail", "SMTP_TLS": "1", **variables})


@pytest.mark.parametrize("host", ["mail_1.example.kz.", "пошта.қаз", "10.0.0.5", "::1"])
@pytest.mark.parametrize("sender", ["no-reply+grants@localhost", "кеңсе@пошта.қаз", "<a@b.kz>", "a@[10.0.0.5]"])
def test_unusual_setting_that_can_work_is_accepted(host: str, sender: str) -> None:
    check_mail_settings({"SMTP_HOST": host, "SMTP_SENDER": sender})


def test_authority_makes_a_local_server_use_tls(tmp_path: Path) -> None:
    create_home_made_ca(tmp_path)
    assert check_mail_settings({"SMTP_HOST": "127.0.0.1", "SMTP_CA": str(tmp_path / "ca.pem")}).needs_starttls


def test_password_file_in_another_encoding_is_refused(tmp_path: Path) -> None:
    (tmp_path / "smtp-password").write_text("пароль", "cp1251")
    with pytest.raises(ConfigurationError, match="UTF-8"):
        check_mail_settings({"SMTP_HOST": "mail", "SECRETS": str(tmp_path)})


def test_unreadable_folder_of_secrets_does_not_mean_no_password(tmp_path: Path) -> None:
    (folder := tmp_path / "loop").symlink_to("loop")
    with pytest.raises(ConfigurationError, match="smtp-password: Too many levels"):
        check_mail_settings({"SMTP_HOST": "mail", "SECRETS": str(folder)})
