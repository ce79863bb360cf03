"""Every kind of field that a command can prefill takes a newer value unless its user has changed it."""

from typing import Any

import pytest

from services.portal.form_signing import FormSigner
from services.portal.stale_forms import find_changed_inputs, find_changed_texts
from tests.browser.plain_page import PlainPage
from tests.portal.open_forms import open_form
from tests.portal.stubs import CASE_ID, COMMAND, fake_token, portal_browser, stub_api

OPTIONS = [{"const": code, "title": code.upper()} for code in "abc"]
DOCUMENTS = {"format": "documents", "upload": "/documents", "items": {"oneOf": [{"const": "card", "title": "Card"}]}}
FIELD_KINDS = {
    "text": ({"type": "string"}, "old", "new"),
    "text that was empty": ({"type": "string"}, None, "new"),
    "text that was erased": ({"type": "string"}, "old", None),
    "lines": ({"type": "string", "maxLength": 4000}, "one\ntwo", "one\nthree"),
    "number": ({"type": "integer"}, 0, 7),
    "money": ({"type": "string", "format": "money"}, "100.00", "250.00"),
    "day": ({"type": "string", "format": "date"}, "2026-03-01", "2026-03-02"),
    "moment": ({"type": "string", "format": "date-time"}, "2026-03-01T10:00:30+05:00", "2026-03-01T11:00:00+05:00"),
    "checkbox": ({"type": "boolean"}, True, False),
    "verdict": ({"type": "boolean", "oneOf": [{"const": v, "title": str(v)} for v in (True, False)]}, True, False),
    "choice": ({"type": "string", "oneOf": OPTIONS}, "a", "b"),
    "several": ({"type": "array", "items": {"oneOf": OPTIONS}}, ["a", "b"], ["b", "c"]),
    "people": ({"format": "people"}, [{"number": "1", "name": "A"}], [{"number": "2", "name": "B"}]),
    "documents": (DOCUMENTS, [{"code": "card", "digest": "aa", "sheets": 1}], [{"code": "card", "digest": "bb"}]),
}


def build_offer(schema: dict[str, Any], default: Any) -> dict[str, Any]:
    inner = {"value": {"title": "Value", **schema} | ({} if default is None else {"default": default})}
    properties = {"own": {"title": "Own", "type": "string"}, "group": {"title": "Group", "properties": inner}}
    return {**COMMAND, "blocked": None, "papers": [], "says": [], "form": {"properties": properties}}


def list_inputs(page: PlainPage) -> list[tuple[Any, ...]]:
    return [(f.get("name"), f.get("value"), f.get("checked"), f.text) for f in page.select("[name*=group.value]")]


@pytest.mark.parametrize(("schema", "old", "new"), FIELD_KINDS.values(), ids=FIELD_KINDS)
async def test_untouched_field_takes_the_newer_value(schema: dict[str, Any], old: Any, new: Any) -> None:
    page, requests = await open_form(offers := [build_offer(schema, old)])
    offers[0] = build_offer(schema, new)
    await page.submit({"own": "mine"}, status=409)
    assert [headers.get("reglament-only-repeat") for method, _, headers in requests if method == "POST"] == ["1"]
    assert page.find("[name=own]").get("value") == "mine"
    assert list_inputs(page) == list_inputs((await open_form(offers))[0])


async def test_people_merge_as_whole_rows() -> None:
    schema, (arman, dana) = {"format": "people"}, ({"number": "1", "name": "Арман"}, {"number": "2", "name": "Дана"})
    page, _ = await open_form(offers := [build_offer(schema, [arman, dana])])
    offers[0] = build_offer(schema, [dana])
    await page.submit({"group.value.0.name": "Әбенов Арман"}, status=409)
    assert [value for _, value, *_ in list_inputs(page) if value] == ["1", "Әбенов Арман", "2", "Дана"]


async def test_suggestion_is_sent_as_the_user_saw_it() -> None:
    page, requests = await open_form(offers := [build_offer({"type": "string", "suggested": True}, "old")])
    offers[0] = build_offer({"type": "string", "suggested": True}, "new")
    await page.submit(status=409)  # The stub refuses every command.
    assert [headers.get("reglament-only-repeat") for method, _, headers in requests if method == "POST"] == [None]


def test_value_that_both_changed_stays_the_users_and_is_reported_unless_they_agree() -> None:
    [change] = find_changed_inputs({"phone": ["1"]}, {"phone": ["2"]}, {"phone": ["3"]})
    assert (change.present, change.merged) == (["2"], ["3"])
    assert find_changed_inputs({"phone": ["1"]}, {"phone": ["2"]}, {"phone": [" 2 "]}) == []


async def test_field_that_became_fixed_is_not_called_empty() -> None:
    page, _ = await open_form(offers := [build_offer({"type": "string"}, "old")])
    offers[0] = build_offer({"const": None}, None)
    await page.submit({"group.value": "mine"}, status=409)
    assert page.read("#stale li").endswith("Мұны енді осы нысанда өзгертуге болмайды. Сіз енгізгені: mine.")


@pytest.mark.parametrize(("typed", "is_stale"), [("2026-03-01", True), ("2026-02-15", False)])
async def test_yesterdays_date_is_questioned_only_if_it_is_untouched(typed: str, is_stale: bool) -> None:
    day = {"type": "string", "format": "date", "default_is_today": True}
    page, _ = await open_form(offers := [build_offer(day, "2026-03-01")])
    offers[0] = build_offer(day, "2026-03-02")
    await page.submit({"group.value": typed}, status=409)
    assert bool(page.select("#stale li")) == is_stale


async def test_sending_a_cases_form_asks_only_the_commands_own_service() -> None:
    offer = {**COMMAND, "href": "/api/intake/v1/refusal", "blocked": None, "caution": None}
    api, requests = stub_api(commands=[offer], refusal={"id": CASE_ID})
    form = {"command": FormSigner(b"secret").sign("a1", offer), "reasons": "Жоқ"}
    await portal_browser(api, session=fake_token()).post(f"/cases/{CASE_ID}/refuse", data=form)
    assert [path.split("/")[2] for _, path, _ in requests if path.endswith("/commands")] == ["intake"]


def test_same_sum_without_grouping_is_no_conflict():
    assert find_changed_texts({"sum": "9 000"}, {"sum": "80 000"}, {"sum": "80000"}) == []
