"""A procedure's ceiling (`asks`) is shown in the form and refuses a higher request, wherever the sum is entered."""

import json
from typing import Any

import pytest
from pydantic import ValidationError

from shared.contracts.canonical import canonical
from shared.identity.roles import Role
from shared.procedure.asks import RequestedSumCeiling
from shared.procedure.editions import PublishedEdition, load_all_editions, parse_edition
from tests.intake.intake_client import IDEAS_PROCEDURE, IntakeClient, package_body
from tests.intake.online_applicant import OnlineApplicant

AT_THE_CEILING = {"title": "Наубайхана", "kind_of_activity": "Нан пісіру", "amount": "757500.00"}
"""300 × 2,525 tenge, the MCI of 2019."""
ABOVE_THE_CEILING = AT_THE_CEILING | {"amount": "757 500,01"}


@pytest.fixture
def procedures() -> dict[str, PublishedEdition]:
    edition = json.loads(load_all_editions()[IDEAS_PROCEDURE].text)
    edition["procedure"]["asks"] = {"mci": "300", "paragraph": "§5"}
    return {IDEAS_PROCEDURE: parse_edition(canonical(edition))}


async def test_higher_sum_is_refused_at_the_counter_in_a_correction_and_in_a_draft(
    counter: IntakeClient, visitor: OnlineApplicant
) -> None:
    application = await counter.register_application(project=AT_THE_CEILING)
    correction = {"reason": "slip", "project": {"amount": "757500.01"}}
    await visitor.start_draft()
    for response in (
        await counter.post("/applications", package_body(project=ABOVE_THE_CEILING)),
        await counter.post(f"/applications/{application}/corrections", correction),
        await visitor.post("project", {"project": ABOVE_THE_CEILING}),
    ):
        problem = response.json()
        assert (problem["code"], problem["errors"][0]["pointer"]) == ("sum-above-ceiling", "/project/amount")


async def test_form_states_the_ceiling_in_tenge_and_mci(counter: IntakeClient) -> None:
    commands = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands", role=Role.CHANCELLERY)).json()
    form = next(command for command in commands if command["name"] == "register")["form"]
    hint = " ".join(form["properties"]["project"]["properties"]["amount"]["description"].split())
    assert "757 500" in hint
    assert "(300 " in hint


@pytest.mark.parametrize("amounts", [{}, {"mci": "300", "tenge": "1000000"}, {"tenge": "0"}])
def test_ceiling_needs_one_positive_amount(amounts: dict[str, Any]) -> None:
    with pytest.raises(ValidationError):
        RequestedSumCeiling.model_validate({**amounts, "paragraph": "§5"})
