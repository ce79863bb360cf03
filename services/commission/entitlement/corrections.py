"""Applies a clerk's correction of the applicant's payment details, which is a changed account like any other."""

from services.commission.entitlement.domain import Entitlement, PaymentDetailsChange
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.payment_details import pays_money_to_applicant
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetailsChanged
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def when_payment_details_are_corrected_then_change_them(work: UnitOfWork, row: EventRow) -> None:
    given = ApplicantDetailsGiven.model_validate_json(row.data)
    if given.corrected_by is None or given.payment is None:
        return
    case = await load_case(work, row.subject or "")
    is_applied = any(
        isinstance(event.body, PaymentDetailsChanged) and event.body.correction == row.id
        for event in case.events.values()
    )
    if not is_applied and pays_money_to_applicant(case.procedure) and work.key_ring.has_key(case.person):
        payment = work.parse_event(ApplicantDetailsGiven, row).payment
        assert payment
        change = PaymentDetailsChange(payment=payment, by=given.corrected_by, happened_at=work.now, correction=row.id)
        await apply_corrected_payment_details(work, case, change)


async def apply_corrected_payment_details(work: UnitOfWork, case: Case, change: PaymentDetailsChange) -> None:
    """Make the corrected details count. Before the decision there is no entitlement, so only the case records them."""
    if entitlement := await work.find_aggregate(Entitlement, Entitlement.create_id(case.application)):
        entitlement.set_payment_details(change)
        work.save_aggregate(entitlement)
    else:
        work.record_integration_event(case.subject, PaymentDetailsChanged(**dict(change)))
