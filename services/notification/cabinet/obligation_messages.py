"""Selects the messages about a recipient's obligations and the head's demands."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any
from uuid import UUID

from services.notification.cabinet.hearing import build_complaint_note
from shared.case.case import Case
from shared.case.money.demands import find_first_stopped_day
from shared.contracts.common import CaseFact
from shared.contracts.demands import DemandApplied, DemandIntended, DemandWithdrawn, RepaymentDemanded
from shared.contracts.obligations import (
    ObligationEvent,
    ObligationExtended,
    ObligationReminded,
    ObligationReported,
    ObligationReviewed,
)
from shared.contracts.revocations import RevocationDropped
from shared.texts.amounts import format_money

SelectedMessage = tuple[str, Mapping[str, Any]]


def select_obligation_message(case: Case, body: CaseFact) -> SelectedMessage | None:
    match body:
        case ObligationEvent():
            template, params = _describe_review_event(case, body)
            obligation = case.procedure.obligations_by_code.get(body.obligation)
            return template, {"obligation": obligation and obligation.title.text_by_language, **params}
        case DemandIntended():
            until = case.format_local_time(body.object_until)
            return "demand-intended", {
                **_describe_terms(case, body, body.debt),
                "until": until,
                "reasons": body.reasons.text,
            }
        case RevocationDropped() if _find_announcement(case, body.announcement):
            return "demand-dropped", {}
        case RepaymentDemanded() if intent := _find_announcement(case, body.announcement):
            return "repayment-demanded", _describe_decision(case, intent, body)
        case DemandWithdrawn():
            return "demand-withdrawn", {"reason": body.reason.text}
        case DemandApplied(is_lifted=True) if Decimal(body.sum or 0):
            return "demand-lifted", {"sum": format_money(body.sum)}
    return None


def _describe_review_event(case: Case, body: ObligationEvent) -> SelectedMessage:
    match body:
        case ObligationReminded():
            return "report-overdue" if body.is_overdue else "report-asked", {"due": case.format_local_time(body.due)}
        case ObligationExtended():
            return "report-extended", {"day": body.until.isoformat(), "reason": body.reason.text}
        case ObligationReviewed():
            due = {"due": case.format_local_time(body.due)} if body.due else {}
            return f"report-{body.outcome}", {"reason": body.reason.text, **due} if body.reason else {}
        case ObligationReported(to_return=str(amount)):
            return "return-asked", {"sum": format_money(amount)}
        case ObligationReported(is_by_official=True):
            return "report-entered", {}
    return "report-received", {}


def _find_announcement(case: Case, announcement: UUID) -> DemandIntended | None:
    event = case.events.get(announcement)
    return event.body if event and isinstance(event.body, DemandIntended) else None


def _describe_terms(case: Case, intent: DemandIntended, amount: str | None) -> dict[str, Any]:
    terms = {"number": case.registered.number}
    if amount and Decimal(amount):
        terms["sum"] = format_money(amount)
    if since := find_first_stopped_day(case, intent):
        terms["since"] = since.isoformat()
    return terms


def _describe_decision(case: Case, intent: DemandIntended, decision: RepaymentDemanded) -> dict[str, Any]:
    params = _describe_terms(case, intent, decision.sum)
    if "sum" in params:
        params["due"] = case.format_local_time(decision.repay_by)
    return {
        **params,
        "reasons": decision.reasons.text,
        "complaint_note": build_complaint_note(case, decision.happened_at),
    }
