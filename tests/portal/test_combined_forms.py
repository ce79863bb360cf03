"""A form that sends several commands sends each one whole, and says what was done if a later one fails."""

import json

import httpx
import pytest
from starlette.responses import JSONResponse

from services.portal.form_signing import FormSigner
from tests.portal.stubs import CASE_ID, COMMAND, fake_token, portal_browser, stub_api

ACCEPTED = {"id": CASE_ID, "after": ""}
TEXT_FIELD = {"title": "Text", "type": "string"}
OPINION = {
    "name": "opine",
    "href": "/opinions",
    "conclusion_href": "/conclusion",
    "form": {
        "properties": {
            **{name: {"properties": {}} for name in ("points", "comments")},
            **dict.fromkeys(("words", "report"), TEXT_FIELD),
            "signature": {"format": "signature"},
        }
    },
}
PEOPLE = [{"const": name.lower(), "title": name} for name in ("Asel", "Bolat", "Dana")]
NEW_BODY = {
    "name": "form-body",
    "href": "/bodies",
    "form": {
        "properties": {
            "kind": {"const": "council"},
            "provider": {"const": "abai"},
            **{seat: {"title": seat, "oneOf": PEOPLE} for seat in ("chair", "deputy", "secretary")},
            "member": {"title": "Members", "type": "array", "items": {"oneOf": PEOPLE}},
            "since": {"title": "From", "format": "date"},
        }
    },
}
SINCE = {"since": "2026-04-01"}


async def submit(
    path: str, offer: dict[str, object], typed: dict[str, object], **responses: object
) -> tuple[httpx.Response, list[tuple[str, str | None, object]]]:
    """Return the response, and each command that was sent as its path's end, its dry-run mode and its body."""
    sent = []

    async def record(request: httpx.Request) -> None:
        if request.method == "POST":
            name = request.url.path.rpartition("/")[2]
            sent.append((name, request.headers.get("Reglament-Trial"), json.loads(request.content)))

    api, _ = stub_api(commands=[], **responses)
    api.event_hooks["request"] = [record]
    sealed = FormSigner(b"secret").sign("a1", COMMAND | {"papers": [], "says": []} | offer)
    browser = portal_browser(api, session=fake_token(role="executor"), lang="en")
    return await browser.post(path, data={"command": sealed, "key": "k", **typed}), sent


async def test_admission_alone_sends_no_materials() -> None:
    offer = {"name": "admit", "href": "/admission", "followed_by": "send-materials", "form": {"properties": {}}}
    _, sent = await submit(f"/cases/{CASE_ID}/admit", offer, {}, admission=ACCEPTED)
    assert [name for name, _, _ in sent] == ["admission"]


async def test_failed_sending_says_that_the_application_is_admitted() -> None:
    offer = {"name": "admit", "href": "/admission", "followed_by": "send-materials", "form": {"properties": {}}}
    response, _ = await submit(f"/cases/{CASE_ID}/admit", offer, {"send-too": "yes"}, admission=ACCEPTED, materials=409)
    assert response.status_code == 409
    assert "is admitted, but its materials are not sent" in response.text


async def test_opinion_is_recorded_before_the_text_to_sign_is_built() -> None:
    unsigned = JSONResponse({"title": "Sign", "text": "findings"}, 422, media_type="application/problem+json")
    responses = {"opinions": ACCEPTED, "conclusion": unsigned, "me": {"number": "1"}}
    response, sent = await submit(f"/cases/{CASE_ID}/opine?text", OPINION, {"words": "Good"}, **responses)
    assert sent == [("opinions", None, {"words": "Good"}), ("conclusion", "text", {"words": "Good"})]
    assert response.json()["text"] == "findings"


async def test_check_of_a_sole_experts_form_records_nothing() -> None:
    _, sent = await submit(f"/cases/{CASE_ID}/opine?check", OPINION, {"words": "Good"}, opinions=ACCEPTED)
    assert sent == [("opinions", "1", {"words": "Good"})]


async def test_refused_signature_says_that_the_opinion_is_recorded() -> None:
    typed = {"words": "Good", "report": "digest", "signature": "cms"}
    response, sent = await submit(f"/cases/{CASE_ID}/opine", OPINION, typed, opinions=ACCEPTED, conclusion=422)
    assert sent == [
        ("opinions", None, {"words": "Good", "report": "digest"}),
        ("conclusion", None, {"words": "Good", "signature": "cms"}),
    ]
    assert "is recorded, but not filed as the conclusion" in response.text


async def test_refused_appointments_are_named() -> None:
    response, _ = await submit(
        "/bodies/form-body", NEW_BODY, SINCE | {"member": ["asel", "dana"]}, bodies=ACCEPTED, appointments=409
    )
    assert "The body is formed, but not everybody is appointed" in response.text
    assert [f"{name}: Не вышло" in response.text for name in ("Asel", "Bolat", "Dana")] == [True, False, True]


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ({"chair": "asel", "deputy": "asel"}, "deputy: The chair cannot be their own deputy"),
        ({"chair": "stranger"}, "chair: Choose a person from the list"),
        ({"member": ["asel", "stranger"]}, "Members: Choose a person from the list"),
        ({"since": ""}, "From: Enter the day"),
        ({"since": "2026-02-30"}, "From: Enter the day"),
    ],
)
async def test_wrong_seats_form_no_body(typed: dict[str, object], message: str) -> None:
    response, sent = await submit("/bodies/form-body", NEW_BODY, SINCE | typed, bodies=ACCEPTED, appointments=ACCEPTED)
    assert (response.status_code, sent) == (422, [])
    assert message in response.text


async def test_chair_or_secretary_is_not_seated_as_a_member_too() -> None:
    typed = SINCE | {"chair": "asel", "secretary": "bolat", "member": ["asel", "bolat", "dana"]}
    _, sent = await submit("/bodies/form-body", NEW_BODY, typed, bodies=ACCEPTED, appointments=ACCEPTED)
    seats = {"chair": "asel", "secretary": "bolat", "member": "dana"}
    assert [body for _, _, body in sent[1:]] == [SINCE | {"seat": seat, "account": who} for seat, who in seats.items()]
