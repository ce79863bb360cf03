"""The portal in front of a stub API, and the sample responses that several tests share."""

import base64
import json
import time

import httpx
from starlette.applications import Starlette
from starlette.responses import JSONResponse
from starlette.routing import Route

from services.portal import main

CASE_ID = "0f8fad5b-d9cb-469f-a165-70867728950e"
COMMAND = {
    "title": "Бас тарту",
    "item": None,
    "method": "POST",
    "name": "refuse",
    "href": "/refusal",
    "media_type": "application/json",
    "zone": None,
    "form": {"required": ["reasons"], "properties": {"reasons": {"title": "Түсіндірме", "type": "string"}}},
}
HEALTHY_SYSTEM_RESPONSES = {
    "budgets": [],
    "ready": {"ready": True},
    "parked": [],
    "late": {"late": []},
    "acts": [],
    "posts": [],
    "offices": [],
    "bodies": [],
    "commands": [],
    "agencies": [],
    "backups": {"last": None},
    "restoration": {"state": None},
}
NAMES = dict.fromkeys(("kk", "ru", "en"), "Абай")


def refuse_connection(request):
    raise httpx.ConnectError("connection refused", request=request)


def fake_token(account="a1", role="head", seconds=900):
    claims = {"sub": account, "exp": time.time() + seconds, "grants": [{"role": role}]}
    return f"x.{base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip('=')}.x"


def current_work(queue=404, at_sittings=(), of_commission=(), of_intake=()):
    """Return the responses of `stub_api` for the page "My work". `of_commission` and `of_intake` are groups of work."""
    if isinstance(queue, dict):
        queue = {"groups": [], "grounds": {}, "negative_reports": {}, "sitting_schedules": {}} | queue
        queue["items"] = [{"procedure": {"code": "act/service"}} | task for task in queue.get("items", ())]
    return {
        "/api/notification/v1/current-work": queue,
        "/api/commission/v1/current-work": {"sitting_tasks": list(at_sittings), "groups": list(of_commission)},
        "/api/intake/v1/current-work": list(of_intake),
    }


def work_group(kind, *items, **counts):
    fields = dict.fromkeys(("id", "provider", "application", "number", "name", "about", "author", "sum", "due"))
    group = {"kind": kind, "count": len(items), "late": 0, "today": 0, "is_escalated": False, "call": None}
    return group | {"items": [fields | one for one in items]} | counts


def stub_api(**responses):
    """Return a stub API client and the list of requests that it receives.

    `responses` is keyed by a path or its last segment. An integer is an error status, and a response object is sent
    as is.
    """

    async def endpoint(request):
        if not request.url.path.endswith("/v1/reads"):
            return respond(request, request.url.path)
        parts = [respond(request, httpx.URL(address).path) for address in request.query_params.getlist("path")]
        answers = [{"status": p.status_code, "headers": dict(p.headers), "body": json.loads(p.body)} for p in parts]
        headers = {name: value for p in parts for name, value in p.headers.items() if name.startswith("reglament-")}
        return JSONResponse(answers, headers=headers)

    def respond(request, path):
        requests.append((request.method, path, dict(request.headers)))
        configured = responses.get(path, responses.get(path.rsplit("/", 1)[1], 404))
        if isinstance(configured, JSONResponse):
            return configured
        if isinstance(configured, int):
            media = "application/problem+json"
            return JSONResponse({"title": "Не вышло", "code": "x"}, configured, media_type=media)
        return JSONResponse(configured)

    requests = []
    app = Starlette(routes=[Route("/{path:path}", endpoint, methods=["GET", "POST", "PUT"])])
    return httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://interface"), requests


def portal_browser(api, **cookies):
    transport = httpx.ASGITransport(main.create_portal_app(api, b"secret"))
    return httpx.AsyncClient(transport=transport, base_url="http://portal", cookies=cookies)


def operator_browser(**answers):
    api, requests = stub_api(**answers)
    return portal_browser(api, session=fake_token(role="operator")), requests
