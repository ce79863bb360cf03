"""Tells each case of an application whether a complaint in another of its cases suspends its debt."""

from services.commission.contract.account import load_cases_of_application
from shared.case.case import Case
from shared.case.disputes.complaints import has_complaint_that_suspends_debt, is_money_revoked
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.loading import load_case
from shared.case.money.payment_status import get_granted_benefit
from shared.contracts.commission import ContractSigned
from shared.contracts.revocations import GrantRevoked
from shared.contracts.successors import DebtDisputeChanged
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow


async def when_dispute_may_change_then_tell_other_cases(work: UnitOfWork, row: EventRow) -> None:
    """Publish only a difference from the present state, so the order and repetition of events do not matter."""
    chain = await load_cases_of_application(work, await load_case(work, row.subject or ""))
    for case in chain:
        if case.is_erased or not (get_granted_benefit(case) or case.get_latest_event(ContractSigned)):
            continue
        others, told = [other for other in chain if other is not case], case.get_latest_event(DebtDisputeChanged)
        is_disputed = any(map(has_complaint_that_suspends_debt, others)) or _awaits_restoration(case, chain)
        if others and is_disputed != bool(told and told.is_disputed):
            work.record_integration_event(
                case.subject, DebtDisputeChanged(happened_at=work.now, is_disputed=is_disputed)
            )


def _awaits_restoration(case: Case, chain: list[Case]) -> bool:
    """Each contract is restored separately, and the case with the complaint may have no money of its own."""
    revoking = [one for one in chain if one.get_latest_event(GrantRevoked)]
    return bool(revoking) and is_money_revoked(case) and not any(map(find_standing_revocation, revoking))
