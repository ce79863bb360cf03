"""Tests of documents that a procedure requires from the applicant after registration.

They use a variant of Karaganda's new-business-ideas procedure that requires a fee receipt within 3 working days of
admission. The case is registered on Monday 25 November 2019 and admitted on Tuesday, so the deadline is Friday 29.
"""

from datetime import UTC, datetime
from typing import Any, cast

import pytest
from httpx import Response

from services.intake.main import publish_editions
from shared.case.case import Case
from shared.case.loading import load_case
from shared.identity.roles import Role
from tests.intake.intake_client import IDEAS_PROCEDURE, IntakeClient
from tests.procedure.builders import BLANK_NAMES, build_action, modified_edition, procedure_data
from tests.support.stores import FixedClock

FEE_DOCUMENT_DEFINITION = {"code": "fee-receipt", "title": BLANK_NAMES, "required": False, "assumed": True}
FEE_RECEIPT = {"code": "fee-receipt", "sheets": 1}


def procedure_changes_for_fee() -> dict[str, Any]:
    source_data = procedure_data(IDEAS_PROCEDURE)
    fee_step = {
        "code": "fee",
        "kind": "bring",
        "role": "applicant",
        "documents": ["fee-receipt"],
        "after": ["check.admitted"],
    }
    fee = build_action("fee", fee_step, term={"working_days": 3}, **{"from": {"first": "check"}})
    [convene] = [s for a in source_data["actions"] for s in a["steps"] if s["kind"] == "convene"]
    convene["after"] = ["fee"]
    return {
        "actions": [*source_data["actions"][:2], fee, *source_data["actions"][2:]],
        "documents": [*source_data["documents"], FEE_DOCUMENT_DEFINITION],
    }


class AdmittedCase:
    """A test driver for one admitted application, with a legal clock that the test sets."""

    def __init__(self, counter: IntakeClient, application: str) -> None:
        self.counter, self.url = counter, f"/applications/{application}"
        self.application = application

    def set_clock(self, day: int, hour: int) -> None:
        cast("FixedClock", self.counter.node.clock).at = datetime(2019, 11, day, hour - 6, tzinfo=UTC)

    async def submit_documents(self, *documents: dict[str, Any], role: Role = Role.CHANCELLERY) -> Response:
        return await self.counter.post(f"{self.url}/brought-documents", {"documents": documents or [FEE_RECEIPT]}, role)

    async def record_missed(self, role: Role = Role.EXECUTOR) -> Response:
        return await self.counter.post(f"{self.url}/missed-documents", {}, role)

    async def last_event(self) -> Any:
        return (await self.counter.get_events(self.application))[-1]


@pytest.fixture
async def admitted_case(counter: IntakeClient) -> AdmittedCase:
    await publish_editions(counter.node, [modified_edition(IDEAS_PROCEDURE, **procedure_changes_for_fee())])
    desk = AdmittedCase(counter, await counter.register_application())
    desk.set_clock(26, 11)
    assert (await counter.post(f"{desk.url}/admission", {}, Role.EXECUTOR)).status_code == 200
    return desk


async def test_submitted_document_is_published_and_added_to_the_package(admitted_case: AdmittedCase) -> None:
    admitted_case.set_clock(27, 10)
    assert (await admitted_case.submit_documents()).status_code == 200
    last_event = await admitted_case.last_event()
    assert (last_event["type"], last_event["data"]["step"]["outcome"]) == ("PapersBrought", "done")
    assert last_event["data"]["step"]["due"] == "2019-11-29T12:30:00Z"
    assert "fee-receipt" in [
        d["code"] for d in (await admitted_case.counter.get_application(admitted_case.application))["documents"]
    ]
    again = await admitted_case.submit_documents()
    assert (again.status_code, again.json()["code"]) == (409, "already-done")


async def test_wrong_or_unknown_documents_are_refused(admitted_case: AdmittedCase) -> None:
    refused = await admitted_case.submit_documents({"code": "business-plan", "sheets": 3})
    assert refused.status_code == 422
    unknown = await admitted_case.submit_documents(FEE_RECEIPT, {"code": "letter", "sheets": 3})
    assert unknown.status_code == 422
    assert (await admitted_case.last_event())["type"] == "ApplicationAdmitted"


async def test_case_of_an_earlier_release_keeps_the_date_that_its_applicant_was_told(counter: IntakeClient) -> None:
    """Three working days from Tuesday evening end on Friday. Earlier releases counted from Wednesday."""
    await publish_editions(counter.node, [modified_edition(IDEAS_PROCEDURE, **procedure_changes_for_fee())])
    desk = AdmittedCase(counter, await counter.register_application())
    desk.set_clock(26, 21)
    assert (await counter.post(f"{desk.url}/admission", {}, Role.EXECUTOR)).status_code == 200
    case = await load_case(await counter.node.begin_unit_of_work(), desk.application)
    stored = case.registered.model_construct(**{k: v for k, v in case.registered if k != "periods_from_real_day"})
    earlier = Case(case.service, case.subject, case.events.values(), stored, case.published)
    assert case.get_step_deadline("fee") == datetime(2019, 11, 29, 12, 30, tzinfo=UTC)
    assert earlier.get_step_deadline("fee") == datetime(2019, 12, 3, 12, 30, tzinfo=UTC)  # Monday is a day off


async def test_missed_documents_can_be_recorded_only_after_the_deadline(admitted_case: AdmittedCase) -> None:
    admitted_case.set_clock(29, 18)
    early = await admitted_case.record_missed()
    assert (early.status_code, early.json()["code"]) == (409, "still-their-turn")
    admitted_case.set_clock(29, 19)
    assert (await admitted_case.record_missed()).status_code == 200
    last_event = (await admitted_case.last_event())["data"]
    assert (last_event["step"]["outcome"], last_event["documents"]) == ("missed", [])


async def test_later_documents_are_refused_if_the_procedure_has_no_such_step(counter: IntakeClient) -> None:
    application = await counter.register_application()
    refused = await counter.post(f"/applications/{application}/brought-documents", {"documents": [FEE_RECEIPT]})
    assert (refused.status_code, refused.json()["code"]) == (409, "no-such-step")


@pytest.mark.usefixtures("time_runs_from_delivery")
async def test_undelivered_request_cannot_be_missed(admitted_case: AdmittedCase) -> None:
    admitted_case.set_clock(30, 10)
    assert (await admitted_case.record_missed()).json()["code"] == "notice-not-delivered-yet"
