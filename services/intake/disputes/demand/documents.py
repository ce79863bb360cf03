"""The signed decision that makes a demand. It is stored as a PDF when the head makes it."""

from decimal import Decimal

from fastapi import Request

from services.intake.disputes.revocation.demand_basis import add_demand_basis
from services.intake.disputes.revocation.demand_terms import describe_demand
from shared.case.case import Case
from shared.case.disputes.remedies import cite_act, describe_how_to_complain_in_document
from shared.case.money.demands import DEMAND_DOCUMENT_KIND, Demand, list_demands
from shared.case.obligations.periods import get_time_to_repay
from shared.case.people.officials import load_official_name
from shared.contracts.demands import DemandBasis, DemandIntended, RepaymentDemanded
from shared.documents.hearing import add_objection_answers_to_refusal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.repayment import add_how_to_repay
from shared.documents.values import format_date_in_case_time_zone, to_bilingual_text
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import format_time_limit
from shared.web.documents import issues_specimens
from shared.web.documents_by_code import load_case_and_log_anonymous_access


async def issue_demand(
    work: UnitOfWork,
    issuer: DocumentIssuer,
    case: Case,
    decision: RepaymentDemanded,
    basis: DemandBasis,
    signature: str | None,
) -> None:
    """Sign and store the decision, and record the demand with the document's verification code."""
    document = _build_document(case, decision, await load_official_name(work, work.actor.account), issuer.specimens)
    document = add_demand_basis(document, case, basis, decision.sum)
    if Decimal(decision.sum) or basis.paid_months:
        document = await add_how_to_repay(work, case, document)
    location = build_demand_location(case, len(list_demands(case)) + 1)
    stored = await issuer.store_and_sign_document(work, case, document, location, signature)
    codes = {DEMAND_DOCUMENT_KIND: stored.code}
    work.record_integration_event(case.subject, decision.model_copy(update={"codes": codes}))


def build_demand_location(case: Case, ordinal: int) -> str:
    return build_document_location(DEMAND_DOCUMENT_KIND, case.application, version=ordinal)


async def find_demand_by_code(request: Request, work: UnitOfWork, ordinal: int | None, application: str) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return await load_demand_document(request, work, case, list_demands(case)[(ordinal or 1) - 1])


async def load_demand_document(request: Request, work: UnitOfWork, case: Case, demand: Demand) -> PdfDocument:
    head = await load_official_name(work, demand.event.author)
    return _build_document(case, demand.decision, head, issues_specimens(request))


def _build_document(case: Case, decision: RepaymentDemanded, head: str | None, specimen: bool) -> PdfDocument:
    at = decision.happened_at
    intent = case.events[decision.announcement].body
    assert isinstance(intent, DemandIntended)
    values = {
        **describe_demand(case, intent, decision.sum, decision.reasons, head, at),
        "announced": format_date_in_case_time_zone(case, intent.happened_at),
        "repay_by": format_date_in_case_time_zone(case, decision.repay_by),
        "legal_basis": cite_act(case),
        "remedies": describe_how_to_complain_in_document(case, at, at),
    }
    if case.registered.channel != "portal":
        term = get_time_to_repay(case.procedure, intent.obligation)
        values["repay_within"] = to_bilingual_text(format_time_limit(term))
    document = PdfDocument(DEMAND_DOCUMENT_KIND, case.edition, case.calendar.to_local_date(at), values, specimen)
    return add_objection_answers_to_refusal(document, case, decision.answers)
