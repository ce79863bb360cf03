"""Collects what an example case's applicant is sent: papers, letters to hand over, e-mails and SMS."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple
from uuid import UUID

import pytest

from reglament.client.papers import SERVICES
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction
from services.notification.cabinet.messages import build_applicant_messages
from services.notification.delivery.papers import find_paper_url
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.mail.selection import is_emailed
from services.notification.settings import MailSettings
from services.notification.sms.texts import compose_sms_text
from services.notification.tracking.notices import list_notices
from shared.case.case import Case
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.journeys.paper_faults import Sent


class Contact(NamedTuple):
    address: str
    language: str


@dataclass
class Correspondence:
    """Reads everything new after each action of the driver, so as it is on the day that it arrives."""

    installation: Installation
    driver: ExampleCaseDriver
    monkeypatch: pytest.MonkeyPatch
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
        way = "email" if is_emailed(case, message) else "cabinet"
        self.sent["message", message["id"]] = Sent(way, message["template"], "\n".join(emails))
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
                        self.sent["paper", paper["href"]] = Sent("paper", paper["kind"], extract_pdf_text(pdf))
        for notice in list_notices(case):
            href = find_paper_url(case, notice)
            if href.endswith("/letter") and ("letter", href) not in self.sent:
                _, pdf = await clerk.file(href)
                self.sent["letter", href] = Sent("letter", notice.message["template"], extract_pdf_text(pdf))
