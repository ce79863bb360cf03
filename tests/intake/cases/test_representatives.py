"""Tests that a representative can see and do what their power of attorney allows, until its last day."""

from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response

from shared.identity.digests import derive_one_time_code
from shared.identity.roles import Role
from tests.intake.intake_client import BIN, IIN, OTHER_IIN, SAMPLE_PDF, SECRET, IntakeClient, package_body

LAST_DAY = "2019-12-10"
DOCUMENTS_WITH_POWER_OF_ATTORNEY = [*package_body()["documents"], {"code": "power-of-attorney", "sheets": 1}]
# the last instant of 10 December in Almaty, and the first of the 11th
IN_TIME = datetime(2019, 12, 10, 17, 59, tzinfo=UTC)
TOO_LATE = datetime(2019, 12, 10, 18, tzinfo=UTC)


def representative_body(number: str = OTHER_IIN, **overrides: Any) -> dict[str, Any]:
    return {"name": "Дана Серікова", "number": number, "until": LAST_DAY, **overrides}


async def get_representative_account(counter: IntakeClient, application: str) -> UUID:
    """Return the representative's account id from the latest published event that names one."""
    events = [event for event in await counter.get_events(application) if "representative" in event["data"]]
    return UUID(events[-1]["data"]["representative"]["account"])


@pytest.fixture
async def application(counter: IntakeClient) -> str:
    return await counter.register_application(
        documents=DOCUMENTS_WITH_POWER_OF_ATTORNEY, representative=representative_body()
    )


async def get_as_applicant(counter: IntakeClient, application: str, account: UUID) -> Response:
    return await counter.get(f"/applications/{application}", Role.APPLICANT, provider=None, account=account)


async def withdraw(counter: IntakeClient, application: str, account: UUID) -> Response:
    path = f"/applications/{application}/withdrawal"
    return await counter.post(path, role=Role.APPLICANT, provider=None, account=account)


async def test_representative_can_act_on_the_last_day_but_not_after(counter, application):
    account = await get_representative_account(counter, application)
    counter.node.clock.at = TOO_LATE
    late = await withdraw(counter, application, account)
    assert (late.status_code, late.json()["code"]) == (403, "power-of-attorney-over")
    assert "10 December" in late.json()["title"]
    assert (await get_as_applicant(counter, application, account)).status_code == 404
    counter.node.clock.at = IN_TIME
    assert (await get_as_applicant(counter, application, account)).status_code == 200
    assert (await withdraw(counter, application, account)).status_code == 200


async def test_representative_cannot_be_removed_twice(counter, application):
    path, removal = f"/applications/{application}/representative", {"representative": None}
    assert (await counter.post(path, removal)).status_code == 200
    assert (await counter.post(path, removal)).json()["code"] == "nobody-named"


async def test_new_representative_replaces_the_old_one(counter, application):
    old = await get_representative_account(counter, application)
    power = [{"code": "power-of-attorney", "sheets": 1}]
    body = {"representative": representative_body(BIN, name="Серік"), "documents": power}
    response = await counter.post(f"/applications/{application}/representative", body)
    assert response.status_code == 200, response.text
    assert (await counter.get_application(application))["representative"]["name"] == "Серік"
    assert (await get_as_applicant(counter, application, old)).status_code == 404
    assert (
        await get_as_applicant(counter, application, await get_representative_account(counter, application))
    ).status_code == 200


async def test_representative_cannot_act_after_revocation(counter, application):
    old = await get_representative_account(counter, application)
    assert (await counter.post(f"/applications/{application}/representative", {})).status_code == 200
    assert (await counter.get_application(application))["representative"] is None
    assert (await withdraw(counter, application, old)).status_code == 404


async def test_new_representative_needs_a_power_of_attorney(counter, application):
    response = await counter.post(
        f"/applications/{application}/representative", {"representative": representative_body(BIN)}
    )
    assert response.json()["code"] == "power-of-attorney-missing"


async def test_representative_without_an_end_date_gets_no_account(counter):
    application = await counter.register_application(
        documents=DOCUMENTS_WITH_POWER_OF_ATTORNEY, representative=representative_body(until=None)
    )
    events = [event for event in await counter.get_events(application) if "representative" in event["data"]]
    assert events[-1]["data"]["representative"]["account"] is None


async def issue_code_and_get_receipt(counter: IntakeClient, application: str, **body: Any) -> dict[str, Any]:
    """Issue a password code at the counter and return the receipt, which shows the code."""
    issued = await counter.post(f"/applications/{application}/password-code", {"identity_seen": True, **body})
    assert issued.status_code == 200, issued.text
    return (await counter.get(f"/applications/{application}/receipt")).json()


async def claim_account(counter: IntakeClient, code: str, number: str) -> Response:
    body = {"number": number, "application": "KRG/2019/000001", "code": code, "password": "of their own choice"}
    headers = {"Idempotency-Key": str(uuid4())}
    return await counter.client.post("/api/intake/v1/accounts/claims", json=body, headers=headers)


class TestTheCodeOnTheReceipt:
    async def test_applicant_and_representative_each_get_a_code_for_their_own_cabinet(self, counter, application):
        assert (await counter.get(f"/applications/{application}/receipt")).json()["code"] is None
        representative_receipt = await issue_code_and_get_receipt(counter, application, representative=True)
        assert representative_receipt["code_for"] == "Дана Серікова"
        assert (await claim_account(counter, representative_receipt["code"], IIN)).json()["code"] == "code-not-accepted"
        claimed = await claim_account(counter, representative_receipt["code"], OTHER_IIN)
        assert claimed.json()["id"] == str(await get_representative_account(counter, application))
        assert (
            await claim_account(counter, (await issue_code_and_get_receipt(counter, application))["code"], IIN)
        ).status_code == 200

    async def test_original_receipt_code_does_not_open_the_representatives_account(self, counter, application):
        """A person can be named as a representative without their consent."""
        first = derive_one_time_code(SECRET, UUID(application))
        assert (await claim_account(counter, first, OTHER_IIN)).json()["code"] == "code-not-accepted"

    async def test_code_for_a_representative_is_refused_if_there_is_none(self, counter):
        application = await counter.register_application()
        body = {"identity_seen": True, "representative": True}
        response = await counter.post(f"/applications/{application}/password-code", body)
        assert response.json()["code"] == "unknown-account"


@pytest.mark.parametrize(
    ("overrides", "code"),
    [
        ({"number": IIN}, "represents-themselves"),
        ({"until": "2019-11-24"}, "power-of-attorney-ended"),
        ({"until": "9999-12-31"}, "invalid-input"),
    ],
)
async def test_invalid_representative_is_refused(counter, overrides, code):
    representative = {**representative_body(), **overrides}
    response = await counter.post(
        "/applications", package_body(documents=DOCUMENTS_WITH_POWER_OF_ATTORNEY, representative=representative)
    )
    assert (response.status_code, response.json()["code"]) == (422, code)
    application = await counter.register_application(documents=DOCUMENTS_WITH_POWER_OF_ATTORNEY)
    body = {"representative": representative, "documents": [{"code": "power-of-attorney", "sheets": 1}]}
    response = await counter.post(f"/applications/{application}/representative", body)
    assert (response.status_code, response.json()["code"]) == (422, code)


async def test_the_scan_of_a_new_power_of_attorney_can_be_read(counter, application):
    digest = (await counter.upload(SAMPLE_PDF)).json()["id"]
    body = {"representative": representative_body(BIN), "documents": [{"code": "power-of-attorney", "digest": digest}]}
    await counter.post(f"/applications/{application}/representative", body)
    assert (await counter.get(f"/applications/{application}/documents/{digest}")).content == SAMPLE_PDF


async def test_name_of_a_replaced_representative_cannot_be_corrected(counter, application):
    body = {"representative": representative_body(BIN), "documents": [{"code": "power-of-attorney", "sheets": 1}]}
    await counter.post(f"/applications/{application}/representative", body)
    correction = {"reason": "slip", "representative_name": "Дана"}
    response = await counter.post(f"/applications/{application}/corrections", correction)
    assert response.json()["code"] == "nothing-to-correct"
