"""Tests of corrections requested from the applicant, during which time limits are paused.

They use a variant of Karaganda's new-business-ideas procedure: the executor may ask once during the check, and the
applicant has 3 working days. The case is registered on Monday 25 November 2019 at 10:10, and the check is due on
Wednesday 27 November.
"""

from datetime import UTC, datetime
from typing import Any, cast

import pytest
from httpx import Response

from services.intake.main import publish_editions
from shared.identity.roles import Role
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, SAMPLE_PDF, IntakeClient
from tests.procedure.builders import modified_edition
from tests.support.stores import FixedClock

CORRECTION_RULES = {"during": "check", "role": "executor", "term": {"working_days": 3}, "assumed": True}
REQUEST_BODY = {"documents": ["business-plan"], "reasons": "Бизнес-жоспарда бюджет жоқ."}
CORRECTED_DOCUMENTS_BODY = {"documents": [{"code": "business-plan", "sheets": 22}]}


def almaty_time(day: int, hour: int, minute: int = 0) -> str:
    """Return an ISO timestamp in November 2019, in Almaty time."""
    return f"2019-11-{day}T{hour:02}:{minute:02}:00+06:00"


class CorrectableCase:
    """A test driver for one application, with a legal clock that the test sets."""

    def __init__(self, counter: IntakeClient, application: str) -> None:
        self.counter, self.application = counter, application

    def set_clock(self, day: int, hour: int, minute: int = 0) -> None:
        cast("FixedClock", self.counter.node.clock).at = datetime(2019, 11, day, hour - 6, minute, tzinfo=UTC)

    async def request_corrections(self, role: Role = Role.EXECUTOR, **overrides: Any) -> Response:
        return await self.counter.post(
            f"/applications/{self.application}/correction-requests", REQUEST_BODY | overrides, role
        )

    async def submit_corrections(self, role: Role = Role.CHANCELLERY, **overrides: Any) -> Response:
        return await self.counter.post(
            f"/applications/{self.application}/corrected-documents", CORRECTED_DOCUMENTS_BODY | overrides, role
        )

    async def admit(self, **body: Any) -> Response:
        return await self.counter.post(f"/applications/{self.application}/admission", body, Role.EXECUTOR)

    async def get_check_deadline(self) -> str:
        [open_step] = (await self.counter.get_application(self.application))["open"]
        return str(open_step["due"])


@pytest.fixture
async def correctable_case(counter: IntakeClient) -> CorrectableCase:
    await publish_editions(counter.node, [modified_edition(IDEAS_PROCEDURE, corrections=CORRECTION_RULES)])
    return CorrectableCase(counter, await counter.register_application())


class TestWhenCorrectionsAreAsked:
    async def test_correction_request_pauses_time_limits_until_the_applicants_deadline(
        self, correctable_case: CorrectableCase
    ) -> None:
        assert await correctable_case.get_check_deadline() == almaty_time(27, 18, 30)
        correctable_case.set_clock(26, 11)
        assert (await correctable_case.request_corrections()).status_code == 200
        # The applicant has Wednesday 27, Thursday 28 and Friday 29. Monday 2 December is a day off, so the check
        # resumes on Tuesday 3 December and is due on Wednesday 4.
        assert await correctable_case.get_check_deadline() == "2019-12-04T18:30:00+06:00"

    async def test_request_and_answer_are_published_and_the_package_is_updated(
        self, correctable_case: CorrectableCase
    ) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        correctable_case.set_clock(27, 16)
        assert (await correctable_case.submit_corrections(at=almaty_time(27, 15))).status_code == 200
        # Tuesday 26 and Wednesday 27 have paused working time: Thursday 28, Friday 29
        assert await correctable_case.get_check_deadline() == almaty_time(29, 18, 30)
        asked, answered = (await correctable_case.counter.get_events(correctable_case.application))[-2:]
        assert (asked["type"], answered["type"]) == ("CorrectionsAsked", "PackageCorrected")
        assert (asked["data"]["happened_at"], asked["data"]["until"]) == (
            "2019-11-26T05:00:00Z",
            "2019-11-29T12:30:00Z",
        )
        assert (answered["data"]["happened_at"], answered["data"]["stopped_by"]) == (
            "2019-11-27T09:00:00Z",
            asked["id"],
        )
        assert "бюджет" not in str(asked)
        data = await correctable_case.counter.get_application(correctable_case.application)
        assert [d["sheets"] for d in data["documents"] if d["code"] == "business-plan"] == [22]
        assert len(data["documents"]) == 4

    async def test_admission_event_explains_the_pause_in_its_deadline(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        correctable_case.set_clock(27, 15)
        await correctable_case.submit_corrections()
        correctable_case.set_clock(28, 10)
        assert (await correctable_case.admit()).status_code == 200
        step = (await correctable_case.counter.get_events(correctable_case.application))[-1]["data"]["step"]
        assert step["due"] == "2019-11-29T12:30:00Z"
        assert "paused" in [b["code"] for b in step["because"]]

    async def test_admission_is_refused_while_corrections_are_awaited(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        correctable_case.set_clock(29, 18)
        refused = await correctable_case.admit()
        assert (refused.status_code, refused.json()["code"]) == (409, "corrections-awaited")
        correctable_case.set_clock(29, 18, 30)
        assert (await correctable_case.admit()).status_code == 200

    async def test_an_admission_dated_before_the_answer_is_refused(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        correctable_case.set_clock(27, 15)
        await correctable_case.submit_corrections()
        refused = await correctable_case.admit(at=almaty_time(27, 14))
        assert (refused.status_code, refused.json()["code"]) == (422, "before-its-ground")

    async def test_the_applicant_answers_in_the_cabinet_with_a_scan_of_their_own(
        self, correctable_case: CorrectableCase
    ) -> None:
        counter = correctable_case.counter
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        account = (await counter.get_application(correctable_case.application))["applicant"]["account"]
        headers = counter.auth_headers(Role.APPLICANT, None, account) | {"Idempotency-Key": "12345678-scan"}
        files = {"file": ("plan.pdf", SAMPLE_PDF, "application/pdf")}
        uploaded = await counter.client.post(
            "/api/intake/v1/documents", data={"number": IIN}, files=files, headers=headers
        )
        body = {"documents": [{"code": "business-plan", "digest": uploaded.json()["id"]}]}
        path = f"/applications/{correctable_case.application}/corrected-documents"
        answered = await counter.post(path, body, Role.APPLICANT, provider=None, account=account)
        assert answered.status_code == 200, answered.text
        event = (await counter.get_events(correctable_case.application))[-1]
        assert (event["data"]["handed_in_through"], event["meta"]["role"]) == ("cabinet", "applicant")


class TestRefusedCorrections:
    async def test_second_correction_request_is_refused(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        await correctable_case.submit_corrections()
        again = await correctable_case.request_corrections()
        assert (again.status_code, again.json()["code"]) == (409, "asked-too-often")

    async def test_correction_request_in_the_wrong_role_is_refused(self, correctable_case: CorrectableCase) -> None:
        assert (await correctable_case.request_corrections(Role.HEAD)).json()["code"] == "not-your-provider"

    async def test_correction_request_for_an_unknown_document_is_refused(
        self, correctable_case: CorrectableCase
    ) -> None:
        assert (await correctable_case.request_corrections(documents=["horoscope"])).json()[
            "code"
        ] == "unknown-documents"

    async def test_correction_request_after_the_check_is_refused(self, correctable_case: CorrectableCase) -> None:
        await correctable_case.admit()
        assert (await correctable_case.request_corrections()).json()["code"] == "already-done"

    async def test_unrequested_corrections_are_refused(self, correctable_case: CorrectableCase) -> None:
        assert (await correctable_case.submit_corrections()).json()["code"] == "nothing-asked"

    async def test_second_answer_to_a_correction_request_is_refused(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        await correctable_case.submit_corrections()
        assert (await correctable_case.submit_corrections()).json()["code"] == "nothing-asked"

    async def test_late_corrections_are_refused_in_each_language(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        correctable_case.set_clock(29, 18, 31)
        path = f"/applications/{correctable_case.application}/corrected-documents"
        responses = [
            await correctable_case.counter.post(path, CORRECTED_DOCUMENTS_BODY, language=language_code)
            for language_code in ("kk", "ru", "en")
        ]
        assert {a.json()["code"] for a in responses} == {"answer-too-late"}
        assert len({a.json()["title"] for a in responses}) == 3

    async def test_corrections_without_the_requested_document_are_refused(
        self, correctable_case: CorrectableCase
    ) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        refused = await correctable_case.submit_corrections(documents=[{"code": "identity", "sheets": 1}])
        assert (refused.status_code, refused.json()["code"]) == (422, "missing-documents")

    async def test_corrections_dated_before_the_request_are_refused(self, correctable_case: CorrectableCase) -> None:
        correctable_case.set_clock(26, 11)
        await correctable_case.request_corrections()
        assert (await correctable_case.submit_corrections(at=almaty_time(26, 10))).json()["code"] == "before-its-ground"

    async def test_applicant_cannot_upload_a_scan_under_another_iin(self, correctable_case: CorrectableCase) -> None:
        counter = correctable_case.counter
        headers = counter.auth_headers(Role.APPLICANT, None) | {"Idempotency-Key": "12345678-other"}
        files = {"file": ("plan.pdf", SAMPLE_PDF, "application/pdf")}
        refused = await counter.client.post(
            "/api/intake/v1/documents", data={"number": IIN}, files=files, headers=headers
        )
        assert refused.json()["code"] == "unknown-account"


class TestProcedureWithoutCorrections:
    async def test_correction_request_is_refused_if_the_procedure_does_not_allow_it(
        self, counter: IntakeClient
    ) -> None:
        desk = CorrectableCase(counter, await counter.register_application())
        refused = await desk.request_corrections()
        assert (refused.status_code, refused.json()["code"]) == (409, "not-provided-for")


@pytest.mark.usefixtures("time_runs_from_delivery")
async def test_undelivered_request_costs_the_applicant_nothing(correctable_case: CorrectableCase) -> None:
    case, counter = correctable_case, correctable_case.counter
    case.set_clock(25, 15)
    await case.request_corrections()
    case.set_clock(29, 11)
    body = {"ground": "incomplete-package", "reasons": "Түзетілмеді."}
    for route in ("refusal", "hearing/announcements"):
        refusal = await counter.post(f"/applications/{case.application}/{route}", body, Role.EXECUTOR)
        assert refusal.json()["code"] == "notice-not-delivered-yet"
    due = await case.get_check_deadline()
    assert ((await case.submit_corrections()).status_code, await case.get_check_deadline()) == (200, due)
