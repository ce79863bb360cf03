"""Corrections asked of the applicant: what waits for an answer, and the package as it stands after the answers."""

from datetime import datetime

from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.contracts.intake import CorrectionsAsked, Document, PackageCorrected, PapersBrought, RepresentativeNamed

EVENTS_WITH_DOCUMENTS = (PackageCorrected, PapersBrought, RepresentativeNamed)
"""What brings documents after the registration."""


def list_correction_requests(case: Case) -> list[tuple[CaseEvent, CorrectionsAsked]]:
    """Every time that corrections were asked for, oldest first."""
    requests = [(f, f.body) for f in case.events.values() if isinstance(f.body, CorrectionsAsked)]
    return sorted(requests, key=lambda pair: pair[0].version)


def list_correction_replies(case: Case) -> list[tuple[CaseEvent, PackageCorrected]]:
    """The applicant's answers, oldest first."""
    replies = [(f, f.body) for f in case.events.values() if isinstance(f.body, PackageCorrected)]
    return sorted(replies, key=lambda pair: pair[0].version)


def find_unanswered_correction_request(case: Case) -> tuple[CaseEvent, CorrectionsAsked] | None:
    """The newest request, unless it has an answer; it may be too late for one."""
    answered = {body.stopped_by for _, body in list_correction_replies(case)}
    return next((pair for pair in list_correction_requests(case)[-1:] if pair[0].id not in answered), None)


def get_corrections_wait_end(case: Case) -> datetime | None:
    """Until when the step that corrections were asked in has to wait: the last answer, or the end of the term for one."""
    if request := find_unanswered_correction_request(case):
        return request[1].until
    return max((event.at for event, _ in list_correction_replies(case)), default=None)


def get_current_package(case: Case) -> tuple[Document, ...]:
    """The documents as they stand: each corrected one in the place of the one before, new ones behind."""
    documents_by_code = {d.code: d for d in case.registered.documents}
    for event in sorted(case.events.values(), key=lambda f: f.version):
        if isinstance(event.body, EVENTS_WITH_DOCUMENTS):
            documents_by_code |= {d.code: d for d in event.body.documents}
    return tuple(documents_by_code.values())
