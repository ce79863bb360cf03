"""Builds the PDF that tells an applicant which required documents were missing from their application."""

from services.intake.cases.incomplete.queries import IncompletePackageWithEdition
from services.intake.cases.incomplete.schemas import (
    find_end_of_application_period,
    was_submitted_outside_application_period,
)
from services.intake.identity.account.accounts import find_account_holder_name
from shared.case.people.officials import UNKNOWN_NAME_PLACEHOLDER
from shared.documents.rendering import PdfDocument
from shared.documents.values import format_datetime_in_kazakh_and_russian, to_bilingual_text
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.refusal import NotFound

MISSING_DOCUMENTS_LIST_KIND = "missing-documents"


async def load_pdf_listing_missing_documents(
    work: UnitOfWork, loaded: IncompletePackageWithEdition, specimen: bool
) -> PdfDocument:
    """Return the PDF that lists an application's missing documents. Raise NotFound if the applicant was erased."""
    record, edition = loaded
    if record.is_erased:
        raise NotFound
    names, at = get_display_names(edition), record.at.astimezone(edition.provider_calendar.zone)
    clerk = {
        "name": await find_account_holder_name(work, record.clerk),
        "role": to_bilingual_text(get_participant_title(edition, edition.procedure.registration_step.role)),
    }
    words, closes = [names.documents[code] for code in record.missing], find_end_of_application_period(loaded)
    values = {
        "number": None,
        "application": str(record.id),
        "service": to_bilingual_text(names.service),
        "procedure": to_bilingual_text(names.short),
        "name": record.name.text or UNKNOWN_NAME_PLACEHOLDER,
        "id_number": record.number.text,
        "brought": format_datetime_in_kazakh_and_russian(at),
        "missing": [{"title": to_bilingual_text(w.title), "hint": w.hint and to_bilingual_text(w.hint)} for w in words],
        "note": record.note.text if record.note else None,
        "closes": closes and format_datetime_in_kazakh_and_russian(closes),
        "outside_call": was_submitted_outside_application_period(loaded),
        "signers": [clerk] if record.clerk else [],
    }
    return PdfDocument(MISSING_DOCUMENTS_LIST_KIND, edition, at.date(), values, specimen)
