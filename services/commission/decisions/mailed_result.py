"""Loads the documents that form an ended case's result, so that copies can be e-mailed to the applicant."""

from services.commission.contract.api import build_printable_contract
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.decisions.determination.api import build_printable_decision
from services.commission.decisions.determination.corrections import list_official_decisions
from services.commission.decisions.result.access import load_result_documents
from services.commission.decisions.result.api import build_printable_result_document
from shared.case.case import Case
from shared.contracts.commission import ContractSigned
from shared.contracts.result import ResultIssued
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.kernel.commands.unit_of_work import UnitOfWork


async def load_result_email_attachments(
    work: UnitOfWork, case: Case, _: bytes, specimen: bool
) -> dict[str, PdfDocument]:
    """Load the PDF documents to e-mail to the applicant, keyed by document location.

    These are the decision, the issued result documents and the signed contract, if the case has them.
    """
    documents: dict[str, PdfDocument] = {}
    if decisions := list_official_decisions(case):
        location = build_document_location("determination", case.application, version=len(decisions))
        documents[location] = await build_printable_decision(work, case, specimen)
    if case.get_latest_event(ResultIssued):
        result = await load_result_documents(work, case.application)
        for kind in result.digests:
            location = build_document_location("result", case.application, kind, version=len(result.prepared_at))
            documents[location] = await build_printable_result_document(work, case, result, kind, specimen)
    if case.get_latest_event(ContractSigned):
        contract = await work.load_aggregate(GrantContract, contract_stream_id(case.application))
        location = build_document_location("contract", case.application, version=len(contract.drafted_at))
        documents[location] = await build_printable_contract(work, contract, specimen)
    return documents
