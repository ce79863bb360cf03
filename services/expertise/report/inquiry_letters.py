"""Letters that ask another body for the information that an application lacks (Sozak 2015 rules, §17)."""

from datetime import datetime
from uuid import UUID

from services.expertise.access import API_PREFIX
from services.expertise.report.commands import WriteInquiryLetter
from services.expertise.report.domain import InquiryLetter, OfficialReport
from services.expertise.report.handlers import REQUEST_MISSING_DOCUMENT_STEP_KIND
from services.expertise.report.refusals import InquiryClosed, TooManyInquiryLetters
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer, build_document_location
from shared.documents.rendering import PdfDocument
from shared.documents.values import (
    build_applicant_template_values,
    format_date_in_case_time_zone,
    format_document_date,
    to_bilingual_text,
)
from shared.identity.roles import OFFICIAL_ROLES
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.procedure.display_names import get_display_names, get_participant_title
from shared.texts.paragraphs import format_paragraph_reference
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

INQUIRY_DOCUMENT_KIND = "inquiry"
MAX_INQUIRY_LETTERS_PER_CASE = 20

router = CommandRouter(prefix=API_PREFIX + "/applications/{application}", tags=["reports"])


@router.command(
    "/inquiries/letters",
    "Write a letter that asks another body for information",
    roles=OFFICIAL_ROLES,
    status_code=201,
    description="The case's first letter also completes the inquiry step. The response's `id` numbers the case's "
    "letters from 1.",
)
async def write_inquiry_letter(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: WriteInquiryLetter, issuer: DocumentIssuer
) -> str:
    """Store a letter that asks another state body for information, and return its position among the case's letters.

    If the inquiry step is open, complete it with the outcome `asked`. A repeat of a letter on the same day is not
    stored again. Raises InquiryClosed, TooManyInquiryLetters, or the errors of completing a step.
    """
    case, at = await load_case(work, application), command.resolve_action_time(work)
    step = case.get_current_step(REQUEST_MISSING_DOCUMENT_STEP_KIND)
    inquiry = await work.find_aggregate(OfficialReport, OfficialReport.create_id(application, step.code))
    if inquiry is None:
        case.require_open_step(step.code, acting.caller, at, work.now)
        summary = Personal(person=case.person, text=f"{', '.join(command.to.splitlines())}: {command.asked}")
        inquiry = OfficialReport(application, step.code, "asked", summary, acting.account, at)
    else:
        acting.caller.require_service_provider_role(step.role, provider=case.get_step_office(step))
        if earlier_position := _find_identical_letter_position(case, inquiry, command, at):
            return str(earlier_position)
        _require_another_letter_allowed(case, inquiry)
        case.validate_step_completion_time(at, work.now, step.code)
    await acting.set_event_actor_for_procedure_step(work, case, step, at)
    to, asked = (Personal(person=case.person, text=text) for text in (command.to, command.asked))
    inquiry.add_inquiry_letter(to, asked, acting.account, at)
    position = len(inquiry.letters)
    document = await build_inquiry_letter_pdf(work, case, inquiry.letters[-1], position, issuer.specimens)
    await issuer.store_document(work, case.person, document, build_inquiry_letter_location(case, position))
    work.save_aggregate(inquiry)
    return str(position)


def _find_identical_letter_position(
    case: Case, inquiry: OfficialReport, command: WriteInquiryLetter, at: datetime
) -> int | None:
    written = [
        (letter.to.text, letter.asked.text, case.calendar.to_local_date(letter.at)) for letter in inquiry.letters
    ]
    new = (command.to, command.asked, case.calendar.to_local_date(at))
    return written.index(new) + 1 if new in written else None


def _require_another_letter_allowed(case: Case, inquiry: OfficialReport) -> None:
    case.require_case_not_ended()
    deciding_steps = case.get_steps_of_kind("determine") or case.get_steps_of_kind("decide")
    if inquiry.outcome != "asked" or any(case.progress.get_step_completion(step.code) for step in deciding_steps):
        raise InquiryClosed
    if len(inquiry.letters) >= MAX_INQUIRY_LETTERS_PER_CASE:
        raise TooManyInquiryLetters(most=MAX_INQUIRY_LETTERS_PER_CASE)


async def load_inquiry_letters(work: UnitOfWork, case: Case) -> list[InquiryLetter]:
    """Return the case's inquiry letters, oldest first. Skip the database query if no inquiry was made."""
    if not case.get_steps_of_kind(REQUEST_MISSING_DOCUMENT_STEP_KIND):
        return []
    step = case.get_current_step(REQUEST_MISSING_DOCUMENT_STEP_KIND)
    completion = case.progress.get_step_completion(step.code)
    if completion is None or completion.outcome != "asked":
        return []
    return (await work.load_aggregate(OfficialReport, OfficialReport.create_id(case.application, step.code))).letters


def build_inquiry_letter_location(case: Case, position: int) -> str:
    return build_document_location(INQUIRY_DOCUMENT_KIND, case.application, position)


async def build_inquiry_letter_pdf(
    work: UnitOfWork, case: Case, letter: InquiryLetter, position: int, specimen: bool
) -> PdfDocument:
    """Build the printable inquiry letter, which an official signs by hand.

    The letter identifies the applicant, but does not say why they applied.
    """
    step, act = case.get_current_step(REQUEST_MISSING_DOCUMENT_STEP_KIND), case.edition.act
    paragraph = step.paragraph or case.get_step_action(step.code).paragraph
    role = to_bilingual_text(get_participant_title(case.edition, case.get_step_performer(step)))
    values = {
        "number": f"{case.registered.number}-{position}",
        "application": case.registered.number,
        "day": format_date_in_case_time_zone(case, letter.at),
        "received": format_document_date(case, case.applied_at),
        "applicant": build_applicant_template_values(case),
        "service": to_bilingual_text(get_display_names(case.edition).service),
        "to": letter.to.text,
        "asked": letter.asked.text,
        "act": to_bilingual_text(act.title) | {"number": act.number, "adopted": f"{act.adopted:%d.%m.%Y}"},
        "paragraph": paragraph
        and {language: format_paragraph_reference(paragraph, language) for language in ("kk", "ru")},
        "signers": [{"name": await load_official_name(work, letter.by), "role": role}],
    }
    day = case.calendar.to_local_date(letter.at)
    return PdfDocument(INQUIRY_DOCUMENT_KIND, case.edition, day, values, specimen, office=case.get_step_office(step))
