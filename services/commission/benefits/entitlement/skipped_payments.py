"""Tells whether a payment on an order has become wrong before the treasury paid it."""

from services.commission.benefits.entitlement.domain import Entitlement
from shared.contracts.payment_orders import PaymentConfirmed, ShareConfirmed, build_recipient_list_order_path
from shared.contracts.people import part_of
from shared.kernel.commands.unit_of_work import UnitOfWork


async def is_bound_for_replaced_account(work: UnitOfWork, entitlement: Entitlement, ordinal: int) -> bool:
    """It stays so if the old account is entered again, because a treasury that skipped the line does not read it again."""
    if ordinal not in entitlement.payments_to_replaced_account or entitlement.list_returned_parts_of_payment(ordinal):
        return False
    return not await was_reported_paid(work, entitlement, ordinal)


async def was_to_be_skipped(work: UnitOfWork, entitlement: Entitlement, ordinal: int) -> bool:
    """Return whether the office asked not to pay this line, so that its return says nothing about the account."""
    parts = entitlement.list_unreturned_monthly_parts_of_payment(ordinal)
    has_old_account = ordinal in entitlement.payments_to_replaced_account and parts[0].to != entitlement.payment_details
    is_marked = (
        has_old_account or ordinal in entitlement.skipped_payments or entitlement.is_payment_claimed_back(ordinal)
    )
    return is_marked and not await was_reported_paid(work, entitlement, ordinal)


async def was_reported_paid(work: UnitOfWork, entitlement: Entitlement, ordinal: int) -> bool:
    if share := entitlement.share:
        order = entitlement.payment_orders.get(ordinal) or build_recipient_list_order_path(entitlement.application)
        rows = await work.load_events(part_of(entitlement.application, share.part))
        reports = (work.parse_event(ShareConfirmed, row) for row in rows if row.type == ShareConfirmed.name())
        return any(report.person == share.of.person and report.order == order for report in reports)
    months = tuple(part.month for part in entitlement.sent_payments if part.ordinal == ordinal)
    rows = await work.load_events(str(entitlement.application))
    confirmed = (work.parse_event(PaymentConfirmed, row) for row in rows if row.type == PaymentConfirmed.name())
    return any(one.months == months if one.payment is None else one.payment == ordinal for one in confirmed)
