"""Selects the cabinet's messages that are also e-mailed: receipts, decisions, money and the applicant's turn."""

from typing import Any
from uuid import UUID

from shared.case.case import Case
from shared.case.delivery.record import iter_earlier_drafts
from shared.contracts.commission import ContractDrawn
from shared.contracts.notification import ApplicantNotified, NoticeDelivered

PROGRESS_TEMPLATES = frozenset(
    {
        "check-admitted",
        "materials-sent",
        "report-filed",
        "report-corrected",
        "expertise-concluded",
        "expertise-corrected",
        "sitting-scheduled",
        "sitting-postponed",
        "unscheduled-cancelled",
        "unscheduled-postponed",
        "unscheduled-no-quorum",
        "unscheduled-taken-off",
        "heard-again",
        "protocol-reopened",
        "contract-signed",
        "report-breached",
        "action-escalated",
        "outcome-escalated",
        "escalation-withdrawn",
        "escalation-moved",
    }
)
"""These tell of the office's own work. They ask nothing of the applicant and start no time limit."""


def is_emailed(case: Case, message: dict[str, Any]) -> bool:
    """A message about progress is e-mailed only if the act words or prescribes it. Of a contract's drafts, only one is."""
    if message["event"] == ContractDrawn.name():
        draft = case.events[UUID(message["id"])]
        is_latest = draft.body is case.get_latest_event(ContractDrawn)
        emailed = {event.body.message for event in case.events.values() if isinstance(event.body, NoticeDelivered)}
        return is_latest and emailed.isdisjoint(iter_earlier_drafts(case, draft.id))
    return message["template"] not in PROGRESS_TEMPLATES or "says" in message or _is_prescribed(case, message)


def _is_prescribed(case: Case, message: dict[str, Any]) -> bool:
    notice = case.events[UUID(message["id"])] if message["event"] == ApplicantNotified.name() else None
    return bool(notice and notice.step and case.procedure.steps[notice.step.step][1].paragraph)
