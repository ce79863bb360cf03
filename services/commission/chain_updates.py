"""Tells each case of an application what it must know of the others: an account, a dispute, a revocation, obligations."""

from functools import partial
from itertools import pairwise

from services.commission.contract.account import load_cases_of_application
from shared.case.case import Case
from shared.case.disputes.complaints import (
    does_revocation_stop_money,
    is_money_revoked,
    list_complaints_that_suspend_debt,
)
from shared.case.disputes.revocation import find_standing_revocation
from shared.case.loading import load_case
from shared.case.money.demands import list_demands_to_lift
from shared.case.money.payment_details import get_payment_details
from shared.case.obligations.grant import get_earlier_obligations
from shared.case.obligations.succession import summarize_obligations
from shared.contracts.commission import ApplicationDetermined, ContractSigned
from shared.contracts.obligations import ObligationsInherited
from shared.contracts.payment_details import PaymentDetailsChanged
from shared.contracts.revocations import GrantRevoked
from shared.contracts.successors import DebtDisputeChanged, DecisionCancelled, RevocationEffectChanged
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow

REVOKED_SUCCESSORS_SQL = """
select subject from events successor
where type = 'ApplicationRegistered' and data::jsonb #>> '{predecessors,0,application}' is not null
  and exists (select from events where subject = successor.subject and type = 'GrantRevoked' offset 0)"""
"""`offset 0` prevents a join, for which PostgreSQL overestimates the successors and scans every event."""


async def when_case_changes_then_update_its_chain(work: UnitOfWork, row: EventRow) -> None:
    await _update_chain(work, row.subject or "")


async def update_revoked_chains(node: ServiceNode) -> None:
    """Releases before 1.3.0 did not publish `RevocationEffectChanged`."""
    for row in await node.store.pool.fetch(REVOKED_SUCCESSORS_SQL):
        await node.execute_command(partial(_update_chain, subject=row["subject"]), SYSTEM_ACTOR)


async def _update_chain(work: UnitOfWork, subject: str) -> str:
    """Publish only a difference from the present state, so the order and repetition of events do not matter."""
    chain = await load_cases_of_application(work, await load_case(work, subject))
    if len(chain) > 1 and not any(case.is_erased for case in chain):
        _pass_account_to_late_successors(work, chain)
        _publish_revocations(work, chain)
        _publish_disputes(work, chain)
        _pass_obligations_on(work, chain)
    return subject


async def when_payment_changes_then_update_later_obligations(work: UnitOfWork, row: EventRow) -> None:
    """A cancelled decision is paid until it is replaced, and the day of its payment may start a successor's time limits."""
    if all(event.type != DecisionCancelled.name() for event in await work.load_events(row.subject or "")):
        return  # This spares parsing each case of a pay list.
    case = await load_case(work, row.subject or "")
    if case.procedure.obligations:
        await when_case_changes_then_update_its_chain(work, row)


def _pass_account_to_late_successors(work: UnitOfWork, chain: list[Case]) -> None:
    """A change misses a successor that has not reached this service."""
    latest: PaymentDetailsChanged | None = None
    for case in chain:
        own = case.get_latest_event(PaymentDetailsChanged)
        if own and not (latest and own.happened_at < latest.happened_at):
            latest = own
        elif latest and latest.entered_in and latest.payment != get_payment_details(case):
            work.record_integration_event(case.subject, latest)


def _pass_obligations_on(work: UnitOfWork, chain: list[Case]) -> None:
    for case, successor in pairwise(chain):
        earlier = summarize_obligations(case) if case.procedure.obligations else None
        if earlier and earlier != get_earlier_obligations(successor):
            inherited = ObligationsInherited(happened_at=work.now, earlier=earlier)
            work.record_integration_event(successor.subject, inherited)


def _has_own_money(case: Case) -> bool:
    decision = case.get_latest_event(ApplicationDetermined)
    return bool((decision and decision.gives) or case.get_latest_event(ContractSigned))


def _publish_revocations(work: UnitOfWork, chain: list[Case]) -> None:
    """A won complaint's task lasts while its revocation stops any money. A later revocation takes over all of it."""
    is_revoked = any(map(is_money_revoked, filter(_has_own_money, chain)))
    revoking = [case for case in chain if case.get_latest_event(GrantRevoked)]
    for case in revoking:
        stops_money = is_revoked and case is revoking[-1]
        if stops_money != does_revocation_stop_money(case):
            effect = RevocationEffectChanged(happened_at=work.now, stops_money=stops_money)
            work.record_integration_event(case.subject, effect)


def _publish_disputes(work: UnitOfWork, chain: list[Case]) -> None:
    for case in filter(_has_own_money, chain):
        others, told = [other for other in chain if other is not case], case.get_latest_event(DebtDisputeChanged)
        complaints = (complaint for other in others for complaint in list_complaints_that_suspend_debt(other))
        is_disputed = any(complaint.registered.covers_chain for complaint in complaints) or _awaits_restoration(
            case, chain
        )
        is_disputed |= any(map(list_demands_to_lift, others))
        if is_disputed != bool(told and told.is_disputed):
            work.record_integration_event(
                case.subject, DebtDisputeChanged(happened_at=work.now, is_disputed=is_disputed)
            )


def _awaits_restoration(case: Case, chain: list[Case]) -> bool:
    """Each contract is restored separately, and the case with the complaint may have no money of its own."""
    revoking = [one for one in chain if one.get_latest_event(GrantRevoked)]
    return bool(revoking) and is_money_revoked(case) and not any(map(find_standing_revocation, revoking))
