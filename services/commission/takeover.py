"""Records the benefits and contracts that were granted before a takeover, with what had been paid for them."""

from decimal import Decimal

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.grant_coverage import link_application_to_beneficiaries
from services.commission.benefits.entitlement.handlers import get_yearly_budget_stream_id, reaches_later_budget
from services.commission.benefits.entitlement.updates import (
    apply_reasons_to_stop_benefit,
    load_or_open_budget,
    save_budget,
    save_entitlement_and_budget_on_exit,
)
from services.commission.benefits.grant_budget.budget import record_taken_over_contract_in_budgets
from services.commission.contract.domain import GrantContract, GrantContractTerms, contract_stream_id
from services.commission.payments.contract.money import ContractMoney, save_contract_money
from shared.case.case import Case
from shared.case.progress import TAKEN_OVER_GRANT_TYPES
from shared.case.takeover import find_time_of_old_payment, get_old_grant
from shared.contracts.commission import Giving
from shared.contracts.takeover import BenefitTakenOver, ContractTakenOver, OldGrant, Takeover
from shared.kernel.commands.unit_of_work import UnitOfWork


async def take_over_grant(work: UnitOfWork, case: Case) -> None:
    """Record the case's old grant, unless it has none or it is recorded."""
    takeover, grant = case.registered.takeover, get_old_grant(case)
    if not (takeover and grant) or any(isinstance(e.body, TAKEN_OVER_GRANT_TYPES) for e in case.events.values()):
        return
    if grant.gives:
        await _take_over_benefit(work, case, takeover, grant, grant.gives)
    else:
        await _take_over_contract(work, case, takeover, grant)


async def _take_over_benefit(work: UnitOfWork, case: Case, takeover: Takeover, grant: OldGrant, gives: Giving) -> None:
    decided_at, rules = takeover.passed_at, case.procedure.gives
    year = case.calendar.to_local_date(decided_at).year
    assert rules
    if gives.schedule and rules.budget:
        year = gives.first.year
        by_payment_year = True
    else:
        by_payment_year = reaches_later_budget(rules, gives, year)
    budget_id = get_yearly_budget_stream_id(case, year)
    entitlement = Entitlement(case.application, gives, decided_at, budget_id, by_payment_year=by_payment_year)
    if paid_at := find_time_of_old_payment(case):
        part = Decimal(grant.paid) if Decimal(grant.paid) < Decimal(gives.sum) else None
        entitlement.count_payments_before_takeover(grant.paid_months, takeover.by, paid_at, part)
    for stream, amount in entitlement.reservations.items():
        budget = await load_or_open_budget(work, stream, takeover.by)
        budget.reserve_spent_money(case.application, amount)
        await save_budget(work, budget)
    work.save_aggregate(entitlement)
    work.record_integration_event(
        case.subject, BenefitTakenOver(happened_at=decided_at, gives=gives, standing=entitlement.payment_status)
    )
    if recipient := await link_application_to_beneficiaries(work, case, entitlement):
        await apply_reasons_to_stop_benefit(work, case, entitlement, recipient)


async def _take_over_contract(work: UnitOfWork, case: Case, takeover: Takeover, grant: OldGrant) -> None:
    signed_at, provider = takeover.passed_at, case.registered.provider
    terms = GrantContractTerms(
        application=case.application,
        number=case.registered.number,
        parties=(),
        amount=case.awarded,
        protocol_number="",
        protocol_digest=takeover.digest,
        edition=case.digest,
    )
    contract = GrantContract(terms, "", takeover.digest, "paper", case.person, signed_at)
    contract.take_over(provider, grant.paid, grant.paid_on, takeover.by, signed_at)
    work.record_integration_event(
        case.subject, ContractTakenOver(happened_at=signed_at, parties=(), digest=takeover.digest)
    )
    money = ContractMoney(case, contract, None)
    await save_contract_money(work, money, money.balance, "taken-over")
    await record_taken_over_contract_in_budgets(work, case, Decimal(case.awarded))


async def reverse_taken_over_grant(work: UnitOfWork, case: Case) -> None:
    """Take the case's old grant and its payments out of the budgets and the journal."""
    if entitlement := await work.find_aggregate(Entitlement, Entitlement.create_id(case.application)):
        async with save_entitlement_and_budget_on_exit(work, entitlement):
            entitlement.reverse_takeover(work.now)
    else:
        contract = await work.load_aggregate(GrantContract, contract_stream_id(case.application))
        contract.reverse_takeover(work.now)
        work.save_aggregate(contract)
        await record_taken_over_contract_in_budgets(work, case, Decimal(0))
