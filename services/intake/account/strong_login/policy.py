"""Decide to which accounts the `strong-login` policy applies."""

from services.intake.account.domain import Account
from services.intake.account.grants import get_grant_scope
from shared.case.loading import load_case, load_regulation_edition_contents
from shared.case.policies import Policy, load_policies
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork

ROLES_OUTSIDE_PROVIDERS = (Role.APPLICANT, Role.REPRESENTATIVE, Role.EVALUATOR, Role.EVALUATED_BODY, Role.REPORTER)
"""Roles that give no power over a provider's cases, so no provider's policy governs their login."""
RoleScopes = set[str | None]
"""Codes of providers and offices. None is the scope of a role that names neither, such as the operator's."""


async def load_covered_scopes(work: UnitOfWork) -> RoleScopes:
    """Return the providers that have the policy on, and the offices of their acts.

    A role without a provider reaches all providers, so one provider with the policy is enough to cover it.
    """
    policies = await load_policies(work)
    if not policies.is_on_anywhere(Policy.STRONG_LOGIN):
        return set()
    scopes: RoleScopes = {None}
    for edition in await load_regulation_edition_contents(work.store):
        if policies.is_on(Policy.STRONG_LOGIN, provider := edition.procedure.provider.code):
            scopes.update([provider], edition.act.list_office_role_scopes())
    return scopes


def get_role_scopes(account: Account) -> RoleScopes:
    return {get_grant_scope(grant) for grant in account.grants if grant.role not in ROLES_OUTSIDE_PROVIDERS}


async def is_strong_login_required(work: UnitOfWork, account: Account) -> bool:
    """Return True if a password alone must not open this account."""
    scopes = get_role_scopes(account)
    return bool(scopes and scopes & await load_covered_scopes(work))


async def is_password_rule_enforced(work: UnitOfWork, account: Account) -> bool:
    """Return True if the policy is on at a provider where this account has a role or a case.

    An account with neither may get one anywhere, so one provider with the policy is enough.
    """
    if not (covered := await load_covered_scopes(work)):
        return False
    scopes = get_role_scopes(account)
    scopes.update([(await load_case(work, case)).registered.provider for case in account.related_application_ids])
    return not scopes or bool(scopes & covered)
