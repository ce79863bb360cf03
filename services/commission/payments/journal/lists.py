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
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.payment_orders import build_recipient_list_order_path


def get_fund_of_list(case: Case) -> Fund:
    return Fund(get_benefit_occasion_date(case).year, bool(case.procedure.gives and case.procedure.gives.budget))


def get_benefit_of_list(case: Case) -> Giving:
    determined = case.get_latest_event(ApplicationDetermined)
    assert determined
    assert determined.gives
    return determined.gives


def post_batch(sources: Sources, subject: str, case: Case) -> list[Entry]:
    ledger, [step] = Ledger(sources, subject, case), sources.parse(GrantedRecipientBatch, subject)
    total = Decimal(step.event.gives.sum) * len(step.event.granted)
    ledger.post(step, {"committed": {get_fund_of_list(case): total}}, benefit=step.event.gives.what)
    return ledger.entries


def post_list_payment(sources: Sources, subject: str, case: Case) -> list[Entry]:
    ledger, order = Ledger(sources, subject, case), build_recipient_list_order_path(case.application)
    for step in sources.parse(RecipientListPayment, subject):
        if isinstance(step.event, RecipientListPayment.RecipientListPaid):
            sent, benefit = {get_fund_of_list(case): Decimal(step.event.sum)}, get_benefit_of_list(case).what
            ledger.post(step, {"sent": sent}, benefit=benefit, payment=0, order_path=order)
    return ledger.entries


def post_listed_person(sources: Sources, subject: str, case: Case, person: UUID) -> list[Entry]:
    """Most listed people have no entitlement, and post only the treasury's confirmation."""
    ledger, fund = Ledger(sources, subject, case, UUID(subject), person), get_fund_of_list(case)
    if not post_entitlement(ledger, year=fund.year):
        gives = get_benefit_of_list(case)
        for step in sources.parse(PaymentOutcomes, f"payment-outcomes:{subject}")[1:]:
            paid = Decimal(gives.sum) if step.event.outcome == "paid" else ZERO
            ledger.post(step, {"paid": {fund: paid}}, benefit=gives.what, payment=0, order_path=step.event.order)
    return ledger.entries
