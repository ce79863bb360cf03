"""Which actions several cases share, and how the portal sends them when the API fails. The API is a stub."""

import re
from html import unescape
from typing import Any
from uuid import uuid4

import pytest

from services.portal.offices.selection.actions import (
    SelectedCase,
    list_actions_shared_by_all_cases,
    list_bulk_actions_available_for_some_cases,
    select_commands_allowed_in_bulk,
)
from tests.portal.stubs import fake_token, portal_browser, stub_api


def build_offer(name: str, **fields: Any) -> dict[str, Any]:
    texts = {"name": name, "title": name, "effect": "", "method": "POST", "href": f"/api/{name}", "zone": "Asia/Almaty"}
    form = {"required": list(fields), "properties": fields}
    return {**texts, "form": form, "step": {"title": name}, "blocked": None, "papers": []}


def build_case(*offers: dict[str, Any]) -> SelectedCase:
    return SelectedCase(str(uuid4()), "SZK/2015/000001", "Күләш", "", False, select_commands_allowed_in_bulk(offers))


def build_notice(*channels: str) -> dict[str, Any]:
    return build_offer("notify", channel={"oneOf": [{"const": channel, "title": channel} for channel in channels]})


def test_common_form_has_only_the_options_that_every_case_allows() -> None:
    [action] = list_actions_shared_by_all_cases(
        [build_case(build_notice("cabinet", "paper")), build_case(build_notice("paper"))]
    )
    assert [option["const"] for option in action["form"]["properties"]["channel"]["oneOf"]] == ["paper"]
    assert (
        list_actions_shared_by_all_cases([build_case(build_notice("cabinet")), build_case(build_notice("paper"))]) == []
    )


def test_each_case_keeps_its_own_fixed_values() -> None:
    [action] = list_actions_shared_by_all_cases(
        [build_case(build_offer("pass-on", step={"const": s})) for s in ("send", "akim")]
    )
    assert [case["fixed"] for case in action["cases"]] == [{"step": "send"}, {"step": "akim"}]


def test_signatures_and_findings_stay_single() -> None:
    offers = (build_offer("prepare-result", signature={"format": "signature"}), build_offer("compute-income"))
    assert select_commands_allowed_in_bulk(offers) == {}


def test_cases_at_different_steps_are_offered_each_step_separately() -> None:
    cases = [build_case(build_offer(name)) for name in ("pass-on", "inquire", "pass-on")]
    assert list_actions_shared_by_all_cases(cases) == []
    assert [(a["name"], len(a["ids"])) for a in list_bulk_actions_available_for_some_cases(cases, [])] == [
        ("pass-on", 2),
        ("inquire", 1),
    ]


@pytest.mark.parametrize(("count", "expected"), [(0, "No case is selected"), (51, "at most 50 cases")])
async def test_empty_or_oversized_selection_is_refused_without_fetching_a_case(count: int, expected: str) -> None:
    api, requests = stub_api()
    query = {"case": [str(uuid4()) for _ in range(count)], "lang": "en", "back": "//elsewhere.example"}
    response = await portal_browser(api, session=fake_token(role="chancellery")).get("/selection", params=query)
    assert (response.status_code, expected in response.text, 'class="button" href="/"' in response.text) == (
        422,
        True,
        True,
    )
    assert [path for _, path, _ in requests if "/applications/" in path] == []


async def test_outage_stops_the_run_and_a_retry_uses_the_same_key() -> None:
    ids = [str(uuid4()) for _ in range(3)]
    state = {"number": "1", "applicant": {"name": "Күләш"}, "status": {"title": ""}, "result": None}
    api, requests = stub_api(**dict.fromkeys(ids, state), **{"pass-on": 503})
    browser = portal_browser(api, session=fake_token(role="chancellery"))
    with pytest.MonkeyPatch.context() as patch:

        async def fetch_commands(*_: object) -> list[dict[str, Any]]:
            return [build_offer("pass-on")]

        patch.setattr("services.portal.offices.selection.pages.fetch_case_commands", fetch_commands)
        page = (await browser.get("/selection", params={"case": ids, "lang": "en"})).text
    for _ in range(2):
        form = {name: unescape(value) for name, value in re.findall(r'name="(command|key)" value="([^"]+)"', page)}
        page = (await browser.post("/selection/pass-on", data=form)).text
        assert "0 done, 3 failed" in page
    keys = [headers["idempotency-key"] for method, _, headers in requests if method == "POST"]
    assert keys == [f"{form['key']}:{ids[0]}"] * 2
