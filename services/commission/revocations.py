"""Carries out the head's revocation of a grant in all cases of the application, and undoes it after a complaint."""

from collections.abc import Sequence
from uuid import UUID

from services.commission.benefits.entitlement.chain import load_chain
from services.commission.benefits.entitlement.commands import ResumePayments
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.four_eyes import build_entitlement_request
from services.commission.benefits.entitlement.updates import make_change_that_may_cause_debt
from services.commission.benefits.grant_budget.budget import release_money_if_no_longer_granted
from services.commission.benefits.stop.confirmables import RESUMPTION
from services.commission.benefits.stop.rulings import queue_ruling, was_ruling_handled
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.payments.contract.commands import RestoreContract
from services.commission.payments.contract.confirmables import RESTORATION
from services.commission.payments.contract.four_eyes import build_contract_request
from services.commission.payments.contract.money import find_contract_money, save_contract_money
from shared.calendar.deadline import ONE_DAY
from shared.case.case import Case
from shared.case.disputes.complaints import find_complaint
from shared.case.disputes.revocation import find_standing_revocation, is_revoked_in_chain
from shared.case.loading import load_case, load_case_with_predecessors
from shared.contracts.complaints import ComplaintDecided
from shared.contracts.revocations import GrantRevoked
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.procedure.general_law import find_revocation_rule


async def when_grant_is_revoked_then_stop_paying(work: UnitOfWork, row: EventRow) -> None:
    case = await load_case(work, row.subject or "")
    revocation = find_standing_revocation(case)
    if case.is_erased or revocation is None or not isinstance(revocation.body, GrantRevoked):
        return
    if case.procedure.gives:
        await _stop_benefit_from_its_beginning(work, case, _get_ground(case), revocation.author)
        return
    contract = await work.find_aggregate(GrantContract, contract_stream_id(case.application))
    if contract and not case.progress.ended:
        contract.close_for_revocation(revocation.id, revocation.body.reasons, max(work.now, revocation.at))
        work.save_aggregate(contract)
        await release_money_if_no_longer_granted(work, case)
    for one in await load_case_with_predecessors(work, case):
        if (money := await find_contract_money(work, one)) and not money.contract.is_revoked:
            before = money.balance
            money.contract.revoke(revocation.author, work.now)
            await save_contract_money(work, money, before, "revoked")


async def _stop_benefit_from_its_beginning(work: UnitOfWork, case: Case, ground: str, by: UUID | None) -> None:
    """Stop every benefit of the application from before its first day, so that all that was paid is owed.

    A stop is identified by its ground and day. This one takes a day of its own, so that each is undone separately.
    """
    assert by, "only the head revokes a grant"
    chain = await load_chain(work, case)
    since = min(
        [case.calendar.to_local_date(case.applied_at), *(benefit.gives.first for benefit in chain.entitlements)]
    )
    while any(benefit.find_payment_stop(ground, since) for benefit in chain.entitlements):
        since -= ONE_DAY
    if not chain.entitlements:
        return

    def stop(benefits: Sequence[Entitlement], _: Entitlement) -> None:
        for benefit in benefits:
            benefit.stop_for_revocation(ground, since, by, work.now)

    await make_change_that_may_cause_debt(work, chain.entitlements[-1], stop)


async def when_revocation_is_quashed_then_restore_grant(work: UnitOfWork, row: EventRow) -> None:
    """Ask a second official to restore the grant."""
    decided = ComplaintDecided.model_validate_json(row.data)
    if (decided.about, decided.outcome) != ("revocation", "cancelled"):
        return
    case = await load_case(work, row.subject or "")
    if (complaint := find_complaint(case, decided.complaint)) is None:  # each event type has its own topic
        raise EventDependencyMissing(case.subject)
    if case.is_erased or await is_revoked_in_chain(work, case) or (author := case.events[row.id].author) is None:
        return
    if await was_ruling_handled(work, await load_case_with_predecessors(work, case), row.id):
        return
    if case.procedure.gives:
        await _restore_benefit(work, case, complaint.number, author, row.id)
    else:
        await _restore_contracts(work, case, author, row.id)


async def _restore_benefit(work: UnitOfWork, case: Case, complaint: str, by: UUID, cause: UUID) -> None:
    if not case.get_latest_event(GrantRevoked):
        return
    command = ResumePayments(ground=_get_ground(case), reason=complaint)
    stopped = [pair for pair in (await load_chain(work, case)).grants if pair[1].revocation_stop]
    if not stopped:
        return
    newest_case, newest = stopped[-1]
    request = build_entitlement_request(work, RESUMPTION, by, newest_case, newest, command)
    await queue_ruling(work, [request], cause)


async def _restore_contracts(work: UnitOfWork, case: Case, by: UUID, cause: UUID) -> None:
    """Queue the restoration of every revoked contract of the application."""
    revoked = [
        one
        for one in await load_case_with_predecessors(work, case)
        if (money := await find_contract_money(work, one)) and money.contract.is_revoked
    ]

    requests = [await build_contract_request(work, RESTORATION, by, one, RestoreContract()) for one in revoked]
    await queue_ruling(work, requests, cause)


def _get_ground(case: Case) -> str:
    revoked = case.get_latest_event(GrantRevoked)
    rule = find_revocation_rule(case.calendar.to_local_date(revoked.happened_at)) if revoked else None
    assert rule, "a grant is revoked only under a known law"
    return rule.ground
