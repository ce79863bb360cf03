"""A route answers the same whether it is called directly or through FastAPI's own dependency solver."""

from typing import Annotated, Literal
from uuid import UUID

import httpx
import pytest
from fastapi import APIRouter, Depends, FastAPI, Header, HTTPException, Query, Request, Response
from fastapi.routing import iter_route_contexts
from pydantic import BaseModel, Field, field_validator

from shared.web.body_limit import BodyLimitMiddleware
from shared.web.direct_route import DirectRoute
from shared.web.fastapi_internals import find_request_body, replace_route_search, returns_json
from shared.web.route_index import RouteIndex
from tests.support.service_apps import APPS

CASE = "0f8fad5b-d9cb-469f-a165-70867728950e"


class Note(BaseModel):
    text: str = Field(serialization_alias="in")
    remark: str | None = None

    @field_validator("remark")
    @classmethod
    def refuse_rude_remark(cls, remark):
        if remark == "rude":
            raise HTTPException(409)
        return remark


async def check_caller(request: Request, response: Response, x_caller: Annotated[str | None, Header()] = None) -> str:
    request.app.state.calls.append("check_caller")
    if x_caller == "stranger":
        raise HTTPException(403)
    response.headers.append("X-Checked", request.scope["route"].path)
    return x_caller or "nobody"


async def find_office(request: Request, caller: Annotated[str, Depends(check_caller)]) -> str:
    request.app.state.calls.append("find_office")
    return f"office of {caller}"


router = APIRouter(prefix="/cases", dependencies=[Depends(check_caller)])


class Filters(BaseModel):
    start: int = Field(0, alias="from")
    step: list[int] = []


@router.get("")
async def list_cases(filters: Annotated[Filters, Query()]) -> Note:
    return Note(text=f"{filters!r} {sorted(filters.model_fields_set)}")


@router.get("/{case}", response_model_exclude_none=True)
async def read_case(
    case: UUID,
    response: Response,
    office: Annotated[str, Depends(find_office)],
    start: Annotated[int, Query(alias="from", ge=0)],
    part: Literal["all", "due"] = "all",
    step: Annotated[tuple[int, ...], Query()] = (),
) -> Note:
    response.status_code = 206 if start else 200
    return Note(text=f"{case!r} {office} {start!r} {part} {step}")


@router.post("/{case}/notes", status_code=201)
async def add_note(case: UUID, note: Note, request: Request) -> list[Note]:
    return [note, Note(text=f"{case} {await request.body()!r}")]


@router.get("/{office:path}/raw", response_model=Note)
async def read_raw(office: str) -> Response:
    return Response(office, 202)


async def call(method, address, options, *, is_direct):
    app = FastAPI()
    app.state.calls = []
    app.include_router(router)
    app.add_middleware(BodyLimitMiddleware, api=app)
    if is_direct:
        replace_route_search(app, RouteIndex(app.router))
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://api") as http:
        response = await http.request(method, address, **options)
    return response.status_code, response.headers.multi_items(), response.content, app.state.calls


STRANGER = {"headers": {"X-Caller": "stranger"}}


@pytest.mark.parametrize(
    ("method", "address", "options", "status"),
    [
        ("GET", f"/cases/{CASE}?from=0", {}, 200),
        (
            "GET",
            f"/cases/{CASE.upper()}?from=1&from=7&part=due&other=1&step=2&step=1",
            {"headers": {"X-Caller": "head"}},
            206,
        ),
        ("GET", f"/cases/{CASE}", {}, 422),
        ("GET", f"/cases/{CASE}?from=&part=", {}, 422),
        ("GET", f"/cases/{CASE}?from=0&step=1&step=", {}, 422),
        ("GET", "/cases", {}, 200),
        ("GET", "/cases?from=1&from=7&step=2&step=1&other=1", {}, 200),
        ("GET", "/cases?step=2&start=1", {}, 200),
        ("GET", "/cases?from=", {}, 422),
        ("GET", "/cases/7?from=-1", {}, 422),
        ("GET", "/cases/7", STRANGER, 403),
        ("GET", f"/cases/{CASE}?from=0", STRANGER, 403),
        ("GET", "/cases/akim/taukent/raw", {}, 202),
        ("POST", f"/cases/{CASE}/notes", {"json": {"text": "ә"}}, 201),
        ("POST", f"/cases/{CASE}/notes", {"json": {"text": 7}}, 422),
        ("POST", f"/cases/{CASE}/notes", {"json": {"text": "", "remark": "rude"}}, 409),
        ("POST", f"/cases/{CASE}/notes", {"json": {"text": "", "remark": "rude"}, **STRANGER}, 403),
        ("POST", f"/cases/{CASE}/notes", {"content": '{"text": ""}', "headers": {"Content-Type": "text/plain"}}, 422),
        ("POST", f"/cases/{CASE}/notes", {"content": "{", "headers": {"Content-Type": "application/json"}}, 422),
        ("POST", f"/cases/{CASE}/notes", {"headers": {"Content-Type": "application/json"}}, 422),
    ],
)
async def test_a_direct_call_answers_as_fastapi_does(method, address, options, status):
    direct = await call(method, address, options, is_direct=True)
    assert direct == await call(method, address, options, is_direct=False)
    assert direct[0] == status


async def test_a_valid_request_does_not_reach_fastapis_solver(monkeypatch):
    monkeypatch.setattr("fastapi.routing.solve_dependencies", None)
    assert (await call("GET", f"/cases/{CASE}?from=0", {}, is_direct=True))[0] == 200
    assert (await call("GET", "/cases?step=1", {}, is_direct=True))[0] == 200
    assert (await call("POST", f"/cases/{CASE}/notes", {"json": {"text": ""}}, is_direct=True))[0] == 201


def test_most_json_routes_are_called_directly_and_no_upload_is():
    routes = [route for _, app in APPS for route in iter_route_contexts(app.routes) if returns_json(route)]
    direct = [route for route in routes if DirectRoute.supports(route)]
    assert len(direct) > 0.8 * len(routes)
    assert not [route.path for route in direct if (body := find_request_body(route)) and body.is_form]
