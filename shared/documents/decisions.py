"""Builds the documents that state a single official's decision: a reasoned refusal, or a decision to grant."""

from datetime import datetime
from typing import Any

from shared.case.case import Case
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.disputes.remedies import (
    Refusal,
    cite_act,
    describe_how_to_complain_in_document,
    describe_remedies_against_refusal,
)
from shared.case.money.benefit_texts import describe_benefit
from shared.case.money.duties import list_recipient_duties
from shared.contracts.calculation import Calculation
from shared.contracts.commission import Giving
from shared.documents.rendering import PdfDocument
from shared.documents.values import (
    build_applicant_template_values,
    build_signature_line_values,
    format_date_in_case_time_zone,
    format_document_date,
    to_bilingual_text,
)
from shared.procedure.display_names import get_display_names, get_form_field_title, get_participant_title
from shared.texts.amounts import format_money


def build_refusal_document(
    case: Case, kind: str, ground: str, reasons: str | None, official: str | None, at: datetime, specimen: bool
) -> PdfDocument:
    """Build the document that refuses an application and states the reasons.

    `kind` is the kind of the step in which `official` refused, and `at` is the time of the refusal.
    """
    step = case.get_current_step(kind)
    # An earlier release offered some general grounds before their first day, and its refusals must still open.
    on_that_day = find_refusal_ground(case.procedure, ground, _get_date_in_case_time_zone(case, at))
    legal_ground = on_that_day or find_refusal_ground(case.procedure, ground)
    assert legal_ground, f"{case.subject} has no such ground"
    values = {
        **build_decision_template_values(case, kind, reasons, official, at),
        "ground": to_bilingual_text(legal_ground.title),
        "remedies": describe_remedies_against_refusal(case, Refusal(step.code, ground, at))
        | describe_how_to_complain_in_document(case, at, at),
    }
    return PdfDocument(
        "refusal",
        case.edition,
        _get_date_in_case_time_zone(case, at),
        values,
        specimen,
        office=case.get_step_office(step),
    )


def build_grant_decision_document(
    case: Case,
    reasons: str | None,
    gives: Giving | None,
    in_kind: str | None,
    calculation: Calculation | None,
    official: str | None,
    at: datetime,
    specimen: bool,
) -> PdfDocument:
    """Build the document that states a decision to grant.

    `in_kind` describes goods that are provided instead of money.
    """
    values = {
        **build_decision_template_values(case, "determine", reasons, official, at),
        "project": case.corrected_fields.get("project.title") or case.registered.project.title,
        "answers": [
            {
                "title": to_bilingual_text(get_form_field_title(case.edition, name)),
                "text": case.corrected_fields.get(f"project.{name}") or text,
            }
            for name, text in sorted(case.procedure.form.select_plain_answers(case.registered.project.other).items())
        ],
        "gives": describe_benefit(case.procedure, gives) if gives else None,
        "in_kind": in_kind,
        "legal_basis": cite_act(case),
        "duties": list_recipient_duties(case, calculation),
        "remedies": describe_how_to_complain_in_document(case, at, at) or None,
        "list": _build_beneficiary_list_template_values(case, gives) if gives and gives.people else None,
    }
    office = case.get_step_office(case.get_current_step("determine"))
    return PdfDocument("decision", case.edition, _get_date_in_case_time_zone(case, at), values, specimen, office=office)


def _build_beneficiary_list_template_values(case: Case, gives: Giving) -> dict[str, Any]:
    """Return the template values for an approved beneficiary list: the day, the number of people and the total."""
    return {
        "for_day": format_date_in_case_time_zone(case, case.registered.moments["day"]),
        "people": gives.people,
        "total": format_money(gives.total),
    }


def build_decision_template_values(
    case: Case, kind: str, reasons: str | None, official: str | None, at: datetime
) -> dict[str, Any]:
    step = case.get_current_step(kind)
    role = to_bilingual_text(get_participant_title(case.edition, case.get_step_performer(step)))
    provider = {"provider": role} if case.get_step_performer(step) != step.role else {}
    return build_signed_decision_values(case, reasons, official, role, at) | provider


def build_signed_decision_values(
    case: Case, reasons: str | None, official: str | None, role: dict[str, str], at: datetime
) -> dict[str, Any]:
    return {
        "number": case.registered.number,
        "application": case.registered.number,
        "day": format_date_in_case_time_zone(case, at),
        "applicant": build_applicant_template_values(case),
        "received": format_document_date(case, case.applied_at),
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "reasons": reasons,
        "signers": [{"name": official, "role": role}],
        "signed": [build_signature_line_values(case, official, role, at)],
    }


def _get_date_in_case_time_zone(case: Case, at: datetime) -> Any:
    return at.astimezone(case.calendar.zone).date()
