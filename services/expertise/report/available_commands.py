"""The commands that are available to an official who has to file a report or pass documents on."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import Any

from services.expertise.report import corrections, handlers, inquiry_letters
from services.expertise.report.handlers import (
    COMPUTE_INCOME_STEP_KIND,
    FORWARD_DOCUMENTS_STEP_KIND,
    REPORT_STEP_KIND,
    REQUEST_MISSING_DOCUMENT_STEP_KIND,
    list_household_names,
)
from shared.case.case import Case
from shared.case.progress import OpenStep, StepCompletion
from shared.case.reports import collect_reports
from shared.contracts.answers import unpack_answers
from shared.documents.scans import SCAN_LIMITS_SCHEMA
from shared.identity.tokens import Caller
from shared.procedure.display_names import get_custom_display_names
from shared.texts.commands import get_command_text
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.typed_fields import add_answers_of_step

REPORT_PARTICIPANTS_FIELD_SCHEMA = {"type": "string", "maxLength": 8000, "send_blank": True}


def list_commands_for_filing_reports(case: Case, caller: Caller, language: Language) -> Iterator[CandidateCommand]:
    """Yield the caller's available commands for filing reports.

    If the caller may perform several steps of one kind, the command's form lets them choose the step.
    """
    path_params = {"application": case.application}
    file = CandidateCommand("file-report", handlers.file_report, path_params, step_kind=REPORT_STEP_KIND)
    step_titles = _get_open_steps_allowed_for_caller(case, caller, REPORT_STEP_KIND, language)
    yield from _iter_report_commands(file, case, step_titles, language)
    if step_titles := _get_open_steps_allowed_for_caller(case, caller, FORWARD_DOCUMENTS_STEP_KIND, language):
        yield CandidateCommand(
            "pass-on",
            handlers.forward_documents,
            path_params,
            *_build_step_field_preset_and_choices(step_titles),
            step_kind=FORWARD_DOCUMENTS_STEP_KIND,
        )
    yield from _list_inquiry_commands(case, caller, language)
    if _get_open_steps_allowed_for_caller(case, caller, COMPUTE_INCOME_STEP_KIND, language):
        yield CandidateCommand(
            "compute-income",
            handlers.compute_income,
            path_params,
            step_kind=COMPUTE_INCOME_STEP_KIND,
            **_build_household_income_form(case),
        )
    yield from _list_report_correction_commands(case, caller, language)


def _iter_report_commands(
    offer: CandidateCommand, case: Case, step_titles: dict[str, str], language: Language
) -> Iterator[CandidateCommand]:
    """Steps without typed fields share one form. Each other step has its own, which `item` names if there are several."""
    typed = {step: title for step, title in step_titles.items() if case.procedure.form.has_fields_entered_in(step)}
    plain = {step: title for step, title in step_titles.items() if step not in typed}
    forms = [*filter(None, [plain]), *({step: title} for step, title in typed.items())]
    for titles in forms:
        step, title = next(iter(titles.items()))
        present = {} if offer.step_kind else _prefill_report_correction_form(case, titles)
        command = replace(offer, present_values=present, **_build_report_form(case, titles, language))
        if len(forms) > 1 and step in typed:
            command = replace(command, item=step, title=f"{get_command_text(offer.name, language).title}: {title}")
        yield add_answers_of_step(command, case, step, language, may_be_missing=True)


def _list_inquiry_commands(case: Case, caller: Caller, language: Language) -> Iterator[CandidateCommand]:
    path_params, kind = {"application": case.application}, REQUEST_MISSING_DOCUMENT_STEP_KIND
    asked = [done for done in case.progress.done if done.outcome == "asked"]
    if _get_open_steps_allowed_for_caller(case, caller, kind, language):
        yield CandidateCommand("inquire", handlers.record_missing_document_request, path_params, step_kind=kind)
        yield CandidateCommand("write-inquiry", inquiry_letters.write_inquiry_letter, path_params, step_kind=kind)
    elif _filter_steps_allowed_for_caller(case, caller, kind, language, asked):
        yield CandidateCommand("write-inquiry", inquiry_letters.write_inquiry_letter, path_params)


def _list_report_correction_commands(case: Case, caller: Caller, language: Language) -> Iterator[CandidateCommand]:
    path_params = {"application": case.application}
    correct = CandidateCommand("correct-report", corrections.correct_report, path_params)
    filed = _filter_steps_allowed_for_caller(case, caller, REPORT_STEP_KIND, language, case.progress.done)
    yield from _iter_report_commands(correct, case, filed, language)
    if computed := _filter_steps_allowed_for_caller(
        case, caller, COMPUTE_INCOME_STEP_KIND, language, case.progress.done
    ):
        yield CandidateCommand(
            "correct-income",
            corrections.correct_income,
            path_params,
            present_values=_prefill_report_correction_form(case, computed),
            **_build_household_income_form(case),
        )


def _prefill_report_correction_form(case: Case, steps: Collection[str]) -> dict[str, Any]:
    """Return the filed report's current values, to prefill the correction form.

    Return no values if `steps` has several steps, because the user then chooses which report to correct.
    """
    report = collect_reports(case).get(next(iter(steps))) if len(steps) == 1 else None
    if report is None:
        return {}
    members = "\n".join(member.text or "" for member in report.latest.members)
    return {
        "outcome": report.outcome,
        "findings": report.latest.findings.text,
        "answers": unpack_answers(report.latest.answers),
    } | ({"members": members} if members else {})


def _build_report_form(case: Case, step_titles: dict[str, str], language: Language) -> dict[str, Any]:
    """Return the `CandidateCommand` arguments for the form that files or corrects a report.

    The form asks who took part only if the regulation's `words.yaml` has a `members` label for the step.
    """
    step_preset, choices = _build_step_field_preset_and_choices(step_titles)
    presets: dict[str, Any] = {**step_preset}
    schema, example = {"attachments": _build_attachments_field(case, language)}, dict[str, Any](attachments=[])
    labels = [label for step in step_titles if (label := get_custom_display_names(case.edition).members.get(step))]
    if labels:
        texts = {"title": labels[0].title, "description": labels[0].hint}
        schema["members"] = {
            key: getattr(text, language) for key, text in texts.items() if text
        } | REPORT_PARTICIPANTS_FIELD_SCHEMA
        schema["members"] |= {} if len(labels) == len(step_titles) else {"required": []}
        example["members"] = "A"
    else:
        presets["members"] = []
    return {"preset_fields": presets, "choices": choices, "schema": schema, "example": example}


def _build_attachments_field(case: Case, language: Language) -> dict[str, Any]:
    """Return the form field for uploading a report's signed original and photographs. The intake service stores them."""
    options = [
        {"const": code, "title": get_display_name_for_code("attachments", name, language), "needed": False}
        for code, name in (("act", "act"), ("photo", "photos"))
    ]
    upload = f"/api/intake/v1/applications/{case.subject}/documents"
    field = {"type": "array", "format": "documents", "items": {"oneOf": options}, "upload": upload, "paper": False}
    return field | SCAN_LIMITS_SCHEMA


def _build_household_income_form(case: Case) -> dict[str, Any]:
    """Return the `CandidateCommand` arguments for a form that has one income field per household member."""
    members = {str(position): name.text or "–" for position, name in enumerate(list_household_names(case))}
    fields = {position: {"type": "string", "format": "money", "title": name} for position, name in members.items()}
    schema = {"incomes": {"type": "object", "required": list(members), "properties": fields}}
    summary = {"months": case.procedure.means.months} if case.procedure.means else {}
    return {"schema": schema, "example": {"incomes": dict.fromkeys(members, "0")}, "summary_values": summary}


def _get_open_steps_allowed_for_caller(case: Case, caller: Caller, kind: str, language: Language) -> dict[str, str]:
    return _filter_steps_allowed_for_caller(case, caller, kind, language, case.progress.open_steps)


def _filter_steps_allowed_for_caller(
    case: Case, caller: Caller, kind: str, language: Language, among: Iterable[OpenStep | StepCompletion]
) -> dict[str, str]:
    """Return the titles of the procedure steps of this kind that the caller may perform, by step code."""
    return {
        o.step.code: getattr(o.action.title, language)
        for o in among
        if o.step.kind == kind and caller.has_role(o.step.role, provider=case.get_step_office(o.step))
    }


def _build_step_field_preset_and_choices(
    step_titles: dict[str, str],
) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """Return the prefilled values and the choices for a form's `step` field.

    If there is only one step, it is prefilled.
    """
    return ({}, {"step": step_titles}) if len(step_titles) > 1 else ({"step": next(iter(step_titles))}, {})
