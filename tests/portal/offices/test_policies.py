"""Tests of the pages that show and switch policies, against a stub API."""

import pytest

from tests.portal.offices.office_stubs import open_portal
from tests.portal.stubs import HEALTHY_SYSTEM_RESPONSES, operator_browser

ENGLISH = {"Accept-Language": "en"}
POLICY = {
    "provider": "abai",
    "provider_title": "Abai",
    "is_provider_active": True,
    "is_recommended": True,
    "name": "four-eyes",
    "title": "A second official confirms payments",
    "effect": "It needs two officials.",
    "on": False,
    "switched_off": {"at": "2027-03-01T05:00:00Z", "by": {"name": "Dana"}, "is_recent": True},
}


async def test_operator_switches_a_policy_by_its_button():
    operator, requests = operator_browser(**{"policies": [POLICY], "four-eyes": {"id": "abai"}})
    assert 'action="/policies/abai/four-eyes"' in (await operator.get("/policies")).text
    response = await operator.post("/policies/abai/four-eyes", data={"key": "k", "state": "on"})
    assert response.status_code == 303
    assert requests[-1][:2] == ("PUT", "/api/intake/v1/providers/abai/policies/four-eyes")


@pytest.mark.parametrize("on", [False, True])
async def test_system_page_names_a_policy_only_while_it_is_off(on):
    operator, _ = operator_browser(**HEALTHY_SYSTEM_RESPONSES | {"policies": [POLICY | {"on": on}]})
    assert (POLICY["title"] in (await operator.get("/system", headers=ENGLISH)).text) == (not on)


@pytest.mark.parametrize(("role", "is_warned"), [("head", True), ("auditor", True), ("executor", False)])
async def test_start_page_warns_that_a_policy_was_switched_off(role, is_warned):
    response = await open_portal(role, policies=[POLICY]).get("/")
    assert response.status_code == 200
    assert ("Last switched off: 1 March 2027, 10:00, Dana." in response.text) == is_warned


async def test_page_for_publishing_an_act_preselects_the_policies():
    operator, _ = operator_browser(acts=[], policies=[POLICY])
    assert 'name="policies" value="four-eyes" checked' in (await operator.get("/acts")).text


async def test_policies_of_an_expired_act_open_by_a_link():
    operator, _ = operator_browser(policies=[POLICY, POLICY | {"provider": "old", "is_provider_active": False}])
    page = (await operator.get("/policies")).text
    assert ('href="/policies?open=old#old"' in page, "/policies/old/four-eyes" in page) == (True, False)
    assert 'action="/policies/old/four-eyes"' in (await operator.get("/policies?open=old")).text
