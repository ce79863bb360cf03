"""The printed announcement of a revocation, a demand or a reduction. It is typeset from the event, and signed on paper."""

from typing import Any
from uuid import UUID

from fastapi import Request

from services.intake.disputes.revocation.demand_basis import add_demand_basis
from services.intake.disputes.revocation.demand_terms import describe_demand
from services.intake.disputes.revocation.refusals import AnnouncementDropped
from shared.case.case import Case
from shared.case.disputes.reduction import find_hearing_on_grant
from shared.case.disputes.remedies import cite_act
from shared.case.disputes.revocation import GRANT_ANNOUNCEMENT_KIND
from shared.case.events import CaseEvent
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.payment_status import withholds_debts
from shared.case.people.officials import load_official_name
from shared.contracts.demands import DemandIntended
from shared.contracts.recalculations import ReductionIntended
from shared.contracts.revocations import RevocationDropped, RevocationIntended
from shared.documents.calculations import add_calculation
from shared.documents.decisions import build_decision_template_values, build_signed_decision_values
from shared.documents.hearing import PRELIMINARY_DECISION_KIND, build_hearing_values
from shared.documents.issuing import DocumentReplacedByNewerVersion, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import to_bilingual_text
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_participant_title
from shared.procedure.general_law import find_revocation_rule
from shared.refusal import NotFound
from shared.texts.amounts import format_money
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.texts import format_month
from shared.web.documents import issues_specimens
from shared.web.documents_by_code import load_case_and_log_anonymous_access

REDUCING_STEP_KIND = "determine"


def get_latest_announcement(case: Case) -> CaseEvent:
    if (hearing := find_hearing_on_grant(case)) is None:
        raise NotFound
    return hearing.announcement


def build_announcement_location(case: Case, announcement: CaseEvent) -> str:
    return build_document_location(GRANT_ANNOUNCEMENT_KIND, case.application, announcement.id)


async def find_announcement_by_code(
    request: Request, work: UnitOfWork, _: int | None, application: str, event: str
) -> PdfDocument:
    """Raise AnnouncementDropped, or DocumentReplacedByNewerVersion after another announcement of the same kind."""
    case = await load_case_and_log_anonymous_access(request, work, application)
    case.require_not_erased()
    announcement = case.events[UUID(event)]
    for other in case.events.values():
        if isinstance(other.body, RevocationDropped) and other.body.announcement == announcement.id:
            raise AnnouncementDropped(day=case.calendar.to_local_date(other.at))
    alike = (other for other in case.events.values() if type(other.body) is type(announcement.body))
    if later := [other.at for other in alike if other.version > announcement.version]:
        raise DocumentReplacedByNewerVersion(day=case.calendar.to_local_date(min(later)))
    return await load_announcement_document(request, work, case, announcement)


async def load_announcement_document(
    request: Request, work: UnitOfWork, case: Case, announcement: CaseEvent
) -> PdfDocument:
    intent = announcement.body
    assert isinstance(intent, RevocationIntended | ReductionIntended)
    official = await load_official_name(work, announcement.author)
    day = case.calendar.to_local_date(intent.happened_at)
    common = build_hearing_values(case, day, intent.object_until) | {"signed": ()}
    specimen = issues_specimens(request)
    if isinstance(intent, DemandIntended):
        values = describe_demand(case, intent, intent.debt, intent.reasons, official, intent.happened_at) | common
        values |= {"basis": cite_act(case, is_preliminary=True)} if intent.basis else {}
        document = PdfDocument(PRELIMINARY_DECISION_KIND, case.edition, day, values, specimen)
        return add_demand_basis(document, case, intent.basis, intent.debt) if intent.basis else document
    if isinstance(intent, RevocationIntended):
        values = _describe_revocation(case, intent, official) | common
        return PdfDocument(PRELIMINARY_DECISION_KIND, case.edition, day, values, specimen)
    values = _describe_reduction(case, intent, official) | common
    office = case.get_step_office(case.get_current_step(REDUCING_STEP_KIND))
    document = PdfDocument(PRELIMINARY_DECISION_KIND, case.edition, day, values, specimen, office=office)
    return add_calculation(document, case.procedure, intent.calculation, is_complete=intent.paper_form == 1)


def _describe_revocation(case: Case, intent: RevocationIntended, head: str | None) -> dict[str, Any]:
    role = to_bilingual_text(get_participant_title(case.edition, Role.HEAD))
    rule = find_revocation_rule(case.calendar.to_local_date(intent.happened_at))
    assert rule, "a revocation is announced only under a known law"
    law = {language: format_paragraph_reference(rule.paragraph, language) for language in ("kk", "ru")}
    values = build_signed_decision_values(case, intent.reasons.text, head, role, intent.happened_at)
    debt = {"debt": format_money(intent.debt)} if intent.debt else {}
    return values | {"revocation": law} | debt


def _describe_reduction(case: Case, intent: ReductionIntended, official: str | None) -> dict[str, Any]:
    assert intent.gives
    assert intent.since
    reduction = {
        "since": {"kk": format_month(intent.since, "kk"), "ru": format_month(intent.since, "ru")},
        "sum": describe_benefit(case.procedure, intent.gives.model_copy(update={"paid_before": None}))["sum"],
        "debt": intent.added_debt and format_money(intent.added_debt),
    }
    values = build_decision_template_values(case, REDUCING_STEP_KIND, intent.reasons.text, official, intent.happened_at)
    if intent.paper_form > 1:
        values["basis"] = cite_act(case, is_preliminary=True)
        values["is_withheld"] = bool(intent.gives.payments) and withholds_debts(case, intent.gives)
    return values | {"reduction": reduction}
