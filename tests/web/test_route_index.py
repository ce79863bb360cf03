"""The index of routes chooses what FastAPI's own search would choose."""

import httpx
import pytest
from fastapi import APIRouter, FastAPI

from shared.web.fastapi_internals import replace_route_search
from shared.web.route_index import RouteIndex


def build_app() -> FastAPI:
    app, first, second = FastAPI(), APIRouter(prefix="/cases"), APIRouter()
    first.get("/mine")(lambda: "mine")
    first.post("/{case}")(lambda case: f"changed {case}")
    second.get("/cases/{case}")(lambda case: f"case {case}")
    app.include_router(first)
    app.include_router(second)
    app.include_router(second, prefix="/old")
    app.get("/items/{item}")(lambda item: f"item {item}")
    replace_route_search(app, RouteIndex(app.router))
    return app


@pytest.mark.parametrize(
    ("method", "path", "status", "body"),
    [
        ("GET", "/cases/mine", 200, "mine"),
        ("POST", "/cases/mine", 200, "changed mine"),
        ("GET", "/cases/7", 200, "case 7"),
        ("GET", "/old/cases/7", 200, "case 7"),
        ("GET", "/items/8", 200, "item 8"),
        ("PUT", "/cases/7", 405, {"detail": "Method Not Allowed"}),
        ("GET", "/nowhere", 404, {"detail": "Not Found"}),
    ],
)
async def test_a_request_reaches_the_first_route_with_its_method_and_path(method, path, status, body):
    async with httpx.AsyncClient(transport=httpx.ASGITransport(build_app()), base_url="http://api") as http:
        response = await http.request(method, path)
    assert (response.status_code, response.json()) == (status, body)
