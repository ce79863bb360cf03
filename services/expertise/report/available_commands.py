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
from shared.case.answers import is_household_unknown
from shared.case.case import Case
from shared.case.eligibility import lacks_household_rows
from shared.case.people.imported_household import HouseholdUnknown
from shared.case.progress import OpenStep, StepCompletion
from shared.case.reports import collect_reports
from shared.contracts.answers import unpack_answers
from shared.identity.tokens import Caller
from shared.procedure.display_names import get_custom_display_names
from shared.texts.commands import get_command_text
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.available_commands.fields import (
    DocumentOption,
    build_upload_url,
    documents_field,
    group_field,
    text_field,
)
from shared.web.available_commands.offer import CandidateCommand
from shared.web.available_commands.typed_fields import add_answers_of_step


def list_commands_for_filing_reports(case: Case, caller: Caller, language: Language) -> Iterator[CandidateCommand]:
    """Yield the caller's available commands for filing reports.

    If the caller may perform several steps of one kind, the command's form lets them choose the step.
    """
    path_params = {"application": case.application}
    file = CandidateCommand("file-report", handlers.file_report, path_params, step_kind=REPORT_STEP_KIND)
    step_titles = _get_open_steps_allowed_for_caller(case, caller, REPORT_STEP_KIND, language)
    yield from _iter_report_commands(file, case, step_titles, language)
    if step_titles := _get_open_steps_allowed_for_caller(case, caller, FORWARD_DOCUMENTS_STEP_KIND, language):
        forward = CandidateCommand(
            "pass-on", handlers.forward_documents, path_params, step_kind=FORWARD_DOCUMENTS_STEP_KIND
        )
        yield _add_step_field(forward, step_titles)
    yield from _list_inquiry_commands(case, caller, language)
    if _get_open_steps_allowed_for_caller(case, caller, COMPUTE_INCOME_STEP_KIND, language):
        compute = CandidateCommand(
            "compute-income", handlers.compute_income, path_params, step_kind=COMPUTE_INCOME_STEP_KIND
        )
        yield _add_income_fields(compute, case)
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
        command = _add_report_fields(replace(offer, present_values=present), case, titles, language)
        if len(forms) > 1 and step in typed:
            command = replace(command, item=step, title=f"{get_command_text(offer.name, language).title}: {title}")
        if step in typed and lacks_household_rows(case):
            command = replace(command, caution=HouseholdUnknown())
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
    shown = {"files_seen": corrections.list_files_of_reports(case)}
    correct = CandidateCommand("correct-report", corrections.correct_report, path_params, shown)
    filed = _filter_steps_allowed_for_caller(case, caller, REPORT_STEP_KIND, language, case.progress.done)
    yield from _iter_report_commands(correct, case, filed, language)
    if computed := _filter_steps_allowed_for_caller(
        case, caller, COMPUTE_INCOME_STEP_KIND, language, case.progress.done
    ):
        present = _prefill_report_correction_form(case, computed)
        command = CandidateCommand("correct-income", corrections.correct_income, path_params, present_values=present)
        yield _add_income_fields(command, case)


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


def _add_report_fields(
    offer: CandidateCommand, case: Case, step_titles: dict[str, str], language: Language
) -> CandidateCommand:
    """The form asks who took part only if the regulation's `words.yaml` has a `members` label for the step."""
    offer = _add_step_field(offer, step_titles)
    schema = {"attachments": _build_attachments_field(case, language)}
    labels = [label for step in step_titles if (label := get_custom_display_names(case.edition).members.get(step))]
    if not labels:
        presets = {**offer.preset_fields, "members": []}
        return replace(offer, preset_fields=presets, schema=schema, example={"attachments": []})
    schema["members"] = text_field(
        max_length=8000,
        title=getattr(labels[0].title, language),
        description=getattr(labels[0].hint, language, None),
        send_blank=True,
        is_optional=len(labels) < len(step_titles),
    )
    return replace(offer, schema=schema, example={"attachments": [], "members": "A"})


def _build_attachments_field(case: Case, language: Language) -> dict[str, Any]:
    """Return the form field for uploading a report's signed original and photographs. The intake service stores them."""
    options = [
        DocumentOption(const=code, title=get_display_name_for_code("attachments", name, language), needed=False)
        for code, name in (("act", "act"), ("photo", "photos"))
    ]
    return documents_field(build_upload_url(case), options, paper=False)


def _add_income_fields(offer: CandidateCommand, case: Case) -> CandidateCommand:
    names = list_household_names(case)
    fields = {str(position): text_field(format="money", title=name.text or "–") for position, name in enumerate(names)}
    return replace(
        offer,
        schema={"incomes": group_field(fields, required=list(fields))},
        example={"incomes": dict.fromkeys(fields, "0"), "lives_alone": True},
        omitted_fields=() if is_household_unknown(case) else ("lives_alone",),
        summary_values={"months": case.procedure.means.months} if case.procedure.means else {},
    )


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


def _add_step_field(offer: CandidateCommand, step_titles: dict[str, str]) -> CandidateCommand:
    if len(step_titles) > 1:
        return replace(offer, choices={"step": step_titles})
    return replace(offer, preset_fields={**offer.preset_fields, "step": next(iter(step_titles))})
