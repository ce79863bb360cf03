"""Tests of the portal's pages, against a stub API."""

import base64
import json
import re

import httpx
import pytest
from starlette.applications import Starlette
from starlette.responses import JSONResponse
from starlette.routing import Route

from services.portal import main
from services.portal.form_signing import ForgedForm, FormSigner
from services.portal.login import LOCAL_PATH_PATTERN
from tests.portal.stubs import CASE_ID, COMMAND, current_work, fake_token, portal_browser, refuse_connection, stub_api


@pytest.mark.parametrize(
    ("language", "expected"),
    [("kk", "Жүйе жауап бермеді"), ("ru", "Система не ответила"), ("en", "The system didn&#39;t answer")],
)
async def test_page_reports_an_unreachable_api(language, expected):
    response = await portal_browser(
        httpx.AsyncClient(transport=httpx.MockTransport(refuse_connection), base_url="http://interface")
    ).get("/services", headers={"Accept-Language": language})
    assert response.status_code == 503
    assert expected in response.text


async def test_unknown_url_gets_a_not_found_page():
    response = await portal_browser(stub_api()[0]).get("/nothing/here", headers={"Accept-Language": "ru"})
    assert response.status_code == 404
    assert "Такой страницы нет" in response.text


@pytest.mark.parametrize(
    "path", ["/login", "/cabinet", "/password", "/password/code", "/account", "/system", f"/cases/{CASE_ID}/refuse"]
)
async def test_empty_form_submission_gets_an_error_page(path):
    api, _ = stub_api(sessions=422, claims=422, passwords=422, codes=422, me=401, retry=404)
    response = await portal_browser(api, session=fake_token()).post(path, data={})
    assert 400 <= response.status_code < 500
    assert "<h1>" in response.text


@pytest.mark.parametrize(
    "headers", [{"Sec-Fetch-Site": "cross-site"}, {"Sec-Fetch-Site": "same-site"}, {"Origin": "https://elsewhere"}]
)
async def test_cross_site_form_is_rejected(headers):
    api, requests = stub_api(sessions=401)
    response = await portal_browser(api).post("/login", data={"number": "1", "password": "2"}, headers=headers)
    assert response.status_code == 403
    assert not [path for method, path, _ in requests if method == "POST"]


async def test_expiring_token_is_refreshed_before_the_page_is_built():
    new = {"token": fake_token(), "renewal": "second"}
    api, requests = stub_api(renewals=new, **current_work(queue_page()))
    response = await portal_browser(api, session=fake_token(seconds=30), renewal="first").get("/")
    assert response.status_code == 200
    assert response.cookies["renewal"] == "second"
    assert {h["authorization"] for _, path, h in requests if path.endswith("/current-work")} == {
        f"Bearer {new['token']}"
    }


async def test_session_cookies_are_httponly_secure_and_samesite():
    api, _ = stub_api(sessions={"token": fake_token(), "renewal": "r"}, me={"name": "Асель"})
    response = await portal_browser(api).post("https://portal/login", data={"number": "1", "password": "2"})
    cookies = response.headers.get_list("set-cookie")
    assert {c.partition("=")[0] for c in cookies} >= {"__Host-session", "__Host-renewal", "__Host-name"}
    assert all("HttpOnly" in c and "Secure" in c and "SameSite=lax" in c and "Path=/;" in c for c in cookies)


async def test_token_of_any_length_fits_into_a_browsers_cookies():
    session = {"renewal": "r"}
    api, requests = stub_api(sessions=session, me={"name": "Асель"}, end={})
    browser = portal_browser(api)
    for length in (9000, 7800, 3900, 500):
        session["token"] = fake_token().ljust(length, "x")
        response = await browser.post("/login", data={"number": "1", "password": "2"})
        assert max(map(len, response.headers.get_list("set-cookie"))) <= 4096
        requests.clear()
        await browser.get("/services")
        assert {headers["authorization"] for _, _, headers in requests} == {f"Bearer {session['token']}"}
    await browser.post("/logout")
    assert [name for name in browser.cookies if name.startswith("session")] == []


@pytest.mark.parametrize(("name", "is_accepted"), [("__Host-session", True), ("session", False)])
async def test_only_a_cookie_of_this_very_host_is_a_session_over_https(name, is_accepted):
    api, requests = stub_api()
    await portal_browser(api, **{name: fake_token()}).get("https://portal/services")
    assert any("authorization" in headers for _, _, headers in requests) == is_accepted


async def test_expired_session_shows_login_and_keeps_the_form_input():
    api, _ = stub_api(renewals=401)
    form = {"command": "x.{}", "key": "k", "reasons": "Жоба <b>шарттарға</b> сәйкес"}
    response = await portal_browser(api, session=fake_token(seconds=-5), renewal="old").post(
        f"/cases/{CASE_ID}/refuse", data=form
    )
    assert response.status_code == 401
    assert 'name="kept.reasons" value="Жоба &lt;b&gt;шарттарға&lt;/b&gt; сәйкес"' in response.text


async def test_command_form_gets_a_new_idempotency_key_after_key_reuse():
    refused = JSONResponse(
        {"title": "Idempotency-Key", "code": "key-reused"}, 422, media_type="application/problem+json"
    )
    api, _ = stub_api(refusal=refused, x={"number": "1", "title": "x"})
    form = {"command": FormSigner(b"secret").sign("a1", COMMAND), "key": "used", "reasons": "Басқа мәтін"}
    response = await portal_browser(api, session=fake_token()).post("/sittings/" + CASE_ID + "/refuse", data=form)
    assert response.status_code == 422
    assert "Бұл нысан бұрын басқа мазмұнмен жіберілген" in response.text
    assert "Басқа мәтін" in response.text
    assert "Idempotency-Key" not in response.text
    assert 'name="key" value="used"' not in response.text


@pytest.mark.parametrize(("name", "label"), [("give-project", "Сақтап, жалғастыру"), ("refuse", "Тақырып")])
async def test_button_repeats_the_title_only_if_the_title_says_what_sending_does(name, label):
    refused = JSONResponse({"title": "x", "code": "x"}, 422, media_type="application/problem+json")
    api, _ = stub_api(refusal=refused, x={"number": "1", "title": "x"})
    form = {"command": FormSigner(b"secret").sign("a1", COMMAND | {"name": name, "title": "Тақырып"}), "key": "k"}
    response = await portal_browser(api, session=fake_token()).post(f"/sittings/{CASE_ID}/{name}", data=form)
    assert f"<button>{label}</button>" in response.text


async def test_password_form_gets_a_new_idempotency_key_after_key_reuse():
    refused = JSONResponse(
        {"title": "Idempotency-Key", "code": "key-reused"}, 422, media_type="application/problem+json"
    )
    response = await portal_browser(stub_api(passwords=refused)[0]).post(
        "/password", data={"key": "used", "number": "1"}
    )
    assert "Бұл нысан бұрын басқа мазмұнмен жіберілген" in response.text
    assert 'name="key" value="used"' not in response.text


async def test_oversized_form_field_gets_an_error_page():
    form = {"reasons": (None, "ұ" * 600_000)}
    api, _ = stub_api(me={})
    response = await portal_browser(api, session=fake_token()).post(f"/cases/{CASE_ID}/refuse", files=form)
    assert response.status_code == 400
    assert "Нысан оқылмады" in response.text


@pytest.mark.parametrize(
    "path", ["/login", "/cabinet", "/password", "/papers", "/account", "/demonstration", "/demonstration/examples"]
)
async def test_head_request_sends_no_command(path):
    api, requests = stub_api(
        me={},
        sessions=[],
        people=[],
        clock={"now": "2019-12-12T06:00:00Z"},
        next=None,
        cases=[],
        stories=[],
    )
    response = await portal_browser(api, session=fake_token()).head(path)
    assert response.status_code == 200
    assert {method for method, *_ in requests} <= {"GET"}


async def test_empty_account_form_changes_nothing():
    api, requests = stub_api(me={}, sessions=[])
    await portal_browser(api, session=fake_token()).post("/account", data={})
    assert {method for method, *_ in requests} == {"GET"}


async def test_login_error_names_the_invalid_field():
    api_problem = {"title": "x", "errors": [{"pointer": "/number", "what": "12 цифр керек"}]}
    api, _ = stub_api(sessions=JSONResponse(api_problem, 422, media_type="application/problem+json"))
    response = await portal_browser(api).post("/login", data={"number": "1", "password": "2"})
    assert '<a href="#number">ЖСН немесе БСН: 12 цифр керек.</a>' in response.text


@pytest.mark.parametrize("path", ["/services/%0A/b", f"/cases/{CASE_ID}/documents/%0A"])
async def test_url_with_a_control_character_is_not_found(path):
    response = await portal_browser(stub_api()[0]).get(path)
    assert response.status_code == 404
    assert "Мұндай бет жоқ" in response.text


async def test_non_ascii_user_agent_is_accepted():
    response = await portal_browser(stub_api(procedures=[])[0]).get(
        "/services", headers={"User-Agent": "Шолғыш".encode()}
    )
    assert response.status_code == 200


@pytest.mark.parametrize("claims", [{"grants": 1}, {"grants": [{}]}, {"sub": "\ud800"}, {"exp": "soon"}], ids=ascii)
async def test_token_with_claims_of_another_site_leaves_the_login_page_usable(claims):
    token = f"x.{base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip('=')}.x"
    browser = portal_browser(stub_api(renewals=401)[0], session=token, **({"renewal": "r"} if "exp" in claims else {}))
    assert (await browser.get("/login")).status_code == 200


async def test_cookies_that_are_no_tokens_leave_the_login_page_usable():
    api, requests = stub_api(renewals=422)
    browser = portal_browser(api)
    assert (await browser.get("/login", headers={"Cookie": 'session="a b "'})).status_code == 200
    assert not [headers for _, _, headers in requests if "authorization" in headers]
    response = await browser.get("/login", headers={"Cookie": f"renewal={'x' * 300}"})
    assert (response.status_code, 'renewal=""' in response.headers["set-cookie"]) == (200, True)


@pytest.mark.parametrize("cookie", ["a.WzFd.c", "қазақ", "x"])
async def test_invalid_session_cookie_redirects_to_login(cookie):
    response = await portal_browser(stub_api(me=401)[0]).get(
        "/account", headers={"Cookie": f"session={cookie}".encode()}
    )
    assert response.headers["location"] == "/login?to=%2Faccount"


async def test_case_page_shows_a_member_the_current_step_and_its_actor():
    now = {
        "title": "Хаттама",
        "who": "хатшы",
        "state": "now",
        "at": None,
        "due": None,
        "term": None,
        "paragraph": "§5.5",
    }
    case = {
        "number": "1",
        "service": "Грант",
        "project": {"title": "Наубайхана"},
        "applicant": {"name": "А"},
        "way": [now],
        "complaints": None,
    }
    api, _ = stub_api(commands=[], **{CASE_ID: {**case, "open": [{"step": "draw", "role": "secretary", "due": None}]}})
    response = await portal_browser(api, session=fake_token(role="member")).get(f"/cases/{CASE_ID}")
    assert "<h2>Хаттама</h2>" in response.text
    assert "Жауапты – хатшы." in response.text


async def test_unsupported_lang_parameter_falls_back_to_accept_language():
    response = await portal_browser(stub_api()[0]).get("/nothing?lang=xx", headers={"Accept-Language": "ru"})
    assert "Такой страницы нет" in response.text


async def test_each_scan_upload_gets_its_own_idempotency_key():
    """The API rejects an idempotency key that was already used for different content."""
    api, requests = stub_api(documents={"id": "d1", "after": ""}, register={"id": "a", "after": ""})
    papers = {"format": "documents", "upload": "/documents", "items": {"oneOf": [{"const": "plan", "title": "План"}]}}
    command = {
        "name": "register",
        "title": "Тіркеу",
        "method": "POST",
        "href": "/register",
        "media_type": "application/json",
        "zone": None,
        "form": {"required": ["documents"], "properties": {"documents": papers}},
    }
    form = {"command": FormSigner(b"secret").sign("a1", command), "key": "k"}
    for name in ("plan.pdf", "plan-2.pdf"):
        scan = {"documents.plan.scan": (name, b"%PDF-1.4", "application/pdf")}
        response = await portal_browser(api, session=fake_token()).post(
            "/services/act/one/register", data=form, files=scan
        )
        assert response.status_code == 303
    assert len({h["idempotency-key"] for _, path, h in requests if path == "/documents"}) == 2


async def test_language_link_keeps_the_query_but_drops_the_flash_message():
    response = await portal_browser(stub_api()[0]).get("/login?to=/account&done=x&lang=ru")
    assert 'href="?to=%2Faccount&amp;lang=kk"' in response.text


@pytest.mark.parametrize(
    ("address", "is_local"),
    [
        ("/", True),
        ("/cases/1?after=x%3Ay", True),
        ("//elsewhere", False),
        ("/\\elsewhere", False),
        ("https://elsewhere", False),
        ("/a b", False),
    ],
)
def test_login_redirects_only_to_this_site(address, is_local):
    assert bool(LOCAL_PATH_PATTERN.fullmatch(address)) == is_local


@pytest.mark.parametrize("change", [lambda s: s + "A", lambda s: s[1:], lambda s: "", lambda s: s.replace(".", ".ж")])
def test_tampered_command_signature_is_rejected(change):
    seal = FormSigner(b"secret")
    with pytest.raises(ForgedForm):
        seal.verify("a1", change(seal.sign("a1", {"vote": "yes"})))


def test_signed_command_is_valid_for_one_account_only():
    seal = FormSigner(b"secret")
    sealed = seal.sign("a1", {"vote": "yes"})
    assert seal.verify("a1", sealed) == {"vote": "yes"}
    with pytest.raises(ForgedForm):
        seal.verify("a2", sealed)


def task_row(application, kind="vote", part=None, due=None, **extra_fields):
    return {"application": application, "kind": kind, "part": part, "due": due, **extra_fields}


TASK_DEFAULTS = {
    "title": "Тексеру",
    "about": "Наубайхана",
    "number": "1",
    "sitting": None,
    "paragraph": "§5.2",
    "overdue": False,
}


def queue_page(*rows, next=None, **counts):
    return {
        "items": list(rows),
        "next": next,
        "counts": {"all": len(rows), "late": 0, "today": 0, "colleagues": 0} | counts,
    }


async def test_sitting_tasks_are_merged_by_deadline():
    day = {n: f"2019-12-{n}T18:30:00+06:00" for n in (10, 11, 12)}
    at_sitting = task_row("b", due=day[11]) | TASK_DEFAULTS | {"sitting": CASE_ID, "applications": ["b"]}
    contract = task_row("c", kind="sign-contract", due=day[10]) | TASK_DEFAULTS
    api, _ = stub_api(**current_work(queue_page(contract, task_row("a", due=day[12]) | TASK_DEFAULTS), [at_sitting]))
    text = (
        await portal_browser(api, session=fake_token(role="member")).get("/", headers={"Accept-Language": "ru"})
    ).text
    assert text.index("/cases/c") < text.index(f"/sittings/{CASE_ID}") < text.index("/cases/a")
    assert text.count("data-kind") == 3
    assert 'Все <b class="num">3</b>' in text


async def test_long_work_queue_shows_total_counts_and_is_paginated():
    rows = [task_row(str(n), kind="check", due="2019-12-10T18:30:00+06:00") | TASK_DEFAULTS for n in range(30)]
    api, _ = stub_api(**current_work(queue_page(*rows, next="abc", all=1000, late=7)))
    visitor = portal_browser(api, session=fake_token())
    text = (await visitor.get("/", headers={"Accept-Language": "ru"})).text
    assert 'Все <b class="num">1000+</b>' in text
    assert 'href="?part=overdue">Просрочено <b class="num">7</b>' in text
    assert 'href="?from=abc">Следующие<' in text
    rest = (await visitor.get("/?part=overdue&from=abc", headers={"Accept-Language": "ru"})).text
    assert 'href="?part=overdue">К началу<' in rest


async def test_queue_says_a_step_once_per_group_and_lists_escalated_tasks_last():
    visit = {"step_title": "Обследование", "role": "executor", "role_name": "Участковая комиссия", "office": "site/shu"}
    tasks = [
        task_row(name, kind="report") | TASK_DEFAULTS | visit | {"applicant": name, "unit": "Шу", "escalated": is_late}
        for name, is_late in (("Әбдіров", True), ("Бекова", False), ("Ким", False))
    ]
    api, _ = stub_api(**current_work(queue_page(*tasks)))
    text = (await portal_browser(api, session=fake_token(role="executor")).get("/work?lang=ru")).text
    assert (text.count("Обследование"), text.count("У кого: Участковая комиссия")) == (2, 1)
    assert "<bdi>Бекова</bdi></a>" in text
    assert text.index("Ким") < text.index("Задерживаются у других") < text.index("Әбдіров")


async def test_assignee_is_shown_only_on_other_peoples_tasks():
    tasks = [
        task_row(n, kind="check") | TASK_DEFAULTS | {"holder": {"account": n, "name": f"Ерлан {n}"}}
        for n in ("a1", "a2")
    ]
    api, _ = stub_api(**current_work(queue_page(*tasks)))
    text = (await portal_browser(api, session=fake_token()).get("/", headers={"Accept-Language": "ru"})).text
    assert "Исполнитель: Ерлан a2" in text
    assert "Ерлан a1" not in text


async def test_login_redirect_keeps_the_requested_url_and_query():
    response = await portal_browser(stub_api(commands=401)[0]).get(f"/sittings/{CASE_ID}/close-vote?item=1")
    assert response.headers["location"].endswith("close-vote%3Fitem%3D1")


@pytest.mark.parametrize(("items", "status"), [([{"id": CASE_ID}], 303), ([], 404)])
async def test_a_case_is_found_by_its_number(items, status):
    api, _ = stub_api(applications={"items": items})
    response = await portal_browser(api, session=fake_token()).get("/cases", params={"number": " krg/2019/000001 "})
    assert response.status_code == status
    assert response.headers.get("location") == (f"/cases/{CASE_ID}" if items else None)


REGISTER_ROW = {
    **dict.fromkeys(("executor", "due", "sum")),
    "id": CASE_ID,
    "number": "KRG/2019/000001",
    "applicant": "Алия Серікқызы",
    "about": "Наубайхана",
    "received_at": "2019-11-25T10:00:00+06:00",
    "outcome": "running",
    "missed": [],
    "titles": {"procedure": "Грант", "step": "Тексеру"},
}
REGISTER_CHOICES = {"provider": {}, "procedure": {"act/one": "Грант"}, "unit": {}, "step": {}, "executor": {}}


async def test_application_search_text_never_appears_in_a_url():
    two = {"items": [REGISTER_ROW, REGISTER_ROW], "next": None, "total": 2}
    api, requests = stub_api(searches=two, choices=REGISTER_CHOICES)
    visitor = portal_browser(api, session=fake_token(role="executor"))
    response = await visitor.post("/cases", data={"sought": " Серікқызы "})
    assert re.fullmatch(r"/cases\?search=[\w-]+", response.headers["location"], re.ASCII)
    text = (await visitor.get(response.headers["location"])).text
    assert 'value="Серікқызы"' in text
    assert text.count("Алия Серікқызы</a>") == 2
    assert {(method, path) for method, path, _ in requests if "searches" in path} == {
        ("POST", "/api/intake/v1/register/searches")
    }


async def test_search_with_one_match_redirects_to_the_application():
    api, _ = stub_api(searches={"items": [REGISTER_ROW], "next": None, "total": 1}, choices=REGISTER_CHOICES)
    visitor = portal_browser(api, session=fake_token(role="executor"))
    response = await visitor.post("/cases", data={"sought": "KRG/2019/000001"})
    assert (await visitor.get(response.headers["location"])).headers["location"] == f"/cases/{CASE_ID}"
    assert (await visitor.get(response.headers["location"] + "&outcome=running")).status_code == 200


async def test_rejected_search_shows_how_to_fix_it():
    details = {"title": "Таких заявлений слишком много", "fix": "Добавьте ещё одно слово."}
    many = JSONResponse(details, 422, media_type="application/problem+json")
    api, _ = stub_api(searches=many, choices=REGISTER_CHOICES)
    visitor = portal_browser(api, session=fake_token(role="executor"))
    response = await visitor.post("/cases", data={"sought": "грант"})
    assert "Добавьте ещё одно слово." in (await visitor.get(response.headers["location"])).text


async def test_each_tab_keeps_its_own_search_when_paging_filtering_and_printing():
    two = {"items": [REGISTER_ROW, REGISTER_ROW], "next": None, "total": 2}
    visitor = portal_browser(stub_api(searches=two, choices=REGISTER_CHOICES)[0], session=fake_token(role="executor"))
    first, second = [
        (await visitor.post("/cases", data={"sought": name})).headers["location"] for name in ("Ахан", "Бекен")
    ]
    assert len(first) == len(second)
    token, page = first.partition("=")[2], (await visitor.get(f"{first}&cursor=x")).text
    for kept in (f'href="/cases/print?search={token}"', f'name="search" value="{token}"', f'href="?search={token}"'):
        assert kept in page
    assert "Ахан" in (await visitor.get(f"/cases/print?search={token}")).text
    assert "Бекен" in (await visitor.get(second)).text


async def test_search_cannot_be_read_in_another_session_of_the_same_account():
    api, token = stub_api(choices=REGISTER_CHOICES)[0], fake_token(role="executor")
    address = (await portal_browser(api, session=token).post("/cases", data={"sought": "Ахан"})).headers["location"]
    later = portal_browser(api, session=token)
    await later.post("/cases", data={"sought": "Бекен"})
    response = await later.get(address, headers={"Accept-Language": "en"})
    assert (response.status_code, "This search has ended" in response.text) == (410, True)


async def test_number_is_kept_from_a_long_pasted_text_in_the_search_of_complaints():
    api, _ = stub_api(searches={"items": [], "next": None, "total": 0}, choices=REGISTER_CHOICES)
    visitor = portal_browser(api, session=fake_token(role="executor"))
    letter = "Прошу ответить. " * 30 + "Жалоба KRG/2019/000001-C2."
    response = await visitor.post("/cases/complaints", data={"sought": letter}, follow_redirects=True)
    assert 'value="KRG/2019/000001"' in response.text


async def test_operator_chooses_among_the_cases_that_a_number_can_mean():
    api, _ = stub_api(applications={"items": [REGISTER_ROW, REGISTER_ROW | {"number": "SZK/2019/000001"}]})
    response = await portal_browser(api, session=fake_token(role="operator")).post("/cases", data={"number": "2019/1"})
    assert "SZK/2019/000001</a>" in response.text


async def test_logout_clears_the_search_cookie():
    visitor = portal_browser(stub_api(end={})[0], session=fake_token(), sought="x")
    assert 'sought=""' in str((await visitor.post("/logout")).headers.get_list("set-cookie"))


@pytest.mark.parametrize("seconds", [900, 30], ids=["valid token", "expiring token"])
async def test_logout_clears_the_cookies_even_if_the_api_is_down(seconds):
    visitor = portal_browser(stub_api(end=503, renewals=503)[0], session=fake_token(seconds=seconds), renewal="r")
    response = await visitor.post("/logout")
    assert response.status_code == 503
    assert {'session=""', 'renewal=""'} <= {c.partition(";")[0] for c in response.headers.get_list("set-cookie")}


@pytest.mark.parametrize("digest", ["a%3Fb=c", "a%23b", "a%252Fb", "%2E%2E"])
async def test_url_syntax_in_a_path_parameter_does_not_reach_the_api(digest):
    api, requests = stub_api()
    response = await portal_browser(api, session=fake_token()).get(f"/cases/{CASE_ID}/documents/{digest}")
    assert response.status_code == 404
    assert not [path for _, path, _ in requests if CASE_ID in path]


async def test_form_value_cannot_cut_off_the_api_path():
    sent = []
    transport = httpx.MockTransport(lambda request: sent.append(request.url.raw_path) or httpx.Response(200, json={}))
    visitor = portal_browser(httpx.AsyncClient(transport=transport, base_url="http://interface"), session=fake_token())
    await visitor.post("/account", data={"change": "end", "session": "a?b"})
    assert sent[-1] == b"/api/intake/v1/sessions/a%3Fb/end"


async def test_register_keeps_the_filters_from_its_url():
    listed = {"items": [REGISTER_ROW], "next": "abc", "total": 2}
    api, _ = stub_api(register=listed, counts={"all": 2, "overdue": 1}, choices=REGISTER_CHOICES)
    query = "from=2019-11-01&amp;procedure=act%2Fone&amp;sort=due"
    visitor = portal_browser(api, session=fake_token(role="auditor"))
    text = (await visitor.get(f"/cases?{query.replace('&amp;', '&')}", headers={"Accept-Language": "ru"})).text
    assert '<option value="act/one" selected>Грант</option>' in text
    assert "Приняты с 01.11.2019" in text
    assert f'href="?{query}&amp;late=now"' in text
    assert f'href="?{query}&amp;cursor=abc&amp;start=2">Следующие<' in text
    assert f'href="/cases/register.xlsx?{query}"' in text


@pytest.mark.parametrize("period", ["from=2019-12-01&to=2019-11-01", "from=yesterday"])
async def test_register_says_that_a_period_is_wrong(period):
    api, _ = stub_api(register={"items": [], "next": None, "total": 0}, counts={"all": 0}, choices=REGISTER_CHOICES)
    response = await portal_browser(api, session=fake_token(role="head")).get(f"/cases?{period}&lang=ru")
    assert (response.status_code, "Период указан неверно" in response.text) == (422, True)


async def test_printout_of_too_many_rows_is_refused():
    api, _ = stub_api(register={"items": [REGISTER_ROW], "next": "abc", "total": 5001}, choices=REGISTER_CHOICES)
    response = await portal_browser(api, session=fake_token(role="head")).get("/cases/print?lang=ru")
    assert (response.status_code, "до 5 000 заявлений" in response.text) == (422, True)


async def test_unsigned_flash_message_is_not_shown():
    visitor = portal_browser(stub_api(procedures=[])[0], session=fake_token())
    genuine, forged = FormSigner(b"secret").sign("a1", "Отозвать заявление"), "Сіз ұттыңыз"
    pages = [(await visitor.get("/services", params={"done": done})).text for done in (genuine, forged)]
    assert ['role="status"' in page for page in pages] == [True, False]


async def test_task_with_only_a_refusal_deadline_shows_that_deadline():
    refusal = {"outcome": "refused", "title": "отказ", "due": "2019-11-06T18:30:00+06:00", "why": []}
    more = {"title": "Проверка", "about": "Пекарня", "number": "1", "sitting": None, "paragraph": None}
    waits = task_row("a", kind="check", due=None, overdue=False) | more | {"by_outcome": [refusal]}
    later = task_row("b", kind="check", due="2019-11-07T18:30:00+06:00", overdue=False) | more
    api, _ = stub_api(**current_work(queue_page(later, waits)))
    visitor = portal_browser(api, session=fake_token())
    english = (await visitor.get("/", headers={"Accept-Language": "en"})).text
    assert "Отказ by 6 November 2019\n" in english
    text = (await visitor.get("/", headers={"Accept-Language": "ru"})).text
    assert "Отказ, срок: 6 ноября 2019\n" in text
    assert "Без срока" not in text
    assert text.index("/cases/a") < text.index("/cases/b")


CONTRACT_PATH = f"/api/commission/v1/contracts/{CASE_ID}"


@pytest.fixture
def signed_case():
    return {
        "number": "KRG/2019/000001",
        "version": 9,
        "project": {"title": "Пекарня", "amount": "3000000.00"},
        "applicant": {"name": "Алия"},
        "procedure": {"short": "Грант"},
        "provider": {"code": "karaganda"},
        "complaints": None,
        "status": {"code": "contract", "title": "Договор заключён"},
        "messages": [
            {
                "id": "m1",
                "template": "contract-signed",
                "title": "Договор вступил в силу",
                "text": "",
                "at": "2019-12-12T10:00:00+06:00",
            }
        ],
        "open": [],
        "way": [],
        "result": {
            "event": "ContractSigned",
            "outcome": "contract",
            "href": CONTRACT_PATH,
        },
    }


async def test_case_page_shows_the_terms_of_the_signed_contract(signed_case):
    says = [{"title": "Сумма", "value": "2500000.00", "format": "money"}]
    api, _ = stub_api(**{CASE_ID: signed_case, CONTRACT_PATH: {"says": says}, "commands": []})
    visitor = portal_browser(api, session=fake_token(role="applicant"))
    text = (await visitor.get(f"/cases/{CASE_ID}", headers={"Accept-Language": "ru"})).text
    assert "<summary>Договор</summary>" in text
    assert "2\u00a0500\u00a0000\u00a0₸" in text


@pytest.mark.parametrize(("query", "lists_documents"), [("", False), ("?all", True)])
async def test_first_view_leaves_out_the_documents_but_not_a_failed_email(signed_case, query, lists_documents):
    papers = [{"kind": "receipt", "title": "Receipt", "href": "/api/intake/v1/receipt"}]
    channels = {"cabinet": True, "email": True, "result_by_email": "failed"}
    api, _ = stub_api(**{CASE_ID: signed_case}, commands=[], papers=papers, channels=channels)
    page = await portal_browser(api, session=fake_token(role="chancellery")).get(
        f"/cases/{CASE_ID}{query}", headers={"Accept-Language": "en"}
    )
    assert ("Receipt" in page.text) == lists_documents
    assert page.text.count("could not be delivered by e-mail") == 1


@pytest.mark.parametrize("status", [403, 404])
async def test_case_page_omits_a_contract_that_the_visitor_cannot_read(signed_case, status):
    """The API returns 404 to an official who is also an applicant."""
    api, _ = stub_api(**{CASE_ID: signed_case, CONTRACT_PATH: status, "commands": []})
    response = await portal_browser(api, session=fake_token(role="head")).get(
        f"/cases/{CASE_ID}", headers={"Accept-Language": "ru"}
    )
    assert "Пекарня" in response.text
    assert "<summary>Договор</summary>" not in response.text


@pytest.mark.parametrize(("verdict", "expected"), [("genuine", "Түпнұсқа"), ("changed", "Файл өзгертілген")])
async def test_anyone_can_verify_an_uploaded_document(verdict, expected):
    api, _ = stub_api(checks={"found": verdict})
    response = await portal_browser(api).post("/papers", files={"file": ("contract.pdf", b"%PDF", "application/pdf")})
    assert f"<h2>{expected}</h2>" in response.text


async def test_document_is_found_by_its_code_in_any_issuing_service():
    paper = {"kind": "notice", "title": "хабарлама", "number": "KRG/2019/000001", "provider": "әкімдік"}
    paper |= {"drawn": "2019-12-19", "signed": [{"name": "Гүлнар Омарова", "at": "19 желтоқсан"}]}

    async def endpoint(request):
        if "/commission/" in request.url.path:
            return JSONResponse({"title": "x"}, 503)
        is_lookup = request.url.path == "/api/notification/v1/papers/codes/searches"
        given_out = is_lookup and await request.json() == {"code": "7K3Q-DM0X-RT9AB"}
        return JSONResponse(paper) if given_out else JSONResponse({"title": "x"}, 404)

    api = httpx.AsyncClient(
        transport=httpx.ASGITransport(Starlette(routes=[Route("/{path:path}", endpoint, methods=["GET", "POST"])])),
        base_url="http://interface",
    )
    posted = await portal_browser(api).post("/papers", data={"code": " https://grants.kz/papers#7K3Q-DM0X-RT9AB"})
    by_older_link = await portal_browser(api).get("/papers/7K3Q-DM0X-RT9AB")
    for page in (posted.text, by_older_link.text):
        assert "KRG/2019/000001" in page
        assert "Гүлнар Омарова" in page
    assert "/7K3Q" not in posted.text
    assert (await portal_browser(api).get("/papers/other")).status_code == 503  # the commission may have it


@pytest.mark.parametrize("letters", [0, 2])
async def test_beneficiary_list_offers_printing_only_if_it_has_letters(letters):
    people = {"people": 3, "struck": 1, "units": [], "page": 1, "pages": 1, "letters": letters, "lines": []}
    page = await portal_browser(
        stub_api(people=people, **{CASE_ID: {"number": "SZK/2016/000001"}})[0], session=fake_token()
    ).get(f"/cases/{CASE_ID}/people", headers={"Accept-Language": "en"})
    assert ("Print 2 letters" in page.text, f"/cases/{CASE_ID}/people/paper" in page.text) == (bool(letters),) * 2


@pytest.mark.parametrize("code", ["<b>", "KRG/2019/000001", "key"])
async def test_unknown_document_code_gets_a_not_found_page(code):
    unknown = await portal_browser(stub_api()[0]).get(f"/papers/{code}")
    assert unknown.status_code == 404
    assert "Бұл код бойынша құжат табылмады" in unknown.text
    assert "<b>" not in unknown.text


async def test_cookies_are_secure_behind_an_https_proxy():
    transport = httpx.ASGITransport(main.create_portal_app(stub_api()[0], b"secret", encrypted=True))
    response = await httpx.AsyncClient(transport=transport, base_url="http://portal").get("/login?lang=ru")
    assert "secure" in response.headers["set-cookie"].lower()


async def test_new_installation_starts_with_the_first_operator_page():
    api, requests = stub_api(
        installation={"operated": False, "staffed": False},
        operator={"id": "a1"},
        sessions=JSONResponse(
            {"code": "second-factor-not-set-up", "ticket": "t"}, 401, media_type="application/problem+json"
        ),
        enrolments={"secret": "ABCDEFGH", "qr_code": "data:,", "uri": "otpauth://totp/x"},
    )
    visitor = portal_browser(api)
    assert (await visitor.get("/")).headers["location"] == "/operator"
    form = {"code": "7K3QD-M0XRT-9AB", "number": "1", "name": "Асель", "password": "2", "key": "k"}
    response = await visitor.post("/operator", data=form)
    assert "ABCD EFGH" in response.text
    assert "ABCD EFGH" in (await visitor.post("/operator", data=form)).text
    assert ("POST", "/api/intake/v1/installation/operator") in [(method, path) for method, path, _ in requests]


async def test_staffed_installation_starts_with_the_catalogue():
    api, _ = stub_api(installation={"operated": True, "staffed": True}, procedures=[])
    assert "<h1" in (await portal_browser(api).get("/")).text
