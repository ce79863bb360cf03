"""Tests of the applicant's address in a registration, a draft and a correction."""

from typing import Any

import pytest

from tests.intake.cases.sample_requests import HARDSHIP_PROCEDURE
from tests.intake.intake_client import IDEAS_PROCEDURE, MONDAY, IntakeClient
from tests.intake.online_applicant import OnlineApplicant
from tests.support.stores import FixedClock

ADDRESS = "Шу ауылы, Абай көшесі, 14"


async def test_address_is_stored_encrypted_and_corrected_with_a_reason(counter: IntakeClient) -> None:
    application = await counter.register_application(address=f" {ADDRESS} ")
    assert (await counter.get_application(application))["address"] == ADDRESS
    for _ in range(2):
        correction = {"address": "Абай көшесі, 41", "reason": "Two digits were swapped"}
        assert (await counter.post(f"/applications/{application}/corrections", correction)).is_success
    corrected = await counter.get_application(application)
    assert corrected["address"] == "Абай көшесі, 41"
    assert [(c["field"], c["was"], c["reason"]) for c in corrected["corrections"]] == [
        ("address", ADDRESS, "Two digits were swapped")
    ]
    assert not await counter.node.store.pool.fetchval("select count(*) from events where data like '%Абай көшесі%'")


async def test_address_of_a_draft_reaches_the_application(visitor: OnlineApplicant) -> None:
    await (await visitor.start_draft()).fill_draft(own={"address": ADDRESS})
    assert ADDRESS in [answer["value"] for answer in (await visitor.get_draft())["parts"][0]["says"]]
    assert (await visitor.file_draft()).is_success
    assert (await visitor.counter.get_application(visitor.draft))["address"] == ADDRESS


async def test_only_the_form_of_a_home_visit_requires_the_address(
    counter: IntakeClient, hardship_body: dict[str, Any]
) -> None:
    async def list_required_fields(procedure: str, provider: str) -> Any:
        commands = (await counter.get(f"/procedures/{procedure}/commands", provider=provider)).json()
        return next(command for command in commands if command["name"] == "register")["form"]["required"]

    assert "address" in await list_required_fields(HARDSHIP_PROCEDURE, "sozak-social")
    assert (await counter.post("/applications", hardship_body, provider="sozak-social")).status_code == 201
    counter.node.clock = FixedClock(MONDAY)
    assert "address" not in await list_required_fields(IDEAS_PROCEDURE, "karaganda-region")


@pytest.mark.usefixtures("hardship_body")
async def test_citizen_is_not_asked_for_a_companys_number_or_name(counter: IntakeClient) -> None:
    response = await counter.get(f"/procedures/{HARDSHIP_PROCEDURE}/commands", provider="sozak-social", language="ru")
    form = next(command for command in response.json() if command["name"] == "register")["form"]
    fields = form["properties"]["applicant"]["properties"]
    assert (fields["number"]["title"], fields["name"]["title"]) == ("ИИН", "Фамилия, имя, отчество")
    assert fields["kind"]["format"] == "implied"
