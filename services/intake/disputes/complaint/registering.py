"""Registers a complaint: at once, or as soon as intake knows every decision that it could be about."""

import asyncio
from datetime import datetime, timedelta
from functools import partial
from uuid import UUID

from services.intake.cases.application.old_notices import load_old_notices
from services.intake.cases.application.received_complaints import ComplaintRequest, load_received_complaints
from services.intake.disputes.complaint import documents, refusals
from services.intake.disputes.complaint.domain import Complaint, ComplaintFiling, calculate_complaint_deadlines
from services.intake.disputes.complaint.subjects import choose_complaint_subject, find_likeliest_subject
from shared.case.annulment import (
    is_annulled,
    is_annulment_pending_or_done,
    require_no_annulment_request,
)
from shared.case.case import Case
from shared.case.disputes.complaints import list_complaints
from shared.case.loading import load_case
from shared.case.refusals import RegistrationAnnulled
from shared.documents.issuing import DocumentIssuer
from shared.kernel.checks.delays import have_events_arrived
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStore
from shared.procedure.general_law import ComplaintRule, find_complaint_time_limits

SERVICES_THAT_ADD_GRIEVANCES = ("commission", "notification")
MAX_EVENT_DELAY = timedelta(seconds=30)
"""Nobody writes a complaint faster than this, so intake may lag by that much and still know what it contests."""
RETRY_INTERVAL_SECONDS = 2
FINAL_REFUSALS = (
    refusals.NothingToComplainOf,
    refusals.ComplaintAlreadyOpen,
    refusals.ComplaintInErasedCase,
    RegistrationAnnulled,
)
"""After any other error, the complaint goes on waiting, and the service reports that it is not ready."""
SELECT_CASES_WITH_WAITING_COMPLAINTS_SQL = """select distinct split_part(stream, ':', 2)::uuid as application from events
  where type in ('received-complaint.stored', 'received-complaint.settled') group by stream having count(*) = 1"""


async def have_decisions_arrived(store: EventStore) -> bool:
    """Ask before loading the case, or it could lack the events that arrive in between."""
    return await have_events_arrived(store, SERVICES_THAT_ADD_GRIEVANCES, MAX_EVENT_DELAY)


async def register_complaint(
    work: UnitOfWork,
    case: Case,
    complaint: UUID,
    request: ComplaintRequest,
    issuer: DocumentIssuer,
    *,
    has_waited: bool = False,
) -> None:
    """Give the complaint its number, deadlines and receipt. Every refusal is raised before anything is saved.

    A complaint that `has_waited` skips the limits on online complaints, because its author was told that it is received.
    """
    require_case_accepts_complaints(case)
    rule = get_complaint_law_in_force(case, request.received_at)
    grievance = choose_complaint_subject(
        case,
        request.about,
        request.received_at,
        is_online=request.handed_in_through == "cabinet" and not has_waited,
        reduction=request.reduction,
        old_notices=await load_old_notices(work, case),
    )
    filing = ComplaintFiling(
        number=f"{case.registered.number}-C{len(list_complaints(case)) + 1}",
        text=request.text,
        scans=request.scans,
        handed_in_through=request.handed_in_through,
        received_at=request.received_at,
        about=grievance.about,
        contested=grievance.contested,
        complain_by=grievance.complain_by,
    )
    deadlines = calculate_complaint_deadlines(request.received_at, rule, case.calendar)
    work.save_aggregate(Complaint(case.application, complaint, filing, deadlines, work.now))
    await issuer.store_document(work, *await documents.load_complaint_receipt(work, case, complaint, issuer.specimens))


async def run_complaint_registration_loop(node: ServiceNode, issuer: DocumentIssuer) -> None:
    while True:
        await register_waiting_complaints(node, issuer)
        await asyncio.sleep(RETRY_INTERVAL_SECONDS)


async def register_waiting_complaints(node: ServiceNode, issuer: DocumentIssuer) -> None:
    """Register the oldest waiting complaint of each case. One case's failure does not hold up the others."""
    failures = []
    for row in await node.store.pool.fetch(SELECT_CASES_WITH_WAITING_COMPLAINTS_SQL):
        register = partial(_register_oldest_waiting_complaint, application=row["application"], issuer=issuer)
        try:
            if await have_decisions_arrived(node.store):
                await node.execute_command(register, SYSTEM_ACTOR)
        except Exception as failure:
            failures.append(failure)
    if failures:
        raise failures[0]


async def _register_oldest_waiting_complaint(work: UnitOfWork, application: UUID, issuer: DocumentIssuer) -> str:
    case = await load_case(work, application)
    received = next((one for one in await load_received_complaints(work, application) if one.is_waiting), None)
    may_be_annulled = is_annulment_pending_or_done(case) and not is_annulled(case)
    if received is None or case.progress.missing_dependencies or may_be_annulled:
        return ""
    about, reduction = find_likeliest_subject(case, received.request)
    request = received.request.model_copy(update={"about": about, "reduction": reduction})
    try:
        await register_complaint(work, case, received.complaint, request, issuer, has_waited=True)
    except FINAL_REFUSALS as refusal:
        received.settle(refusal.code())
    else:
        received.settle(None)
    work.save_aggregate(received)
    return ""


def require_case_accepts_complaints(case: Case) -> None:
    if case.is_erased:
        raise refusals.ComplaintInErasedCase
    require_no_annulment_request(case)


def get_complaint_law_in_force(case: Case, received_at: datetime) -> ComplaintRule:
    if (rule := find_complaint_time_limits(case.calendar.to_local_date(received_at))) is None:
        raise refusals.ComplaintLawUnknown
    return rule
