"""Posts a list of recipients per batch and per payment. A listed person posts only what differs from that."""

from decimal import Decimal
from uuid import UUID

from services.commission.benefits.recipient_list.domain import GrantedRecipientBatch, RecipientListPayment
from services.commission.benefits.recipient_list.granting import get_benefit_occasion_date
from services.commission.payments.journal.benefits import post_entitlement
from services.commission.payments.journal.entries import ZERO, Entry
from services.commission.payments.journal.posting import Fund, Ledger
from services.commission.payments.journal.sources import Sources
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.case import Case
from shared.case.money.list_benefits import (
    get_decided_benefit_of_list,
    list_recalculations_of_list,
    select_benefit_of_list_payment,
)
from shared.case.money.recalculations import get_benefit_of_list
from shared.contracts.payment_orders import build_recipient_list_order_path


def get_fund_of_list(case: Case) -> Fund:
    return Fund(get_benefit_occasion_date(case).year, bool(case.procedure.gives and case.procedure.gives.budget))


def find_sum_in_list_payment(sources: Sources, case: Case, position: int) -> Decimal:
    """Return what the list's own payment held for each person just before this position in the event store."""
    earlier = {row.id for row in sources.case_rows[case.subject] if row.position < position}
    changes = list_recalculations_of_list(case, among=earlier)
    return Decimal(select_benefit_of_list_payment(get_decided_benefit_of_list(case), changes).sum)


def post_batch(sources: Sources, subject: str, case: Case) -> list[Entry]:
    ledger, [step] = Ledger(sources, subject, case), sources.parse(GrantedRecipientBatch, subject)
    total = Decimal(step.event.gives.sum) * len(step.event.granted)
    ledger.post(step, {"committed": {get_fund_of_list(case): total}}, benefit=step.event.gives.what)
    return ledger.entries


def post_list_payment(sources: Sources, subject: str, case: Case) -> list[Entry]:
    ledger, order = Ledger(sources, subject, case), build_recipient_list_order_path(case.application)
    fund = get_fund_of_list(case)
    benefit = get_benefit_of_list(case).what
    added = ZERO
    for step in sources.parse(RecipientListPayment, subject):
        if isinstance(step.event, RecipientListPayment.RecipientListRecalculated):
            added += Decimal(step.event.added)
            ledger.post(step, {**ledger.position, "committed": {fund: added}}, benefit=benefit)
        elif isinstance(step.event, RecipientListPayment.RecipientListPaid):
            sent = {fund: Decimal(step.event.sum)}
            ledger.post(step, {**ledger.position, "sent": sent}, benefit=benefit, payment=0, order_path=order)
    return ledger.entries


def post_listed_person(sources: Sources, subject: str, case: Case, person: UUID) -> list[Entry]:
    """Most listed people have no entitlement, and post only the treasury's confirmation."""
    ledger, fund = Ledger(sources, subject, case, UUID(subject), person), get_fund_of_list(case)
    if not post_entitlement(ledger, year=fund.year):
        gives = get_benefit_of_list(case)
        for step in sources.parse(PaymentOutcomes, f"payment-outcomes:{subject}")[1:]:
            paid = find_sum_in_list_payment(sources, case, step.row.position) if step.event.outcome == "paid" else ZERO
            ledger.post(step, {"paid": {fund: paid}}, benefit=gives.what, payment=0, order_path=step.event.order)
    return ledger.entries
