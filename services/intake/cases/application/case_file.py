"""Adds the uploaded scans, and the correspondence between applicant and office, to the list of a case's documents."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.message_files import list_readable_correspondence_files
from services.intake.cases.application.queries_api import collect_case_scan_digests
from shared.case.case import Case
from shared.case.corrections import list_digests_of_removed_files
from shared.case.deadlines.timeline import list_filed_application_documents
from shared.case.disputes.complaints import list_complaints
from shared.case.disputes.hearing import list_hearing_file_digests
from shared.case.events import get_event_time_sort_key
from shared.case.file_titles import name_message_files
from shared.case.obligations.reviews import list_report_file_digests
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.case.reports import collect_reports, get_attachment_title, list_report_attachments
from shared.contracts.conversation import MessagePosted
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from shared.documents.rendering import PdfDocument
from shared.documents.values import format_datetime_in_case_time_zone
from shared.identity.tokens import Caller
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code
from shared.web.documents import PrintableDocumentListItem, build_document_list_item

CORRESPONDENCE_EVENT_TYPES = (MessagePosted, ApplicantObjected, HearingWaived)


def add_correspondence_and_scan_links(
    case: Case, printable: Sequence[PrintableDocumentListItem], caller: Caller, now: datetime, language: Language
) -> list[PrintableDocumentListItem]:
    """Return the links to a case's printable documents, followed by links to its correspondence and its scans.

    A scan that was attached twice is listed once. The receipt's link omits the one-time code for setting a password,
    because the complete case file is passed to other people.
    """
    url = f"{INTAKE_API_PREFIX}/applications/{case.application}"
    links = [
        link.model_copy(update={"href": f"{link.href}?for_file=true"}) if link.kind == "receipt" else link
        for link in printable
    ]
    if case.is_erased:
        return links
    may_read = can_act_for_applicant(case, caller, now) or can_read_case_part(
        caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case)
    )
    if may_read and any(isinstance(event.body, CORRESPONDENCE_EVENT_TYPES) for event in case.events.values()):
        links.append(build_document_list_item("correspondence", f"{url}/correspondence/paper", language))
    unlisted = {
        *collect_case_scan_digests(case),
        *list_readable_correspondence_files(case, caller, now),
    } - list_digests_of_removed_files(case)
    for title, digests in (
        *_iter_case_scans_with_titles(case, language),
        (_get_title_of_document_kind("other-scan", language), sorted(unlisted)),
    ):
        files = [digest for digest in dict.fromkeys(digests) if digest in unlisted]
        unlisted.difference_update(files)
        links += [
            PrintableDocumentListItem(
                kind="scan", title=f"{title}, {number}" if len(files) > 1 else title, href=f"{url}/documents/{digest}"
            )
            for number, digest in enumerate(files, 1)
        ]
    return links


def build_correspondence_document(case: Case, specimen: bool) -> PdfDocument:
    """Build the printable list of a case's messages, objections and hearing waivers. Raise NotFound if there are none.

    Officials' private notes are left out.
    """
    case.require_not_erased()
    events = sorted(case.events.values(), key=get_event_time_sort_key)
    bodies = [event.body for event in events if isinstance(event.body, CORRESPONDENCE_EVENT_TYPES)]
    if not bodies:
        raise NotFound
    entries = [
        {"at": format_datetime_in_case_time_zone(case, body.happened_at), **_describe_correspondence_entry(body)}
        for body in bodies
    ]
    day = case.calendar.to_local_date(bodies[-1].happened_at)
    return PdfDocument(
        "correspondence", case.edition, day, {"number": case.registered.number, "entries": entries}, specimen
    )


def _describe_correspondence_entry(body: MessagePosted | ApplicantObjected | HearingWaived) -> dict[str, Any]:
    match body:
        case MessagePosted():
            kind = "expert" if body.with_expert and body.sender == "office" else body.sender
            return {"kind": kind, "text": body.text.text or None, "files": len(body.scans)}
        case ApplicantObjected():
            return {"kind": "objection", "text": body.text and body.text.text, "files": len(body.scans)}
        case HearingWaived():
            return {"kind": "waiver", "text": None, "files": len(body.scans)}


def _iter_case_scans_with_titles(case: Case, language: Language) -> Iterator[tuple[str, Sequence[str]]]:
    for document in list_filed_application_documents(case):
        yield document["title"][language], (document["digest"], *document["more_digests"])
    for report in collect_reports(case).values():
        for file, code in list_report_attachments(case, report):
            yield get_attachment_title(code)[language], (file.digest,)
    yield _get_title_of_document_kind("hearing-scan", language), list_hearing_file_digests(case)
    yield from ((title, [digest]) for digest, title in name_message_files(case, language).items())
    yield _get_title_of_document_kind("obligation-scan", language), list_report_file_digests(case)
    for complaint in list_complaints(case):
        yield (
            f"{_get_title_of_document_kind('complaint-scan', language)} {complaint.number}",
            complaint.registered.scans,
        )
        for decision in complaint.decisions:
            yield (
                f"{_get_title_of_document_kind('complaint-decision-scan', language)} {complaint.number}",
                decision.scans,
            )


def _get_title_of_document_kind(kind: str, language: Language) -> str:
    return get_display_name_for_code("papers", kind, language)
