"""Giving a command: its form, and once it is sent, the command itself, once however often the button is pressed."""

import asyncio
from collections.abc import Mapping
from functools import partial
from typing import Any
from uuid import uuid4

from starlette.datastructures import QueryParams
from starlette.responses import JSONResponse, Response

from services.portal import eds, session
from services.portal.case import commands_of, opinions_of, state_of
from services.portal.cells import mistakes
from services.portal.forms import Field, body_of, fields_of, keep, mark
from services.portal.interface import INTAKE, Problem, if_shown
from services.portal.money.pages import ENTITLEMENTS, PAYMENTS
from services.portal.visit import Visit

TRIALS = {"check": "1", "text": "text"}
"""What the page's script asks while a form is filled: which fields are wrong, or what would be signed."""
ABOUT = {
    "services": f"{INTAKE}/procedures",
    "drafts": f"{INTAKE}/drafts",
    "people": f"{INTAKE}/accounts",
    "bodies": "/api/commission/v1/bodies",
    "payments": PAYMENTS,
    "entitlements": ENTITLEMENTS,
    "sittings": "/api/commission/v1/sittings",
    "evaluations": "/api/scoring/v1/evaluations",
}
"""Where the interfaces have what the pages below each address are about; an application is with several services."""
MADE = dict.fromkeys(("register", "give-code"), "/cases/{id}/receipt") | {
    "take-over-act": "/acts/{id}",
    "announce-call": "/acts/{act}",
    "set-figure": "/acts/{id}",
    "open-account": "/people/{id}",
    "form-body": "/bodies/{id}",
    "begin-application": "/drafts/{id}",
    "record-share-sent-back": "/entitlements/{id}",
    "tell-circumstance": "/payments/{id}?part=stopped",
    "send-registry": "/payments/{id}?part=stopped",
    "discard-draft": "/",
}
"""Where these commands lead; others lead back."""
LONG = 3600.0
"""Seconds that a table may be checked and taken."""


async def command(visit: Visit) -> Response:
    """The form of one command; sent, the command is given, once, however often the button is pressed."""
    back = visit.request.url.path.rsplit("/", 1)[0]
    if visit.request.method == "POST":
        async with visit.request.form() as form:
            return await _give(visit, back, {name: form.getlist(name) for name in form})
    found = await _offered(visit)
    return visit.to(back) if found is None or found["blocked"] else await show_form(visit, found, {}, back)


async def signed_paper(visit: Visit) -> Response:
    """One of those that a command signs, by its place among them."""
    found, place = await _offered(visit), visit.request.path_params["paper"]
    if found is None or place >= len(found["papers"]):
        raise Problem(404, {})
    return await visit.file(found["papers"][place]["href"])


async def empty_table(visit: Visit) -> Response:
    """The one to fill in and send with a command."""
    found = await _offered(visit)
    address = found and _of_a_field(found, "empty")
    if not address:
        raise Problem(404, {})
    return await visit.file(address)


def _of_a_field(found: Mapping[str, Any], what: str) -> str | None:
    """The address that one of a command's fields names."""
    return next((one[what] for one in found["form"]["properties"].values() if what in one), None)


async def _offered(visit: Visit) -> dict[str, Any] | None:
    """The command that this address names, where it is offered."""
    params = visit.request.path_params
    if "application" in params:
        listed = await commands_of(visit, params["application"])
    else:
        _, pages, *about = visit.request.url.path.rpartition(f"/{params['command']}")[0].split("/")
        listed = await visit.interface.get("/".join([ABOUT[pages], *about, "commands"]))
    item = visit.request.query_params.get("item")
    return next((c for c in listed if c["name"] == params["command"] and item in (None, c["item"])), None)


async def ready(visit: Visit, found: dict[str, Any]) -> dict[str, Any]:
    """A form to be filled: its fields, its command under seal, the key under which it is given."""
    return {
        "fields": await fields_of(found["form"], visit.interface.get),
        "sealed": visit.seal.sealed(visit.account, found),
        "key": uuid4().hex,
    }


def fill(fields: list[Field], query: QueryParams) -> None:
    """What a link suggests."""
    for one in (inner for top in fields for inner in top.every):
        if one.name in query:
            one.value = query.getlist(one.name) if one.kind == "several" else query[one.name]


async def show_form(
    visit: Visit,
    found: dict[str, Any],
    typed: Mapping[str, list[Any]],
    back: str,
    problem: Mapping[str, Any] | None = None,
    status: int = 200,
) -> Response:
    """`typed`: what the form held before; `problem`: why it wasn't taken."""
    form, about, progress = await asyncio.gather(ready(visit, found), _about(visit, found), _progress(visit, found))
    fill(form["fields"], visit.request.query_params)
    if typed:
        keep(form["fields"], typed)
        form["key"] = typed.get("key", [form["key"]])[0]
    summary = mark(form["fields"], problem) if problem else []
    return visit.page(
        "command.html",
        status,
        command=found,
        back=back,
        problem=problem,
        summary=summary,
        mistakes=mistakes(problem or {}),
        progress=progress,
        **about,
        **form,
    )


async def _progress(visit: Visit, found: Mapping[str, Any]) -> Any:
    """How far the tables have come that were sent before; None where the command takes none."""
    address = _of_a_field(found, "progress")
    return await visit.interface.get(address) if address else None


async def _about(visit: Visit, found: dict[str, Any]) -> dict[str, Any]:
    """What the command is about, to be read beside its form."""
    params = visit.request.path_params
    if application := params.get("application") or ("sitting" in params and found["item"]):
        state, opinions = await asyncio.gather(state_of(visit, application), opinions_of(visit, application))
        return {"state": state, "opinions": opinions, "case": f"/cases/{application}"}
    if "act" in params:
        return {"service": await visit.interface.get(f"{INTAKE}/procedures/{params['act']}/{params['procedure']}")}
    if "draft" in params and found["papers"]:
        return {"draft": await visit.interface.get(f"{INTAKE}/drafts/{params['draft']}")}
    return {}


async def _give(visit: Visit, back: str, typed: dict[str, list[Any]]) -> Response:
    if visit.interface.token is None:
        return await session.ask(visit, 401, to=back, kept=typed)
    found, key = visit.seal.opened(visit.account, typed.get("command", [""])[0]), typed.get("key", [""])[0]
    fields = await fields_of(found["form"], _no_options)
    trial = next((value for name, value in TRIALS.items() if name in visit.request.query_params), None)
    try:
        body = await body_of(found["form"], fields, typed, found["zone"], partial(_upload, visit, typed))
        done = await visit.interface.command(found["method"], found["href"], key, trial, **_sent(found, body))
    except Problem as problem:
        if trial == TRIALS["check"]:
            mark(fields, visit.told(problem))
            return JSONResponse({f.name: f.wrong for top in fields for f in top.every if f.wrong})
        if trial and "text" in problem.told:
            return await eds.of_command(visit, problem.told)
        return await _refused(visit, found, typed, back, problem)
    if trial:
        return JSONResponse({})
    if "code" in done:  # it stands in the answer and in no address
        return visit.page("operator/code.html", code=done, says=found["says"], back=back)
    leads_to, _, query = MADE.get(found["name"], back).format_map(visit.request.path_params | done).partition("?")
    return visit.did(_told(visit, found, done), leads_to, after=done.get("after", ""), **QueryParams(query))


def _told(visit: Visit, found: Mapping[str, Any], done: Mapping[str, Any]) -> str:
    """What was done; of a table also what it brought."""
    if "organisations" not in done:
        return str(found["title"])
    return (
        visit.word("taken-before") if done["again"] else visit.word("taken").format(done["organisations"], done["new"])
    )


async def _refused(
    visit: Visit, found: dict[str, Any], typed: dict[str, list[Any]], back: str, problem: Problem
) -> Response:
    """The form again, with what was typed."""
    if problem.status == 401:
        return await session.ask(visit, 401, to=back, kept=typed)
    if "draft" in visit.request.path_params and problem.status in (404, 409):  # another device was faster
        fresh = await if_shown(_offered(visit))
        if fresh is None:
            return visit.to(back)
        found = fresh
    if problem.key_reused:
        typed = {name: given for name, given in typed.items() if name != "key"}
    status = eds.TOLD_BY_OTHERS.get(problem.told.get("code", ""), problem.status)
    return await show_form(visit, found, typed, back, visit.told(problem), status)


async def _no_options(_: str) -> list[Any]:
    """Who only reads what was typed needs no list to choose from."""
    return []


def _sent(found: dict[str, Any], body: dict[str, Any]) -> dict[str, Any]:
    if found["media_type"] == "application/json":
        return {"json": body}
    files = {k: (v.filename, v.file, v.content_type) for k, v in body.items() if hasattr(v, "file")}
    return {"data": {k: v for k, v in body.items() if k not in files}, "files": files, "timeout": LONG}


async def _upload(visit: Visit, typed: dict[str, list[Any]], scan: Any, to: str) -> str:
    """Keeps a scan for the applicant, whose number is typed where there is no application yet; returns its digest. Each has a
    key of its own: the same file may come under another name, or for somebody else, and is kept once in any case."""
    number = typed.get("applicant.number")
    file = {"file": (scan.filename, await scan.read(), scan.content_type)}
    given = {"number": "".join(number[0].split())} if number else {}
    return str((await visit.interface.command("POST", to, uuid4().hex, data=given, files=file))["id"])
