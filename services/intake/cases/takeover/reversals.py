"""Reverses the rows of an import.

A reversal ends a grant's payments, forgets what was paid and frees the budget, so it needs a second official.
"""

from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.handlers import load_current_case
from services.intake.cases.mistake.annulment import request_annulment
from services.intake.cases.takeover import refusals
from services.intake.cases.takeover.batches import save_import
from services.intake.cases.takeover.commands import ReverseTakeover
from services.intake.cases.takeover.domain import ProposedReversal, Spending
from services.intake.cases.takeover.handlers import (
    IMPORTS_PATH,
    SECOND_OFFICIAL_ROLES,
    load_import,
    load_import_as_second_official,
)
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.parties import require_caller_not_party_to_case
from shared.case.takeover import find_first_act_since_takeover, has_taken_over_grant
from shared.contracts.personal import Personal, derive_provider_encryption_key_id
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

REVERSAL_PATH = IMPORTS_PATH + "/{key}/reversals/{record}"

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["imports"])


@router.command("/applications/{application}/takeover/reversal", "Reverse the import of a case", roles=[Role.HEAD])
async def reverse_takeover(work: UnitOfWork, acting: ActorContext, application: UUID, command: ReverseTakeover) -> str:
    """Ask for the case's annulment. The service with custody declines it if somebody has acted there meanwhile."""
    case = await load_current_case(work, acting, application)
    provider = case.registered.provider
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    if case.registered.takeover is None:
        raise refusals.CaseWasNotTakenOver
    _require_reversible_case(case)
    source = await load_import(work, provider, case.registered.takeover.source)
    if has_taken_over_grant(case):
        reason = Personal(person=case.person, text=command.reason)
        source.propose_reversal(ProposedReversal(record=application, reason=reason, by=acting.account))
    else:
        await request_annulment(work, case, command.reason)
        source.record_reversal_request(application)
    await save_import(work, source)
    return case.subject


@router.command("/providers/{provider}/spendings/{record}/reversal", "Reverse an imported spending", roles=[Role.HEAD])
async def reverse_spending(
    work: UnitOfWork, acting: ActorContext, provider: str, record: UUID, command: ReverseTakeover
) -> str:
    acting.caller.require_service_provider_role(Role.HEAD, provider=provider)
    acting.set_actor_role(work, Role.HEAD, provider=provider)
    spending = await work.load_aggregate(Spending, Spending.create_id(record))
    if spending.spent.provider != provider:
        raise NotFound
    if spending.spent.is_reversed:
        return str(record)
    source = await load_import(work, provider, spending.spent.source)
    reason = Personal(person=derive_provider_encryption_key_id(provider), text=command.reason)
    source.propose_reversal(ProposedReversal(record=record, reason=reason, by=acting.account))
    await save_import(work, source)
    return str(record)


@router.command(
    REVERSAL_PATH + "/approval", "Approve the reversal of a row as the second official", roles=SECOND_OFFICIAL_ROLES
)
async def approve_reversal(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID, record: UUID) -> str:
    source = await load_import_as_second_official(work, acting, provider, key)
    proposal = source.get_reversal_to_approve(record, acting.account)
    if spending := await work.find_aggregate(Spending, Spending.create_id(record)):
        await _reverse_spending(work, spending, proposal.reason, proposal.by)
    else:
        _require_reversible_case(case := await load_current_case(work, acting, record))
        await request_annulment(work, case, proposal.reason.text or "")
    source.record_reversal_request(record)
    await save_import(work, source)
    return str(record)


@router.command(REVERSAL_PATH + "/rejection", "Reject the reversal of a row", roles=SECOND_OFFICIAL_ROLES)
async def reject_reversal(work: UnitOfWork, acting: ActorContext, provider: str, key: UUID, record: UUID) -> str:
    source = await load_import_as_second_official(work, acting, provider, key)
    source.reject_reversal(record)
    if await work.find_aggregate(Spending, Spending.create_id(record)) is None:
        await require_caller_not_party_to_case(work, acting.identity, await load_case(work, record))
    await save_import(work, source)
    return str(record)


def _require_reversible_case(case: Case) -> None:
    case.require_not_erased()
    require_no_annulment_request(case)
    if act := find_first_act_since_takeover(case):
        raise refusals.TakeoverAlreadyActedOn(at=case.format_local_time(act.at))


async def _reverse_spending(work: UnitOfWork, spending: Spending, reason: Personal, by: UUID) -> None:
    await work.load_stream_version_before_append(str(spending.record))
    spending.reverse(reason, by, work.now)
    work.save_aggregate(spending)
