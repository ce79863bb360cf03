"""The commands that a user may be offered about the complaints in a case."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from typing import Any, get_args

from services.intake.disputes.complaint import handlers
from services.intake.disputes.complaint.subjects import list_subjects_allowed_for_new_complaint
from shared.case.case import Case
from shared.case.disputes.complaints import CaseComplaint, describe_complaint_subject, list_complaints
from shared.case.money.demands import list_standing_demands
from shared.case.money.reductions import list_standing_reductions
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.complaints import ComplaintOutcome, ComplaintSubject
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.procedure.general_law import find_complaint_time_limits
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import text_field, upload_field
from shared.web.available_commands.offer import CandidateCommand


def list_complaint_commands(
    case: Case, caller: Caller, now: datetime, language: Language, *, has_decisions: bool
) -> Iterator[CandidateCommand]:
    """`has_decisions` is false while other services' events are late."""
    is_applicant, provider = can_act_for_applicant(case, caller, now), case.registered.provider
    is_clerk, is_head = (caller.has_role(role, provider=provider) for role in (Role.CHANCELLERY, Role.HEAD))
    if (is_applicant or is_clerk) and find_complaint_time_limits(case.calendar.to_local_date(now)):
        yield from _iter_file_complaint_command(case, now, language, is_applicant, has_decisions)
    for complaint in list_complaints(case):
        path = {"application": case.application, "complaint": complaint.id}
        commands = []
        if is_applicant and complaint.is_open:
            preset = {"at": None, "scans": ()}
            commands.append(CandidateCommand("withdraw-complaint", handlers.withdraw_complaint, path, preset))
        if is_head and complaint.is_open:
            effect = {"consequence": _get_complaint_form_label(f"effect-on-{complaint.about}", language)}
            satisfy = CandidateCommand(
                "satisfy-complaint", handlers.satisfy_complaint, path, summary_values=effect, explain_any_refusal=True
            )
            commands.append(satisfy)
        if is_clerk and not is_applicant and complaint.outcome != "cancelled":
            commands += _iter_clerk_commands(case, complaint, language)
        summary = {"complaint": complaint.number, "about": describe_complaint_subject(case, complaint, language)}
        for command in commands:
            yield replace(command, item=str(complaint.id), summary_values={**summary, **command.summary_values})


def _iter_file_complaint_command(
    case: Case, now: datetime, language: Language, is_online: bool, has_decisions: bool
) -> Iterator[CandidateCommand]:
    """Yield the command to complain. Its form asks what the complaint is about only if there is a choice.

    While a decision may be on its way, any subject is possible.
    """
    grievances = list_subjects_allowed_for_new_complaint(case, now, is_online=is_online)
    subjects: list[str] = [grievance.about for grievance in grievances]
    if not has_decisions or case.progress.missing_dependencies:
        subjects += get_args(ComplaintSubject)
    titles = {about: _get_complaint_form_label(f"about-{about}", language) for about in subjects}
    if not titles:
        return
    only = next(iter(titles)) if len(titles) == 1 else None
    scans = _build_scans_field(case, "applicant" if is_online else "complaint", language, is_needed=not is_online)
    presets = ({"about": only} if only else {}) | ({"at": None} if is_online else {})
    contestable = {grievance.contested for grievance in grievances}
    reductions = {
        str(one.id): one.describe(language) for one in list_standing_reductions(case) if one.id in contestable
    }
    demands = (one for one in reversed(list_standing_demands(case)) if one.id in contestable)
    reductions = {str(one.id): one.describe(case, language) for one in demands} | reductions
    first_reduction = {"reduction": next(iter(reductions), None)}
    path = {"application": case.application}
    yield replace(
        CandidateCommand("complain", handlers.file_complaint, path)
        if is_online
        else CandidateCommand("register-complaint", handlers.file_complaint, path),
        preset_fields=presets | first_reduction if len(reductions) == 1 and has_decisions else presets,
        present_values=first_reduction,
        omitted_fields=() if reductions else ("reduction",),
        choices={"about": titles, "reduction": reductions},
        schema={"scans": scans} | ({} if only else {"about": text_field()}),
        summary_values={"about": titles[only]} if only else {},
        example={"text": "–", "scans": []},
    )


def _iter_clerk_commands(case: Case, complaint: CaseComplaint, language: Language) -> Iterator[CandidateCommand]:
    """Yield the commands that a clerk can run on this complaint, in the order in which they are usually needed."""
    path = {"application": case.application, "complaint": complaint.id}
    if not complaint.is_open:
        by_court = {"decided_by": "court"}
        record = CandidateCommand("record-court-decision", handlers.record_complaint_decision, path, by_court)
        yield _add_decision_fields(record, case, language)
        latest = path | {"ordinal": max(complaint.decisions_by_ordinal)}
        yield CandidateCommand("retract-complaint-decision", handlers.retract_complaint_decision, latest)
        return
    if complaint.passed_on is None:
        yield CandidateCommand("pass-complaint-on", handlers.pass_complaint_on, path)
    record = CandidateCommand("record-complaint-decision", handlers.record_complaint_decision, path)
    yield _add_decision_fields(record, case, language)
    if complaint.extended is None:
        yield CandidateCommand("extend-complaint", handlers.extend_complaint, path)
    schema = {"scans": _build_scans_field(case, "withdrawal", language, is_needed=False)}
    yield CandidateCommand("record-complaint-withdrawal", handlers.withdraw_complaint, path, schema=schema)


def _add_decision_fields(command: CandidateCommand, case: Case, language: Language) -> CandidateCommand:
    deciders = {decider: _get_complaint_form_label(f"by-{decider}", language) for decider in ("higher-body", "court")}
    outcomes = {outcome: _get_complaint_form_label(outcome, language) for outcome in get_args(ComplaintOutcome)}
    return replace(
        command,
        choices={"decided_by": deciders, "outcome": outcomes},
        schema={"scans": _build_scans_field(case, "decision", language, is_needed=True)},
        example={"scans": ["0" * 64]},
    )


def _build_scans_field(case: Case, of: str, language: Language, *, is_needed: bool) -> dict[str, Any]:
    return upload_field(case, "scan", _get_complaint_form_label(f"scans-of-{of}", language), is_needed=is_needed)


def _get_complaint_form_label(code: str, language: Language) -> str:
    return get_display_name_for_code("complaints", code, language)
