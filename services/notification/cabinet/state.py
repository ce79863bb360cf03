"""Builds the state of one application for the applicant's cabinet (personal account page), as language-independent
JSON.

Timestamps carry the offset of the legal act's time zone. Translatable texts are placeholders (see placeholders.py),
which are filled in for each reader.
"""

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from typing import Any

from services.notification.cabinet.complaints import describe_open_complaint
from services.notification.cabinet.hearing import describe_hearing
from services.notification.cabinet.next_step import describe_next_step
from services.notification.cabinet.payment_details import describe_payment_details
from services.notification.cabinet.payments import describe_grant_payment, list_benefit_payments
from services.notification.cabinet.placeholders import (
    TranslationPlaceholder,
    build_benefit_placeholder,
    build_deadline_reason_placeholders,
    build_display_name_placeholder,
)
from services.notification.cabinet.standing import describe_competition_result
from services.notification.cabinet.succession import describe_predecessor_and_successor_cases
from services.notification.deadline.domain import is_step_escalated
from shared.calendar.reason import DeadlineReason
from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.case.annulment import is_annulled
from shared.case.answers import is_household_unknown, is_past_last_decision
from shared.case.award import get_granted_sum_if_applicant_notified
from shared.case.case import Case, decode_deadline_reasons, encode_deadline_reasons
from shared.case.corrections import find_unanswered_correction_request
from shared.case.deadlines.completed_steps import (
    CompletedAction,
    TimelineEntry,
    build_timeline,
    list_completed_actions,
)
from shared.case.deadlines.limits import find_decision_deadline, list_time_limits
from shared.case.deadlines.outcome_deadlines import serialize_outcome_deadlines
from shared.case.deadlines.overdue import was_reopened_step_completed_on_time
from shared.case.deadlines.step_states import describe_case_step_states_and_ending
from shared.case.deadlines.timeline import build_action_timeline, list_case_deadlines, list_filed_application_documents
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.disputes.revocation import is_grant_revoked
from shared.case.events import CaseEvent
from shared.case.money.carry_out import build_payment_deadline_response_fields
from shared.case.money.demands import get_sum_given_back, list_demands
from shared.case.money.payment_details import find_payment_hold_reason
from shared.case.money.payment_status import (
    calculate_payment_status,
    describe_debt,
)
from shared.case.money.recalculations import get_current_benefit
from shared.case.obligations.reviews import list_reviews_to_show
from shared.case.people.assignees import get_involved_offices_except_provider
from shared.case.people.representation import get_representative, get_representative_name
from shared.case.progress import OpenStep
from shared.case.reports import ReportHistory, collect_reports, list_report_attachments
from shared.case.takeover import describe_takeover, has_taken_over_grant
from shared.case.withdrawal import list_unanswered_withdrawal_requests
from shared.contracts.commission import (
    ApplicationDecided,
    ApplicationDetermined,
    ApplicationScheduled,
    ContractSigned,
    ProtocolDrawn,
)
from shared.contracts.intake import ApplicationRefused
from shared.contracts.notification import ActionEscalated, EscalationWithdrawn
from shared.contracts.people import ListPaid, PeopleProposed, PersonStruck
from shared.contracts.result import ResultIssued
from shared.texts.texts import load_display_names

JsonObject = dict[str, Any]
CONTRACTS_URL_PATH = "/api/commission/v1/contracts/"
RESULT_DOCUMENTS_URL_PATH = "/api/commission/v1/results/"


def build_application_state(case: Case) -> JsonObject:
    events, progress = list(case.events.values()), case.progress
    state = {
        **_build_registration_fields(case),
        "status": build_application_status(case),
        "is_revoked": is_grant_revoked(case),
        "withdrawal": build_pending_withdrawal_request_json(case),
        "corrections_asked": build_pending_correction_request(case),
        "hearing": describe_hearing(case),
        "open_complaint": describe_open_complaint(case),
        "pauses": [
            {"start": case.format_local_time(p.start), "end": case.format_local_time(p.end)} for p in progress.pauses
        ],
        **_build_overall_deadline_fields(case),
        "succession": describe_predecessor_and_successor_cases(case),
        "takeover": describe_takeover(case),
        "sitting": build_scheduled_sitting_json(case),
        "way": build_action_timeline(case, build_display_name_placeholder),
        "path": describe_case_step_states_and_ending(case),
        "documents": list_filed_application_documents(case, build_display_name_placeholder),
        "reports": build_examination_reports_json(case),
        "awarded": get_granted_sum_if_applicant_notified(case),
        "standing": describe_competition_result(case),
        "grant_payment": describe_grant_payment(case),
        "given": build_granted_benefit_json(case),
        "payment": describe_payment_details(case),
        "people": build_recipient_list_summary(case),
        "open": [build_open_step_json(case, o) for o in progress.open_steps],
        "actions": [
            build_completed_action_json(case, a) for a in list_completed_actions(case.procedure, events, progress)
        ],
        "timeline": [build_timeline_entry(case, e) for e in build_timeline(case.procedure, events, progress)],
        "offices": sorted(get_involved_offices_except_provider(case)),
        "reopened": list(progress.reopened),
        "escalations": build_escalation_history(case),
        "messages": build_display_name_placeholder("messages"),
        "result": build_case_result_json(case),
        "contradictions": build_display_name_placeholder("contradictions"),
        **(
            {"has_obligations": True}
            if list_reviews_to_show(case) or list_demands(case) or get_sum_given_back(case)
            else {}
        ),
        **({"is_calculated": True} if case.procedure.is_calculated else {}),
    }
    return {**state, "next_step": describe_next_step(case, state)}


def _build_registration_fields(case: Case) -> JsonObject:
    """Return the fields of an application's state that describe the applicant and the request, with all corrections
    applied.
    """
    registered, corrected = case.registered, case.corrected_fields
    project = {
        name: corrected.get(f"project.{name}", text) for name, text in _get_application_form_answers(case).items()
    }
    return {
        "id": case.subject,
        "number": registered.number,
        "provider": {"code": registered.provider, "title": build_display_name_placeholder("provider")},
        "procedure": {
            "code": registered.procedure,
            "title": build_display_name_placeholder("procedure"),
            "short": build_display_name_placeholder("short"),
        },
        "edition": registered.edition,
        "zone": case.edition.act.zone,
        "channel": registered.channel,
        **_build_applicant_fields(case),
        "representative": _build_representative_json(case),
        "project": project,
        "answers": [
            {"field": n, "title": build_display_name_placeholder("field", n), "value": v}
            for n, v in project.items()
            if n != "title" and not case.procedure.form.is_typed_path(n)
        ],
    }


def _build_applicant_fields(case: Case) -> JsonObject:
    """Return the fields of an application's state that describe the applicant, their settlement and their household."""
    registered, applicant = case.registered, case.registered.applicant
    return {
        "applicant": {"kind": applicant.kind, "name": case.corrected_fields.get("applicant.name", applicant.name.text)},
        "unit": registered.unit and build_display_name_placeholder("unit", registered.unit),
        "household": [relative.name.text for relative in case.household],
        **({"needs_household": True} if is_household_unknown(case) and not is_past_last_decision(case) else {}),
    }


def _build_overall_deadline_fields(case: Case) -> JsonObject:
    total, (due, because) = case.procedure.total, get_overall_case_deadline(case)
    short_reasons = _build_short_deadline_explanation_placeholders(
        decode_deadline_reasons(because), total.paragraph if total else None
    )
    limits = list_time_limits(case)
    return {
        "deadlines": list_case_deadlines(case, limits, build_display_name_placeholder),
        "decision_due": _format_local_time_or_none(case, find_decision_deadline(case, limits)),
        "total_due": _format_local_time_or_none(case, due),
        "total_because": build_deadline_reason_placeholders(because),
        "total_why": short_reasons,
    }


def _build_representative_json(case: Case) -> JsonObject | None:
    representative = get_representative(case)
    return (
        {
            "name": get_representative_name(case, representative),
            "until": representative.until and representative.until.isoformat(),
        }
        if representative
        else None
    )


def build_application_status(case: Case) -> JsonObject:
    ended = case.progress.ended
    code, status_key = (ended.outcome, ended.status) if ended else ("in-progress", "in-progress")
    return {
        "code": code,
        "title": build_display_name_placeholder("status", status_key)
        if status_key in load_display_names("statuses")
        else code,
    }


def build_pending_withdrawal_request_json(case: Case) -> JsonObject | None:
    """Return the applicant's request to withdraw the application, if it has not been answered yet.

    An answered request is not returned: the answer appears as a message or ends the case.
    """
    requests = [] if case.progress.ended else list_unanswered_withdrawal_requests(case)
    return {"status": "asked", "asked_at": case.format_local_time(requests[0].at)} if requests else None


def build_pending_correction_request(case: Case) -> JsonObject | None:
    """Return the request for corrections that the applicant has not answered yet, if any."""
    waiting = None if case.progress.ended else find_unanswered_correction_request(case)
    if waiting is None:
        return None
    event, body = waiting
    request = {
        "documents": build_display_name_placeholder("documents", " ".join(body.documents)),
        "reasons": body.reasons.text,
    }
    return {**request, "asked_at": case.format_local_time(event.at), "until": case.format_local_time(body.until)}


def build_scheduled_sitting_json(case: Case) -> JsonObject | None:
    """Return the commission or council sitting that has this application on its agenda, if any."""
    plans = [f for f in case.progress.effective_events if isinstance(f.body, ApplicationScheduled)]
    newest = max(plans, key=lambda f: f.version).body if plans else None
    if not isinstance(newest, ApplicationScheduled):
        return None
    return {"id": str(newest.sitting), "starts_at": case.format_local_time(newest.starts_at), "place": newest.place}


def build_examination_reports_json(case: Case) -> list[JsonObject]:
    """Return the current version of each report that officials filed on the case."""
    return [_build_examination_report_json(case, step, report) for step, report in collect_reports(case).items()]


def _build_examination_report_json(case: Case, code: str, report: ReportHistory) -> JsonObject:
    outcome = {"outcome": report.outcome, "outcome_title": build_display_name_placeholder("outcome", report.outcome)}
    step, body = _build_step_identity_fields(code, case.get_step_action(code).code, case), report.latest
    income = body.income and {**body.income.model_dump(exclude={"per_head"}), "per_head": body.income.per_head.text}
    files = [
        {**file.model_dump(), "title": build_display_name_placeholder("attachment", title_code)}
        for file, title_code in list_report_attachments(case, report)
    ]
    return {
        **step,
        **outcome,
        "findings": body.findings.text,
        "income": income,
        "at": case.format_local_time(body.happened_at),
        **({"attachments": files} if files else {}),
    }


def build_granted_benefit_json(case: Case) -> JsonObject | None:
    """Return the granted benefit with its payments and debt. Return None until the case has ended with a grant."""
    determined, gives = case.get_latest_event(ApplicationDetermined), get_current_benefit(case)
    if determined is None or gives is None or case.progress.ended is None or is_annulled(case):
        return None
    status = calculate_payment_status(case, gives)
    return {
        "gives": build_benefit_placeholder(gives),
        "goods": determined.in_kind and determined.in_kind.text,
        "payments": list_benefit_payments(case),
        "pay_by": build_payment_deadline_response_fields(case, build_deadline_reason_placeholders),
        "held": find_payment_hold_reason(case) if status.due and not determined.in_kind else None,
        "stopped": status.ground
        and {"title": build_display_name_placeholder("stop", status.ground), "since": str(status.since)},
        "disputed": is_overpayment_debt_disputed(case),
        **describe_debt(status),
    }


def build_recipient_list_summary(case: Case) -> JsonObject | None:
    """Return how many people on the application's beneficiary list were proposed, removed and paid."""
    proposed, paid = case.get_latest_event(PeopleProposed), case.get_latest_event(ListPaid)
    if proposed is None:
        return None
    struck_manually = sum(isinstance(f.body, PersonStruck) for f in case.events.values())
    struck = proposed.people - paid.people - paid.held if paid else struck_manually
    counts = {"proposed": proposed.people, "struck": struck, "paid": paid and paid.people, "sum": paid and paid.sum}
    day = case.calendar.to_local_date(case.registered.moments["day"])
    return {
        "what": build_display_name_placeholder("what", case.registered.what or ""),
        "day": day.isoformat(),
        "held": paid.held if paid else 0,
        **counts,
    }


def build_open_step_json(case: Case, opened: OpenStep) -> JsonObject:
    due = case.calculate_deadline(opened)
    in_time = bool(due and was_reopened_step_completed_on_time(case, opened, due.at))
    return {
        **_build_step_identity_fields(opened.step.code, opened.action.code, case),
        "step_title": build_display_name_placeholder("step", opened.step.code),
        "role": opened.step.role,
        "role_name": build_display_name_placeholder("who", case.get_step_performer(opened.step)),
        "paragraph": opened.action.paragraph,
        "missing": list(opened.missing_parts),
        "waiting_for": [
            build_display_name_placeholder("who", part) for part in opened.missing_parts if part in opened.step.parts
        ],
        "since": _format_local_time_or_none(case, opened.since) if due else None,
        "due": _format_local_time_or_none(case, due.at) if due else None,
        "because": build_deadline_reason_placeholders(encode_deadline_reasons(due)) if due else [],
        "why": _build_short_deadline_explanation_placeholders(due.because, opened.action.paragraph) if due else [],
        "by_outcome": serialize_outcome_deadlines(
            case, opened, partial(build_display_name_placeholder, "outcome"), build_deadline_reason_placeholders
        ),
        "provisional": bool(due and due.provisional),
        "once_in_time": in_time,
        "escalated": is_step_escalated(case, opened),
        "assumed": opened.step.assumed,
        "overdue": build_display_name_placeholder("past", case.format_local_time(due.at))
        if due and not in_time
        else False,
    }


def build_timeline_entry(case: Case, step_event: TimelineEntry) -> JsonObject:
    done = step_event.done
    return {
        "fact": str(step_event.event.id),
        "event": step_event.event.name,
        **_build_step_identity_fields(done.step, done.action, case),
        "role": done.role,
        "role_name": build_display_name_placeholder(
            "who", case.get_step_performer(step_event.step) if step_event.step.office else done.role
        ),
        "paragraph": done.paragraph or None,
        "part": done.part,
        "outcome": done.outcome,
        "at": case.format_local_time(done.happened_at),
        "since": _format_local_time_or_none(case, done.since) if step_event.has_deadline else None,
        "due": _format_local_time_or_none(case, done.due) if step_event.has_deadline else None,
        "because": build_deadline_reason_placeholders(done.because) if step_event.has_deadline else [],
        "late": step_event.late,
        "standing": step_event.standing.value,
        "assumed": step_event.step.assumed,
    }


def build_completed_action_json(case: Case, done: CompletedAction) -> JsonObject:
    return {
        "code": done.action.code,
        "title": build_display_name_placeholder("action", done.action.code),
        "actor": done.action.actor,
        "started_at": case.format_local_time(done.started_at),
        "due_at": case.format_local_time(done.due_at),
        "completed_at": case.format_local_time(done.completed_at),
        "late": done.is_late,
        "paragraph": done.action.paragraph,
        "because": build_deadline_reason_placeholders(done.because),
        "event": done.event,
    }


def build_escalation_history(case: Case) -> list[JsonObject]:
    escalation_events = [f for f in case.events.values() if isinstance(f.body, ActionEscalated | EscalationWithdrawn)]
    return [_build_escalation_json(case, f) for f in sorted(escalation_events, key=lambda f: f.version)]


def _build_escalation_json(case: Case, event: CaseEvent) -> JsonObject:
    body = event.body
    assert isinstance(body, ActionEscalated | EscalationWithdrawn)
    return {
        "event": event.name,
        **_build_step_identity_fields(body.escalated_step, body.action, case),
        "due": case.format_local_time(body.due),
        "at": case.format_local_time(event.at),
    }


def build_case_result_json(case: Case) -> JsonObject | None:
    """Return how the case ended, with the reasons for a refusal and the link to the result documents."""
    ended = case.progress.ended
    if ended is None:
        return None
    fields: JsonObject = {
        "outcome": ended.outcome,
        "at": case.format_local_time(ended.at),
        "event": ended.ending_event.name,
    }
    if isinstance(ended.ending_event.body, ResultIssued):
        numbers = ended.ending_event.body.numbers
        fields |= {
            "papers": {paper: numbers.get(paper) for paper in ended.ending_event.body.papers},
            "href": RESULT_DOCUMENTS_URL_PATH + case.subject,
        }
    if isinstance(ended.ending_event.body, ContractSigned) and not has_taken_over_grant(case):
        fields |= {"papers": {"contract": None}, "href": CONTRACTS_URL_PATH + case.subject}
    for body in (f.body for f in case.events.values() if f in case.progress.effective_events):
        if isinstance(body, ApplicationRefused | ApplicationDetermined) and body.ground:
            fields |= {
                "ground": build_display_name_placeholder("ground", body.ground),
                "reasons": body.reasons and body.reasons.text,
            }
        if isinstance(body, ApplicationDecided) and ended.outcome == "refused":
            fields["reasons"] = body.reasons.text
            if body.ground:
                fields.setdefault("ground", build_display_name_placeholder("ground", body.ground))
        if isinstance(body, ProtocolDrawn):
            fields["protocol"] = body.number
    return fields


def _get_application_form_answers(case: Case) -> dict[str, str]:
    """Return the answers to the application form, by field name."""
    project = case.registered.project
    plain = case.procedure.form.select_plain_answers(project.other)
    return {**project.model_dump(exclude={"other"}, exclude_none=True), **plain}


def _build_step_identity_fields(step: str, action: str, case: Case) -> JsonObject:
    kind = case.procedure.steps[step][1].kind
    return {"step": step, "kind": kind, "action": action, "title": build_display_name_placeholder("action", action)}


def _build_short_deadline_explanation_placeholders(
    full_reasons: Sequence[DeadlineReason], paragraph: str | None
) -> list[TranslationPlaceholder]:
    """Return placeholders for the short version of a deadline's explanation."""
    return build_deadline_reason_placeholders(shorten_deadline_explanation(full_reasons, paragraph))


def _format_local_time_or_none(case: Case, at: datetime | None) -> str | None:
    return case.format_local_time(at) if at else None
