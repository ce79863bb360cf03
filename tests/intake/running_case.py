"""Drives one case in intake, and gives it the events that commission and notification would send."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

from reglament.client.client import Client
from shared.case.case import Case
from shared.case.disputes.hearing_guard import build_intended_refusal_event
from shared.case.events import CaseEvent
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.common import CaseFact
from shared.contracts.delivery import NoticeHandedOver
from shared.contracts.notification import ApplicantNotified
from shared.contracts.personal import Personal
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import Role
from shared.kernel.store.event_store import NewEventRow
from shared.procedure.editions import PublishedEdition
from shared.transport.inbox_insert import insert_events_from_other_services
from tests.intake.agencies.registers import read_case
from tests.intake.intake_client import PREFIX, IntakeClient, applicant_body, package_body
from tests.notification.cabinet_state import render_cabinet_state
from tests.support.law_today import local_time

Json = dict[str, Any]
CITIZENS_PACKAGE = {
    "applicant": applicant_body(kind="citizen"),
    "project": {"title": "Үйдегі өрттің зардабы"},
    "documents": [{"code": "identity", "sheets": 1, "compared": True}],
}


@dataclass
class RunningCase:
    """A registered case with the clients of its applicant and officials. All times are local."""

    counter: IntakeClient
    id: str
    account: UUID
    provider: str
    _is_holding_back: bool = False
    _held_back: list[tuple[NewEventRow, CaseFact]] = field(default_factory=list)

    @classmethod
    async def register(
        cls, counter: IntakeClient, published: PublishedEdition, at: str = "2026-03-02 10:10", **package: Any
    ) -> RunningCase:
        counter.node.clock.at = local_time(at)  # type: ignore[attr-defined]
        body = package_body(procedure=published.edition.code, receipt=local_time(at).isoformat(), **package)
        response = await counter.post("/applications", body, provider=published.edition.procedure.provider.code)
        assert response.status_code == 201, response.text
        return await cls.open(counter, response.json()["id"])

    @classmethod
    async def open(cls, counter: IntakeClient, application: str) -> RunningCase:
        registered = (await read_case(counter, application)).registered
        return cls(counter, application, registered.applicant.account, registered.provider)

    @property
    def path(self) -> str:
        return f"{PREFIX}/applications/{self.id}"

    @property
    def applicant(self) -> Client:
        return self.counter.make_client(Role.APPLICANT, None, self.account)

    @property
    def clerk(self) -> Client:
        return self.counter.make_client(Role.CHANCELLERY, self.provider)

    @property
    def executor(self) -> Client:
        return self.counter.make_client(Role.EXECUTOR, self.provider)

    @property
    def head(self) -> Client:
        return self.counter.make_client(Role.HEAD, self.provider)

    def move_clock(self, moment: str) -> None:
        self.counter.node.clock.at = local_time(moment)  # type: ignore[attr-defined]

    async def load(self) -> Case:
        """Return the case as the other services know it, which includes the events that are held back."""
        case = await read_case(self.counter, self.id)
        held = (CaseEvent(row.id, row.source_service, row.version, row.type, body) for row, body in self._held_back)
        return case.copy_with_events([*case.events.values(), *held])

    async def read_cabinet(self) -> Json:
        return await render_cabinet_state(self.counter.node, self.id)

    async def upload_scan(self) -> str:
        files = {"file": ("scan.pdf", make_sample_scan_pdf("a letter"), "application/pdf")}
        return str((await self.clerk.command(f"{self.path}/documents", files=files))["id"])

    async def cancel_refusal(self, at: str) -> RunningCase:
        """Cancel the refusal unasked, and return the successor."""
        self.move_clock(at)
        cancelled = await self.head.command(f"{self.path}/cancellation", {"reason": "Табыс екі рет есептелген."})
        return await self.open(self.counter, cancelled["id"])

    # -- events from other services

    async def receive_announcement(self, at: str, ground: str) -> None:
        case = _view_as("commission", await self.load())
        await self.receive(
            "commission", build_intended_refusal_event(case, "determine", ground, "Себебі", local_time(at))
        )

    async def receive_decision(
        self, at: str, *, gives: Giving | None = None, ground: str | None = None, **fields: Any
    ) -> None:
        """Deliver the head's grant of `gives`, or the refusal on `ground`."""
        case, outcome = await self.load(), "refused" if ground else "granted"
        step = _view_as("commission", case).build_step_completion_data("determine", at=local_time(at), outcome=outcome)
        decision = ApplicationDetermined(
            happened_at=local_time(at),
            step=step,
            gives=gives,
            ground=ground,
            reasons=Personal(person=case.person, text="Себебі"),
            explains_complaint=True,
            **fields,
        )
        await self.receive("commission", decision)

    async def receive_notice(self, at: str, template: str) -> None:
        """Deliver the notice that is due. `template` is the kind and the outcome of the step that it reports."""
        case = _view_as("notification", await self.load())
        [code] = [opened.step.code for opened in case.progress.open_steps if opened.step.kind == "notify"]
        notice = ApplicantNotified(
            happened_at=local_time(at),
            step=case.build_step_completion_data(code, at=local_time(at), outcome=template.rpartition("-")[2]),
            notice=uuid4(),
            template=template,
            channel="cabinet",
            explains_complaint=True,
        )
        await self.receive("notification", notice)

    async def receive_hand_over(self, notice_type: type[CaseFact]) -> None:
        """Record that the latest notice of this type was handed over at once."""
        notices = [event for event in (await self.load()).events.values() if isinstance(event.body, notice_type)]
        notice = max(notices, key=lambda event: event.at)
        handed = NoticeHandedOver(happened_at=notice.at, message=notice.id, way="in-person", told_at=notice.at)
        await self.receive("notification", handed)

    async def receive(self, source: str, event: CaseFact) -> None:
        """Store another service's event, and move the clock to its time."""
        node, case = self.counter.node, await self.load()
        version = 1 + sum(earlier.source == source for earlier in case.events.values())
        data = event.model_dump_json(context=await node.vault.load_keys([case.person]))
        meta = json.dumps({"class_version": event.version})
        row = NewEventRow(
            uuid4(), f"{source}:{self.id}", version, self.id, event.name(), data, meta, datetime.now(UTC), source
        )
        if self._is_holding_back:
            self._held_back.append((row, event))
        else:
            await self._store([row])
        node.clock.at = event.happened_at  # type: ignore[attr-defined]

    @contextmanager
    def hold_back_events(self) -> Iterator[None]:
        """Keep the events that are received in the block from intake until `catch_up`, as a lagging topic would."""
        self._is_holding_back = True
        yield
        self._is_holding_back = False

    async def catch_up(self) -> None:
        await self._store([row for row, _ in self._held_back])
        self._held_back.clear()

    async def _store(self, rows: list[NewEventRow]) -> None:
        store = self.counter.node.store
        async with store.pool.acquire() as connection, connection.transaction():
            await insert_events_from_other_services(connection, rows)
        store.notify_commit()


async def send_refused(sender: Client, path: str, body: Json | None = None) -> tuple[int, str]:
    """Send a command once, and return the status and the code of its refusal."""
    headers = {"Authorization": f"Bearer {sender.token}", "Idempotency-Key": str(uuid4())}
    response = await sender.http.post(path, json=body, headers=headers)
    assert response.is_client_error, response.text
    return response.status_code, response.json()["code"]


def _view_as(service: str, case: Case) -> Case:
    return Case(service, case.subject, list(case.events.values()), case.registered, case.published)
