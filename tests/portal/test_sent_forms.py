"""Tests that a refused form does not come back with another person's details or an outdated sum."""

from starlette.responses import JSONResponse

from services.portal.form_signing import FormSigner
from tests.portal.stubs import COMMAND, fake_token, portal_browser, stub_api

PERSON_FIELDS = {
    "number": {"title": "ЖСН", "type": "string", "format": "digits"},
    "name": {"title": "Аты-жөні", "type": "string"},
    "consent": {"title": "Келісім", "type": "boolean"},
}


async def test_form_about_a_person_is_cleared_if_it_is_typed_over_and_sent_again() -> None:
    offer = {**COMMAND, "name": "open-account", "form": {"required": [*PERSON_FIELDS], "properties": PERSON_FIELDS}}
    reused = JSONResponse(
        {"title": "Idempotency-Key", "code": "key-reused"}, 422, media_type="application/problem+json"
    )
    api, _ = stub_api(refusal=reused, commands=[offer])
    typed = {"key": "used", "number": "900101300017", "name": "Күләш", "consent": "yes"}
    form = {"command": FormSigner(b"secret").sign("a1", offer), **typed}
    response = await portal_browser(api, session=fake_token()).post("/people/open-account", data=form)
    assert response.status_code == 422
    assert "нысан тазартылды" in response.text
    assert not [text for text in ("Күләш", " checked", 'value="used"') if text in response.text]


async def test_form_shows_only_the_new_sum_after_it_has_changed() -> None:
    old, new = (
        {**COMMAND, "says": [{"title": "Сома", "format": "text", "value": total}]} for total in ("57 490", "117 490")
    )
    changed = JSONResponse({"title": "Өзгерді", "code": "sum-changed"}, 409, media_type="application/problem+json")
    api, _ = stub_api(refusal=changed, commands=[new])
    form = {"command": FormSigner(b"secret").sign("a1", old), "reasons": "Негіздеме"}
    response = await portal_browser(api, session=fake_token()).post("/people/refuse", data=form)
    assert [text in response.text for text in ("117 490", "Негіздеме", "57 490")] == [True, True, False]
