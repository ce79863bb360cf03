"""Without JavaScript, a form takes a document's files at once or one after another, and each can be removed."""

import json
import re

import httpx
import pytest
from starlette.responses import JSONResponse

from services.portal.form_signing import FormSigner
from tests.portal.stubs import fake_token, portal_browser, stub_api

PATH = "/services/act/one/register"


def build_form(**schema: object) -> dict[str, object]:
    options = {"oneOf": [{"const": "card", "title": "Card", "files": ["old"]}]}
    documents = {"format": "documents", "upload": "/documents", "items": options, **schema}
    command = {"name": "register", "title": "Register", "method": "POST", "href": "/register", "zone": None}
    removed = {"type": "array", "items": {"type": "object"}, "part_of": "documents"}
    form = {"required": ["documents"], "properties": {"documents": documents, "removed_files": removed}}
    offer = command | {"media_type": "application/json", "form": form}
    return {"command": FormSigner(b"secret").sign("a1", offer), "key": "k"}


def build_browser(commands: list[object]) -> httpx.AsyncClient:
    """Return a browser for a portal whose API uses a file's name as its digest, and refuses the file `bad`."""

    def respond(request: httpx.Request) -> httpx.Response:
        if request.url.path == "/register":
            commands.append(json.loads(request.content)["documents"])
        if request.url.path.endswith("/commands"):
            return httpx.Response(200, json=[])
        if request.url.path != "/documents":
            return httpx.Response(200, json={"id": "a", "after": "", "short": "Grant", "act": {}})
        if (name := re.findall(r'filename="(\w+)"', request.content.decode())[0]) == "bad":
            return httpx.Response(422, json={"title": "Damaged"}, headers={"content-type": "application/problem+json"})
        return httpx.Response(201, json={"id": name})

    return portal_browser(
        httpx.AsyncClient(transport=httpx.MockTransport(respond), base_url="http://api"), session=fake_token()
    )


def choose(*names: str) -> list[tuple[str, tuple[str, bytes]]]:
    return [("documents.card.scan", (name, b"%PDF-1.4")) for name in names]


def list_kept_files(page: httpx.Response) -> list[str]:
    return re.findall(r'name="documents.card.kept" value="([^"]+)" checked', page.text)


async def test_files_are_added_one_after_another_and_an_unticked_one_is_left_out():
    browser = build_browser(commands := [])
    page = await browser.post(PATH, data=build_form() | {"upload-only": "yes"}, files=choose("front", "blurred"))
    front, _ = list_kept_files(page)
    assert not commands
    await browser.post(PATH, data=build_form() | {"documents.card.kept": front}, files=choose("back"))
    assert commands == [[{"code": "card", "digest": "front", "more_digests": ["back"]}]]


async def test_refused_file_is_named_and_the_others_are_kept():
    page = await build_browser(commands := []).post(PATH, data=build_form(), files=choose("front", "bad", "back"))
    assert "Card, bad: Damaged" in page.text
    assert (list_kept_files(page), commands) == (["front:front", "back:back"], [])


async def test_draft_form_adds_a_file_instead_of_replacing_the_earlier_one():
    await build_browser(commands := []).post(PATH, data=build_form(appends=True), files=choose("back"))
    assert commands == [[{"code": "card", "digest": "back", "more_digests": [], "append": True}]]


async def test_file_stays_marked_for_removal_when_another_file_is_refused():
    removal = json.dumps({"code": "card", "digest": "old"})
    page = await build_browser([]).post(PATH, data=build_form() | {"removed_files": removal}, files=choose("bad"))
    assert f"value='{removal}' checked" in page.text


@pytest.mark.parametrize(
    "errors",
    [
        [{"what": "The list is too short"}],
        [{"what": "Missing: Card", "code": "missing-documents"}, {"what": "Compare", "code": "originals-not-compared"}],
    ],
)
async def test_error_names_the_missing_document(errors: list[dict[str, str]]) -> None:
    problem = {"title": "Invalid", "errors": [error | {"pointer": "/documents"} for error in errors]}
    refused = JSONResponse(problem, 422, media_type="application/problem+json")
    api, _ = stub_api(register=refused, commands=[], one={"short": "Grant", "act": {}})
    form = build_form(items={"oneOf": [{"const": "card", "title": "Card", "needed": True}]})
    page = await portal_browser(api, session=fake_token(), lang="en").post(PATH, data=form)
    assert "Missing: Card" in page.text
