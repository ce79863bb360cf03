"""The pages of one application: its current step, available commands, documents and history."""

import asyncio
from collections.abc import Awaitable
from typing import Any

from starlette.responses import Response

from services.portal.api_client import CASE_HANDLING_SERVICES, INTAKE_API_PATH, ApiError, none_if_forbidden_or_not_found
from services.portal.cases.case_headline import select_message_for_case_page_headline
from services.portal.cases.conversation import (
    COMMANDS_SHOWN_IN_OWN_PAGE_SECTIONS,
    fetch_conversation,
    group_mistake_correction_commands,
    prepare_inline_forms,
)
from services.portal.cases.examination import fetch_case_expertise
from services.portal.cases.person import fetch_applicant_and_office
from services.portal.disputes.complaint import COMPLAINT_COMMANDS, fetch_complaints
from services.portal.disputes.hearing import HEARING_COMMANDS
from services.portal.payments.contracts import fetch_contract_money
from services.portal.visit import PortalRequestContext

CONTRACTS_PATH = "/api/commission/v1/contracts"


async def case_page(visit: PortalRequestContext) -> Response:
    """Show an application with its current step, the user's available commands and all steps of the procedure."""
    application, after = visit.request.path_params["application"], visit.request.query_params.get("after")
    state, commands, papers, channels, verdict, person, conversation = await asyncio.gather(
        fetch_case_state(visit, application, after),
        fetch_case_commands(visit, application, after),
        fetch_case_documents(visit, application),
        _fetch_notice_channels(visit, application),
        _fetch_commission_verdict(visit, application),
        fetch_applicant_and_office(visit, application, after),
        fetch_conversation(visit, application),
    )
    barred, hearing_commands, step_commands, other_commands = _group_commands(commands)
    complaints = await fetch_complaints(visit, person["application"], other_commands)
    money = await fetch_contract_money(visit, application, state, other_commands)
    other_commands = [c for c in other_commands if c["name"] not in COMPLAINT_COMMANDS and c not in money["commands"]]
    return visit.render_page(
        "cases/case.html",
        state=state,
        headline=select_message_for_case_page_headline(state),
        barred=barred,
        mine=step_commands,
        others=[c for c in other_commands if c["name"] not in COMMANDS_SHOWN_IN_OWN_PAGE_SECTIONS],
        conversation=conversation,
        hearing_commands=hearing_commands,
        complaints=complaints,
        forms=await prepare_inline_forms(visit, other_commands),
        mistakes=group_mistake_correction_commands(other_commands),
        expertise=await fetch_case_expertise(visit, application, papers),
        contract=await _fetch_signed_contract(visit, state),
        granting=await _fetch_list_granting_progress(visit, application, state),
        money=money,
        verdict=verdict,
        papers=papers,
        channels=channels,
        person=person,
    )


def _group_commands(commands: list[dict[str, Any]]) -> tuple[list[dict[str, Any]], ...]:
    """Return the commands from which the user is barred, those of the hearing, those of a step, and the others."""
    barred = [c for c in commands if c["blocked"] and c["blocked"].get("barred")]
    of_hearing = [c for c in commands if c["name"] in HEARING_COMMANDS and c not in barred]
    rest = [c for c in commands if c not in barred and c not in of_hearing]
    return barred, of_hearing, [c for c in rest if c["step"]], [c for c in rest if not c["step"]]


async def _fetch_notice_channels(visit: PortalRequestContext, application: str) -> Any:
    """Return the channels through which messages reach the applicant, or None if the user may not know them."""
    api = "notification" if visit.handles_cases else "cabinet"
    return await _none_if_unavailable(visit.api.get(f"/api/{api}/v1/applications/{application}/channels"))


async def _fetch_commission_verdict(visit: PortalRequestContext, application: str) -> Any:
    """Return the commission's decision on the case, or None if it has not voted or the user may not see the decision."""
    if not {"head", "executor", "chancellery", "auditor"} & set(visit.roles):
        return None
    return await _none_if_unavailable(visit.api.get(f"/api/commission/v1/applications/{application}/verdict"))


async def _fetch_list_granting_progress(visit: PortalRequestContext, application: str, state: dict[str, Any]) -> Any:
    """Return the progress of granting a benefit to each person on a list of recipients, or None if it is not under way."""
    if not (visit.is_official and state.get("people")):
        return None
    granting = await _none_if_unavailable(visit.api.get(f"/api/commission/v1/lists/{application}/granting"))
    return granting if granting and granting["is_under_way"] else None


async def _fetch_signed_contract(visit: PortalRequestContext, state: dict[str, Any]) -> Any:
    """Return the signed contract if the case ended with one, or else None."""
    result = state.get("result") or {}
    return (
        await none_if_forbidden_or_not_found(visit.api.get(result["href"]))
        if result.get("event") == "ContractSigned"
        else None
    )


async def fetch_case_state(visit: PortalRequestContext, application: str, after: str | None = None) -> dict[str, Any]:
    """Fetch an application's state, from the applicants' API or the officials' API, depending on the user.

    Applicants use the cabinet (personal account) API, and the service provider's officials use the notification API.
    The fallback is the intake API, which commission members and experts may read.
    """
    apis = [p for p, is_allowed in (("cabinet", visit.is_applicant), ("notification", visit.is_official)) if is_allowed]
    for api in apis:
        state = await none_if_forbidden_or_not_found(
            visit.api.get(f"/api/{api}/v1/applications/{application}", after=after)
        )
        if state:
            return dict(state)
    return dict(await visit.api.get(f"{INTAKE_API_PATH}/applications/{application}", after=after))


async def fetch_case_commands(
    visit: PortalRequestContext, application: str, after: str | None = None
) -> list[dict[str, Any]]:
    """Collect from all services the commands that the user can run on a case. A command with a `caution` is marked as blocked."""

    async def fetch_commands_from_service(service: str) -> Any:
        path = f"/api/{service}/v1/applications/{application}/commands"
        return await _none_if_unavailable(visit.api.get(path, after=after))

    return [
        command | {"blocked": command["blocked"] or command.get("caution")}
        for commands in await asyncio.gather(*map(fetch_commands_from_service, CASE_HANDLING_SERVICES))
        for command in commands or ()
    ]


async def fetch_case_documents(visit: PortalRequestContext, application: str) -> list[dict[str, Any]]:
    """Collect the documents that this user may print, from all services."""

    async def fetch_documents_from_service(api: str) -> Any:
        return await _none_if_unavailable(visit.api.get(f"/api/{api}/v1/applications/{application}/papers"))

    apis = ("intake", "expertise", "commission", "notification" if visit.is_official else "cabinet")
    papers = [
        paper
        for documents in await asyncio.gather(*map(fetch_documents_from_service, apis))
        for paper in documents or ()
    ]
    has_contract = any(paper["href"] == f"{CONTRACTS_PATH}/{application}/paper" for paper in papers)
    return papers + (await _list_contract_scans(visit, application) if has_contract else [])


async def _list_contract_scans(visit: PortalRequestContext, application: str) -> list[dict[str, Any]]:
    """Return the files of the contract that the applicant signed on paper, if any."""
    contract = await _none_if_unavailable(visit.api.get(f"{CONTRACTS_PATH}/{application}"))
    signatures = contract["signatures"] if contract else ()
    count = sum(1 + len(signature["more_scans"]) for signature in signatures if signature["scan"])
    title = visit.translate("contract-scan")
    return [
        {
            "kind": "contract-scan",
            "title": visit.translate("file-n-of").format(title, number, count) if count > 1 else title,
            "href": f"{CONTRACTS_PATH}/{application}/scan?file={number}",
        }
        for number in range(1, count + 1)
    ]


async def _none_if_unavailable(api_call: Awaitable[Any]) -> Any:
    """Await an API call. Return None if the service does not know the application yet or has nothing for this user."""
    try:
        return await none_if_forbidden_or_not_found(api_call)
    except ApiError as problem:
        if problem.status != 409:
            raise
        return None


async def download_case_document(visit: PortalRequestContext) -> Response:
    """Return one of the documents listed on the application's page, selected by its index."""
    params = visit.request.path_params
    documents = await fetch_case_documents(visit, str(params["application"]))
    if params["paper"] >= len(documents):
        raise ApiError(404, {})
    return await visit.proxy_file_download(documents[params["paper"]]["href"])


async def download_attachment(visit: PortalRequestContext) -> Response:
    """Return an uploaded scan unchanged, for display inside a page."""
    params = visit.request.path_params
    path = f"{INTAKE_API_PATH}/applications/{params['application']}/documents/{params['digest']}"
    return await visit.proxy_file_download(path)


async def beneficiaries_page(visit: PortalRequestContext) -> Response:
    """Show one page of an application's list of benefit recipients.

    The page shows all recipients, those of one village or town, those removed from the list, those without a bank
    account, or the duplicates in the uploaded spreadsheet.
    """
    application, query = visit.request.path_params["application"], visit.request.query_params
    subset, unit = next((name for name in ("struck", "repeated") if name in query), ""), query.get("unit")
    path = f"{INTAKE_API_PATH}/applications/{application}/people/{subset}".rstrip("/")
    page, unbanked_page = (None, query.get("page")) if "unbanked" in query else (query.get("page"), None)
    beneficiaries, state, unbanked = await asyncio.gather(
        visit.api.get(path, unit=unit, page=page),
        fetch_case_state(visit, application),
        _none_if_unavailable(visit.api.get(f"/api/commission/v1/lists/{application}/unbanked", page=unbanked_page)),
    )
    if unbanked and "unbanked" in query:
        subset = "unbanked"
        beneficiaries |= {"letters": 0, **{name: unbanked[name] for name in ("lines", "page", "pages")}}
    beneficiaries["unbanked"] = unbanked["people"] if unbanked else 0
    return visit.render_page(
        "cases/people.html", found=beneficiaries, state=state, case=f"/cases/{application}", which=subset, unit=unit
    )


async def download_beneficiary_letters(visit: PortalRequestContext) -> Response:
    """Return the letters addressed to the people on one page of a list of benefit recipients."""
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/applications/{visit.request.path_params['application']}/people/letters?{visit.build_query_string_with()}"
    )


async def receipt_page(visit: PortalRequestContext) -> Response:
    path = f"{INTAKE_API_PATH}/applications/{visit.request.path_params['application']}"
    receipt, application = await asyncio.gather(
        visit.api.get(f"{path}/receipt"), _none_if_unavailable(visit.api.get(path))
    )
    return visit.render_page("cases/receipt.html", receipt=receipt, applicant=application and application["applicant"])


async def download_receipt(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/applications/{visit.request.path_params['application']}/receipt/paper"
    )
