"""Lists an application's printable documents in the commission service, and finds documents by verification code."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.body.access import load_deciding_body
from services.commission.contract.access import is_contract_visible
from services.commission.contract.api import build_printable_contract
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.decisions.determination.api import build_printable_decision, is_decision_visible_to_applicant
from services.commission.decisions.determination.corrections import list_official_decisions
from services.commission.decisions.recalculation.documents import (
    RECALCULATION_DOCUMENT_KIND,
    find_recalculation_by_code,
    iter_recalculation_urls,
)
from services.commission.decisions.result.access import load_result_documents, require_result_document_access
from services.commission.decisions.result.api import build_printable_result_document
from services.commission.sitting.access import load_sitting_for_reader
from services.commission.sitting.model.domain import Sitting
from services.commission.sitting.protocol.api import build_printable_protocol_or_annex
from services.commission.sitting.protocol.own_part_api import list_protocol_document_links_for_case
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import ApplicationDetermined, ProtocolDrawn
from shared.contracts.people import ListPaid
from shared.documents.issuing import require_latest_document_version
from shared.documents.rendering import PdfDocument
from shared.identity.roles import ACCOUNT_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import Refused
from shared.web.access import allow_roles
from shared.web.command_request import begin_unit_of_work_for_reading
from shared.web.documents import (
    DocumentListScope,
    PrintableDocumentListItem,
    build_document_list_item,
    issues_specimens,
)
from shared.web.documents_by_code import (
    ContractClosedWithoutSigning,
    DocumentFinder,
    DocumentNotYetSignedOrIssued,
    load_case_and_log_anonymous_access,
)
from shared.web.hearing_routes import find_preliminary_decision_by_code, list_preliminary_decision_links
from shared.web.language import RequestLanguage

DocumentKindAndUrl = tuple[str, str]
DOCUMENT_KINDS_ABOUT_MANY_PEOPLE = ("protocol", "pay-list")
"""The kinds of document that cover many people and so belong to the provider.

They stay available after an applicant's data is erased, and are not listed in a single case's file.
"""

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["papers"])


@router.get(
    "/applications/{application}/papers", name="printable", summary="Documents of this application that I may print"
)
async def list_printable_documents(
    request: Request,
    application: UUID,
    caller: Annotated[Caller, Depends(allow_roles(*ACCOUNT_ROLES))],
    language: RequestLanguage,
    scope: DocumentListScope = "printable",
) -> list[PrintableDocumentListItem]:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    is_applicant = can_act_for_applicant(case, caller, work.now)
    is_file = scope == "file"
    kinds_and_urls = [
        *await (list_protocol_document_links_for_case if is_applicant or is_file else _list_protocol_documents)(
            work, case, caller
        ),
        *await _list_contract_documents(work, case, caller, is_applicant, with_scans=is_file),
        *_iter_official_decision_documents(case, caller, is_applicant),
        *await _list_result_documents(work, case, caller, is_applicant),
    ]
    preliminary = list_preliminary_decision_links(
        COMMISSION_API_PREFIX, case, caller, work.now, language, with_replaced=is_file
    )
    return preliminary + [
        build_document_list_item(kind, url, language)
        for kind, url in kinds_and_urls
        if not (is_file if kind in DOCUMENT_KINDS_ABOUT_MANY_PEOPLE else case.is_erased)
    ]


async def _list_protocol_documents(work: UnitOfWork, case: Case, caller: Caller) -> list[DocumentKindAndUrl]:
    """Return the sitting's protocol (minutes) and its annex on this application, if they exist and the caller may read
    them.
    """
    if drafted := case.get_latest_event(ProtocolDrawn):
        with suppress(Refused):
            sitting, _ = await load_sitting_for_reader(work, drafted.sitting, caller)
            if sitting.protocol:
                sitting_url = f"{COMMISSION_API_PREFIX}/sittings/{drafted.sitting}"
                return [
                    ("protocol", f"{sitting_url}/protocol/paper"),
                    ("protocol-annex", f"{sitting_url}/items/{case.application}/paper"),
                ]
    return []


async def _list_contract_documents(
    work: UnitOfWork, case: Case, caller: Caller, is_applicant: bool, with_scans: bool
) -> list[DocumentKindAndUrl]:
    """Return the contract, if it exists and the caller may read it. The applicant sees it once signing has opened."""
    contract = await work.find_aggregate(GrantContract, contract_stream_id(case.application))
    if contract and is_contract_visible(case, contract, to_applicant=is_applicant):
        with suppress(Refused):
            if not is_applicant:
                require_may_read_case_part(caller, CasePart.CONTRACT, CaseAccessScope(case.registered.provider))
            url = f"{COMMISSION_API_PREFIX}/contracts/{case.subject}"
            scans = range(1, len(contract.scans) + 1) if with_scans else ()
            return [("contract", f"{url}/paper"), *(("contract-scan", f"{url}/scan?file={file}") for file in scans)]
    return []


def _iter_official_decision_documents(case: Case, caller: Caller, is_applicant: bool) -> Iterator[DocumentKindAndUrl]:
    """Yield the decision to grant or refuse, if the caller may read it.

    Those who may read bank accounts also get the table of payees for the bank.
    """
    determination = case.get_latest_event(ApplicationDetermined)
    if (
        determination is None
        or has_taken_over_grant(case)
        or (is_applicant and not is_decision_visible_to_applicant(case))
    ):
        return
    with suppress(Refused):
        if not is_applicant:
            require_may_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
        kind = "refusal" if determination.step and determination.step.outcome == "refused" else "decision"
        yield kind, f"{COMMISSION_API_PREFIX}/determinations/{case.application}/paper"
        yield from ((RECALCULATION_DOCUMENT_KIND, url) for url in iter_recalculation_urls(case))
        if case.get_latest_event(ListPaid) and not is_applicant:
            require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope.from_case(case))
            yield "pay-list", f"{COMMISSION_API_PREFIX}/lists/{case.application}/pay-list.xlsx"


async def _list_result_documents(
    work: UnitOfWork, case: Case, caller: Caller, is_applicant: bool
) -> list[DocumentKindAndUrl]:
    """Return the result documents that the caller may read. The applicant sees them once they are issued."""
    with suppress(Refused):
        if not is_applicant:
            await require_result_document_access(work, caller, case)
        result = await load_result_documents(work, case.application)
        kinds = result.digests if result.channel or not is_applicant else ()
        return [(kind, f"{COMMISSION_API_PREFIX}/results/{case.application}/papers/{kind}") for kind in kinds]
    return []


async def _find_contract_by_verification_code(
    request: Request, work: UnitOfWork, version_number: int | None, application: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    contract = await work.load_aggregate(GrantContract, contract_stream_id(case.application))
    require_latest_document_version(version_number, [case.calendar.to_local_date(at) for at in contract.drafted_at])
    if contract.end_state:
        raise ContractClosedWithoutSigning
    if not contract.in_force:
        raise DocumentNotYetSignedOrIssued
    return await build_printable_contract(work, contract, issues_specimens(request))


async def _find_protocol_by_verification_code(
    request: Request, work: UnitOfWork, version_number: int | None, sitting: str, application: str | None = None
) -> PdfDocument:
    loaded_sitting = await work.load_aggregate(Sitting, Sitting.create_id(UUID(sitting)))
    require_latest_document_version(
        version_number, [loaded_sitting.to_local_date(at) for at in loaded_sitting.protocol_drafted_at]
    )
    if not (loaded_sitting.protocol and loaded_sitting.protocol.is_final):
        raise DocumentNotYetSignedOrIssued
    application_id = (
        (await load_case_and_log_anonymous_access(request, work, application)).application if application else None
    )
    return await build_printable_protocol_or_annex(
        request, work, loaded_sitting, await load_deciding_body(work, loaded_sitting.body), application_id
    )


async def _find_result_by_verification_code(
    request: Request, work: UnitOfWork, version_number: int | None, application: str, paper: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    result = await load_result_documents(work, case.application)
    require_latest_document_version(version_number, [case.calendar.to_local_date(at) for at in result.prepared_at])
    if not result.channel:
        raise DocumentNotYetSignedOrIssued
    return await build_printable_result_document(work, case, result, paper, issues_specimens(request))


async def _find_decision_by_verification_code(
    request: Request, work: UnitOfWork, version_number: int | None, application: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    require_latest_document_version(
        version_number,
        [case.calendar.to_local_date(determination.happened_at) for determination in list_official_decisions(case)],
    )
    if not is_decision_visible_to_applicant(case):
        raise DocumentNotYetSignedOrIssued
    return await build_printable_decision(work, case, issues_specimens(request))


DOCUMENT_FINDERS_BY_KIND: dict[str, DocumentFinder] = {
    "determination": _find_decision_by_verification_code,
    RECALCULATION_DOCUMENT_KIND: find_recalculation_by_code,
    "preliminary-decision": find_preliminary_decision_by_code,
    "contract": _find_contract_by_verification_code,
    "protocol": _find_protocol_by_verification_code,
    "result": _find_result_by_verification_code,
}
