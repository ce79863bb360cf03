"""Correction requests to the applicant, the applicant's replies, and the resulting package of documents."""

from datetime import datetime

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.intake import CorrectionsAsked, Document, PackageCorrected, PapersBrought, RepresentativeNamed

EVENTS_WITH_DOCUMENTS = (PackageCorrected, PapersBrought, RepresentativeNamed)
"""The event types that add or replace documents after the registration."""


def list_correction_requests(case: Case) -> list[tuple[CaseEvent, CorrectionsAsked]]:
    """Return all correction requests that were sent to the applicant, oldest first."""
    requests = [(e, e.body) for e in case.events.values() if isinstance(e.body, CorrectionsAsked)]
    return sorted(requests, key=lambda pair: pair[0].version)


def list_correction_replies(case: Case) -> list[tuple[CaseEvent, PackageCorrected]]:
    """Return the applicant's replies to correction requests, oldest first."""
    replies = [(e, e.body) for e in case.events.values() if isinstance(e.body, PackageCorrected)]
    return sorted(replies, key=lambda pair: pair[0].version)


def find_unanswered_correction_request(case: Case) -> tuple[CaseEvent, CorrectionsAsked] | None:
    """Return the latest correction request if it has no reply, even if the time to reply is over."""
    answered = {body.stopped_by for _, body in list_correction_replies(case)}
    return next((pair for pair in list_correction_requests(case)[-1:] if pair[0].id not in answered), None)


def get_correction_reply_wait_end_time(case: Case) -> datetime | None:
    """Return when the wait for the applicant's corrected documents ends, or None if none were requested.

    While a request is unanswered, this is the deadline for the reply. Otherwise it is the time of the last reply. The
    step in which the corrections were requested cannot be completed before this time.
    """
    if request := find_unanswered_correction_request(case):
        return request[1].until
    return max((event.at for event, _ in list_correction_replies(case)), default=None)


def get_current_application_documents(case: Case) -> tuple[Document, ...]:
    """Return the application's current documents.

    A corrected document replaces the old one; new documents come last.
    """
    documents_by_code = {d.code: d for d in case.registered.documents}
    for event in sorted(case.events.values(), key=lambda e: e.version):
        if isinstance(event.body, EVENTS_WITH_DOCUMENTS):
            documents_by_code |= {d.code: d for d in event.body.documents}
    return tuple(documents_by_code.values())
