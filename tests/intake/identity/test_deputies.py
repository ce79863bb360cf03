"""REST tests of executors' absences, their deputies, and reassigning the executor."""

from dataclasses import dataclass
from typing import Any
from uuid import UUID

import pytest
from httpx import Response

from shared.contracts.intake import AbsencesRecorded
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.identity.roles import AccountRoleGrant, Role
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, PREFIX, IntakeClient, package_body

INNOVATION_PROCEDURE = "shymkent-2019/innovation-projects"
EXECUTOR_NUMBERS = (OTHER_IIN, BIN)
ABSENCE_PERIOD = {"since": "2019-11-25", "until": "2019-11-27"}
"""Covers Monday, the day on which these tests take place, and Tuesday."""


@dataclass
class ShymkentOffice:
    """A test driver for Shymkent's office, with an application assigned to the first of two executors."""

    counter: IntakeClient
    provider: str
    application: str
    assigned: UUID
    other: UUID

    async def post(self, path: str, body: Any, role: Role = Role.HEAD, **options: Any) -> Response:
        return await self.counter.post(path, body, role, **{"provider": self.provider, **options})

    async def assign(self, executor: UUID, **at: str) -> Response:
        return await self.post(f"/applications/{self.application}/executor", {"executor": str(executor), **at})

    async def record_absence(self, **overrides: str) -> Response:
        body = {"provider": self.provider, "deputy": str(self.other), **ABSENCE_PERIOD, **overrides}
        return await self.post(f"/executors/{self.assigned}/absences", body)

    async def record_return(self, day: str, **options: Any) -> Response:
        return await self.post(f"/executors/{self.assigned}/return", {"provider": self.provider, "day": day}, **options)

    async def list_absences(self, by_head_of: str) -> Response:
        path, headers = f"{PREFIX}/executors/{self.assigned}/absences", self.counter.auth_headers(Role.HEAD, by_head_of)
        return await self.counter.client.get(path, headers=headers, params={"provider": self.provider})

    async def admit(self, executor: UUID) -> Response:
        return await self.post(f"/applications/{self.application}/admission", {}, Role.EXECUTOR, account=executor)

    async def send_materials(self, executor: UUID) -> Response:
        data = (await self.counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()["procedure"]["documents"]
        codes = [d["code"] for d in data if d.get("required", True)]
        scans = {code: (await self.counter.upload(make_sample_scan_pdf(code))).json()["id"] for code in codes}
        path = f"/applications/{self.application}/materials"
        return await self.post(path, {"scans": scans}, Role.EXECUTOR, account=executor)


@pytest.fixture
async def office(counter: IntakeClient) -> ShymkentOffice:
    data = (await counter.get(f"/procedures/{INNOVATION_PROCEDURE}")).json()
    provider, procedure_documents = data["provider"], data["procedure"]["documents"]
    documents = [{"code": d["code"], "sheets": 1} for d in procedure_documents if d.get("required", True)]
    response = await counter.post(
        "/applications", package_body(procedure=INNOVATION_PROCEDURE, documents=documents), provider=provider
    )
    grant = AccountRoleGrant(role=Role.EXECUTOR, provider=provider)
    assigned, other = [await counter.create_official(number, grant) for number in EXECUTOR_NUMBERS]
    office = ShymkentOffice(counter, provider, response.json()["id"], assigned, other)
    assert (await office.assign(assigned)).is_success
    return office


def status_and_code(response: Response) -> tuple[int, str]:
    return response.status_code, response.json()["code"]


class TestWhenAnExecutorWasNamed:
    async def test_reassignment_cannot_be_dated_before_the_assignment(self, office: ShymkentOffice) -> None:
        # named at 10:10, received at 10:05
        assert status_and_code(await office.assign(office.other, at="2019-11-25T10:06:00+06:00")) == (
            422,
            "before-its-ground",
        )

    async def test_executor_can_be_reassigned_after_the_case_is_handed_over(self, office: ShymkentOffice) -> None:
        await office.admit(office.assigned)
        assert (await office.send_materials(office.assigned)).is_success
        assert (await office.assign(office.other)).is_success
        sent, again = (await office.counter.get_events(office.application))[-2:]
        assert (sent["type"], again["type"], again["data"]["step"]) == ("MaterialsSent", "ExecutorAssigned", None)


class TestExecutorAbsence:
    async def test_each_absence_event_lists_all_absences_of_the_executor(self, office: ShymkentOffice) -> None:
        await office.record_absence()
        await office.record_absence(since="2019-12-02", until="2019-12-03")
        rows = await office.counter.node.store.read_stream(f"intake:{office.assigned}")
        newest = AbsencesRecorded.model_validate_json(rows[-1].data)
        assert [(a.deputy, a.since.day) for a in newest.absences] == [(office.other, 25), (office.other, 2)]

    async def test_only_the_providers_head_can_list_absences(self, office: ShymkentOffice) -> None:
        await office.record_absence()
        assert (await office.list_absences(office.provider)).json() == [{"deputy": str(office.other), **ABSENCE_PERIOD}]
        assert status_and_code(await office.list_absences("elsewhere")) == (403, "not-your-provider")

    async def test_deputy_can_act_and_the_event_records_on_whose_behalf(self, office: ShymkentOffice) -> None:
        await office.record_absence()
        assert (await office.admit(office.other)).is_success
        meta = (await office.counter.get_events(office.application))[-1]["meta"]
        assert (meta["account"], meta["on_behalf"]) == (str(office.other), str(office.assigned))

    async def test_absent_executor_can_still_act(self, office: ShymkentOffice) -> None:
        await office.record_absence()
        assert (await office.admit(office.assigned)).is_success
        assert "on_behalf" not in (await office.counter.get_events(office.application))[-1]["meta"]

    async def test_deputy_cannot_act_before_the_absence_starts(self, office: ShymkentOffice) -> None:
        await office.record_absence(since="2019-11-26")
        assert status_and_code(await office.admit(office.other)) == (403, "assigned-to-another")

    async def test_only_the_providers_head_can_record_an_absence(self, office: ShymkentOffice) -> None:
        body = {"provider": office.provider, "deputy": str(office.other), **ABSENCE_PERIOD}
        path = f"/executors/{office.assigned}/absences"
        assert status_and_code(await office.counter.post(path, body, Role.HEAD)) == (403, "not-your-provider")
        assert status_and_code(await office.counter.post(path, body, Role.EXECUTOR)) == (403, "wrong-role")
        assert status_and_code(await office.record_return("2019-11-26", provider="elsewhere")) == (
            403,
            "not-your-provider",
        )

    async def test_deputy_must_be_an_executor_of_the_same_provider(self, office: ShymkentOffice) -> None:
        stranger = await office.counter.create_official(
            IIN, AccountRoleGrant(role=Role.EXECUTOR, provider="atyrau-entrepreneurship")
        )
        assert status_and_code(await office.record_absence(deputy=str(stranger))) == (422, "not-an-executor")

    async def test_recording_the_same_return_twice_publishes_once(self, office: ShymkentOffice) -> None:
        await office.record_absence()
        first, again = [await office.record_return("2019-11-26") for _ in range(2)]
        assert first.json()["after"].startswith("intake:")
        assert (again.status_code, again.json()["after"]) == (200, "")
