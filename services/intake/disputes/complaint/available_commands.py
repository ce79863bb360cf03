"""The commands that a user may be offered about the complaints in a case."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any, get_args

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.complaint import handlers
from services.intake.disputes.complaint.subjects import list_subjects_allowed_for_new_complaint
from shared.case.case import Case
from shared.case.disputes.complaints import CaseComplaint, describe_complaint_subject, list_complaints
from shared.case.money.reductions import list_standing_reductions
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.complaints import ComplaintOutcome
from shared.documents.scans import SCAN_LIMITS_SCHEMA
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.general_law import find_complaint_time_limits
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand


def list_complaint_commands(
    case: Case, caller: Caller, now: datetime, language: Language
) -> Iterator[CandidateCommand]:
    is_applicant, provider = can_act_for_applicant(case, caller, now), case.registered.provider
    is_clerk, is_head = (caller.has_role(role, provider=provider) for role in (Role.CHANCELLERY, Role.HEAD))
    if (is_applicant or is_clerk) and find_complaint_time_limits(case.calendar.to_local_date(now)):
        yield from _iter_file_complaint_command(case, now, language, is_applicant)
    for complaint in list_complaints(case):
        target = _build_common_command_arguments(case, complaint, language)
        if is_applicant and complaint.is_open:
            preset = {"at": None, "scans": ()}
            yield CandidateCommand("withdraw-complaint", handlers.withdraw_complaint, preset_fields=preset, **target)
        if is_head and complaint.is_open:
            summary = target["summary_values"] | {
                "consequence": _get_complaint_form_label(f"effect-on-{complaint.about}", language)
            }
            arguments = target | {"summary_values": summary, "explain_any_refusal": True}
            yield CandidateCommand("satisfy-complaint", handlers.satisfy_complaint, **arguments)
        if is_clerk and not is_applicant and complaint.outcome != "cancelled":
            yield from _iter_clerk_commands(case, complaint, language)


def _iter_file_complaint_command(
    case: Case, now: datetime, language: Language, is_online: bool
) -> Iterator[CandidateCommand]:
    """Yield the command to complain. Its form asks what the complaint is about only if there is a choice."""
    grievances = list_subjects_allowed_for_new_complaint(case, now, is_online=is_online)
    titles: dict[str, str] = {g.about: _get_complaint_form_label(f"about-{g.about}", language) for g in grievances}
    if not titles:
        return
    only = next(iter(titles)) if len(titles) == 1 else None
    scans = _build_scan_upload_field_schema(
        case, "applicant" if is_online else "complaint", language, is_needed=not is_online
    )
    form: dict[str, Any] = {
        "path_params": {"application": case.application},
        "preset_fields": ({"about": only} if only else {}) | ({"at": None} if is_online else {}),
        "choices": {"about": titles},
        "schema": {"scans": scans} | ({} if only else {"about": {"type": "string"}}),
        "summary_values": {"about": titles[only]} if only else {},
        "example": {"text": "–", "scans": []},
    }
    contestable = {grievance.contested for grievance in grievances}
    reductions = {
        str(one.id): one.describe(language) for one in list_standing_reductions(case) if one.id in contestable
    }
    if len(reductions) > 1:
        form["choices"]["reduction"] = reductions
        form["present_values"] = {"reduction": next(iter(reductions))}
    elif reductions:
        form["preset_fields"]["reduction"] = next(iter(reductions))
    else:
        form["omitted_fields"] = ("reduction",)
    if is_online:
        yield CandidateCommand("complain", handlers.file_complaint, **form)
    else:
        yield CandidateCommand("register-complaint", handlers.file_complaint, **form)


def _iter_clerk_commands(case: Case, complaint: CaseComplaint, language: Language) -> Iterator[CandidateCommand]:
    """Yield the commands that a clerk can run on this complaint, in the order in which they are usually needed."""
    target = _build_common_command_arguments(case, complaint, language)
    decision = target | _build_decision_form_arguments(case, language)
    if not complaint.is_open:
        by_court = {"decided_by": "court"}
        yield CandidateCommand(
            "record-court-decision", handlers.record_complaint_decision, preset_fields=by_court, **decision
        )
        latest = target | {"path_params": target["path_params"] | {"ordinal": max(complaint.decisions_by_ordinal)}}
        yield CandidateCommand("retract-complaint-decision", handlers.retract_complaint_decision, **latest)
        return
    if complaint.passed_on is None:
        yield CandidateCommand("pass-complaint-on", handlers.pass_complaint_on, **target)
    yield CandidateCommand("record-complaint-decision", handlers.record_complaint_decision, **decision)
    if complaint.extended is None:
        yield CandidateCommand("extend-complaint", handlers.extend_complaint, **target)
    schema = {"scans": _build_scan_upload_field_schema(case, "withdrawal", language, is_needed=False)}
    yield CandidateCommand("record-complaint-withdrawal", handlers.withdraw_complaint, schema=schema, **target)


def _build_common_command_arguments(case: Case, complaint: CaseComplaint, language: Language) -> dict[str, Any]:
    """Return the `CandidateCommand` arguments that all commands on this complaint share."""
    return {
        "path_params": {"application": case.application, "complaint": complaint.id},
        "item": str(complaint.id),
        "summary_values": {
            "complaint": complaint.number,
            "about": describe_complaint_subject(case, complaint, language),
        },
    }


def _build_decision_form_arguments(case: Case, language: Language) -> dict[str, Any]:
    return {
        "choices": {
            "decided_by": {
                decider: _get_complaint_form_label(f"by-{decider}", language) for decider in ("higher-body", "court")
            },
            "outcome": {
                outcome: _get_complaint_form_label(outcome, language) for outcome in get_args(ComplaintOutcome)
            },
        },
        "schema": {"scans": _build_scan_upload_field_schema(case, "decision", language, is_needed=True)},
        "example": {"scans": ["0" * 64]},
    }


def _build_scan_upload_field_schema(case: Case, of: str, language: Language, *, is_needed: bool) -> dict[str, Any]:
    option = {"const": "scan", "title": _get_complaint_form_label(f"scans-of-{of}", language), "needed": is_needed}
    return {
        "type": "array",
        "format": "documents",
        "items": {"oneOf": [option]},
        "upload": f"{INTAKE_API_PREFIX}/applications/{case.subject}/documents",
        "paper": False,
        "digests": True,
        **SCAN_LIMITS_SCHEMA,
    }


def _get_complaint_form_label(code: str, language: Language) -> str:
    return get_display_name_for_code("complaints", code, language)
