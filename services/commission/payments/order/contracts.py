"""Builds the payment order for a grant contract that is in force. The order has a single line."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from uuid import UUID

from services.commission.benefits.entitlement.payee import Payee, get_applicant_name, get_personal_text_or_empty
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.contract.requisites import get_applicant_bank_account
from services.commission.payments.order.lines import BenefitPaymentReference, PaymentOrder, PaymentOrderLine
from shared.case.loading import load_case
from shared.case.money.payment_status import ZERO_TENGE
from shared.contracts.payment_details import PaymentDetails
from shared.contracts.payment_orders import build_contract_order_path
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound


@dataclass(frozen=True, slots=True)
class ContractOrderLineSource:
    line: PaymentOrderLine

    async def load_lines(self, numbers: Sequence[int]) -> list[PaymentOrderLine]:
        return [self.line for _ in numbers]

    async def load_benefits(self, _: Sequence[PaymentOrderLine], /) -> dict[int, BenefitPaymentReference]:
        return {}


async def load_payment_order_for_contract(
    application: UUID, work: UnitOfWork, procedures: Collection[str] | None
) -> PaymentOrder:
    """Return the payment order for the sum in an application's signed contract. Raises NotFound."""
    contract = await work.load_aggregate(GrantContract, contract_stream_id(application))
    case = await load_case(work, application)
    has_order = contract.in_force and case.procedure.asks_for_amount and contract.terms.amount != ZERO_TENGE
    if not has_order or (procedures is not None and case.registered.procedure not in procedures):
        raise NotFound
    account = get_applicant_bank_account(case, contract.entered_requisites)
    details = PaymentDetails(iban=Personal(person=case.person, text=account)) if account else None
    number = get_personal_text_or_empty(case.registered.applicant.number)
    payee = Payee(case.person, number, get_applicant_name(case), details, "")
    line = PaymentOrderLine(1, case, application, payee, contract.terms.amount)
    signed_at = max(contract.signed_at.values())
    return PaymentOrder(
        build_contract_order_path(application), case.registered.provider, signed_at, [1], ContractOrderLineSource(line)
    )
