"""Tests of a procedure with several counters, where each clerk registers applications at their own counter."""

from typing import Any

import pytest

from services.intake.offices.search import projections
from services.intake.offices.search.commands import ApplicationFilters
from shared.identity.roles import Role
from tests.intake.cases.sample_requests import HARDSHIP_PROCEDURE
from tests.intake.intake_client import IntakeClient
from tests.intake.offices.searching import list_titles, search_titles, wait_for_register


async def test_akims_clerk_can_register_and_read_the_receipt(
    counter: IntakeClient, hardship_body: dict[str, Any]
) -> None:
    at_akimat = {"provider": "akim/taukent"}
    accepted = (await counter.post("/applications", hardship_body, **at_akimat)).json()
    assert (await counter.get(f"/applications/{accepted['id']}/receipt", **at_akimat)).json()[
        "number"
    ] == "SZK/2015/000001"


@pytest.mark.parametrize(
    ("overrides", "provider"), [({"unit": "sozak"}, "akim/taukent"), ({"counter": "akim"}, "sozak-social")]
)
async def test_clerk_cannot_register_at_another_counter(
    counter: IntakeClient, hardship_body: dict[str, Any], overrides: dict[str, str], provider: str
) -> None:
    response = await counter.post("/applications", hardship_body | overrides, provider=provider)
    assert response.json()["code"] == "not-your-provider"


async def test_the_akims_clerk_is_asked_for_the_settlement(
    counter: IntakeClient, hardship_body: dict[str, Any]
) -> None:
    response = await counter.post("/applications", hardship_body | {"unit": None}, provider="akim/taukent")
    assert response.json()["code"] == "unit-missing"


@pytest.mark.usefixtures("hardship_body")
@pytest.mark.parametrize(("provider", "settlements"), [("akim/sozak", ["sozak"]), ("sozak-social", 12)])
async def test_the_settlements_to_choose_from_are_those_of_the_callers_counter(
    counter: IntakeClient, provider: str, settlements: list[str] | int
) -> None:
    offered = (await counter.get(f"/procedures/{HARDSHIP_PROCEDURE}/commands", provider=provider)).json()
    [register] = [command for command in offered if command["name"] == "register"]
    units = [option["const"] for option in register["form"]["properties"]["unit"]["oneOf"]]
    assert settlements in (units, len(units))


async def test_application_is_listed_once_for_its_counter_provider_and_auditor(
    counter: IntakeClient, hardship_body: dict[str, Any]
) -> None:
    await wait_for_register(
        counter, (await counter.post("/applications", hardship_body, provider="akim/taukent")).json()["id"]
    )
    for office, count in (("akim/taukent", 1), ("sozak-social", 1), ("akim/sozak", 0)):
        searched = await counter.post("/applications/searches", {"sought": "өрт"}, provider=office)
        assert len(await list_titles(counter, provider=office)) == len(searched.json()["items"]) == count
    assert (
        len(await list_titles(counter, Role.AUDITOR, None))
        == len(await search_titles(counter, "өрт", Role.AUDITOR))
        == 1
    )
    both_offices_query = ApplicationFilters().to_application_query(
        ["akim/taukent", "sozak-social"], await counter.node.clock.now()
    )
    assert len(await projections.list_application_rows(counter.node.store, both_offices_query, 10)) == 1


async def test_case_that_equals_the_dry_runs_example_does_not_hide_the_form(
    counter: IntakeClient, hardship_body: dict[str, Any]
) -> None:
    example = {**hardship_body, "applicant": {**hardship_body["applicant"], "number": "900101300017"}}
    example["documents"] = [{"code": "identity", "sheets": 1, "compared": True}]
    assert (await counter.post("/applications", example, provider="sozak-social")).status_code == 201
    commands = (await counter.get(f"/procedures/{HARDSHIP_PROCEDURE}/commands", provider="sozak-social")).json()
    assert "register" in [command["name"] for command in commands]


async def test_copies_must_be_compared_with_the_originals(counter: IntakeClient, hardship_body: dict[str, Any]) -> None:
    hardship_body["documents"][0]["compared"] = False
    response = await counter.post("/applications", hardship_body | {"counter": "provider"}, provider="sozak-social")
    assert response.json()["code"] == "originals-not-compared"
