"""Tests that a form which was sent for one person does not come back filled in for the next."""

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
