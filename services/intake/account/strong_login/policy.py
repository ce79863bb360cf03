"""Decide to which accounts the `strong-login` policy applies."""

from collections.abc import Iterable

from services.intake.account.domain import Account
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.policies import Policy, PolicySettings, load_policies
from shared.identity.roles import AccountRoleGrant, Role
from shared.kernel.commands.unit_of_work import UnitOfWork

ROLES_OUTSIDE_PROVIDERS = (Role.APPLICANT, Role.REPRESENTATIVE, Role.EVALUATOR, Role.EVALUATED_BODY, Role.REPORTER)
"""Roles that give no power over a provider's cases, so no provider's policy governs their login."""


async def is_strong_login_required(work: UnitOfWork, account: Account) -> bool:
    """Return True if a password alone must not open this account.

    That is so for a role at a provider that has the policy on, or at an office of that provider's acts. A role that
    names no provider, such as the operator's, reaches all providers, so one provider with the policy is enough.
    """
    grants = _list_governed_grants(account)
    return bool(grants) and await _does_policy_cover(work, await load_policies(work), (g.provider for g in grants))


async def is_password_rule_enforced(work: UnitOfWork, account: Account) -> bool:
    """Return True if the policy is on at a provider where this account has a role or a case.

    An account with neither may get one anywhere, so one provider with the policy is enough.
    """
    policies = await load_policies(work)
    if not policies.is_on_anywhere(Policy.STRONG_LOGIN):
        return False
    scopes = [grant.provider for grant in _list_governed_grants(account)]
    scopes += [(await load_case(work, case)).registered.provider for case in account.related_application_ids]
    return await _does_policy_cover(work, policies, scopes or [None])


def _list_governed_grants(account: Account) -> list[AccountRoleGrant]:
    return [grant for grant in account.grants if grant.role not in ROLES_OUTSIDE_PROVIDERS]


async def _does_policy_cover(work: UnitOfWork, policies: PolicySettings, scopes: Iterable[str | None]) -> bool:
    """Return True if the policy is on for one of these providers or offices. None stands for all of them."""
    if not policies.is_on_anywhere(Policy.STRONG_LOGIN):
        return False
    scopes = set(scopes)
    return any(scope is None or policies.is_on(Policy.STRONG_LOGIN, scope) for scope in scopes) or any(
        not scopes.isdisjoint(edition.act.list_office_role_scopes())
        for edition in await load_regulation_edition_contents(work.store)
        if policies.is_on(Policy.STRONG_LOGIN, edition.procedure.provider.code)
    )
