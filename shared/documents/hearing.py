"""Builds a hearing's documents: the notice of an intended refusal, and the answers to the applicant's objections."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from shared.case.case import Case
from shared.case.disputes.hearing import find_latest_hearing, list_refusal_announcements
from shared.case.disputes.refusal_grounds import find_refusal_ground
from shared.case.disputes.remedies import Refusal, describe_legal_basis
from shared.case.people.officials import load_official_name
from shared.contracts.hearing import ApplicantObjected, ObjectionAnswer, RefusalIntended
from shared.documents.calculations import add_calculation_to_refusal
from shared.documents.decisions import build_decision_template_values
from shared.documents.issuing import DocumentIssuer, StoredDocument, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import format_datetime_in_case_time_zone, to_bilingual_text
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import format_time_limit
from shared.procedure.general_law import find_hearing_time_limits
from shared.texts.paragraphs import format_paragraph_reference
from shared.texts.standard_reasons import format_reasons_for_document

PRELIMINARY_DECISION_KIND = "preliminary-decision"


def build_preliminary_decision(
    case: Case, intent: RefusalIntended, official: str | None, specimen: bool
) -> PdfDocument:
    """Build the document that announces an intended refusal to the applicant. Without `official`, it has no signer."""
    at, step = intent.happened_at, case.procedure.steps[intent.refusing_step][1]
    day = case.calendar.to_local_date(at)
    ground = find_refusal_ground(case.procedure, intent.ground, day)
    values = {
        **build_decision_template_values(
            case, step.kind, format_reasons_for_document(intent.reasons.text), official, at
        ),
        **({} if official else {"signers": (), "signed": ()}),
        "ground": to_bilingual_text(ground.title) if ground else None,
        "basis": describe_legal_basis(case, Refusal(step.code, intent.ground, at), is_preliminary=True),
        **build_hearing_values(case, day, intent.object_until),
    }
    document = PdfDocument(
        PRELIMINARY_DECISION_KIND, case.edition, day, values, specimen, office=case.get_step_office(step)
    )
    return add_calculation_to_refusal(document, case.procedure, intent.ground, intent.calculation, intent.departure)


def build_hearing_values(case: Case, announced_on: date, object_until: datetime) -> dict[str, Any]:
    """A person who did not apply online may get the paper days later, so it also states the period: `object_within`."""
    rule = find_hearing_time_limits(announced_on)
    assert rule, "an announcement needs the law of its day"
    return {
        "object_until": format_datetime_in_case_time_zone(case, object_until),
        **(
            {}
            if case.registered.channel == "portal"
            else {"object_within": to_bilingual_text(format_time_limit(rule.object))}
        ),
        "law": {language: format_paragraph_reference(rule.paragraph, language) for language in ("kk", "ru")},
    }


def list_refusal_announcements_of_step(case: Case, step: str) -> list[RefusalIntended]:
    return [intent for _, intent in list_refusal_announcements(case) if intent.refusing_step == step]


def build_preliminary_decision_storage_path(case: Case, step: str, number: int | None = None) -> str:
    """Return the storage location of the document that announces a refusal in this step.

    `number` counts the step's announcements from 1. By default it is that of the next announcement.
    """
    number = number or len(list_refusal_announcements_of_step(case, step)) + 1
    return build_document_location(PRELIMINARY_DECISION_KIND, case.application, step, version=number)


def record_refusal_announcement(work: UnitOfWork, case: Case, intent: RefusalIntended, stored: StoredDocument) -> None:
    """Record the event that announces an intended refusal, with the verification code of its stored document."""
    codes = {PRELIMINARY_DECISION_KIND: stored.code}
    work.record_integration_event(case.subject, intent.model_copy(update={"codes": codes}))


async def issue_preliminary_decision(
    work: UnitOfWork, issuer: DocumentIssuer, case: Case, intent: RefusalIntended, signature: str | None
) -> None:
    """Sign and store the document that announces an intended refusal, and record the announcement as an event."""
    official = await load_official_name(work, work.actor.account)
    document = build_preliminary_decision(case, intent, official, issuer.specimens)
    location = build_preliminary_decision_storage_path(case, intent.refusing_step)
    record_refusal_announcement(
        work, case, intent, await issuer.store_and_sign_document(work, case, document, location, signature)
    )


def add_objection_answers_to_refusal(
    document: PdfDocument, case: Case, answers: Sequence[ObjectionAnswer]
) -> PdfDocument:
    """Return the refusal document extended with the applicant's objections and the official's answer to each."""
    objections = [
        {
            "received": format_datetime_in_case_time_zone(case, body.happened_at),
            "text": body.text and body.text.text,
            "files": len(body.scans),
            "answer": answer.text and answer.text.text,
        }
        for answer in answers
        if isinstance(body := case.events[answer.objection].body, ApplicantObjected)
    ]
    return replace(document, values={**document.values, "objections": objections}) if objections else document


def attach_objection_answers(document: PdfDocument, case: Case) -> PdfDocument:
    """Add the applicant's objections and their recorded answers to a notice or a result document.

    They are repeated there because it may be the only document that the refused applicant gets.
    """
    hearing = find_latest_hearing(case)
    objections = hearing.objections if hearing else ()
    return add_objection_answers_to_refusal(
        document, case, [objection.answer for objection in objections if objection.answer]
    )
