"""Which actions several cases share, and how the portal sends them when the API fails. The API is a stub."""

import re
from html import unescape
from io import BytesIO
from typing import Any
from unittest.mock import AsyncMock, Mock
from uuid import uuid4

import pytest
from starlette.datastructures import UploadFile

from services.portal.home import _list_cases_selectable_for_bulk_action
from services.portal.offices.selection.actions import (
    SelectedCase,
    list_actions_shared_by_all_cases,
    list_bulk_actions_available_for_some_cases,
    select_commands_allowed_in_bulk,
)
from services.portal.offices.selection.sending import BulkRun
from services.portal.offices.selection.signing_table import has_row_changed, list_signing_tables
from tests.browser.plain_page import PlainPage
from tests.portal.stubs import CASE_ID, fake_token, portal_browser, stub_api


def build_offer(name: str, **fields: Any) -> dict[str, Any]:
    texts = {"name": name, "title": name, "effect": "", "method": "POST", "href": f"/api/{name}", "zone": "Asia/Almaty"}
    form = {"required": list(fields), "properties": fields}
    return {**texts, "form": form, "step": {"title": name}, "blocked": None, "papers": [], "says": []}


def build_case(*offers: dict[str, Any]) -> SelectedCase:
    return SelectedCase(str(uuid4()), "SZK/2015/000001", "Күләш", "", False, select_commands_allowed_in_bulk(offers))


def build_notice(*channels: str) -> dict[str, Any]:
    return build_offer(
        "issue-result", channel={"oneOf": [{"const": channel, "title": channel} for channel in channels]}
    )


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
    state = {"number": "1", "applicant": {"name": "Күләш"}, "status": {"code": "", "title": ""}, "result": None}
    api, requests = stub_api(**dict.fromkeys(ids, state), **{"pass-on": 503})
    browser = portal_browser(api, session=fake_token(role="chancellery"))
    with pytest.MonkeyPatch.context() as patch:

        async def fetch_commands(*_: object, **__: object) -> list[dict[str, Any]]:
            return [build_offer("pass-on")]

        patch.setattr("services.portal.offices.selection.fetching.fetch_case_commands", fetch_commands)
        page = (await browser.get("/selection", params={"case": ids, "lang": "en"})).text
    for _ in range(2):
        form = {name: unescape(value) for name, value in re.findall(r'name="(command|key)" value="([^"]+)"', page)}
        page = (await browser.post("/selection/pass-on", data=form)).text
        assert "0 done, 3 failed" in page
    keys = [headers["idempotency-key"] for method, _, headers in requests if method == "POST"]
    assert keys == [f"{form['key']}:{ids[0]}"] * 2


async def test_form_keeps_its_key_through_an_ended_session(monkeypatch: pytest.MonkeyPatch) -> None:
    state = {"number": "1", "applicant": {"name": "Күләш"}, "status": {"code": "", "title": ""}, "result": None}
    api, _ = stub_api(**{CASE_ID: state, "pass-on": 401})
    offers = AsyncMock(return_value=[build_offer("pass-on")])
    monkeypatch.setattr("services.portal.offices.selection.fetching.fetch_case_commands", offers)
    page = PlainPage(portal_browser(api, session=fake_token(role="chancellery")))
    await page.goto(f"/selection?case={CASE_ID}")
    key = page.find("[name=key]").get("value")
    await page.submit(status=401)
    kept = {field.attrib["name"]: field.attrib["value"] for field in page.select("main [type=hidden][value]")}
    page.show(await page.http.post("/login/resume", data=kept | {"step": "continue"}))
    assert page.find("[name=key]").get("value") == key


def build_grant(*fields: str, **says: str) -> SelectedCase:
    """Build a case that waits for a grant of 19,820 tenge. Its form requires `fields`."""
    offer = build_offer("grant-service", total={"const": "19820.00"}, at={}, difference_confirmed={"type": "boolean"})
    offer["form"]["required"] = list(fields)
    values = {"what": "10 МРП", "total": "19820.00", "left": "100000.00", **says}
    offer["says"] = [{"name": name, "title": name, "value": value, "format": None} for name, value in values.items()]
    return SelectedCase(CASE_ID, "SZK/2015/000001", "Күләш", "", False, {}, {"grant-service": offer})


@pytest.mark.parametrize(
    ("now", "has_changed"),
    [
        ({"left": "80180.00"}, False),
        ({"what": "another benefit"}, True),
        ({"total": "21210.00"}, True),
        ({"recorded": "death"}, True),
    ],
)
def test_row_has_changed_if_anything_but_the_budget_differs(now: dict[str, str], has_changed: bool) -> None:
    [table] = list_signing_tables([build_grant()], str)
    assert has_row_changed("decide", table["cases"][0], build_grant(**now)) is has_changed


def test_site_commission_gets_no_checkboxes_for_its_reports() -> None:
    tasks = [{"application": str(uuid4()), "kind": kind} for kind in ("report", "report", "pass-on", "pass-on")]
    selectable = _list_cases_selectable_for_bulk_action(Mock(handles_cases=True, oversees_cases=False), tasks)
    assert selectable == [task["application"] for task in tasks[2:]]


def test_grant_with_a_warning_is_not_ticked() -> None:
    [table] = list_signing_tables([build_grant(recorded="death")], str)
    assert not table["cases"][0]["is_ticked"]


@pytest.mark.parametrize(("typed", "is_confirmed"), [({}, False), ({f"{CASE_ID}.difference_confirmed": ["yes"]}, True)])
async def test_row_sends_its_sum_and_confirms_a_difference_only_when_ticked(
    typed: dict[str, list[str]], is_confirmed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    case, visit = (
        build_grant("difference_confirmed", voted_total="18520.00"),
        Mock(api=AsyncMock(send_command=AsyncMock(return_value={}))),
    )
    monkeypatch.setattr(
        "services.portal.offices.selection.sending.fetch_selected_cases", AsyncMock(return_value=[case])
    )
    [table] = list_signing_tables([case], str)
    await BulkRun(visit, table, {"case": [CASE_ID], "at": ["2015-12-01T10:00"], **typed}).send_commands()
    assert visit.api.send_command.call_args.kwargs["json"] == {
        "total": "19820.00",
        "difference_confirmed": is_confirmed,
    }


async def test_row_without_its_eds_is_not_signed_with_the_account(monkeypatch: pytest.MonkeyPatch) -> None:
    case, visit = build_grant(), Mock(api=AsyncMock(send_command=AsyncMock(return_value={})))
    case.offers["grant-service"]["form"]["properties"]["signature"] = {"format": "signature"}
    monkeypatch.setattr(
        "services.portal.offices.selection.sending.fetch_selected_cases", AsyncMock(return_value=[case])
    )
    [table] = list_signing_tables([case], str)
    await BulkRun(visit, table, {"case": [CASE_ID], "signature": ["{}"]}).send_commands()
    assert [call.args[3] for call in visit.api.send_command.call_args_list] == ["text"]


@pytest.mark.parametrize(("typed", "restored"), [("old", "new"), ("mine", "mine")])
async def test_reopened_table_keeps_only_the_texts_that_the_head_typed(
    monkeypatch: pytest.MonkeyPatch, typed: str, restored: str
) -> None:
    def list_cases(reasons: str) -> list[SelectedCase]:
        case = build_grant("reasons")
        case.offers["grant-service"]["form"]["properties"]["reasons"] = {"title": "Reasons", "default": reasons}
        return [case]

    monkeypatch.setattr(
        "services.portal.offices.selection.pages.fetch_selected_cases",
        AsyncMock(side_effect=[list_cases("old"), list_cases("new")]),
    )
    page = PlainPage(portal_browser(stub_api()[0], session=fake_token()))
    await page.goto(f"/selection/decide?case={CASE_ID}")
    form = {"command": page.find("[name=command]").attrib["value"], "reopen": "1", f"{CASE_ID}.reasons": typed}
    page.show(await page.http.post("/selection/decide", data=form))
    assert page.find(f"[name={CASE_ID}.reasons]").get("value") == restored


@pytest.mark.parametrize("is_scan", [False, True])
async def test_contract_table_skips_empty_rows_and_refuses_a_repeated_input(
    is_scan: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.portal.offices.selection.sending.fetch_selected_cases", AsyncMock(return_value=[]))
    row = {"command": "complete-contract", "form": {"properties": {"note": {}}}, "fixed": {}}
    rows = [row | {"id": name, "href": name} for name in "abcd"]
    table = {"name": row["command"], "is_table": True, "cases": rows, "form": {}, "zone": None, "method": "PUT"}
    accounts = {
        f"{name}.requisites.applicant.account": [text]
        for name, text in zip("abcd", ["KZ1", "kz 1", "KZ2", " "], strict=True)
    }
    scans = {
        f"{name}.scan": [UploadFile(BytesIO(content))] for name, content in zip("abc", [b"1", b"1", b"2"], strict=True)
    }
    visit = Mock(api=AsyncMock(), build_portal_error=lambda code: {"code": code})
    visit.api.send_command.return_value = {}
    run = BulkRun(visit, table, {"case": list("abcd")} | ({} if is_scan else accounts), scans if is_scan else {})
    assert set(await run.send_commands()) == {"a", "b"}
    assert [call.args[1] for call in visit.api.send_command.call_args_list] == ["c"]
