"""Tests of switching and listing a service provider's policies."""

from datetime import timedelta
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

import pytest
from httpx import Response

from reglament.demo.people import make_valid_iin_or_bin
from services.intake.identity.policy import queries
from shared.contracts.intake import PolicySet
from shared.identity.roles import AccountRoleGrant, Role
from tests.intake.archives import copy_act, zip_act
from tests.intake.intake_client import IDEAS_PROCEDURE, IIN, OTHER_IIN, PREFIX, PROVIDER, IntakeClient, count_events
from tests.intake.regulations.publishing import REGION_DETAILS

ALL_POLICIES = [
    "four-eyes",
    "separate-duties",
    "strong-login",
    "complete-contracts",
    "hearing",
    "delivery",
    "budget-by-payment-year",
]


async def switch(
    counter: IntakeClient,
    on: Any,
    name: str = "four-eyes",
    provider: str = PROVIDER,
    role: Role = Role.OPERATOR,
    account: UUID | None = None,
) -> Response:
    headers = counter.auth_headers(role, PROVIDER, account) | {"Idempotency-Key": str(uuid4())}
    return await counter.client.put(f"{PREFIX}/providers/{provider}/policies/{name}", json={"on": on}, headers=headers)


async def list_policies_that_are_on(counter: IntakeClient) -> list[tuple[str, str]]:
    policies = (await counter.get("/policies", Role.OPERATOR, provider=None)).json()
    return [(policy["provider"], policy["name"]) for policy in policies if policy["on"]]


async def test_policy_is_switched_for_one_provider_and_changes_no_edition(counter: IntakeClient) -> None:
    editions = await count_events(counter, "EditionPublished")
    assert await list_policies_that_are_on(counter) == []
    assert (await switch(counter, True)).status_code == 200
    assert (await switch(counter, True)).status_code == 200
    assert await list_policies_that_are_on(counter) == [(PROVIDER, "four-eyes")]
    assert await count_events(counter, "PolicySet") == 1
    assert await count_events(counter, "EditionPublished") == editions


async def test_demo_lists_the_office_of_a_template_once_a_policy_is_set_for_it(counter: IntakeClient) -> None:
    async def list_providers(is_demo: bool) -> set[str]:
        work = await counter.node.begin_unit_of_work()
        return {policy.provider for policy in await queries.list_provider_policies(work, "en", is_demo)}

    hidden = await list_providers(is_demo=False) - await list_providers(is_demo=True)
    assert hidden == {"sample-district", "ulgi-region"}
    for provider in hidden:
        assert (await switch(counter, True, provider=provider)).status_code == 200
    assert await list_providers(is_demo=True) == await list_providers(is_demo=False)


async def test_wrong_requests_switch_nothing(counter: IntakeClient) -> None:
    assert (await switch(counter, True, provider="nowhere")).json()["code"] == "unknown-provider"
    assert (await switch(counter, True, name="five-eyes")).status_code == 422
    assert (await switch(counter, "off")).status_code == 422
    assert (await switch(counter, True, role=Role.HEAD)).status_code == 403
    assert await count_events(counter, "PolicySet") == 0


async def test_head_learns_who_switched_a_policy_off_even_if_it_is_on_again(
    counter: IntakeClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    operator = await counter.create_official(IIN, AccountRoleGrant(role=Role.OPERATOR))
    for on in (True, False, True):
        await switch(counter, on, account=operator)
    policies = (await counter.get("/policies", Role.HEAD)).json()
    assert [(policy["provider"], policy["name"]) for policy in policies] == [(PROVIDER, name) for name in ALL_POLICIES]
    four_eyes, never_set, *_ = policies
    assert (four_eyes["on"], four_eyes["switched_off"]["is_recent"]) == (True, True)
    assert four_eyes["switched_off"]["by"] == {"account": str(operator), "name": "Official"}
    assert never_set["switched_off"] is None

    monkeypatch.setattr(queries, "DISABLED_POLICY_WARNING_PERIOD", timedelta())
    assert not (await counter.get("/policies", Role.HEAD)).json()[0]["switched_off"]["is_recent"]


async def test_switching_off_names_the_providers_head_and_the_auditors(counter: IntakeClient) -> None:
    head = await counter.create_official(IIN, AccountRoleGrant(role=Role.HEAD, provider=PROVIDER))
    auditor = await counter.create_official(OTHER_IIN, AccountRoleGrant(role=Role.AUDITOR))
    await counter.create_official(
        make_valid_iin_or_bin("70010130099"), AccountRoleGrant(role=Role.HEAD, provider="sozak-social")
    )
    for on in (True, False):
        await switch(counter, on)
    rows = await counter.node.store.read_stream("intake:policies")
    assert [set(PolicySet.model_validate_json(row.data).notify) for row in rows] == [set(), {head, auditor}]


class TestIntroducingAnAct:
    async def test_form_preselects_the_safeguards(self, counter: IntakeClient) -> None:
        (command,) = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands", Role.OPERATOR, provider=None)).json()
        field = command["form"]["properties"]["policies"]
        assert [option["const"] for option in field["items"]["oneOf"]] == ALL_POLICIES
        assert field["default"] == ["four-eyes", "separate-duties", "strong-login", "complete-contracts", "hearing"]

    async def test_form_preselects_delivery_for_a_frontend_that_keeps_to_it(self, counter, monkeypatch) -> None:
        monkeypatch.setitem(counter.client.headers, "Reglament-Policy", "delivery")
        (command,) = (await counter.get(f"/procedures/{IDEAS_PROCEDURE}/commands", Role.OPERATOR, provider=None)).json()
        preselected = command["form"]["properties"]["policies"]["default"]
        assert preselected == [name for name in ALL_POLICIES if name != "budget-by-payment-year"]

    @pytest.mark.parametrize(
        ("fields", "expected"), [({}, []), ({"policies": ["four-eyes"]}, [("abai", "four-eyes")])], ids=["none", "one"]
    )
    async def test_regional_copy_switches_on_only_the_named_policies(
        self, counter: IntakeClient, fields: dict[str, Any], expected: list[tuple[str, str]]
    ) -> None:
        path = f"/procedures/{IDEAS_PROCEDURE}/takeover"
        response = await counter.post(path, REGION_DETAILS | fields, Role.OPERATOR, provider=None)
        assert response.status_code == 200, response.text
        assert await list_policies_that_are_on(counter) == expected

    async def test_amending_an_act_leaves_its_policies_alone(self, counter: IntakeClient, tmp_path: Path) -> None:
        files = {"file": ("act.zip", zip_act(copy_act(tmp_path)), "application/zip")}
        for policies in (["four-eyes"], ALL_POLICIES):
            headers = counter.auth_headers(Role.OPERATOR, None) | {"Idempotency-Key": str(uuid4())}
            response = await counter.client.post(
                f"{PREFIX}/acts", files=files, data={"policies": policies}, headers=headers
            )
            assert response.status_code == 201, response.text
        assert [name for _, name in await list_policies_that_are_on(counter)] == ["four-eyes"]
