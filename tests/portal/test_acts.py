"""The operator's page of regulations, before an interface that answers as it is told to."""

import pytest
from starlette.responses import JSONResponse

from tests.portal.test_operator import WELL
from tests.portal.test_pages import browser, interface, token

NAMES = dict.fromkeys(("kk", "ru", "en"), "Абай")
PROCEDURE = {
    "code": "abai-2027/ideas",
    "short": NAMES,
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
    "undecided": [{"pointer": "/file/ideas.yaml/7", "what": "ideas.yaml, строка 7: взято из другого акта"}],
}
WRONG = {"title": "В акте есть ошибки", "detail": "Ошибок: 1.", "fix": "Исправьте.", "code": "wrong-act"}
RUSSIAN = {"Accept-Language": "ru"}


def operator(**answers):
    to, asked = interface(**answers)
    return browser(to, session=token(role="operator")), asked


@pytest.fixture
def archive():
    return {"file": ("abai.zip", b"PK", "application/zip")}


async def test_what_is_wrong_with_an_act_is_told_with_file_and_line(archive):
    errors = [{"pointer": "/file/ideas.yaml/7", "what": "ideas.yaml, строка 7: такого слова нет"}]
    refused = JSONResponse(WRONG | {"errors": errors}, 422, media_type="application/problem+json")
    visitor, _ = operator(checks=refused, acts=[ACT])
    answer = await visitor.post("/acts", data={"check": "yes"}, files=archive, headers=RUSSIAN)
    assert answer.status_code == 422
    assert "<h2>В акте есть ошибки</h2>" in answer.text
    assert "<li>ideas.yaml, строка 7: такого слова нет</li>" in answer.text


async def test_an_act_is_only_checked_where_that_button_was_pressed(archive):
    found = {"act": "abai-2027", "procedures": ["ideas"], "undecided": []}
    visitor, asked = operator(checks=found, acts=[ACT])
    answer = await visitor.post("/acts", data={"key": "k", "check": "yes"}, files=archive, headers=RUSSIAN)
    assert "Ошибок нет, можно публиковать: abai-2027" in answer.text
    assert [path for method, path, _ in asked if method == "POST"] == ["/api/intake/v1/acts/checks"]


async def test_an_act_that_was_published_is_shown_with_what_is_still_to_be_decided(archive):
    visitor, _ = operator(acts=JSONResponse({"act": "abai-2027", "after": ""}))
    answer = await visitor.post("/acts", data={"key": "k"}, files=archive, headers=RUSSIAN)
    assert answer.headers["location"].startswith("/acts/abai-2027?done=")
    announce = {"name": "announce-call", "title": "Объявить", "item": None, "blocked": None}
    visitor, _ = operator(acts=[ACT], commands=[announce])
    text = (await visitor.get("/acts/abai-2027", headers=RUSSIAN)).text
    assert "Осталось решить: 1" in text
    assert 'href="/services/abai-2027/ideas/announce-call"' in text
    assert (await visitor.get("/acts/abai-2028")).status_code == 404


def today(answer):
    return JSONResponse(answer, headers={"Reglament-Now": "2027-01-20T10:00:00+05:00"})


async def test_an_act_that_begins_next_month_is_set_up_now():
    ahead = ACT | {"figures": [], "procedures": [PROCEDURE | {"in_force": False}]}
    visitor, _ = operator(**WELL | {"acts": today([ahead])})
    text = (await visitor.get("/system", headers=RUSSIAN)).text
    assert ("Приём заявок не объявлен" in text, "вступит в силу: 1 февраля 2027" in text) == (True, True)
    assert "Выбрать регламент" not in text


async def test_services_that_have_ended_are_folded_away_and_those_to_come_are_not():
    ahead = PROCEDURE | {"provider": "abai", "in_force": False}
    over = ahead | {"code": "old-2019/ideas", "interval": {"since": "2019-08-10", "until": "2020-08-08"}}
    visitor, _ = operator(procedures=today([over, ahead]))
    shown, folded = (await visitor.get("/services", headers=RUSSIAN)).text.split("<details>")
    assert ("/services/abai-2027/ideas" in shown, "/services/old-2019/ideas" in shown) == (True, False)
    assert "/services/old-2019/ideas" in folded
