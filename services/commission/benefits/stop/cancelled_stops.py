"""Resumes a stopped benefit after a successful complaint has cancelled the decision to stop it."""

from functools import partial
from uuid import UUID

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import ResumePayments
from services.commission.benefits.entitlement.four_eyes import build_entitlement_request
from services.commission.benefits.entitlement.payee import get_payee
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.stop.commands import CancelReasonToStopBenefits
from services.commission.benefits.stop.confirmables import RESUMPTION
from services.commission.benefits.stop.handlers import build_lifting_request, resume_chain
from services.commission.benefits.stop.manual_stops import load_recipient_if_stop_is_permanent, resume_stopped_benefit
from services.commission.benefits.stop.rulings import has_obstacle, queue_ruling, was_ruling_handled
from shared.case.disputes.complaints import (
    CaseComplaint,
    find_complaint,
    find_stop_quashed_before_resumption,
    is_benefit_resumption_awaited,
)
from shared.case.disputes.stops import get_stop_id
from shared.case.loading import load_case
from shared.contracts.commission import GrantStopped
from shared.contracts.complaints import ComplaintDecided
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing


async def when_stop_is_cancelled_then_resume_benefit(work: UnitOfWork, row: EventRow) -> None:
    decided = ComplaintDecided.model_validate_json(row.data)
    if (decided.about, decided.outcome) != ("stop", "cancelled"):
        return
    case = await load_case(work, row.subject or "")
    if (complaint := find_complaint(case, decided.complaint)) is None:  # each event type has its own topic
        raise EventDependencyMissing(case.subject)
    stop, author = find_stop_quashed_before_resumption(case, complaint), case.events[row.id].author
    if not (stop and author) or case.is_erased or await was_ruling_handled(work, [case], row.id):
        return
    if is_benefit_resumption_awaited(case, complaint):
        command = ResumePayments(ground=stop.ground, stop=get_stop_id(stop), reason=complaint.number)
        resume = partial(_load_and_resume_benefit, application=case.application, command=command, by=author)
        if complaint.registered.covers_chain or not await has_obstacle(work, resume):
            _, entitlement = await load_entitlement_with_case(work, case.application)
            request = build_entitlement_request(work, RESUMPTION, author, case, entitlement, command)
            await queue_ruling(work, [request], row.id)
    elif complaint.registered.covers_chain:
        undo = partial(_undo_replaced_stop, application=case.application, quashed=stop, complaint=complaint, by=author)
        if not await has_obstacle(work, undo):
            await undo(work)
            await _queue_lifting_if_permanent(work, case.application, stop.ground, complaint, author, row.id)


async def _load_and_resume_benefit(work: UnitOfWork, application: UUID, command: ResumePayments, by: UUID) -> str:
    await resume_stopped_benefit(work, *await load_entitlement_with_case(work, application), command, by)
    return str(application)


async def _undo_replaced_stop(
    work: UnitOfWork, application: UUID, quashed: GrantStopped, complaint: CaseComplaint, by: UUID
) -> str:
    """Undo a quashed stop behind the one in force, so that it cannot come back when that one is undone.

    This benefit stays stopped, so no second official is asked. The person's other benefits would resume, so that
    waits for one.
    """
    case, entitlement = await load_entitlement_with_case(work, application)
    reports = entitlement.list_reports_of_stop(get_stop_id(quashed))
    others = [stop for stop in entitlement.ordinary_stops if stop not in reports]
    is_replaced = any(other.since <= quashed.since or other == entitlement.stop_in_force for other in others)
    for stop in reports if is_replaced else ():
        if quashed.stop or entitlement.stop_entries[stop].at <= complaint.decisions[-1].happened_at:
            mistake = ReasonToStopBenefits(stop.ground, stop.arose, by)
            await resume_chain(
                work, await load_chain(work, case, entitlement), mistake, complaint.number, is_quashed=True
            )
    return str(application)


async def _queue_lifting_if_permanent(
    work: UnitOfWork, application: UUID, ground: str, complaint: CaseComplaint, by: UUID, ruling: UUID
) -> None:
    """A lifting cancels the ground's latest record, so none is queued if that record was not quashed."""
    case, entitlement = await load_entitlement_with_case(work, application)
    recipient = await load_recipient_if_stop_is_permanent(work, case, entitlement, ground)
    recorded = recipient.list_reasons_to_stop_benefits(ground) if recipient else []
    if recorded and (await load_chain(work, case, entitlement)).was_stop_quashed(ground, recorded[-1].since):
        number = get_payee(case, entitlement).number
        command = CancelReasonToStopBenefits(number=number, ground=ground, why="mistaken", reason=complaint.number)
        await queue_ruling(work, [build_lifting_request(work, case, entitlement, command, by)], ruling)
