"""Lists and downloads a case's documents, its scans and its receipt."""

import asyncio
from collections.abc import Collection
from contextlib import suppress
from typing import Final

from starlette.responses import Response

from services.portal.api_client import CASE_HANDLING_SERVICES, INTAKE_API_PATH, ApiError, none_if_unavailable
from services.portal.api_types import PathValue, PrintableDocumentListItem
from services.portal.document_ids import find_document
from services.portal.visit import PortalRequestContext

CONTRACTS_PATH = "/api/commission/v1/contracts"
USUAL_SERVICE_BY_DOCUMENT_KIND = {
    **dict.fromkeys(("report", "income", "inquiry", "conclusion", "conclusion-copy"), "expertise"),
    **dict.fromkeys(("decision", "refusal", "protocol", "protocol-annex", "contract", "recalculation"), "commission"),
    "notice": "notification",
}


async def fetch_case_documents(
    visit: PortalRequestContext, application: PathValue, services: Collection[str] = CASE_HANDLING_SERVICES
) -> list[PrintableDocumentListItem]:
    """Collect the documents that this user may print."""
    return await _add_contract_scans(visit, application, await _fetch_listed_documents(visit, application, services))


async def _fetch_listed_documents(
    visit: PortalRequestContext, application: PathValue, services: Collection[str]
) -> list[PrintableDocumentListItem]:
    apis = ["cabinet" if name == "notification" and not visit.is_official else name for name in services]
    route: Final = "/api/{service}/v1/applications/{application}/papers"
    reads = [none_if_unavailable(visit.api.read(route, service=api, application=application)) for api in apis]
    return [paper for documents in await asyncio.gather(*reads) for paper in documents or ()]


async def _add_contract_scans(
    visit: PortalRequestContext, application: PathValue, papers: list[PrintableDocumentListItem]
) -> list[PrintableDocumentListItem]:
    has_contract = any(paper["href"] == f"{CONTRACTS_PATH}/{application}/paper" for paper in papers)
    return papers + (await _list_contract_scans(visit, application) if has_contract else [])


async def _list_contract_scans(visit: PortalRequestContext, application: PathValue) -> list[PrintableDocumentListItem]:
    """Return the files of the contract that the applicant signed on paper, if any."""
    contract = await none_if_unavailable(
        visit.api.read("/api/commission/v1/contracts/{application}", application=application)
    )
    if contract is None:
        return []
    path = f"{CONTRACTS_PATH}/{application}/scan"
    count = sum(1 + len(signature["more_scans"]) for signature in contract["signatures"] if signature["scan"])
    files = _list_files_of_scan(visit, visit.translate("contract-scan"), f"{path}?", count)
    for number, scan in enumerate(contract["replaced_scans"], 1):
        title = visit.translate("contract-scan-replaced").format(number)
        files += _list_files_of_scan(visit, title, f"{path}?replaced={number}&", len(scan["scans"]))
    return files


def _list_files_of_scan(
    visit: PortalRequestContext, title: str, url_prefix: str, count: int
) -> list[PrintableDocumentListItem]:
    return [
        {
            "kind": "contract-scan",
            "title": visit.translate("file-n-of").format(title, number, count) if count > 1 else title,
            "href": f"{url_prefix}file={number}",
        }
        for number in range(1, count + 1)
    ]


async def download_case_document(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    document = await _find_case_document(visit, params["application"], params["paper"])
    return await visit.proxy_file_download(document["href"])


async def _find_case_document(
    visit: PortalRequestContext, application: PathValue, name: str
) -> PrintableDocumentListItem:
    """Ask the services in turn, the likeliest first, because each must load the case. Raises ApiError."""
    likeliest = USUAL_SERVICE_BY_DOCUMENT_KIND.get(name.rpartition("-")[0])
    documents: list[PrintableDocumentListItem] = []
    for service in sorted(CASE_HANDLING_SERVICES, key=lambda service: service != likeliest):
        documents += await _fetch_listed_documents(visit, application, [service])
        with suppress(ApiError):
            return find_document(documents, name)
    return find_document(await _add_contract_scans(visit, application, documents), name)


async def download_attachment(visit: PortalRequestContext) -> Response:
    """Return an uploaded scan unchanged, for display inside a page."""
    params = visit.request.path_params
    path = f"{INTAKE_API_PATH}/applications/{params['application']}/documents/{params['digest']}"
    return await visit.proxy_file_download(path)


async def receipt_page(visit: PortalRequestContext) -> Response:
    application = visit.request.path_params["application"]
    receipt, details = await asyncio.gather(
        visit.api.read("/api/intake/v1/applications/{application}/receipt", application=application),
        none_if_unavailable(visit.api.read("/api/intake/v1/applications/{application}", application=application)),
    )
    return visit.render_page("cases/receipt.html", receipt=receipt, applicant=details and details["applicant"])


async def download_receipt(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/applications/{visit.request.path_params['application']}/receipt/paper"
    )
