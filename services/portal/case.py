"""One application: what happens now, what its visitor may do, its papers and the whole way."""

import asyncio
from collections.abc import Awaitable
from typing import Any

from starlette.responses import Response

from services.portal.api_client import CASE_SERVICES, INTAKE_API, ApiError, none_if_hidden
from services.portal.visit import Visit


async def case_page(visit: Visit) -> Response:
    """One application: what happens now, what its visitor may do, and the whole way."""
    application, after = visit.request.path_params["application"], visit.request.query_params.get("after")
    state, commands, opinions, papers = await asyncio.gather(
        fetch_case_state(visit, application, after),
        fetch_case_commands(visit, application, after),
        fetch_expert_opinions(visit, application),
        fetch_case_documents(visit, application),
    )
    step_commands, other_commands = [c for c in commands if c["step"]], [c for c in commands if not c["step"]]
    contract = await _fetch_signed_contract(visit, state)
    return visit.render_page(
        "case.html",
        state=state,
        mine=step_commands,
        others=other_commands,
        opinions=opinions,
        contract=contract,
        papers=papers,
    )


async def _fetch_signed_contract(visit: Visit, state: dict[str, Any]) -> Any:
    """The signed one that the case ended with."""
    result = state.get("result") or {}
    return await none_if_hidden(visit.api.get(result["href"])) if result.get("event") == "ContractSigned" else None


async def fetch_case_state(visit: Visit, application: str, after: str | None = None) -> dict[str, Any]:
    """As the cabinet tells it, to the applicant or to the provider's officials; members of a body and experts may read it
    at intake."""
    apis = [p for p, is_allowed in (("cabinet", visit.is_applicant), ("notification", visit.is_official)) if is_allowed]
    for api in apis:
        state = await none_if_hidden(visit.api.get(f"/api/{api}/v1/applications/{application}", after=after))
        if state:
            return dict(state)
    return dict(await visit.api.get(f"{INTAKE_API}/applications/{application}", after=after))


async def fetch_case_commands(visit: Visit, application: str, after: str | None = None) -> list[dict[str, Any]]:
    async def fetch_from(service: str) -> Any:
        path = f"/api/{service}/v1/applications/{application}/commands"
        return await _none_if_unavailable(visit.api.get(path, after=after))

    return [command for commands in await asyncio.gather(*map(fetch_from, CASE_SERVICES)) for command in commands or ()]


async def fetch_case_documents(visit: Visit, application: str) -> list[dict[str, Any]]:
    """What this visitor may print, service by service."""

    async def fetch_from(api: str) -> Any:
        return await _none_if_unavailable(visit.api.get(f"/api/{api}/v1/applications/{application}/papers"))

    apis = ("intake", "expertise", "commission", "notification" if visit.is_official else "cabinet")
    return [paper for documents in await asyncio.gather(*map(fetch_from, apis)) for paper in documents or ()]


async def _none_if_unavailable(api_call: Awaitable[Any]) -> Any:
    """None: the service hasn't heard of the application yet, or has nothing for this visitor."""
    try:
        return await api_call
    except ApiError as problem:
        if problem.status not in (403, 404, 409):
            raise
        return None


async def fetch_expert_opinions(visit: Visit, application: str) -> list[dict[str, Any]]:
    """What the other experts found, as far as this one may read it: all of it whoever leads."""
    if "institute-expert" not in visit.roles:
        return []
    expertise = await none_if_hidden(visit.api.get(f"/api/expertise/v1/expertises/{application}")) or {"opinions": []}
    return [opinion for opinion in expertise["opinions"] if opinion["expert"] != visit.account]


async def download_case_document(visit: Visit) -> Response:
    """One of those that the page of the application lists, by its place there."""
    params = visit.request.path_params
    documents = await fetch_case_documents(visit, str(params["application"]))
    if params["paper"] >= len(documents):
        raise ApiError(404, {})
    return await visit.proxy_file(documents[params["paper"]]["href"])


async def download_attachment(visit: Visit) -> Response:
    """A scan, as it came, for the page beside which it is read."""
    params = visit.request.path_params
    path = f"{INTAKE_API}/applications/{params['application']}/documents/{params['digest']}"
    return await visit.proxy_file(path)


async def beneficiaries_page(visit: Visit) -> Response:
    """Those on a list, a page at a time: all, those of one unit, the struck, or those whom the table repeated."""
    application, query = visit.request.path_params["application"], visit.request.query_params
    subset, unit = next((name for name in ("struck", "repeated") if name in query), ""), query.get("unit")
    path = f"{INTAKE_API}/applications/{application}/people/{subset}".rstrip("/")
    beneficiaries, state = await asyncio.gather(
        visit.api.get(path, unit=unit, page=query.get("page")), fetch_case_state(visit, application)
    )
    return visit.render_page(
        "people.html", found=beneficiaries, state=state, case=f"/cases/{application}", which=subset, unit=unit
    )


async def download_beneficiary_letters(visit: Visit) -> Response:
    """To those on one page of the list."""
    return await visit.proxy_file(
        f"{INTAKE_API}/applications/{visit.request.path_params['application']}/people/letters?{visit.query_with()}"
    )


async def receipt_page(visit: Visit) -> Response:
    receipt_data = await visit.api.get(f"{INTAKE_API}/applications/{visit.request.path_params['application']}/receipt")
    return visit.render_page("receipt.html", receipt=receipt_data)
