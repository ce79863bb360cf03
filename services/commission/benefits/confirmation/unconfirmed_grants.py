"""A queued departure or raise is not paid until a second official has confirmed it."""

from collections.abc import Collection
from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import (
    GRANT_KINDS,
    ConfirmationKind,
    ConfirmationRequest,
    Proposal,
    QueuedRequest,
)
from services.commission.benefits.confirmation.handlers import (
    load_confirmation_queue,
    load_confirmation_request,
    queue_for_confirmation,
)
from services.commission.benefits.confirmation.refusals import DepartureNotConfirmed, RaiseNotConfirmed
from shared.case.case import Case
from shared.contracts.commission import ApplicationDetermined
from shared.contracts.personal import Personal
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork


async def queue_grant(
    work: UnitOfWork, case: Case, kind: ConfirmationKind, recipient: str, by: UUID, confirmed_version: int = 0
) -> None:
    """Queue the case's departure or raise. It replaces one that waits, so nobody confirms a sum that they did not see."""
    if older := (await find_unconfirmed_grants(work, case, ["raise"])).get(case.application):
        confirmed_version = (await load_confirmation_request(work, older.request)).proposal.confirmed_version
    proposal = Proposal(
        provider=case.registered.provider,
        kind=kind,
        target=f"{kind}:{case.application}",
        application=case.application,
        entitlement=case.application,
        confirmed_version=confirmed_version,
    )
    name = Personal(person=case.person, text=recipient)
    await queue_for_confirmation(work, ConfirmationRequest(uuid4(), proposal, None, name, by, work.now))


async def find_unconfirmed_grants(
    work: UnitOfWork, case: Case, kinds: Collection[str] = GRANT_KINDS
) -> dict[UUID, QueuedRequest]:
    """Return the waiting and rejected requests of the case and its predecessors, by application.

    A successor keeps the sum of a cancelled decision, so it needs that decision's confirmation too.
    """
    decision = case.get_latest_event(ApplicationDetermined)
    is_changed = (decision and decision.departure) or case.get_latest_event(BenefitRecalculated)
    if not (case.registered.predecessors or is_changed):
        return {}
    found = (await load_confirmation_queue(work, case.registered.provider)).unconfirmed_grants
    return {one: found[one] for one in _number_cases(case) if one in found and found[one].kind in kinds}


async def require_grant_confirmed(work: UnitOfWork, case: Case, kinds: Collection[str] = GRANT_KINDS) -> None:
    for application, entry in (await find_unconfirmed_grants(work, case, kinds)).items():
        refusal = RaiseNotConfirmed if entry.kind == "raise" else DepartureNotConfirmed
        raise refusal(number=_number_cases(case)[application])


async def queue_rejected_grants_again(work: UnitOfWork, case: Case) -> None:
    """Call this when money becomes due. A request is rejected only while none is, and nobody could pay it otherwise."""
    for entry in (await find_unconfirmed_grants(work, case)).values():
        old = await load_confirmation_request(work, entry.request)
        if old.state == "rejected":
            await queue_for_confirmation(
                work, ConfirmationRequest(uuid4(), old.proposal, None, old.recipient, old.requested_by, work.now)
            )


def _number_cases(case: Case) -> dict[UUID, str]:
    earlier = {predecessor.application: predecessor.number for predecessor in case.registered.predecessors}
    return earlier | {case.application: case.registered.number}
