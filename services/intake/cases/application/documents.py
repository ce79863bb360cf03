"""Build the intake service's printable documents: the online application form and the receipt for submitted
documents.
"""

from dataclasses import replace
from datetime import datetime
from typing import Any

from services.intake.cases.application.domain import SignedApplication
from services.intake.cases.application.receipt import OneTimeCodeOnReceipt, get_registered_sum
from services.intake.cases.application.registration import APPLICATION_FORM_DOCUMENT_CODE, StoredFormAnswers
from services.intake.cases.application.submission import PAPER_CHANNEL, PORTAL_CHANNEL
from shared.case.case import Case
from shared.case.deadlines.first_decision_day import find_decision_deadline_at_registration
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.contracts.intake import Document
from shared.documents.rendering import PdfDocument
from shared.documents.typed_answers import build_typed_answers_values
from shared.documents.values import (
    build_applicant_template_values,
    build_signature_line_values,
    format_amount_in_words,
    format_date_in_kazakh_and_russian,
    format_datetime_in_case_time_zone,
    to_bilingual_text,
)
from shared.identity.roles import Role
from shared.procedure.display_names import (
    get_display_names,
    get_form_field_title,
    get_participant_title,
    get_signer_title,
)
from shared.texts.paragraphs import format_paragraph_reference


def build_receipt(case: Case, clerk: str | None, code: OneTimeCodeOnReceipt | None, specimen: bool) -> PdfDocument:
    """Build the receipt document. An online application's receipt names no clerk.

    `code` is the one-time code that activates the applicant's cabinet (personal account page), or None if there is no
    code to print.
    """
    registered, register = case.registered, case.get_current_step("register")
    at_the_counter = registered.channel == PAPER_CHANNEL
    values = {
        "number": registered.number,
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "applicant": build_applicant_template_values(case),
        "received": format_datetime_in_case_time_zone(case, registered.moments["receipt"]),
        "registered": format_datetime_in_case_time_zone(case, registered.happened_at),
        "documents": [_build_document_table_row(case, document) for document in registered.documents],
        **_build_typed_answers_as_filed(case),
        "terms": _build_receipt_deadline_rows(case),
        "cabinet": code and code.code,
        "cabinet_for": code and code.holder,
        "clerk": {"name": clerk, "role": to_bilingual_text(get_participant_title(case.edition, register.role))}
        if at_the_counter
        else None,
    }
    if registered.receipt_form > 2 and (requested := get_registered_sum(case)):
        values["requested"] = format_amount_in_words(requested)
    issued_at = registered.happened_at
    if takeover := registered.takeover:  # No clerk received any documents here.
        record, issued_at = registered.old_record, takeover.at
        old = {"file": record.file if record else "–", "number": (record and record.number) or "–"}
        values |= {"clerk": None, "takeover": {"at": format_datetime_in_case_time_zone(case, takeover.at), **old}}
    elif registered.predecessors and registered.receipt_form > 1:
        applied = format_datetime_in_case_time_zone(case, case.applied_at)
        values["anew"] = {"earlier": registered.predecessors[-1].number, "applied": applied}
    return PdfDocument("receipt", case.edition, _to_local_date(case, issued_at), values, specimen)


def build_unsigned_application_pdf(case: Case, specimen: bool) -> PdfDocument:
    """Build the application form that the applicant signs online, before it has a number.

    Rendering it again for the same case gives identical bytes.
    """
    registered, titles = case.registered, get_display_names(case.edition).documents
    representative = registered.representative
    values = {
        "number": None,
        "application": case.subject,
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "procedure": to_bilingual_text(get_display_names(case.edition).short),
        "applicant": {**build_applicant_template_values(case), "phone": registered.applicant.phone.text},
        "representative": representative
        and {
            "name": representative.name.text,
            "until": representative.until and format_date_in_kazakh_and_russian(representative.until),
            "signs": representative.signs,
        },
        "answers": _build_form_answer_rows(case),
        **_build_typed_answers_as_filed(case),
        "documents": [
            to_bilingual_text(titles[d.code].title) | ({"files": len(d.digests)} if d.more_digests else {})
            for d in registered.documents
            if d.code != APPLICATION_FORM_DOCUMENT_CODE
        ],
    }
    return PdfDocument("application", case.edition, _to_local_date(case, registered.happened_at), values, specimen)


def _build_typed_answers_as_filed(case: Case) -> dict[str, Any]:
    registered, form = case.registered, case.procedure.form
    if not form.fields or case.is_erased:
        return {}
    answers = StoredFormAnswers.model_validate(registered.project).as_flat_form_answers()
    names = (registered.applicant.name, *(member.name for member in registered.household))
    return build_typed_answers_values(case.procedure, answers, [name.text or "–" for name in names])


def _build_form_answer_rows(case: Case) -> list[dict[str, Any]]:
    """Return the rows of the application form: the settlement, the applicant's answers and the household."""
    registered = case.registered
    stored = StoredFormAnswers.model_validate(registered.project).as_flat_form_answers()
    answers = case.procedure.form.select_plain_answers(stored)
    if registered.household:
        answers["household"] = ", ".join(
            f"{member.name.text} ({member.number.text})" for member in registered.household
        )
    unit = case.edition.act.units.get(registered.unit or "")
    settlement_answer = (
        [{"title": to_bilingual_text(get_form_field_title(case.edition, "unit")), "text": to_bilingual_text(unit)}]
        if unit
        else []
    )
    return [*settlement_answer, *(_build_form_answer_row(case, field, text) for field, text in answers.items())]


def has_form_signed_online(case: Case) -> bool:
    """Return True if the applicant signed this case's form online. A successor inherits the channel, but not the form."""
    return case.registered.channel == PORTAL_CHANNEL and not case.registered.anew_of


def build_signed_application_pdf(case: Case, signed_application: SignedApplication, specimen: bool) -> PdfDocument:
    """Build the application form of a filed online application, with the applicant's signature."""
    document, at = build_unsigned_application_pdf(case, specimen), case.registered.moments["receipt"]
    name, role = (
        build_applicant_template_values(case)["name"],
        to_bilingual_text(get_signer_title(case.edition, Role.APPLICANT)),
    )
    values = {**document.values, "signed": [build_signature_line_values(case, name, role, at)]}
    return replace(document, values=values, signed_text=signed_application.text)


def _build_form_answer_row(case: Case, field: str, text: str) -> dict[str, Any]:
    return {
        "title": to_bilingual_text(get_form_field_title(case.edition, field)),
        "text": format_amount_in_words(text) if field == "amount" else {"kk": text, "ru": text},
    }


def _build_document_table_row(case: Case, document: Document) -> dict[str, Any]:
    titles = get_display_names(case.edition).documents
    return {
        "title": to_bilingual_text(titles[document.code].title),
        "sheets": document.sheets,
        "files": len(document.digests),
        "compared": document.compared,
    }


def _build_receipt_deadline_rows(case: Case) -> list[dict[str, Any]]:
    """Return the receipt's rows for the deadlines of the registration and of the whole service or the decision."""
    registered, total = case.registered, case.procedure.total
    deadlines: list[tuple[Any, datetime | None, str | None]] = []
    if registered.step:
        deadlines.append(
            (
                to_bilingual_text(case.get_step_action(registered.step.step).title),
                registered.step.due,
                registered.step.paragraph,
            )
        )
    if total and registered.total_due:  # A receipt that was issued without this row keeps its text.
        deadlines.append((None, get_overall_case_deadline(case)[0], total.paragraph))
    if decide_by := find_decision_deadline_at_registration(case):
        action = case.get_step_action(case.get_steps_of_kind("determine")[0].code)
        deadlines.append((to_bilingual_text(action.title), decide_by, action.paragraph))
    return [
        {"what": title, "due": format_datetime_in_case_time_zone(case, due), "paragraph": _cite(case, paragraph)}
        for title, due, paragraph in deadlines
        if due
    ]


def _cite(case: Case, paragraph: str | None) -> str:
    if paragraph is None or case.registered.receipt_form == 1:
        return paragraph or "–"
    return "\n".join(dict.fromkeys(format_paragraph_reference(paragraph, language) for language in ("kk", "ru")))


def _to_local_date(case: Case, at: datetime) -> Any:
    return at.astimezone(case.calendar.zone).date()
