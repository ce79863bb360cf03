"""Collects what an example case's applicant is sent: papers, letters to hand over, e-mails and SMS."""

from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

import pytest

from reglament.client.papers import SERVICES
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction
from services.notification.cabinet.messages import build_applicant_messages
from services.notification.delivery.papers import find_paper_url
from services.notification.mail.deliver import send_pending_mail
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.mail.pending import PendingMail
from services.notification.mail.projections import build_pending_mail_rows
from services.notification.settings import MailSettings
from services.notification.sms.texts import compose_sms_text
from services.notification.tracking.notices import list_notices
from shared.case.case import Case
from shared.case.projections import load_projection_context
from shared.kernel.node import ServiceNode
from tests.documents.pdf_text import extract_typst_text
from tests.journeys.installation import Installation
from tests.journeys.paper_faults import Sent
from tests.notification.fake_smtp import FakeSmtpServer


class Contact(NamedTuple):
    address: str
    language: str


@dataclass
class Correspondence:
    """Reads everything new after each action of the driver, so as it is on the day that it arrives.

    With `smtp`, it also lets the service send the case's pending e-mails to that server.
    """

    installation: Installation
    driver: ExampleCaseDriver
    monkeypatch: pytest.MonkeyPatch
    smtp: FakeSmtpServer | None = None
    sent: dict[tuple[str, str], Sent] = field(default_factory=dict)

    def __post_init__(self) -> None:
        perform = self.driver.perform_action

        async def perform_and_read(act: ScriptedCaseAction) -> dict[str, Any]:
            state = await perform(act)
            if state.get("id"):  # The registration may have been refused.
                await self._read_news()
            return state

        self.monkeypatch.setattr(self.driver, "perform_action", perform_and_read)

    async def _read_news(self) -> None:
        case = await self.installation.load_case("notification", self.driver.application)
        known = len(self.sent)
        for message in build_applicant_messages(case):
            if ("message", message["id"]) not in self.sent:
                await self._read_message(case, message)
        if len(self.sent) > known:
            await self._read_papers(case)
        if self.smtp:
            await self._send_emails(self.smtp)

    def list_received_templates(self) -> list[str]:
        """Return the template of each e-mail that the mail server has accepted."""
        assert self.smtp
        return [self.sent["message", mail["Message-ID"][1:].partition("@")[0]].kind for mail in self.smtp.accepted]

    async def _send_emails(self, smtp: FakeSmtpServer) -> None:
        node, settings = self.installation.system.nodes["notification"], MailSettings(host="127.0.0.1", port=smtp.port)
        while True:
            await self.installation.wait_until_consistent(self.driver.application)
            if not await send_pending_mail(node, settings, [self._iter_pending_mail], datetime.now(UTC)):
                return

    async def _iter_pending_mail(self, node: ServiceNode, _: datetime) -> AsyncIterator[PendingMail]:
        """An installation without a mail server keeps no read model of e-mails, so this folds the one case."""
        subject = self.driver.application
        events = await (await node.begin_unit_of_work()).load_events(subject)
        context = await load_projection_context(node.store, node.vault, events)
        for row in build_pending_mail_rows(subject, events, context):
            message = UUID(row["message"])
            yield PendingMail(
                message, subject, partial(compose_email_to_applicant, application=subject, message=message)
            )

    async def _read_message(self, case: Case, message: dict[str, Any]) -> None:
        work = await self.installation.system.nodes["notification"].begin_unit_of_work()
        emails, sms = [], []
        for language in ("kk", "ru"):

            async def load_contact(*_: object, language: str = language) -> Contact:
                return Contact("applicant@example.kz", language)

            with self.monkeypatch.context() as patch:
                patch.setattr("services.notification.mail.notices.load_applicant_contact", load_contact)
                patch.setattr("services.notification.sms.texts.load_applicant_contact", load_contact)
                mail = await compose_email_to_applicant(
                    work, MailSettings(host="localhost"), case.subject, UUID(message["id"])
                )
                sms.append(await compose_sms_text(work, case, message))
            assert mail
            emails.append(f"{mail['Subject']}\n{mail.get_content()}")
        self.sent["message", message["id"]] = Sent("message", message["template"], "\n".join(emails))
        if all(sms):
            self.sent["sms", message["id"]] = Sent("sms", message["template"], "\n".join(map(str, sms)))

    async def _read_papers(self, case: Case) -> None:
        applicant, clerk = await self.driver.get_applicant_client(), await self.driver.stage.get_client("clerk")
        for service in SERVICES:
            base = "cabinet" if service == "notification" else service
            for paper in await applicant.get(f"/api/{base}/v1/applications/{case.subject}/papers"):
                if ("paper", paper["href"]) not in self.sent:
                    _, pdf = await applicant.file(paper["href"])
                    if pdf.startswith(b"%PDF"):
                        self.sent["paper", paper["href"]] = Sent("paper", paper["kind"], extract_typst_text(pdf))
        for notice in list_notices(case):
            href = find_paper_url(case, notice)
            if href.endswith("/letter") and ("letter", href) not in self.sent:
                _, pdf = await clerk.file(href)
                self.sent["letter", href] = Sent("letter", notice.message["template"], extract_typst_text(pdf))
