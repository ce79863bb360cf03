"""Tests of the operator's pages for acts, against a stub API."""

import httpx
import pytest
from starlette.responses import JSONResponse

from tests.portal.stubs import HEALTHY_SYSTEM_RESPONSES, NAMES, fake_token, operator_browser, portal_browser

PROCEDURE = {
    "code": "abai-2027/ideas",
    "short": NAMES,
    "provider": "abai",
    "provider_title": NAMES,
    "interval": {"since": "2027-02-01", "until": None},
    "in_force": True,
    "calls": [],
}
ACT = {
    "code": "abai-2027",
    "title": NAMES,
    "number": "12/3",
    "adopted": "2027-01-10",
    "procedures": [PROCEDURE],
    "archive": True,
    "published": True,
    "example": False,
    "template": False,
    "undecided": [{"pointer": "/file/ideas.yaml/7", "what": "ideas.yaml, строка 7: взято из другого акта"}],
}
VALUES = {
    "procedure": "abai-2027/ideas",
    "amendable": True,
    "lines": {"total": {"title": "Общий срок", "findings": ["Шаги занимают больше."]}},
    "uncompared": {"refusal_grounds": "основания отказа"},
}
INVALID_ACT_PROBLEM = {"title": "В акте есть ошибки", "detail": "Ошибок: 1.", "fix": "Исправьте.", "code": "wrong-act"}
RUSSIAN = {"Accept-Language": "ru"}


@pytest.fixture
def archive():
    return {"file": ("abai.zip", b"PK", "application/zip")}


async def test_errors_in_an_act_are_shown_with_file_and_line(archive):
    errors = [{"pointer": "/file/ideas.yaml/7", "what": "ideas.yaml, строка 7: такого слова нет"}]
    refused = JSONResponse(INVALID_ACT_PROBLEM | {"errors": errors}, 422, media_type="application/problem+json")
    visitor, _ = operator_browser(checks=refused, acts=[ACT])
    response = await visitor.post("/acts", data={"check": "yes"}, files=archive, headers=RUSSIAN)
    assert response.status_code == 422
    assert "<h2>В акте есть ошибки</h2>" in response.text
    assert "<li>ideas.yaml, строка 7: такого слова нет</li>" in response.text


async def test_check_button_validates_an_act_without_publishing_it(archive):
    check_result = {"act": "abai-2027", "procedures": ["ideas"], "undecided": [], "previews": []}
    visitor, requests = operator_browser(checks=check_result, acts=[ACT])
    response = await visitor.post("/acts", data={"key": "k", "check": "yes"}, files=archive, headers=RUSSIAN)
    assert "Ошибок нет, можно публиковать: abai-2027" in response.text
    assert [path for method, path, _ in requests if method == "POST"] == ["/api/intake/v1/acts/checks"]
    assert 'name="checked" value="UEs="' in response.text


async def test_checked_archive_is_published_without_choosing_the_file_again():
    def answer(request):
        if request.method == "GET":
            return httpx.Response(404)
        assert b'filename="act.zip"\r\nContent-Type: application/zip\r\n\r\nPK\r\n' in request.content
        return httpx.Response(201, json={"act": "abai-2027"})

    api = httpx.AsyncClient(transport=httpx.MockTransport(answer), base_url="http://interface")
    visitor = portal_browser(api, session=fake_token(role="operator"))
    response = await visitor.post("/acts", data={"key": "k", "checked": "UEs="})
    assert response.headers["location"].startswith("/acts/abai-2027?done=")


async def test_published_act_page_lists_its_open_decisions(archive):
    visitor, _ = operator_browser(acts=JSONResponse({"act": "abai-2027", "after": ""}))
    response = await visitor.post("/acts", data={"key": "k"}, files=archive, headers=RUSSIAN)
    assert response.headers["location"].startswith("/acts/abai-2027?done=")
    announce = {"name": "announce-call", "title": "Объявить", "item": None, "blocked": None}
    visitor, _ = operator_browser(acts=[ACT], commands=[announce], values=VALUES, offices=[])
    text = (await visitor.get("/acts/abai-2027", headers=RUSSIAN)).text
    assert "Ещё не сверены с вашим актом: основания отказа." in text
    assert 'href="/acts/abai-2027/ideas/values#ideas/total">Общий срок</a>. Шаги занимают больше.' in text
    assert 'href="/services/abai-2027/ideas/announce-call"' in text
    assert (await visitor.get("/acts/abai-2028")).status_code == 404


def response_with_legal_time(body):
    return JSONResponse(body, headers={"Reglament-Now": "2027-01-20T10:00:00+05:00"})


async def test_system_page_lists_an_act_that_is_not_yet_in_force():
    ahead = ACT | {"figures": [], "procedures": [PROCEDURE | {"in_force": False}]}
    visitor, _ = operator_browser(**HEALTHY_SYSTEM_RESPONSES | {"acts": response_with_legal_time([ahead])})
    text = (await visitor.get("/system", headers=RUSSIAN)).text
    assert ("Приём заявлений не объявлен" in text, "вступит в силу: 1 февраля" in text) == (True, True)
    assert "Выбрать регламент" not in text


async def test_system_page_names_a_working_provider_without_an_address():
    offices = [{"office": code, "title": code, "address": None} for code in ("abai", "former")]
    visitor, _ = operator_browser(**HEALTHY_SYSTEM_RESPONSES | {"acts": [ACT | {"figures": []}], "offices": offices})
    text = (await visitor.get("/system")).text
    assert ("/offices/abai" in text, "/offices/former" in text) == (True, False)


async def test_catalogue_moves_expired_services_to_the_archive_but_not_upcoming_ones():
    ahead = PROCEDURE | {"provider": "abai", "in_force": False}
    expired = ahead | {"code": "old-2019/ideas", "interval": {"since": "2019-08-10", "until": "2020-08-08"}}
    visitor, _ = operator_browser(procedures=response_with_legal_time([expired, ahead]))
    visible, archive = [(await visitor.get(path)).text for path in ("/services", "/services/archive")]
    assert ("/services/abai-2027/ideas" in visible, "/services/old-2019/ideas" in visible) == (True, False)
    assert 'href="/services/archive"' in visible
    assert ("/services/abai-2027/ideas" in archive, "/services/old-2019/ideas" in archive) == (False, True)
