"""Builds the printable document of an official's report or of a household's income calculation."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from shared.case.answers import list_household_row_names
from shared.case.case import Case
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.case.reports import get_attachment_title, pair_attachments_with_title_codes
from shared.contracts.expertise import Income, ReportAttachment
from shared.contracts.personal import Personal
from shared.documents.rendering import PdfDocument
from shared.documents.typed_answers import build_typed_answers_values
from shared.documents.values import (
    build_applicant_template_values,
    build_signature_line_values,
    format_date_in_case_time_zone,
    format_document_date,
    to_bilingual_text,
)
from shared.procedure.display_names import get_custom_display_names, get_display_names, get_participant_title
from shared.procedure.figures import load_reference_amounts, translate_reference_amount_source
from shared.procedure.format import ProcedureStep
from shared.texts.amounts import format_money
from shared.texts.texts import load_display_names


def build_report_document(
    case: Case,
    step: ProcedureStep,
    outcome: str,
    findings: str | None,
    income: Income | None,
    official: str | None,
    at: datetime,
    specimen: bool,
    attachments: Sequence[ReportAttachment] = (),
    members: Sequence[Personal] = (),
    answers: Mapping[str, str] | None = None,
) -> PdfDocument:
    """Build the printable report. `official` is the author's name and `at` the time of the report."""
    role = to_bilingual_text(get_participant_title(case.edition, case.get_step_performer(step)))
    values = {
        "number": case.registered.number,
        "application": case.registered.number,
        "day": format_date_in_case_time_zone(case, at),
        "about": to_bilingual_text(case.get_step_action(step.code).title),
        "applicant": build_applicant_template_values(case),
        "unit": to_bilingual_text(unit) if (unit := case.edition.act.units.get(case.registered.unit or "")) else None,
        "household": [relative.name.text or UNKNOWN_NAME_PLACEHOLDER for relative in case.household],
        "received": format_document_date(case, case.applied_at),
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "project": case.registered.project.title,
        "outcome": outcome,
        "findings": findings,
        "attachments": _describe_attachments(attachments),
        "members": _describe_report_participants(case, step, members) if members else None,
        "income": income and _format_income_details(income),
        **(build_typed_answers_values(case.procedure, answers, list_household_row_names(case)) if answers else {}),
        "signers": [{"name": official, "role": role}],
        "signed": [build_signature_line_values(case, official, role, at)],
        **({"provider": role} if case.get_step_performer(step) != step.role else {}),
    }
    kind, day = "income" if income else "report", case.calendar.to_local_date(at)
    return PdfDocument(kind, case.edition, day, values, specimen, office=case.get_step_office(step))


def _describe_attachments(attachments: Sequence[ReportAttachment]) -> list[dict[str, Any]]:
    titled = pair_attachments_with_title_codes(attachments)
    return [{"title": get_attachment_title(code), "digest": file.digest} for file, code in titled]


def _describe_report_participants(case: Case, step: ProcedureStep, members: Sequence[Personal]) -> dict[str, Any]:
    label = get_custom_display_names(case.edition).members.get(step.code)
    general = load_display_names("reports")["members"].model_dump(include={"kk", "ru"})
    names = [member.text or UNKNOWN_NAME_PLACEHOLDER for member in members]
    return {"title": to_bilingual_text(label.title) if label else general, "names": names}


def _format_income_details(income: Income) -> dict[str, Any]:
    """Format an income calculation for the document, with sums written in digits."""
    figure_definition = load_reference_amounts().get(income.of)
    return {
        "members": income.members,
        "months": income.months,
        "per_head": format_money(income.per_head.text or "0"),
        "at_most": format_money(income.at_most),
        "percent": income.percent,
        "figure": format_money(income.figure),
        "of": to_bilingual_text(figure_definition.title) if figure_definition else None,
        "source": to_bilingual_text(translate_reference_amount_source(income.of, income.source)),
    }
