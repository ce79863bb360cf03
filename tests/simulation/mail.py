"""A mail server without a socket, to which the product's own mail loop sends the applicants' messages."""

from contextlib import suppress
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from email.message import EmailMessage
from smtplib import SMTPRecipientsRefused
from unittest.mock import Mock, patch

from services.notification.mail.deliver import send_pending_mail
from services.notification.mail.notices import iter_pending_mail
from services.notification.mail.smtp import MailServerUnavailable
from services.notification.settings import MailSettings
from tests.simulation.world import World

WORKING_ADDRESS = "aliya@example.kz"
UNKNOWN_ADDRESS = "nobody@example.kz"


@dataclass
class MailServer:
    """`state` is `accepts`, `refuses` or `away`. Until a move sets it, the mail loop does not run.

    `accepted` has the day on which each message was accepted, by its id, and `texts` what they said. `just_accepted`
    has the ids of those that were accepted after the latest move.
    """

    world: World
    state: str = ""
    accepted: dict[str, date] = field(default_factory=dict)
    just_accepted: set[str] = field(default_factory=set)
    texts: list[str] = field(default_factory=list)

    async def run_mail_loop(self) -> None:
        system, accepted_before = self.world.office.system, set(self.accepted)
        self.just_accepted = set()
        if not (self.state and system.is_settled):
            return
        settings = MailSettings.from_environment()
        with patch("services.notification.mail.smtp._open_connection", self._connect), suppress(MailServerUnavailable):
            await send_pending_mail(system.nodes["notification"], settings, [iter_pending_mail], datetime.now(UTC))
        self.just_accepted = self.accepted.keys() - accepted_before
        await system.settle()

    def _connect(self, _: MailSettings) -> Mock:
        if self.state == "away":
            raise ConnectionRefusedError
        return Mock(send_message=self._receive)

    def _receive(self, mail: EmailMessage, to_addrs: list[str]) -> None:
        if self.state == "refuses" or to_addrs != [WORKING_ADDRESS]:
            raise SMTPRecipientsRefused({to_addrs[0]: (550, b"5.1.1 Unknown user")})
        self.texts.append(mail.get_body(["plain"]).get_content())
        self.accepted.setdefault(mail["Message-ID"].strip("<").partition("@")[0], self.world.today)
