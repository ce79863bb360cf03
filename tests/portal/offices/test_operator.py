"""Tests of how the operator's and auditor's pages present the API's responses."""

import re
from base64 import b64encode
from html import unescape

import httpx
import pytest
from starlette.responses import JSONResponse

from services.portal.form_signing import FormSigner
from services.portal.offices.operator.bodies import (
    find_commissions_that_need_appointments,
    find_understaffed_commissions,
)
from services.portal.offices.operator.causes import group_events_by_cause
from services.portal.offices.operator.people import find_roles_with_no_user
from services.portal.offices.operator.trace import build_causal_chain
from tests.browser.plain_page import parse_html, read_text, select_elements
from tests.portal.stubs import HEALTHY_SYSTEM_RESPONSES, NAMES, fake_token, portal_browser, stub_api

ACCOUNT = "0f8fad5b-d9cb-469f-a165-70867728950e"
TRACE = "4bf92f3577b34da6a3ce929d0e0e4736"


def event_json(name, second, cause=None, service="intake", trace="a", rests_on=()):
    return {
        "id": name,
        "stream": f"{service}:1",
        "version": 1,
        "recorded_at": f"2026-12-01T10:00:{second:02}+00:00",
        "service": service,
        "trace": trace,
        "meta": {"cause": cause},
        "data": {"step": {"rests_on": list(rests_on)}},
    }


def outline(line):
    """Reduce a causal chain to event names, each with its side chains."""
    return [(f["id"], [outline(other) for other in f["beside"]]) if f["beside"] else f["id"] for f in line]


def build_chains(*events):
    children = group_events_by_cause({f["id"]: f for f in events})
    return [build_causal_chain(f, children) for f in children[None]]


def test_trace_follows_the_longest_chain_and_nests_the_others():
    registered, admitted = event_json("registered", 0), event_json("admitted", 10, cause="registered")
    notified, decided = event_json("told", 11, cause="admitted"), event_json("decided", 20, rests_on=["admitted"])
    signed = event_json("signed", 30, cause="decided")
    assert [outline(line) for line in build_chains(registered, admitted, notified, decided, signed)] == [
        ["registered", ("admitted", [["told"]]), "decided", "signed"]
    ]


def test_automatic_event_shows_its_delay_and_source_service():
    admitted, notified = event_json("admitted", 10), event_json("told", 12, cause="admitted", service="notification")
    voted = event_json("voted", 50, cause="admitted", trace="b")
    [[_, after]] = build_chains(admitted, notified)
    assert (after["took"], after["came_from"]) == (2.0, "intake")
    [[_, later]] = build_chains(admitted, voted)
    assert (later["took"], later["came_from"]) == (None, None)


def test_events_of_one_commit_keep_their_order():
    chains = build_chains(event_json("a signature", 0) | {"version": 2}, event_json("the contract", 0))
    assert list(map(outline, chains)) == [["the contract"], ["a signature"]]


def test_event_with_an_unknown_cause_starts_a_chain():
    assert [
        outline(line)
        for line in build_chains(event_json("drawn", 5, cause="elsewhere"), event_json("signed", 6, cause="drawn"))
    ] == [["drawn", "signed"]]


def test_vacant_role_links_to_the_form_that_grants_it():
    posts = [
        {"role": "head", "role_name": "басшы", "provider": "town", "place": "Әкімдік", "people": 0},
        {"role": "executor", "role_name": "орындаушы", "provider": "town", "place": "Әкімдік", "people": 2},
    ]
    assert find_roles_with_no_user(posts, [], "2026-12-01") == [
        ("Әкімдік", {"басшы": '{"provider": "town", "role": "head"}'})
    ]


def test_role_held_without_an_account_is_vacant_once_the_appointment_ends():
    posts = [{"role": "chair", "role_name": "төраға", "provider": "town", "place": "Әкімдік", "people": 0}]
    seat = {"seat": "chair", "has_account": False, "since": "2026-01-01", "until": "2026-12-02"}
    bodies = [{"provider": "town", "seats": [seat]}]
    assert not find_roles_with_no_user(posts, bodies, "2026-12-01")
    assert find_roles_with_no_user(posts, bodies, "2026-12-02")


def test_body_is_incomplete_without_a_chair_a_secretary_or_enough_members():
    complete = {"chair": "a", "secretary": "b", "members": ["a", "c"]}
    gaps = ({}, {"chair": None}, {"secretary": None}, {"members": ["a"]})
    bodies = [{"today": complete | gap, "minimum_members": 2} for gap in gaps]
    assert find_understaffed_commissions(bodies) == bodies[1:]


@pytest.mark.parametrize("until", [None, "2028-01-01"])
def test_body_appointed_in_advance_needs_nobody_until_its_act_is_in_force(until):
    seats = [{"seat": seat, "account": seat, "since": "2027-01-01", "until": until} for seat in ("chair", "secretary")]
    ending_too_soon = [seat | {"until": "2027-02-01"} for seat in seats]
    procedure = {"provider": "town", "interval": {"since": "2027-02-01"}}
    appointed = {"provider": "town", "today": {"chair": None}, "seats": seats, "minimum_members": 1}
    bodies = [appointed, appointed | {"seats": seats[:1]}, appointed | {"seats": ending_too_soon}]
    bodies.append(appointed | {"minimum_members": 2})
    assert find_commissions_that_need_appointments(bodies, [procedure | {"in_force": False}]) == bodies[1:]
    assert find_commissions_that_need_appointments(bodies, [procedure | {"in_force": True}]) == bodies


async def test_member_who_leaves_later_is_not_yet_a_former_member():
    seats = [
        {"account": name, "name": name, "seat": "member", "since": "2026-01-01", "until": until, "has_account": True}
        for name, until in (("Asel", "2026-12-02"), ("Bolat", "2026-12-01"), ("Dana", "2026-01-01"))
    ]
    body = {"kind": "council", "provider": "town", "title": None, "provider_title": None, "seats": seats}
    body |= {"today": {"members": ["Asel"]}, "minimum_members": 1}
    api, _ = stub_api(commands=[], **{ACCOUNT: JSONResponse(body, headers={"Reglament-Now": "2026-12-01T10:00:00Z"})})
    browser = portal_browser(api, session=fake_token(role="operator"))
    page = await browser.get(f"/bodies/{ACCOUNT}", headers={"Accept-Language": "en"})
    current, former = page.text.split("Former members")
    assert [re.findall("Asel|Bolat|Dana", part) for part in (current, former)] == [["Asel"], ["Bolat"]]
    assert "leaves on 2 December<" in current
    assert "The body has no chair yet" in current


async def test_person_search_text_never_appears_in_a_url():
    api, requests = stub_api(searches={"items": [{"account": ACCOUNT}]})
    response = await portal_browser(api, session=fake_token(role="operator")).post(
        "/people", data={"who": "900101300017"}
    )
    assert response.headers["location"] == f"/people/{ACCOUNT}"
    assert [(method, path) for method, path, _ in requests if "accounts" in path] == [
        ("POST", "/api/intake/v1/accounts/searches")
    ]


NO_SPANS = {"items": [], "hours": 168, "complete": True}
EVENT_OF_TRACE = {"subject": ACCOUNT, "meta": {"traceparent": f"00-{TRACE}-00f067aa0ba902b7-01"}}


async def test_shown_trace_is_read_alone_if_others_crowd_it_out():
    event = event_json("registered", 0) | {
        "stream": "intake:1",
        "type": "",
        "title": "",
        "readers": [],
        "meta": EVENT_OF_TRACE["meta"],
    }
    api, requests = stub_api(parked=[], spans=NO_SPANS | {"complete": False}, **{ACCOUNT: [event]})
    response = await portal_browser(api, session=fake_token(role="operator")).get(f"/traces/{ACCOUNT}?lang=en")
    assert [path for _, path, _ in requests].count("/api/intake/v1/spans") == 2
    assert "too many spans" in response.text


async def test_request_id_that_was_used_twice_shows_both_requests():
    request = {"service": "intake", "id": "1", "parent": None, "name": "POST /x", "seconds": 0.1, "fact": None}
    request |= {"slow": False, "failed": False, "error": None, "outcome": "200"}
    items = [request | {"trace": digit * 32, "started_at": f"2026-12-01T10:00:0{digit}Z"} for digit in "12"]
    api, _ = stub_api(facts=[EVENT_OF_TRACE], spans=NO_SPANS | {"items": items})
    text = (await portal_browser(api, session=fake_token(role="operator")).get("/traces", params={"of": ACCOUNT})).text
    assert (f"<code>{'2' * 32}" in text, f"/traces?of={'1' * 32}" in text) == (True, True)


async def test_dot_as_a_record_does_not_reach_the_list_of_records():
    api, _ = stub_api(parked=[])
    operator = portal_browser(api, session=fake_token(role="operator"))
    assert (await operator.get("/traces?service=intake&record=.")).status_code == 404


async def test_dead_kafka_record_leads_to_the_trace_that_sent_it():
    header = b64encode(EVENT_OF_TRACE["meta"]["traceparent"].encode()).decode()
    parked = [{"record": "r1", "reason": "damaged", "kept": True, "at": "2026-12-01T10:00:11Z"}]
    responses = {"/api/intake/v1/records/parked": parked, "r1": {"headers": [["traceparent", header]]}}
    api, _ = stub_api(**HEALTHY_SYSTEM_RESPONSES | responses, facts=[EVENT_OF_TRACE])
    operator = portal_browser(api, session=fake_token(role="operator"))
    [link] = re.findall(r'href="(/traces\?[^"]+)"', (await operator.get("/system")).text)
    assert (await operator.get(unescape(link))).headers["location"] == f"/traces/{ACCOUNT}?trace={TRACE}"


@pytest.mark.parametrize(("hours", "text"), [(0, "keeps no spans"), (168, "no error, and no work")])
async def test_empty_list_of_slow_traces_says_why(hours, text):
    api, _ = stub_api(**{"slow-or-failed": NO_SPANS | {"hours": hours}})
    operator = portal_browser(api, session=fake_token(role="operator"))
    assert text in (await operator.get("/traces", headers={"Accept-Language": "en"})).text


@pytest.mark.parametrize(
    ("search_text", "location"),
    [
        (" krg/2026/000001 ", f"/traces/{ACCOUNT}"),
        (TRACE, f"/traces/{ACCOUNT}?trace={TRACE}"),
        (f"00-{TRACE}-00f067aa0ba902b7-01", f"/traces/{ACCOUNT}?trace={TRACE}"),
        (ACCOUNT, f"/traces/{ACCOUNT}?trace={TRACE}"),
        (f'X-Correlation-Id: "{ACCOUNT.upper()}".', f"/traces/{ACCOUNT}?trace={TRACE}"),
        (
            f'{{"correlation": "{ACCOUNT}", "traceparent": "00-{TRACE}-{"1" * 16}-00"}}',
            f"/traces/{ACCOUNT}?trace={TRACE}",
        ),
    ],
)
async def test_trace_is_found_by_case_number_trace_id_or_correlation_id(search_text, location):
    api, _ = stub_api(
        applications={"items": [{"id": ACCOUNT, "number": "KRG/2026/000001"}]}, facts=[EVENT_OF_TRACE], spans=NO_SPANS
    )
    response = await portal_browser(api, session=fake_token(role="operator")).get("/traces", params={"of": search_text})
    assert response.headers["location"] == location


async def test_trace_without_events_links_to_the_trace_viewer():
    api, _ = stub_api(facts=[], spans=NO_SPANS)
    visitor = portal_browser(api, session=fake_token(role="operator"))
    visitor._transport.app.state.trace_viewer = "https://traces.example.kz/trace/{trace}"
    response = await visitor.get("/traces", params={"of": TRACE}, headers={"Accept-Language": "ru"})
    assert response.status_code == 404
    assert "Ничего не записано" in response.text
    assert f'href="https://traces.example.kz/trace/{TRACE}"' in response.text


async def test_one_time_code_is_shown_in_the_page_not_in_a_url():
    command = {"title": "Код", "name": "give-password-code", "method": "POST", "href": "/codes", "zone": None}
    command |= {"media_type": "application/json", "form": {}, "says": [{"value": "Ерлан Сағатов"}], "item": None}
    api, _ = stub_api(codes={"code": "7K3QD-M0XRT-9AB", "days": 7}, commands=[{**command, "blocked": None}])
    visitor = portal_browser(api, session=fake_token(role="operator"))
    form = {"command": FormSigner(b"secret").sign("a1", command), "key": "k"}
    response = await visitor.post(f"/people/{ACCOUNT}/give-password-code", data=form)
    assert response.status_code == 200
    assert "7K3QD-M0XRT-9AB" in response.text
    assert "Ерлан Сағатов" in response.text


async def test_system_page_names_the_agencies_that_get_no_events():
    working = {"title": "Agency", "ended_at": None, "hook_paused_at": None, "deliveries": [{"failing_since": None}]}
    since = "2026-12-01T10:00:11Z"
    agencies = [
        working | {"name": "working"},
        working | {"name": "paused", "hook_paused_at": since},
        working | {"name": "failing", "deliveries": [{"failing_since": since}]},
        working | {"name": "ended", "hook_paused_at": since, "ended_at": since},
    ]
    api, _ = stub_api(**HEALTHY_SYSTEM_RESPONSES | {"agencies": agencies})
    operator = portal_browser(api, session=fake_token(role="operator"))
    text = (await operator.get("/system", headers={"Accept-Language": "en"})).text
    assert re.findall(r'href="/agencies/(\w+)"', text) == ["paused", "failing"]
    assert "Needs attention: 2" in text


async def test_system_page_counts_every_warning():
    """The backup is missing, the act has no call, and its office has no address."""
    procedure = {"code": "abai-2027/ideas", "provider": "abai", "short": NAMES, "provider_title": NAMES, "calls": []}
    responses = {
        "acts": [{"procedures": [procedure | {"in_force": True, "interval": {}}], "figures": []}],
        "offices": [{"office": "abai", "title": "Абай", "address": None}],
    }
    operator = portal_browser(stub_api(**HEALTHY_SYSTEM_RESPONSES | responses)[0], session=fake_token(role="operator"))
    page = parse_html((await operator.get("/system?lang=en")).text)
    assert len(select_elements(page, "#warnings tr")) == 3
    assert read_text(select_elements(page, ".now h2")[0]) == "Needs attention: 3"


async def test_system_page_shows_an_unreachable_service():
    async def refuse_commission(request):
        if "/commission/" in request.url.path:
            raise httpx.ConnectError("connection refused")

    api, _ = stub_api(**HEALTHY_SYSTEM_RESPONSES)
    api.event_hooks["request"] = [refuse_commission]
    response = await portal_browser(api, session=fake_token(role="operator")).get(
        "/system", headers={"Accept-Language": "ru"}
    )
    assert (response.status_code, response.text.count("Не работает<")) == (200, 1)


DEAD_LETTER = {
    "reader": "cabinet",
    "subject": ACCOUNT,
    "fact": "admitted",
    "error": "KeyError",
    "since": "2026-12-01T10:00:11Z",
}


async def test_dead_letter_is_retried_by_its_button():
    parked = {"/api/notification/v1/parked": [DEAD_LETTER]}
    api, requests = stub_api(**HEALTHY_SYSTEM_RESPONSES, **parked, retry={})
    operator = portal_browser(api, session=fake_token(role="operator"))
    form = (await operator.get("/system")).text.split('<form method="post">')[1].partition("</form>")[0]
    response = await operator.post("/system", data=dict(re.findall(r'name="(\w+)" value="([^"]+)"', form)))
    assert response.headers["location"] == "/system"
    assert [path for method, path, _ in requests if method == "POST"] == [
        f"/api/notification/v1/parked/cabinet/{ACCOUNT}/retry"
    ]


@pytest.mark.parametrize(
    ("error", "mark", "message"),
    [("KeyError", "done late", "failed to process it (KeyError)"), (None, "soon", "waits for other events")],
)
async def test_trace_marks_a_failed_or_deferred_event(error, mark, message):
    common_fields = {"stream": "intake:1", "type": "", "readers": []}
    events = [
        event_json("registered", 0) | common_fields,
        event_json("admitted", 10, cause="registered") | common_fields,
    ]
    api, _ = stub_api(parked=[DEAD_LETTER | {"error": error}], spans=NO_SPANS, **{ACCOUNT: events})
    operator = portal_browser(api, session=fake_token(role="operator"))
    text = (await operator.get(f"/traces/{ACCOUNT}", headers={"Accept-Language": "en"})).text
    assert re.findall(r'<li class="([\w ]+)"', text) == ["done", mark]
    assert (message in text, "Stuck: 1" in text) == (True, True)


async def test_system_page_stays_small_with_many_stuck_items():
    late = [{"kind": "gap", "name": str(n), "since": None} for n in range(200)]
    api, _ = stub_api(**HEALTHY_SYSTEM_RESPONSES | {"late": {"late": late}})
    response = await portal_browser(api, session=fake_token(role="operator")).get(
        "/system", headers={"Accept-Language": "en"}
    )
    assert "And 988 more" in response.text  # 200 at each of five services, 12 shown
    assert len(response.content) < 50_000


async def test_access_log_is_paginated_and_names_the_application():
    access = {"account": "clerk", "name": "Дана", "subject": "case", "what": "a scan"}
    opened = [access | {"at": f"2026-03-02T0{n // 60}:{n % 60:02}:30Z"} for n in range(101)]
    named_in = [{"id": "case", "number": "ABA/2026/000001"}]
    person = {"name": "Роза", "applications": [], "named_in": named_in, "pseudonym": "p"}
    api, _ = stub_api(openings={"items": opened}, **{ACCOUNT: person})
    auditor, path = portal_browser(api, session=fake_token(role="auditor")), f"/people/{ACCOUNT}/openings"
    assert 'href="?by=clerk"' in (await auditor.get(path)).text
    assert "from=100" in (await auditor.get(f"{path}?by=clerk")).text
    last = (await auditor.get(f"{path}?by=clerk&from=100")).text
    assert (last.count("a scan, ABA/2026/000001"), "05:00" in last) == (1, True)


async def test_audit_search_forms_use_post():
    api, _ = stub_api()
    text = (await portal_browser(api, session=fake_token(role="auditor")).get("/audit")).text
    assert text.count("<form") == text.count('method="post"') == 3  # an application, a person, to log out


async def test_people_page_lists_a_person_with_roles_with_and_without_a_place():
    roles = [
        {"role": "head", "role_name": "руководитель", "place": "Созак"},
        {"role": "operator", "role_name": "оператор", "place": None},
        {"role": "auditor", "role_name": "аудитор", "place": None},
    ]
    people = {"items": [{"account": ACCOUNT, "name": "Ерлан", "offices": roles, "has_password": True}], "next": None}
    api, _ = stub_api(accounts=people, posts=[], commands=[], bodies=[])
    response = await portal_browser(api, session=fake_token(role="operator")).get("/people")
    assert "Оператор, аудитор; Руководитель (Созак)" in " ".join(response.text.split()).replace(" ;", ";")
