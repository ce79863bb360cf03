"""Builds the links and messages that the applicant sees when a decision is cancelled and a new case replaces the old one."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.award import get_granted_sum_if_applicant_notified
from shared.case.case import Case
from shared.case.money.held_grant import find_grant_already_awarded_to_applicant
from shared.case.successors import (
    calculate_increase_over_earlier_grants,
    find_decision_cancelled_event,
    find_grant_replaced_event,
)
from shared.contracts.common import CaseFact
from shared.contracts.intake import AnyRegistered
from shared.contracts.successors import DecisionCancelled
from shared.texts.amounts import format_money


class LinkedCaseResponse(BaseModel):
    """Another case of the same application."""

    id: UUID
    number: str = Field(examples=["SZK/2026/000042"])


class CancellationResponse(BaseModel):
    """When and why a case's decision was cancelled, with a link to the new case that decides the application again."""

    at: AwareDatetime
    successor: LinkedCaseResponse
    after_complaint: bool
    reason: str | None
    is_replaced: bool = Field(description="Whether the successor's benefit has taken the place of this case's")


class SuccessionResponse(BaseModel):
    """The links between the cases of one application. Each cancelled decision leads to a new case, called its successor."""

    predecessors: list[LinkedCaseResponse] = Field(description="The earlier cases, oldest first")
    applied_at: AwareDatetime = Field(description="When the first case was received")
    least: str | None = Field(description="The tenge granted before the complaint. This case cannot give less")
    contract_sum: str | None = Field(description="The part of `awarded` that no earlier contract covers")
    cancelled: CancellationResponse | None


def describe_predecessor_and_successor_cases(case: Case) -> dict[str, Any] | None:
    """Return `SuccessionResponse` data for a case that replaces another or was replaced. Return None for any other case."""
    cancellation, held = find_decision_cancelled_event(case), case.registered.held
    if not (cancellation or case.registered.anew_of):
        return None
    awarded = get_granted_sum_if_applicant_notified(case)
    return {
        "predecessors": [{"id": str(p.application), "number": p.number} for p in case.registered.predecessors],
        "applied_at": case.format_local_time(case.applied_at),
        "least": held and held.sum,
        "contract_sum": calculate_increase_over_earlier_grants(case, awarded)
        if awarded and held and held.contracted
        else None,
        "cancelled": cancellation
        and {
            "at": case.format_local_time(cancellation.happened_at),
            "successor": {"id": str(cancellation.successor), "number": cancellation.number},
            "after_complaint": cancellation.complaint is not None,
            "reason": cancellation.reason and cancellation.reason.text,
            "is_replaced": find_grant_replaced_event(case) is not None,
        },
    }


def select_message_about_cancelled_decision(case: Case, body: CaseFact) -> tuple[str, Mapping[str, Any]] | None:
    """Return the template and parameters of the message about a cancelled decision, or about the case that replaces it."""
    match body:
        case DecisionCancelled(number=number, reason=reason):
            is_refusal = case.progress.ended is None or case.progress.ended.outcome == "refused"
            reasons = {"reasons": reason.text} if reason else {}
            kept = find_grant_already_awarded_to_applicant(case, is_call_limited=body.is_call_limited)
            is_held = case.progress.ended and (case.procedure.people or kept)
            kind = "refusal" if is_refusal else "grant" if is_held else "lapsed-grant"
            return f"{kind}-cancelled", {"successor": number, **reasons}
        case AnyRegistered(predecessors=[*_, earlier], held=held):
            return "registered-anew", {
                "number": body.number,
                "earlier": earlier.number,
                "applied": case.calendar.to_local_date(case.applied_at).isoformat(),
                **({"least": format_money(held.sum)} if held and held.sum else {}),
                **({"due": case.format_local_time(body.total_due)} if body.total_due else {}),
            }
    return None
