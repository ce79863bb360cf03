"""No request makes a running installation do unbounded work."""

import json
import re

import pytest
import websockets

from tests.journeys.filing import build_registration_request
from tests.journeys.installation import Installation
from tests.support.scans import build_pdf

INTAKE = "/api/intake/v1"
API_NAMES = ("intake", "expertise", "commission", "notification", "cabinet", "scoring", "agencies")
UNKNOWN_FIELDS = dict.fromkeys(map(str, range(70_000)), 0)


async def test_login_with_thousands_of_fields_is_refused_unread(installation: Installation) -> None:
    refused = await installation.http.post(f"{INTAKE}/sessions", json=UNKNOWN_FIELDS)
    assert (refused.status_code, refused.json()["code"]) == (413, "too-large")
    assert (await installation.http.post("/login", data=UNKNOWN_FIELDS)).status_code == 413


async def test_login_with_the_longest_password_is_read(installation: Installation) -> None:
    credentials = {"number": installation.new_iin(), "password": "😀" * 200}
    headers = {"Content-Type": "application/json"}
    response = await installation.http.post(f"{INTAKE}/sessions", content=json.dumps(credentials), headers=headers)
    assert response.status_code == 401
    assert (await installation.http.post("/login", data=credentials)).status_code == 401


async def test_registration_with_too_many_documents_gets_one_error(installation: Installation) -> None:
    request = build_registration_request(installation.new_iin()) | {"documents": [{}] * 300_000}
    problem = await installation.send_refused(
        "clerk", f"{INTAKE}/applications", request, code="invalid-input", status=422
    )
    assert [error["pointer"] for error in problem["errors"]] == ["/documents"]


@pytest.mark.parametrize("api", API_NAMES)
async def test_every_route_refuses_a_stranger_whatever_the_body(installation: Installation, api: str) -> None:
    description = (await installation.http.get(f"/api/{api}/v1/openapi.json")).json()
    for path, operations in description["paths"].items():
        for method, operation in operations.items():
            if "requestBody" in operation:
                body = bytes(min(operation["x-max-body-bytes"], 1_000_000) + 1)
                response = await installation.http.request(method, re.sub(r"{\w+}", "1", path), content=body)
                assert response.status_code == (413 if operation["security"] == [] else 401), path


async def test_sixty_megabytes_on_the_papers_page_are_too_large(installation: Installation) -> None:
    files = {"file": ("contract.pdf", bytes(60_000_000))}
    page = await installation.http.post("/papers?lang=en", files=files)
    installation.http.cookies.clear()
    assert (page.status_code, "The file is too large" in page.text) == (413, True)


async def test_large_form_of_a_stranger_leads_to_the_login_page_unread(installation: Installation) -> None:
    form = {"files": {"scan": ("a.pdf", bytes(1_000_000))}, "data": {"note": "typed text"}}
    page = await installation.http.post("/people/open-account", **form, headers={"Cookie": "session=made.up.token"})
    assert (page.status_code, 'name="password"' in page.text, "typed text" in page.text) == (401, True, False)


async def test_long_websocket_message_closes_the_connection(installation: Installation) -> None:
    address = installation.url.replace("http", "ws", 1) + "/api/cabinet/v1/live"
    async with websockets.connect(address, proxy=None) as socket:
        await socket.send(json.dumps({"token": "a" * 20_000}))
        await socket.wait_closed()
    assert socket.close_code == 1009


@pytest.mark.real_subprocess
async def test_scan_is_refused_at_upload_if_it_is_cut_off(installation: Installation) -> None:
    pdf, number = build_pdf(), {"number": installation.new_iin()}
    await installation.send_ok("clerk", f"{INTAKE}/documents", data=number, files={"file": ("a.pdf", pdf)})
    form = {"data": number, "files": {"file": ("a.pdf", pdf[:500])}}
    await installation.send_refused("clerk", f"{INTAKE}/documents", **form, code="damaged-file", status=422)
