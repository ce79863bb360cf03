"""Command handlers that switch a service provider's policies on or off."""

from collections.abc import Iterable
from uuid import UUID

from services.intake.access import INTAKE_API_PREFIX
from services.intake.identity.account.accounts import list_role_holders
from services.intake.identity.policy.commands import SwitchPolicy
from shared.case.loading import load_regulation_edition_contents
from shared.case.people.providers import UnknownServiceProvider
from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS, Policy, load_policies
from shared.contracts.intake import PolicySet
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.security_log import SecurityEntryKind
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=INTAKE_API_PREFIX, tags=["policies"])


@router.command(
    "/providers/{provider}/policies/{name}",
    "Switch a provider's policy on or off",
    roles=[Role.OPERATOR],
    dry_run=False,
    method="PUT",
    description="Switch one of a provider's policies on or off. The change also applies to cases in progress.\n\nWhen a"
    " policy is switched off, the provider's head and the auditors are notified.",
)
async def switch_policy(work: UnitOfWork, _: ActorContext, provider: str, name: Policy, command: SwitchPolicy) -> str:
    """Switch one policy of a service provider. Raise UnknownServiceProvider if no procedure names that provider."""
    known = {edition.procedure.provider.code for edition in await load_regulation_edition_contents(work.store)}
    if provider not in known:
        raise UnknownServiceProvider(known=sorted(known))
    await record_policy_changes(work, [provider], [name], on=command.on)
    return provider


async def record_policy_changes(
    work: UnitOfWork, providers: Iterable[str], policies: Iterable[Policy], *, on: bool
) -> None:
    """Publish `PolicySet` for each of these policies at each of these providers, unless it is already set that way."""
    current = await load_policies(work)
    for provider in sorted(set(providers)):
        for policy in sorted(set(policies)):
            if current.is_on(policy, provider) != on:
                notify = () if on else await _list_accounts_to_warn_of_disabled_policy(work, provider)
                event = PolicySet(happened_at=work.now, provider=provider, policy=policy, on=on, notify=notify)
                work.record_integration_event(SUBJECT_ID_OF_POLICY_EVENTS, event)
                kind = SecurityEntryKind.POLICY_ON if on else SecurityEntryKind.POLICY_OFF
                work.record_security_log_entry(kind, provider=provider, policy=policy)


async def _list_accounts_to_warn_of_disabled_policy(work: UnitOfWork, provider: str) -> tuple[UUID, ...]:
    """Return the provider's heads and the auditors, who must learn that a policy was switched off."""
    roles = (
        AccountRoleGrant(role=Role.HEAD, provider=provider),
        AccountRoleGrant(role=Role.AUDITOR, provider=provider),
        AccountRoleGrant(role=Role.AUDITOR),
    )
    return tuple(sorted(holder.account for holder in await list_role_holders(work, *roles)))
