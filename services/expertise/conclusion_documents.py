"""Builds the experts' conclusion as a document: the signed original, and a copy that does not say who the experts are."""

from dataclasses import replace

from services.expertise.conclusion import ExpertConclusion
from services.expertise.domain import ExpertExamination
from services.expertise.schemas import list_examination_criteria
from shared.case.case import Case
from shared.case.people.officials import load_names_of_officials
from shared.documents.issuing import build_document_location
from shared.documents.published import load_act_document_settings
from shared.documents.rendering import PdfDocument
from shared.documents.requisites import find_party_official_details
from shared.documents.values import (
    build_applicant_template_values,
    build_signature_line_values,
    format_date_in_case_time_zone,
    format_document_date,
    to_bilingual_text,
)
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names, get_participant_title

CONCLUSION_DOCUMENT_KIND = "conclusion"
COPY_LOCATION_KIND = "conclusion-copy"
"""The copy has its own verification code, because the original's code opens the names."""
INSTITUTE_PARTICIPANT_CODE = "national-institute"


def build_conclusion_location(kind: str, examination: ExpertExamination, conclusion: ExpertConclusion) -> str:
    return build_document_location(kind, examination.application, examination.step, conclusion.number)


async def load_institute_name(work: UnitOfWork, case: Case) -> dict[str, str] | None:
    """Return the institute's name from the operator's requisites, by language."""
    settings = await load_act_document_settings(work, case.edition.act.code)
    name = find_party_official_details(case.edition, INSTITUTE_PARTICIPANT_CODE, settings.requisites).name
    return to_bilingual_text(name) if name else None


def build_conclusion_copy(
    case: Case, examination: ExpertExamination, conclusion: ExpertConclusion, specimen: bool
) -> PdfDocument:
    findings = conclusion.findings
    criteria = [
        {
            "title": to_bilingual_text(criterion.title) if criterion.title else None,
            "points": findings.points[criterion.code],
            "most": criterion.most,
            "comment": findings.comment_texts.get(criterion.code),
        }
        for criterion in list_examination_criteria(examination, case)
    ]
    title_in_act = get_participant_title(case.edition, INSTITUTE_PARTICIPANT_CODE)
    values = {
        "provider": conclusion.institute or to_bilingual_text(title_in_act),
        "number": case.registered.number,
        "day": format_date_in_case_time_zone(case, conclusion.at),
        "applicant": build_applicant_template_values(case),
        "received": format_document_date(case, case.applied_at),
        "service": to_bilingual_text(get_display_names(case.edition).short),
        "project": case.corrected_fields.get("project.title") or case.registered.project.title,
        "version": conclusion.number,
        "reason": conclusion.reason,
        "criteria": criteria,
        "recommended": findings.recommended,
        "findings": findings.words.text,
        "experts": [],
        "signers": [],
    }
    day = case.calendar.to_local_date(conclusion.at)
    return PdfDocument(CONCLUSION_DOCUMENT_KIND, case.edition, day, values, specimen, office=INSTITUTE_PARTICIPANT_CODE)


async def build_signed_conclusion(
    work: UnitOfWork, case: Case, examination: ExpertExamination, conclusion: ExpertConclusion, specimen: bool
) -> PdfDocument:
    assert examination.lead
    copy = build_conclusion_copy(case, examination, conclusion, specimen)
    officials = await load_names_of_officials(work, examination.experts)
    lead, role = officials[examination.lead].name, get_participant_title(case.edition, Role.INSTITUTE_EXPERT)
    signing = {
        "experts": [
            {"name": officials[e].name, "lead": e == examination.lead, "report": examination.opinions[e].report}
            for e in examination.experts
        ],
        "signers": [{"name": lead, "role": to_bilingual_text(role)}],
        "signed": [build_signature_line_values(case, lead, to_bilingual_text(role), conclusion.at)],
    }
    text = examination.build_conclusion_json(conclusion.findings, conclusion.corrects, conclusion.reason)
    return replace(copy, values=copy.values | signing, signed_text=text)
