"""Tests of the work queues: each role sees its own open tasks at its provider, most urgent first."""

import json
from collections.abc import AsyncIterator
from datetime import date, timedelta
from uuid import UUID, uuid4

import httpx
import pytest

from services.notification.main import create_notification_app
from services.notification.notice.handlers import notify_applicant
from services.notification.queues.schemas import build_deadline_response
from services.notification.queues.sweep import escalate_overdue_actions
from shared.case.people.holders import get_role_responsible_for_task
from shared.contracts.intake import Absence, AbsencesRecorded, ContactGiven, ExecutorAssigned
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.procedure.format import ProcedureStep
from shared.web.commands import ActorContext
from tests.notification.harness import SECRET, SIGNING_KEY, NotificationHarness, auth_headers
from tests.notification.story import (
    ASEL,
    BOLAT,
    DOCUMENT_ISSUER,
    ON_PAPER,
    PROVIDER,
    CaseStory,
    official_caller,
    utc,
)
from tests.support.apis import build_with_borrowed_routes
from tests.support.stores import set_watermarks

EXECUTOR = UUID(int=92)


@pytest.fixture
async def api_client(harness: NotificationHarness) -> AsyncIterator[httpx.AsyncClient]:
    app = build_with_borrowed_routes(create_notification_app, harness.node, SIGNING_KEY.public_key(), SECRET)
    async with httpx.AsyncClient(
        transport=httpx.ASGITransport(app), base_url="http://test/api/notification/v1"
    ) as client:
        yield client


class TestExecutorQueue:
    @pytest.fixture(autouse=True)
    async def two_open_checks(self, harness: NotificationHarness, story: CaseStory) -> CaseStory:
        self.later = await harness.new_story()
        await story.register()
        await self.later.register(shift=timedelta(days=1))
        await harness.wait_until_idle()
        return story

    async def test_queue_is_ordered_by_deadline(self, api_client: httpx.AsyncClient, story: CaseStory) -> None:
        response = await api_client.get("/queues/executor", headers=auth_headers(EXECUTOR, Role.EXECUTOR))
        items = response.json()["items"]
        assert [i["application"] for i in items] == [story.subject, self.later.subject]
        # registered Monday and Tuesday 10:10, 2 working days each
        assert [i["due"] for i in items] == ["2019-11-27T18:30:00+06:00", "2019-11-28T18:30:00+06:00"]
        assert [i["overdue"] for i in items] == [False, False]
        assert (items[0]["title"], items[0]["paragraph"]) == ("Checking the documents", "§5.2")
        assert (items[0]["about"], items[0]["procedure"]["short"]) == ("Пекарня", "Grant for a new business idea")

    async def test_overdue_flag_uses_legal_time(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness
    ) -> None:
        harness.clock.at = utc(11, 27, 12, 31)
        response = await api_client.get("/queues/executor", headers=auth_headers(EXECUTOR, Role.EXECUTOR))
        assert [i["overdue"] for i in response.json()["items"]] == [True, False]

    async def test_operator_can_read_the_next_deadline(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        headers = auth_headers(uuid4(), Role.OPERATOR)
        first = (await api_client.get("/terms/next", headers=headers)).json()
        assert (first["application"], first["title"]) == (story.subject, "Checking the documents")
        harness.clock.at = utc(11, 27, 12, 31)
        assert (await api_client.get("/terms/next", headers=headers)).json()["due"] == "2019-11-28T18:30:00+06:00"
        harness.clock.at = utc(11, 28, 12, 31)
        assert (await api_client.get("/terms/next", headers=headers)).json() is None

    async def test_queue_is_paginated(self, api_client: httpx.AsyncClient, story: CaseStory) -> None:
        headers = auth_headers(EXECUTOR, Role.EXECUTOR)
        first = (await api_client.get("/queues/executor?limit=1", headers=headers)).json()
        second = (await api_client.get("/queues/executor", params={"cursor": first["next"]}, headers=headers)).json()
        assert [i["application"] for i in first["items"]] == [story.subject]
        assert [i["application"] for i in second["items"]] == [self.later.subject]
        assert second["next"] is None

    async def test_queue_is_filtered_by_case(self, api_client: httpx.AsyncClient) -> None:
        async def read_queue(applications, **grant):
            headers = auth_headers(EXECUTOR, Role.EXECUTOR, **grant)
            return await api_client.get("/queues/executor", params={"application": applications}, headers=headers)

        chosen = [self.later.subject, str(uuid4())]
        assert [task["application"] for task in (await read_queue(chosen)).json()["items"]] == chosen[:1]
        assert (await read_queue(chosen, provider="elsewhere")).json()["items"] == []
        assert (await read_queue(chosen[:1] * 51)).status_code == 422

    async def test_another_providers_queue_is_empty(self, api_client: httpx.AsyncClient) -> None:
        response = await api_client.get(
            "/queues/executor", headers=auth_headers(EXECUTOR, Role.EXECUTOR, provider="elsewhere")
        )
        assert response.json()["items"] == []

    async def test_queue_of_a_role_the_caller_lacks_is_forbidden(self, api_client: httpx.AsyncClient) -> None:
        response = await api_client.get("/queues/head", headers=auth_headers(EXECUTOR, Role.EXECUTOR))
        assert (response.status_code, response.json()["code"]) == (403, "wrong-role")

    @pytest.mark.parametrize("cursor", ["x", "WyJ4Il0", "%00", "W10"])
    async def test_malformed_cursor_is_rejected(self, api_client: httpx.AsyncClient, cursor: str) -> None:
        response = await api_client.get(
            f"/queues/executor?cursor={cursor}", headers=auth_headers(EXECUTOR, Role.EXECUTOR)
        )
        assert (response.status_code, response.json()["code"]) == (400, "bad-cursor")


class TestEscalatedTask:
    @pytest.fixture(autouse=True)
    async def overdue_check(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await harness.wait_until_idle()
        harness.clock.at = utc(11, 27, 12, 36)  # due at 12:30, 5 minutes of grace
        await set_watermarks(harness.store)

    async def list_queue(
        self, officials: httpx.AsyncClient, role: Role, provider: str = PROVIDER
    ) -> list[tuple[str, str]]:
        response = await officials.get(f"/queues/{role}", headers=auth_headers(uuid4(), role, provider=provider))
        return [(i["step"], i["role"]) for i in response.json()["items"]]

    async def test_escalated_task_also_appears_in_the_heads_queue(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness
    ) -> None:
        assert await self.list_queue(api_client, Role.HEAD) == []
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        assert await self.list_queue(api_client, Role.HEAD) == [("check", "executor")]
        assert await self.list_queue(api_client, Role.EXECUTOR) == [("check", "executor")]

    async def test_escalated_task_is_hidden_from_other_roles_and_providers(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness
    ) -> None:
        await escalate_overdue_actions(harness.node)
        await harness.wait_until_idle()
        assert await self.list_queue(api_client, Role.SECRETARY) == []
        assert await self.list_queue(api_client, Role.HEAD, "elsewhere") == []


class TestReopenedTask:
    async def test_reopened_task_that_was_done_on_time_is_last_and_not_overdue(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        other = await harness.new_story()
        await other.register(shift=timedelta(days=1))
        await story.register()
        await story.admit()
        await harness.wait_until_idle()
        await story.schedule()
        await story.unschedule(utc(11, 28, 4))
        await harness.wait_until_idle()
        harness.clock.at = utc(11, 28, 12)
        items = (await api_client.get("/queues/executor", headers=auth_headers(EXECUTOR, Role.EXECUTOR))).json()[
            "items"
        ]
        # the check is due on Thursday, the convening was on Wednesday
        assert [(i["step"], i["due"], i["overdue"]) for i in items] == [
            ("check", "2019-11-28T18:30:00+06:00", False),
            ("convene", "2019-11-27T18:30:00+06:00", False),
        ]


class TestQueueRole:
    def test_examination_goes_to_the_institutes_head_until_experts_are_named(self) -> None:
        step = ProcedureStep.model_validate({"kind": "examine", "role": "institute-expert", "after": ["send"]})
        assert get_role_responsible_for_task(step, "", "paper") == Role.INSTITUTE_HEAD
        assert get_role_responsible_for_task(step, str(ASEL), "paper") == Role.INSTITUTE_EXPERT

    @pytest.mark.parametrize(
        ("part", "channel", "role"),
        [
            ("provider", "portal", Role.HEAD),
            ("financial-agency", "portal", Role.FINANCIAL_AGENCY),
            ("national-institute", "portal", Role.INSTITUTE_HEAD),
            ("applicant", "portal", Role.APPLICANT),
            ("applicant", "paper", Role.CHANCELLERY),
            (str(ASEL), "paper", Role.SECRETARY),
            ("", "paper", Role.SECRETARY),
        ],
    )
    def test_task_goes_to_the_contract_partys_role_or_else_the_steps_role(
        self, part: str, channel: str, role: Role
    ) -> None:
        step = ProcedureStep.model_validate({"kind": "sign-contract", "role": "secretary", "after": ["notify"]})
        assert get_role_responsible_for_task(step, part, channel) == role


class TestProtocolSigningTasks:
    async def test_a_member_sees_their_own_signature_only(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await story.register()
        await story.admit()
        await harness.wait_until_idle()
        for add_event in (story.schedule, story.hold_sitting, story.decide, story.draw_protocol):
            await add_event()
        await story.sign_protocol(BOLAT, 5)
        await harness.wait_until_idle()

        async def list_parts(account: UUID) -> list[str]:
            response = await api_client.get("/queues/member", headers=auth_headers(account, Role.MEMBER))
            return [i["part"] for i in response.json()["items"]]

        assert await list_parts(ASEL) == [str(ASEL)]
        assert await list_parts(BOLAT) == []
        assert await list_parts(uuid4()) == []


class TestContractSigningTasks:
    async def test_each_contract_party_has_a_signing_task(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.advance_to_approval(story)
        clerk = auth_headers(UUID(int=93), Role.CHANCELLERY)
        response = await api_client.post(
            f"/applications/{story.subject}/notices",
            json={"channel": "paper"},
            headers={**clerk, "Idempotency-Key": str(uuid4())},
        )
        assert response.status_code == 201
        await harness.wait_until_idle()
        parts_by_role = {
            role: [
                i["part"]
                for i in (await api_client.get(f"/queues/{role}", headers=auth_headers(uuid4(), role))).json()["items"]
            ]
            for role in (Role.HEAD, Role.FINANCIAL_AGENCY, Role.CHANCELLERY)
        }
        # a paper applicant's signature is recorded by the chancellery
        assert parts_by_role == {
            Role.HEAD: ["provider"],
            Role.FINANCIAL_AGENCY: ["financial-agency"],
            Role.CHANCELLERY: ["applicant"],
        }


class TestOfficialReadsApplication:
    @pytest.fixture(autouse=True)
    async def registered_application(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await harness.wait_until_idle()

    async def test_reading_an_application_is_recorded_in_the_access_log(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        response = await api_client.get(f"/applications/{story.subject}", headers=auth_headers(EXECUTOR, Role.EXECUTOR))
        assert (response.status_code, response.headers["ETag"]) == (200, '"1"')
        logged = await harness.store.pool.fetch("select account, subject from openings")
        assert [tuple(r) for r in logged] == [(EXECUTOR, story.subject)]

    async def test_application_shows_its_executor(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        headers = auth_headers(EXECUTOR, Role.HEAD)
        assert (await api_client.get(f"/applications/{story.subject}", headers=headers)).json()["executor"] is None
        await story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=EXECUTOR))
        await harness.wait_until_idle()
        response = await api_client.get(f"/applications/{story.subject}", headers=headers)
        assert response.json()["executor"] == {"account": str(EXECUTOR), "name": "–"}

    async def test_official_of_another_provider_cannot_read_the_application(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        headers = auth_headers(EXECUTOR, Role.EXECUTOR, provider="elsewhere")
        response = await api_client.get(f"/applications/{story.subject}", headers=headers)
        assert (response.status_code, response.json()["code"]) == (403, "not-your-provider")
        assert await harness.store.pool.fetchval("select count(*) from openings") == 0

    @pytest.mark.parametrize("role", [Role.MEMBER, Role.CHAIR])
    async def test_members_of_a_body_cannot_read_applications_here(
        self, api_client: httpx.AsyncClient, story: CaseStory, role: Role
    ) -> None:
        response = await api_client.get(f"/applications/{story.subject}", headers=auth_headers(uuid4(), role))
        assert (response.status_code, response.json()["code"]) == (403, "wrong-role")

    async def test_financial_agency_cannot_read_the_application_before_the_contract(
        self, api_client: httpx.AsyncClient, story: CaseStory
    ) -> None:
        headers = auth_headers(uuid4(), Role.FINANCIAL_AGENCY)
        response = await api_client.get(f"/applications/{story.subject}", headers=headers)
        assert (response.status_code, response.json()["code"]) == (403, "not-your-provider")


class TestContractOpenForSigning:
    async def test_financial_agency_can_read_the_application_once_signing_opens(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        await harness.advance_to_approval(story)
        await harness.node.execute_command(
            lambda work: notify_applicant(
                work, ActorContext(official_caller()), story.application, ON_PAPER, DOCUMENT_ISSUER
            ),
            SYSTEM_ACTOR,
        )
        headers = auth_headers(uuid4(), Role.FINANCIAL_AGENCY)
        await harness.wait_until_idle()
        assert (await api_client.get(f"/applications/{story.subject}", headers=headers)).status_code == 200
        for party in ("provider", "financial-agency", "applicant"):
            await story.sign_contract(party, 12)
        await harness.wait_until_idle()
        assert (await harness.cabinet_state(story))["open"] == []
        assert (await api_client.get(f"/applications/{story.subject}", headers=headers)).status_code == 200

    @pytest.mark.parametrize("at", ["0001-01-01T00:00:00+06:00", "9999-12-31T23:59:59-06:00", "2019-12-09T15:00:00"])
    async def test_notice_with_an_invalid_timestamp_is_rejected(
        self, api_client: httpx.AsyncClient, story: CaseStory, at: str
    ) -> None:
        response = await api_client.post(
            f"/applications/{story.subject}/notices",
            json={"channel": "paper", "at": at},
            headers={**auth_headers(UUID(int=93), Role.CHANCELLERY), "Idempotency-Key": str(uuid4())},
        )
        assert response.status_code == 422


class TestAssignedTask:
    ASSIGNEE = UUID(int=93)
    COLLEAGUE = UUID(int=94)

    @pytest.fixture(autouse=True)
    async def assigned_check(self, harness: NotificationHarness, story: CaseStory) -> None:
        await story.register()
        await story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=self.ASSIGNEE))
        await harness.wait_until_idle()

    async def list_steps(self, officials: httpx.AsyncClient, account: UUID) -> list[str]:
        response = await officials.get("/queues/executor", headers=auth_headers(account, Role.EXECUTOR))
        return [i["step"] for i in response.json()["items"]]

    async def test_assigned_task_is_only_in_the_assignees_queue(self, api_client: httpx.AsyncClient) -> None:
        assert await self.list_steps(api_client, self.ASSIGNEE) == ["check"]
        assert await self.list_steps(api_client, self.COLLEAGUE) == []

    async def test_assigned_task_is_in_the_deputys_queue_during_the_absence(
        self, api_client: httpx.AsyncClient, harness: NotificationHarness, story: CaseStory
    ) -> None:
        contact_given = ContactGiven(happened_at=utc(11, 25, 5), email=story.personal("asel@example.kz"), language="kk")
        await story.deliver(story._build_row("intake", str(self.ASSIGNEE), 2, contact_given, await story.keys()))
        absence = Absence(deputy=self.COLLEAGUE, since=date(2019, 11, 26), until=date(2019, 11, 28))
        absences = AbsencesRecorded(happened_at=utc(11, 25, 6), provider=PROVIDER, absences=(absence,))
        await story.deliver(story._build_row("intake", str(self.ASSIGNEE), 1, absences, await story.keys()))
        await harness.wait_until_idle()
        steps_by_day = []
        for day in (25, 26, 27, 28):
            harness.clock.at = utc(11, day, 6)
            steps_by_day.append(await self.list_steps(api_client, self.COLLEAGUE))
        assert steps_by_day == [[], ["check"], ["check"], []]


def test_next_deadline_may_have_a_fraction_of_a_second() -> None:
    due = "2019-11-11T11:10:00+06:00"
    task = {"application": "a", "number": "1", "title": {"en": "Assigning"}, "due": due, "by_outcome": []}
    row = {"shown": json.dumps(task), "at": utc(11, 11, 5, 10).replace(microsecond=77_740)}
    assert build_deadline_response(row, "en").due.isoformat() == due
