"""Selects the messages whose delivery is recorded: those that start a time limit or ask the applicant to act."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any, Literal
from uuid import UUID

from services.notification.cabinet.messages import build_messages_with_trigger_events
from services.notification.cabinet.payments import describe_grant_payment
from services.notification.cabinet.turns import find_turn_of_notice
from services.notification.deadline.benefit_end import calculate_reminder_period
from shared.case.benefit_end import find_end_of_standing_benefit
from shared.case.case import Case
from shared.case.delivery.record import Delivery, find_delivery
from shared.case.disputes.complaint_period import is_notice_of_decision
from shared.case.disputes.complaints import is_overpayment_debt_disputed, list_complaints
from shared.case.disputes.grievances import list_uncontested_decisions
from shared.case.disputes.stops import find_stop_for_death
from shared.case.events import CaseEvent
from shared.case.money.claims import list_claims, list_open_claims
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit
from shared.case.money.recalculations import get_current_benefit
from shared.contracts.conversation import MessagePosted
from shared.contracts.money import PaymentReturnCancelled, RepaymentCancelled
from shared.contracts.recalculations import BenefitRecalculated

NoticeKind = Literal[
    "refusal-hearing",
    "revocation-hearing",
    "reduction-hearing",
    "decision",
    "stop",
    "reduction",
    "revocation",
    "closure",
    "complaint-answer",
    "debt",
    "documents",
    "expert-question",
    "invitation-to-sign",
    "account",
    "benefit-end",
    "demand-hearing",
    "demand",
    "report",
    "return",
]
KIND_BY_TEMPLATE: Mapping[str, NoticeKind] = {
    "refusal-intended": "refusal-hearing",
    "revocation-intended": "revocation-hearing",
    "reduction-intended": "reduction-hearing",
    "grant-stopped": "stop",
    "right-stopped": "stop",
    "grant-revoked": "revocation",
    "case-closed": "closure",
    "complaint-decided": "complaint-answer",
    "debt-claimed": "debt",
    "grant-owed": "debt",
    "corrections-asked": "documents",
    "papers-asked": "documents",
    "document-asked-again": "documents",
    "contract-drawn": "invitation-to-sign",
    "payment-held": "account",
    "payment-sent-back": "account",
    "grant-payment-returned": "account",
    "demand-intended": "demand-hearing",
    "repayment-demanded": "demand",
    "report-asked": "report",
    "report-returned": "report",
    "return-asked": "return",
    "benefit-ends": "benefit-end",
}


@dataclass(frozen=True, slots=True)
class Notice:
    """`trigger` is the event with which the `message` appeared in the cabinet."""

    id: UUID
    kind: NoticeKind
    trigger: CaseEvent
    message: dict[str, Any]
    delivery: Delivery | None


def list_notices(case: Case) -> list[Notice]:
    """Return the case's notices, oldest first."""
    notices = []
    for trigger, message in [] if case.is_erased else build_messages_with_trigger_events(case):
        if kind := KIND_BY_TEMPLATE.get(message["template"]) or _find_kind_by_event(case, trigger, message):
            notice = UUID(message["id"])
            notices.append(Notice(notice, kind, trigger, message, find_delivery(case, notice, trigger.at)))
    return notices


def find_notice(case: Case, notice: UUID) -> Notice | None:
    return next((one for one in list_notices(case) if one.id == notice), None)


def _find_kind_by_event(case: Case, event: CaseEvent, message: dict[str, Any]) -> NoticeKind | None:
    if message["event"] in (BenefitRecalculated.name(), PaymentReturnCancelled.name(), RepaymentCancelled.name()):
        if "complaint_note" in message["params"]:
            return "reduction"
        return "debt" if UUID(message["id"]) in list_claims(case) else None
    if isinstance(event.body, MessagePosted) and event.body.with_expert:
        return "expert-question"
    return "decision" if is_notice_of_decision(event) else None


def list_undelivered_notices(case: Case) -> list[Notice]:
    """Return the notices that have reached nobody and still matter."""
    notices = [] if case.registered.channel == "portal" else list_notices(case)
    return [notice for notice in notices if notice.delivery is None and does_notice_matter(case, notice)]


def does_notice_matter(case: Case, notice: Notice) -> bool:
    """Return False once the request is answered or replaced, or the decision is undone or complained of."""
    if find_stop_for_death(case) and not notice.kind.endswith("-hearing"):
        return False
    match notice.kind:
        case "decision" | "stop" | "reduction" | "revocation" | "demand":
            return any(notice.id in grievance.notices for grievance in list_uncontested_decisions(case))
        case "complaint-answer":
            return any(one is notice.trigger.body for complaint in list_complaints(case) for one in complaint.decisions)
        case "benefit-end":
            return find_end_of_standing_benefit(case) is not None
        case "debt":
            return _is_debt_collected(case, notice)
        case "closure":
            return True
    return find_turn_of_notice(case, notice.id) is not None


def _is_debt_collected(case: Case, notice: Notice) -> bool:
    if is_overpayment_debt_disputed(case):
        return False
    if get_current_benefit(case):
        return notice.id in list_open_claims(case)
    return bool(Decimal((describe_grant_payment(case) or {}).get("owed", 0)))


def may_hold_debt(case: Case, notice: Notice) -> bool:
    """Return True if the collection of a debt may wait for this notice. A successor's decision can cause a debt in an
    earlier case.
    """
    if notice.kind in ("debt", "demand"):
        return True
    if notice.kind == "decision":
        return bool(case.registered.predecessors)
    return notice.kind in ("stop", "reduction", "revocation") and bool(
        case.registered.predecessors or _get_owed_sum(case)
    )


def _get_owed_sum(case: Case) -> Decimal:
    if gives := get_granted_benefit(case):
        return Decimal(calculate_payment_status(case, gives).owed)
    return Decimal((describe_grant_payment(case) or {}).get("owed", 0))


def find_lapse_time(case: Case, notice: Notice) -> datetime | None:
    """A reminder that a benefit ends is of no use after its last day."""
    end = find_end_of_standing_benefit(case) if notice.kind == "benefit-end" else None
    return calculate_reminder_period(case, end)[1] if end else None
