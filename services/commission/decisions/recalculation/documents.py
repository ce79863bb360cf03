"""The signed decision that recalculates a benefit. It is stored as a PDF when the official makes it."""

from collections.abc import Iterator
from decimal import Decimal

from fastapi import Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.determination.handlers import OFFICIAL_DECISION_STEP_KIND
from shared.case.case import Case
from shared.case.disputes.remedies import cite_act, describe_how_to_complain_in_document
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.payment_status import withholds_debts
from shared.case.money.recalculations import list_signed_recalculations
from shared.case.people.officials import load_official_name
from shared.contracts.recalculations import BenefitRecalculated
from shared.documents.calculations import add_calculation
from shared.documents.decisions import build_decision_template_values
from shared.documents.hearing import add_objection_answers_to_refusal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.repayment import add_how_to_repay
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.texts.amounts import format_money
from shared.texts.texts import format_month
from shared.web.documents import issues_specimens
from shared.web.documents_by_code import load_case_and_log_anonymous_access

RECALCULATION_DOCUMENT_KIND = "recalculation"


async def find_recalculation_by_code(
    request: Request, work: UnitOfWork, ordinal: int | None, application: str
) -> PdfDocument:
    case = await load_case_and_log_anonymous_access(request, work, application)
    return await load_recalculation_document(request, work, case, ordinal or 1)


def iter_recalculation_urls(case: Case) -> Iterator[str]:
    for ordinal, _ in enumerate(list_signed_recalculations(case), 1):
        yield f"{COMMISSION_API_PREFIX}/determinations/{case.application}/recalculations/{ordinal}/paper"


async def sign_recalculation(
    work: UnitOfWork, issuer: DocumentIssuer, case: Case, change: BenefitRecalculated, signature: str | None
) -> BenefitRecalculated:
    """Sign and store the decision, and return the event with the document's verification code."""
    document = _build_document(case, change, await load_official_name(work, work.actor.account), issuer.specimens)
    if "owed" in document.values:
        document = await add_how_to_repay(work, case, document)
    location = build_recalculation_location(case, len(list_signed_recalculations(case)) + 1)
    stored = await issuer.store_and_sign_document(work, case, document, location, signature)
    return change.model_copy(update={"codes": {RECALCULATION_DOCUMENT_KIND: stored.code}})


def build_recalculation_location(case: Case, ordinal: int) -> str:
    return build_document_location(RECALCULATION_DOCUMENT_KIND, case.application, version=ordinal)


async def load_recalculation_document(request: Request, work: UnitOfWork, case: Case, ordinal: int) -> PdfDocument:
    if not (found := list_signed_recalculations(case)[ordinal - 1 :]):
        raise NotFound
    change, author = found[0]
    return _build_document(case, change, await load_official_name(work, author), issues_specimens(request))


def _build_document(case: Case, change: BenefitRecalculated, official: str | None, specimen: bool) -> PdfDocument:
    at, reasons = change.happened_at, change.reasons.text if change.reasons else None
    if not (change.gives and change.since):  # after an erasure
        raise NotFound
    members = [f"{row}. {member.name.text or '–'}" for row, member in enumerate(change.household or (), 2)]
    values = {
        **build_decision_template_values(case, OFFICIAL_DECISION_STEP_KIND, reasons, official, at),
        "since": {"kk": format_month(change.since, "kk"), "ru": format_month(change.since, "ru")},
        **({"household": members} if members else {}),
        "gives": describe_benefit(case.procedure, change.gives.model_copy(update={"paid_before": None})),
        **({"owed": format_money(change.owed_in_all)} if change.owed_in_all and Decimal(change.owed_in_all) else {}),
        "is_withheld": bool(change.gives.payments) and withholds_debts(case, change.gives),
        "legal_basis": cite_act(case),
        "remedies": describe_how_to_complain_in_document(case, at, at) or None,
    }
    office = case.get_step_office(case.get_current_step(OFFICIAL_DECISION_STEP_KIND))
    day = case.calendar.to_local_date(at)
    document = PdfDocument(RECALCULATION_DOCUMENT_KIND, case.edition, day, values, specimen, office=office)
    document = add_calculation(document, case.procedure, change.calculation)
    return add_objection_answers_to_refusal(document, case, change.answers)
